/** The cluster does not recover from a failure by itself. */

import { shortenList } from '../../../base/text/words.ts';
import { findServiceFacts } from '../../extensions/installed.ts';
import { listFragileTopics } from '../../numbers/fragile-topics.ts';
import { reactionMs } from '../../numbers/kafka-outage.ts';
import {
  findShortage,
  listUnavailableUntilHealed,
  type Shortage,
  type Unavailable,
} from '../../numbers/until-healed.ts';
import { type FailureId, getFailure } from '../../timeouts/failures.ts';
import {
  describeWait,
  type Explained,
  type Explanation,
  itWas,
  type Miss,
  ofExpectation,
  ofOutage,
} from '../misses.ts';
import { estimateMiss, findTimeoutName } from '../remedy.ts';
import { droppedRecords } from './test-records.ts';

const askForReplicas = (topics: readonly string[]): string =>
  `Give ${shortenList(topics.join(', '), 3)} more replicas than min.insync.replicas`;

export const fragileTopics = ofExpectation<{ topics: string[] }>({
  find: (miss) =>
    miss.expectation.measure === 'topics.unwritable' && miss.value > 0 ? blameTopics([miss]) : undefined,
  word: ({ evidence }) => ({ action: askForReplicas(evidence.topics) }),
});

function blameTopics(misses: readonly Miss[]): Explanation<{ topics: string[] }> {
  const names = misses.flatMap(({ run }) => listFragileTopics(run)).map(({ topic }) => topic);
  const topics = [...new Set(names)].sort();
  return { evidence: { topics }, key: topics };
}

/** Each failure hits other topics, so a cause for each run would name the same topic several times. */
export function unifyFragileTopics<T extends Explained>(all: readonly T[]): T[] {
  const ofNight = blameTopics(all.flatMap(({ kind, miss }) => (kind === 'fragile-topics' ? miss! : [])));
  return all.map((each) => (each.kind === 'fragile-topics' ? { ...each, ...ofNight } : each));
}

/** No timeout outlasts such an outage, so it also explains the records that producers gave up. */
export const standstill = ofExpectation<{ unavailable: Unavailable[]; shortage: Shortage | undefined }>({
  find(miss) {
    const { run, expectation } = miss;
    const own = run.expectations.find(({ measure }) => measure === 'outages.untilHealed');
    if (own?.outcome !== 'failed' || !own.measured) return undefined;
    const [unavailable, shortage] = [listUnavailableUntilHealed(run), findShortage(run)];
    const isGivenUp = droppedRecords.find(miss) && unavailable.some(({ kind }) => kind === 'writes');
    if (expectation.measure !== own.measure && !isGivenUp) return undefined;
    const names = unavailable.map(({ kind, topic = kind }) => topic).sort();
    return { evidence: { unavailable, shortage }, key: [shortage?.of, ...names] };
  },
  word: (_, { measure }) =>
    measure === 'outages.untilHealed'
      ? {}
      : { evidence: ['Kafka accepted no writes until the fault was healed, so no timeout is long enough'] },
});

/** The service waited for a topic that cannot spare a broker. No timeout ends such an outage. */
export const blockingTopic = ofOutage<{ topic: string }>({
  find({ run, party, limitMs }) {
    const used = party === 'service' ? findServiceFacts(run)?.topics : undefined;
    const blocking = run.otherTopics?.affected.find(
      ({ topic, replicationFactor, minIsr, outageMs = 0, untilHealed }) =>
        used?.includes(topic) &&
        replicationFactor <= minIsr &&
        (untilHealed || outageMs > limitMs - reactionMs),
    );
    return blocking && { evidence: { topic: blocking.topic }, key: [blocking.topic], changes: [] };
  },
  word: ({ evidence: { topic } }) => ({
    action: askForReplicas([topic]),
    ...itWas(`waiting for ${topic}, which cannot spare a broker`),
  }),
});

/** Without this estimate, the team would learn of its long timeouts only after it has fixed the topic. */
export const hiddenWait = ofOutage<{ failure: FailureId; setting: string | undefined; estimatedMs: number }>({
  find(miss) {
    const estimate = blockingTopic.find(miss) && estimateMiss(miss);
    if (estimate === undefined) return undefined;
    const { failure, currentMs } = estimate;
    return {
      evidence: { failure: failure.id, setting: findTimeoutName(failure, miss), estimatedMs: currentMs },
      key: [failure.cause.timeout],
    };
  },
  word: ({ evidence: { failure, setting } }) => ({
    evidence: [`it would be ${describeWait(getFailure(failure), setting)}`],
  }),
});
