/** A client or the service was unavailable for longer than Kafka, because of its library. */

import { findLongestPart, getOwnMs } from '../../../model/history/measures/delays/own-time.ts';
import type { Delay, DelayPart } from '../../../model/history/measures/delays/schema.ts';
import { splitMeasure } from '../../extensions/installed.ts';
import { brokerHang } from '../../timeouts/failures.ts';
import { describeDelayPart } from '../delay-words.ts';
import { hasSilentLeader } from '../failover.ts';
import { describeWait, itWas, ofOutage } from '../misses.ts';
import { findTimeoutName } from '../remedy.ts';
import { isKafkaOutage } from './kafka-outage.ts';

/** The history shows what the client waited for. */
export const clientDelay = ofOutage<DelayPart & Pick<Delay, 'does'>>({
  find({ run, client, expectation }) {
    const isOfHealthCheck = splitMeasure(expectation.measure).part === 'serviceHealth';
    const [evidence] = run.delays
      .filter((delay) => (delay.does === 'serves' ? isOfHealthCheck : delay.client === client))
      .sort((a, b) => getOwnMs(b) - getOwnMs(a))
      .flatMap((delay) => {
        const longest = findLongestPart(delay);
        return longest && longest.cause !== 'unknown' ? { ...longest, does: delay.does } : [];
      });
    return evidence && { evidence, key: [evidence.cause, evidence.setting], isTimeout: !!evidence.setting };
  },
  word: ({ evidence }) => itWas(describeDelayPart(evidence, evidence)),
});

/** Only the probe shows that a leader did not respond, so this cause is probable. */
export const silentBroker = ofOutage<{ setting: string | undefined }>({
  find(miss) {
    if (isKafkaOutage(miss) || !hasSilentLeader(miss.run)) return undefined;
    const setting = findTimeoutName(brokerHang, miss);
    return { evidence: { setting }, key: [setting], isTimeout: 'probably' };
  },
  word: ({ evidence }) => itWas(`probably ${describeWait(brokerHang, evidence.setting)}`),
});
