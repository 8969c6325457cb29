/**
 * Topics that nobody can write to while a single broker is down. Such an outage lasts as long as a broker restarts, which takes longer in
 * production than here: no limit makes it acceptable.
 */
import type { Run } from './run-json.ts';

export type Topic = NonNullable<Run['otherTopics']>['affected'][number];

/** Results of earlier versions have only the two causes. */
export const getOutageMs = ({ outageMs, offlineMs, refusedMs }: Topic): number =>
  outageMs ?? Math.max(offlineMs, refusedMs);

/** The user's topics that need all of their replicas, or have only one. */
export const listFragileTopics = ({ otherTopics }: Pick<Run, 'otherTopics'>): Topic[] =>
  (otherTopics?.affected ?? []).filter(({ replicationFactor, minIsr }) => minIsr >= replicationFactor);

/** Its replicas and their minimum are those that the user's brokers give to new topics. */
export const isMeasuredTopicFragile = ({
  workload: { replicationFactor = Infinity, minIsr = 0 },
}: Pick<Run, 'workload'>) => minIsr >= replicationFactor;
