import { countNeededReplicas, hasStrictMinIsr } from '../../../model/cluster/min-isr.ts';
import type { Partition } from '../../../model/cluster/partitions.ts';
import type { Emit } from '../../../model/history/clock.ts';
import type { EventBody } from '../../../model/history/entry.ts';

/** From the best to the worst. */
export const conditions = ['healthy', 'under-replicated', 'under-min-isr', 'offline'] as const;
export type Condition = (typeof conditions)[number];

export interface PartitionState extends Pick<Partition, 'topic' | 'index' | 'replicas' | 'isr'> {
  condition: Condition;
  /** In-sync replicas that a write with acks=all needs. */
  needed: number;
  /** Since when writes wait for a broker, in ns since the run began. */
  waitingSinceNs?: number | undefined;
}

/**
 * @param minIsr by topic; without the permission to read it, only leaders count
 * @param isAdvancing whether the high watermark of a partition has just advanced
 */
export function inspectPartitions(
  minIsr: ReadonlyMap<string, number>,
  kafkaVersion: string,
  isAdvancing: (partition: Partition) => boolean = () => false,
): (partition: Partition) => PartitionState {
  const isStrict = hasStrictMinIsr(kafkaVersion);
  return (partition) => {
    const { topic, index, leader, replicas, isr } = partition;
    const needed = countNeededReplicas(
      { minIsr: minIsr.get(topic) ?? 1, replicationFactor: replicas.length },
      kafkaVersion,
    );
    const state = { topic, index, replicas, isr, needed };
    if (leader === null) return { ...state, condition: 'offline' };
    const isProvedWritable = isStrict && isAdvancing(partition);
    if (isr.length < needed && !isProvedWritable) return { ...state, condition: 'under-min-isr' };
    return { ...state, condition: isr.length < replicas.length ? 'under-replicated' : 'healthy' };
  };
}

export const isWritable = ({ condition }: Pick<PartitionState, 'condition'>): boolean =>
  condition === 'healthy' || condition === 'under-replicated';

/**
 * Returns a function that takes all partitions, and emits what has changed. A topic that has no trouble at
 * first has no event.
 */
export function emitTopicStates(emit: Emit): (states: readonly PartitionState[]) => void {
  let lastCounts = '';
  /** The last event of each topic that is in trouble. */
  const troubled = new Map<string, Extract<EventBody, { kind: 'other-topic' }>>();
  return (states) => {
    const unhealthy = states.filter(({ condition }) => condition !== 'healthy');
    const count = (is: (state: PartitionState) => boolean) => unhealthy.filter(is).length;
    const counts = {
      partitions: states.length,
      offline: count(({ condition }) => condition === 'offline'),
      underReplicated: count(({ isr, replicas }) => isr.length < replicas.length),
      underMinIsr: count(({ isr, needed }) => isr.length < needed),
    };
    if (JSON.stringify(counts) !== lastCounts) emit({ kind: 'other-topics', ...counts });
    lastCounts = JSON.stringify(counts);

    const unwritable = states.filter((each) => !isWritable(each) || each.waitingSinceNs !== undefined);
    const byTopic = Map.groupBy(unwritable, ({ topic }) => topic);
    for (const [topic, last] of troubled) {
      if (byTopic.has(topic)) continue;
      const { replicationFactor, minIsr } = last;
      emit({ kind: 'other-topic', topic, replicationFactor, minIsr, offline: [], refusing: [] });
      troubled.delete(topic);
    }
    for (const [topic, partitions] of byTopic) {
      const event = describeTopic(partitions);
      const withoutTime = (each: typeof event | undefined) => JSON.stringify({ ...each, waitingSinceNs: 0 });
      if (withoutTime(event) !== withoutTime(troubled.get(topic))) emit(event);
      troubled.set(topic, event);
    }
  };
}

/** @param partitions those of one topic that cannot be written */
function describeTopic(partitions: readonly PartitionState[]): Extract<EventBody, { kind: 'other-topic' }> {
  const list = (some: readonly PartitionState[]) => some.map(({ index }) => index).sort((a, b) => a - b);
  const waiting = partitions.filter(isWritable);
  // A partition that is being reassigned has its old replicas and its new ones.
  const smallest = partitions.reduce((a, b) => (b.replicas.length < a.replicas.length ? b : a));
  return {
    kind: 'other-topic',
    topic: smallest.topic,
    replicationFactor: smallest.replicas.length,
    minIsr: smallest.needed,
    offline: list(partitions.filter(({ condition }) => condition === 'offline')),
    refusing: list(partitions.filter(({ condition }) => condition === 'under-min-isr')),
    waiting: list(waiting),
    waitingSinceNs: waiting.reduce((ns, each) => Math.max(ns, each.waitingSinceNs!), 0),
  };
}

/** Returns a function that takes the lag of each group, and emits those that have changed. */
export function emitLags(emit: Emit): (lags: ReadonlyMap<string, number>) => void {
  const last = new Map<string, number>();
  return (lags) => {
    for (const [group, lag] of lags) {
      if (last.get(group) !== lag) emit({ kind: 'lag', group, lag });
      last.set(group, lag);
    }
  };
}
