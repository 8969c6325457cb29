/** Kafka itself was unavailable. Clients that were back soon after Kafka share its cause. */

import { formatDuration } from '../../../base/text/words.ts';
import { getKafkaOutageMs, reactionMs } from '../../numbers/kafka-outage.ts';
import { brokerCrash, slowFollower } from '../../timeouts/failures.ts';
import { listJudgedOutages } from '../../verdicts/objectives/limits.ts';
import { hasWaitedForFollower, outlastsFailover } from '../failover.ts';
import { describeWait, itWas, type Miss, ofOutage } from '../misses.ts';
import { findTimeoutName } from '../remedy.ts';

export function isKafkaOutage({ run, party, value }: Miss): boolean {
  const kafkaMs = getKafkaOutageMs(run);
  return (party === 'kafka' || kafkaMs > reactionMs) && value <= kafkaMs + reactionMs;
}

/** Some requests, such as those of an admin client, failed for longer than writes and reads did. */
export const slowRequests = ofOutage<{ measure: string }>({
  find(miss) {
    if (miss.party !== 'kafka' || isKafkaOutage(miss)) return undefined;
    const measure = miss.expectation.measure!;
    return { evidence: { measure }, key: [measure] };
  },
  word({ evidence }, { run, value }) {
    const { label } = listJudgedOutages(run!).find(({ measure }) => measure === evidence.measure)!;
    return { evidence: [`${label} for ${formatDuration(value!)}`] };
  },
});

export const brokerSession = ofOutage<{ setting: string; hasNewController: boolean }>({
  find(miss) {
    const { run } = miss;
    const setting = run.predicted?.setting;
    const isLonger = outlastsFailover(run);
    if (!isKafkaOutage(miss) || setting === undefined || (isLonger && !run.controllers.changes))
      return undefined;
    const evidence = { setting, hasNewController: isLonger };
    return { evidence, key: [setting, isLonger && 'new-controller'], isOfKafka: true, isTimeout: true };
  },
  word: ({ evidence: { setting, hasNewController } }) =>
    hasNewController
      ? { evidence: [`Kafka was electing a new controller, and ${describeWait(brokerCrash, setting)}`] }
      : itWas(describeWait(brokerCrash, setting)),
});

export const waitForFollower = ofOutage<{ setting: string | undefined }>({
  find(miss) {
    if (!isKafkaOutage(miss) || !hasWaitedForFollower(miss.run)) return undefined;
    const setting = findTimeoutName(slowFollower, { ...miss, party: 'kafka', client: undefined });
    return { evidence: { setting }, isOfKafka: true, isTimeout: 'probably' };
  },
  word: ({ evidence }) => itWas(`probably ${describeWait(slowFollower, evidence.setting)}`),
});
