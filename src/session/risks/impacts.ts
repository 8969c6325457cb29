import { sum } from 'd3-array';
import type { RealNodes } from '../../kafka/setup/real-nodes.ts';
import { type DescribedPartition, listHosts } from '../../model/cluster/description.ts';
import { countNeededReplicas } from '../../model/cluster/min-isr.ts';
import type { RealTopic } from './real-topics.ts';
import type { RealSetup } from './rule.ts';

export interface Impact {
  topic: RealTopic;
  partition: DescribedPartition;
  /** `none` if the partition is unavailable already. */
  failure: 'broker' | 'rack' | 'none';
  /** The id of the broker, or the name of the rack. */
  lost: string;
  effect: 'offline' | 'refuses writes' | 'unclean election';
  /** It would survive if all of its replicas were in sync. */
  isDueToIsr: boolean;
}

export type Racks = ReadonlyMap<string, string>;

/** The rack of each broker that has one. Nobody expects a cluster in a single rack to survive its loss. */
export function mapRacks({ racks = {} }: RealNodes): Racks {
  if (new Set(Object.values(racks)).size < 2) return new Map();
  return new Map(Object.entries(racks).filter((entry): entry is [string, string] => entry[1] !== null));
}

/** Only the brokers and racks of a partition can affect it, so the time does not depend on their total. */
export function* listImpacts({ topics, nodes }: RealSetup): Generator<Impact> {
  const racks = mapRacks(nodes);
  for (const topic of topics) yield* listTopicImpacts(topic, racks, nodes.version);
}

export function listTopicImpacts(topic: RealTopic, racks: Racks, version?: string): Impact[] {
  const impacts: Impact[] = [];
  for (const partition of topic.partitions)
    if (!isClearlySafe(partition, topic.minIsr, racks))
      impacts.push(...findImpacts(topic, partition, racks, version));
  return impacts;
}

/** A quick test for the usual case, without trying each failure. */
function isClearlySafe({ inSync, reassignment }: DescribedPartition, minIsr: number, racks: Racks): boolean {
  if (reassignment !== undefined || inSync.length <= minIsr) return false;
  const used = inSync.map((id) => racks.get(id));
  const countOutside = (rack: string): number => sum(used, (each) => Number(each !== rack));
  return used.every((rack) => rack === undefined || countOutside(rack) >= minIsr);
}

function findImpacts(
  topic: RealTopic,
  partition: DescribedPartition,
  racks: Racks,
  version?: string,
): Impact[] {
  const { replicas, inSync, reassignment, placement } = partition;
  const replicationFactor = replicas.length + (placement?.observers.length ?? 0);
  const needed = countNeededReplicas({ minIsr: topic.minIsr, replicationFactor }, version);
  const promotable = listPromotable(partition);
  const ready = promotable.filter((id) => !inSync.includes(id) && !placement?.offlineObservers.includes(id));
  const impacts: Impact[] = [];
  const tryFailure = (failure: Impact['failure'], lost: string, survives: (id: string) => boolean): void => {
    const leftNow = countSurvivors(inSync, ready, survives);
    if (leftNow >= needed && reassignment === undefined) return;
    const left = countSurvivors(replicas, promotable, survives);
    // A partition that is being reassigned must survive both now and on its new brokers.
    const leftInSync = reassignment ? Math.min(leftNow, left) : leftNow;
    if (leftInSync >= needed) return;
    const hasCandidate = left > 0 || Boolean(placement?.observers.some(survives));
    const isUnclean = topic.allowsUncleanElection && hasCandidate && failure !== 'none';
    const withoutLeader = isUnclean ? 'unclean election' : 'offline';
    const effect = leftInSync > 0 ? 'refuses writes' : withoutLeader;
    impacts.push({ topic, partition, failure, lost, effect, isDueToIsr: left >= needed });
  };
  tryFailure('none', '', () => true);
  const hosts = listHosts(partition);
  if (reassignment || inSync.length <= needed)
    for (const broker of reassignment ? hosts : inSync) tryFailure('broker', broker, (id) => id !== broker);
  const used = hosts.map((id) => racks.get(id));
  used.forEach((rack, i) => {
    if (rack !== undefined && used.indexOf(rack) === i)
      tryFailure('rack', rack, (id) => racks.get(id) !== rack);
  });
  return impacts;
}

const listPromotable = ({ placement }: DescribedPartition): string[] =>
  placement?.canPromote ? placement.observers : [];

/** Only a leader can promote observers, so they do not count if no other replica survives. */
function countSurvivors(
  replicas: readonly string[],
  observers: readonly string[],
  survives: (id: string) => boolean,
): number {
  let count = 0;
  for (const id of replicas) if (survives(id)) count++;
  if (count > 0) for (const id of observers) if (survives(id)) count++;
  return count;
}

/** Provided that all of its replicas are in sync. */
export const canSpareBroker = (partition: DescribedPartition, minIsr: number): boolean =>
  partition.replicas.length > 1 && partition.replicas.length + listPromotable(partition).length > minIsr;

/** Begins a problem that only the new replicas of these partitions are known to have. */
export const mentionReassignment = (partitions: readonly DescribedPartition[]): string =>
  partitions.length > 0 && partitions.every(({ reassignment }) => reassignment)
    ? 'after the reassignment in progress, '
    : '';

/** The fields of a risk that say what it concerns. */
export const listConcerned = (
  impacts: readonly Impact[],
): { topics: string[]; partitions: DescribedPartition[] } => ({
  topics: [...new Set(impacts.map(({ topic }) => topic.name))],
  partitions: [...new Set(impacts.map(({ partition }) => partition))],
});

export const namePartition = ({ topic, index }: DescribedPartition): string => `${topic}-${index}`;
