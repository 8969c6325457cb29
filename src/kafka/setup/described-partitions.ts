import { sum } from 'd3-array';
import { z } from 'zod';
import { UsageError } from '../../base/errors.ts';
import type { DescribedPartition } from '../../model/cluster/description.ts';
import type { TopicSpec } from '../requests/topics.ts';

export const placementKey = 'confluent.placement.constraints';

const partitionLine =
  /\bTopic: *(\S+)\s+Partition: *(\d+)\s+Leader: *(\S+)\s+Replicas: *([\d,]+)\s+Isr: *([\d,]*)(.*)/g;
const optionalColumn = /\b(Adding Replicas|Removing Replicas|Observers|Offline): *([\d,]+)/g;
const constrainedTopic = /^[ \t]*Topic: *(\S+)\s.*\bconfluent\.placement\.constraints=(\{.*\})/gm;
const deletedTopic = /^[ \t]*Topic: *(\S+)\s.*\bMarkedForDeletion: *true/gm;

/** @returns nothing for the other formats of `--topics` */
export function readDescribedPartitions(description: string): DescribedPartition[] {
  const constrained = description.includes(placementKey) ? description.matchAll(constrainedTopic) : [];
  const constraints = new Map(Array.from(constrained, ([, topic, json]) => [topic, readConstraints(json!)]));
  return Array.from(description.matchAll(partitionLine), ([, topic, index, leader, replicas, isr, rest]) => {
    const ids = replicas!.split(',');
    // Sharing the list saves memory in a large cluster.
    const inSync = isr === replicas ? ids : isr!.split(',');
    const partition = {
      topic: topic!,
      index: Number(index),
      replicas: ids,
      inSync: Number(leader) >= 0 && isr ? inSync : [],
    };
    const isPlain = !/\d/.test(rest!) && !constraints.has(topic);
    return isPlain ? partition : addColumns(partition, rest!, constraints.get(topic));
  });
}

/**
 * A list without any partition is complete in its own way: `grep Configs` leaves only the topics.
 * @throws UsageError if the beginning, the end or another part of the output is missing
 */
export function refuseIncompleteListing(
  topics: readonly TopicSpec[],
  partitions: readonly DescribedPartition[],
  description: string,
): void {
  if (partitions.length === 0) return;
  const refuse = (problem: string): UsageError =>
    new UsageError(`the list is incomplete: ${problem}; pass the whole output of kafka-topics.sh --describe`);
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
  for (const { name, partitions: count } of topics) {
    const { size } = new Set(byTopic.get(name)?.map(({ index }) => index));
    if (size < count) throw refuse(`it has ${size} of the ${count} partitions of ${name}`);
    byTopic.delete(name);
  }
  for (const [, name] of description.matchAll(deletedTopic)) byTopic.delete(name!);
  const [unlisted] = byTopic.keys();
  if (unlisted !== undefined) throw refuse(`it has partitions of ${unlisted}, but not the topic's own line`);
  if (endsWithinIsr(description)) throw refuse('its last line is cut off, or lacks its line break');
}

/** The rest of such a line looks like a partition whose ISR has shrunk. */
function endsWithinIsr(description: string): boolean {
  const lastLine = description.slice(description.trimEnd().lastIndexOf('\n') + 1);
  const [, , , leader, replicas, isr, laterColumns] = [...lastLine.matchAll(partitionLine)][0] ?? [];
  if (isr === undefined || laterColumns!.trim() !== '') return false;
  const [assigned, inSync] = [new Set(replicas!.split(',')), new Set(isr === '' ? [] : isr.split(','))];
  if (assigned.isSubsetOf(inSync)) return false;
  // An editor may have added the line break.
  const isPossible = inSync.isSubsetOf(assigned) && (inSync.has(leader!) || !assigned.has(leader!));
  return !isPossible || !/[\r\n]/.test(lastLine);
}

function addColumns(
  partition: DescribedPartition,
  text: string,
  constraints?: Constraints,
): DescribedPartition {
  const columns = new Map(
    Array.from(text.matchAll(optionalColumn), ([, name, ids]) => [name, ids!.split(',')]),
  );
  const adding = columns.get('Adding Replicas') ?? [];
  const removing = columns.get('Removing Replicas') ?? [];
  const target = partition.replicas.filter((id) => !removing.includes(id));
  // Only Confluent's own tool has the column. Elsewhere, observers are the last of the replicas.
  const isInferred = target.length === constraints?.total;
  const observers = columns.get('Observers') ?? (isInferred ? target.slice(constraints.synchronous) : []);
  const placement = {
    observers,
    offlineObservers: observers.filter((id) => columns.get('Offline')?.includes(id)),
    canPromote: constraints?.canPromote ?? false,
  };
  return {
    ...partition,
    replicas: target.filter((id) => !observers.includes(id)),
    ...(adding.length + removing.length > 0 && { reassignment: { adding, removing } }),
    ...((constraints !== undefined || observers.length > 0) && { placement }),
  };
}

interface Constraints {
  synchronous: number;
  /** With the observers. */
  total: number;
  canPromote: boolean;
}

const replicaCount = z
  .array(z.object({ count: z.int() }))
  .default([])
  .transform((groups) => sum(groups, ({ count }) => count));

const constraintsSchema = z.object({
  version: z.int(),
  replicas: replicaCount,
  observers: replicaCount,
  observerPromotionPolicy: z.string().default('under-min-isr'),
});

function readConstraints(json: string): Constraints {
  try {
    const { version, replicas, observers, observerPromotionPolicy } = constraintsSchema.parse(
      JSON.parse(json),
    );
    const canPromote =
      version >= 2 && ['under-min-isr', 'under-replicated'].includes(observerPromotionPolicy);
    return { synchronous: replicas, total: replicas + observers, canPromote };
  } catch {
    // Constraints that cannot be read must not make a partition look safer.
    return { synchronous: 0, total: 0, canPromote: false };
  }
}
