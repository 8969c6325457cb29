import { randomInt } from 'node:crypto';
import { waitUntil } from '../../../base/promises.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import { alterConfig } from '../../../kafka/requests/configuration.ts';
import { findNodes, type Topology } from '../../../model/cluster/topology.ts';
import type { LoadShape } from '../events.ts';

const ledWithinMs = 60_000;

/**
 * Its name marks it as a topic of kafka-chaos, which is deleted from an attached cluster after the run.
 * @returns its name
 */
export async function createLoadTopic(
  admin: Admin,
  topology: Topology,
  { partitions, replicationFactor, capacity, replicationThrottle }: LoadShape,
  config: Readonly<Record<string, string>>,
  signal: AbortSignal,
): Promise<string> {
  const name = `kafka-chaos-load-${randomInt(1e9)}`;
  const brokers = (await admin.topicState('')).brokers.map(({ id }) => id).sort((a, b) => a - b);
  const zones = new Map(findNodes(topology, 'broker').map(({ id, rack }) => [id, rack]));
  const throttled = {
    'leader.replication.throttled.replicas': '*',
    'follower.replication.throttled.replicas': '*',
  };
  await admin.createTopic({
    name,
    partitions,
    replicationFactor,
    config: { ...config, ...(replicationThrottle !== null && throttled) },
    // A scale model has to behave the same way in every run, and Kafka's own placement is random.
    ...(capacity !== null && { replicas: spreadReplicas(brokers, partitions, replicationFactor, zones) }),
  });
  if (replicationThrottle !== null) {
    const rate = String(replicationThrottle);
    const rates = { 'leader.replication.throttled.rate': rate, 'follower.replication.throttled.rate': rate };
    for (const broker of brokers) await alterConfig(admin, { broker }, rates);
  }
  const hasLeaders = async () => {
    const state = await admin.topicState(name);
    return state.partitions.filter(({ leader }) => leader !== null).length === partitions;
  };
  await waitUntil(hasLeaders, { atMostMs: ledWithinMs, signal });
  return name;
}

/**
 * The brokers lead in turn, and the partitions of a broker that fails go to different brokers. As in Kafka, a
 * zone gets a second replica of a partition only when every zone has one.
 */
export function spreadReplicas(
  brokers: readonly number[],
  partitions: number,
  replicationFactor: number,
  zones: ReadonlyMap<number, string | undefined> = new Map(),
): number[][] {
  /** The first broker of each zone, then the second of each zone, and so on. */
  const alternateZones = (ids: readonly number[]): number[] => {
    const byZone = Map.groupBy(ids, (id) => zones.get(id));
    const getRank = (id: number): number => byZone.get(zones.get(id))!.indexOf(id);
    return ids.toSorted((a, b) => getRank(a) - getRank(b));
  };
  const ring = alternateZones(brokers);
  return Array.from({ length: partitions }, (_, partition) => {
    const [leader, ...others] = rotate(ring, partition);
    const round = Math.floor(partition / ring.length);
    return alternateZones([leader!, ...rotate(others, round)]).slice(0, replicationFactor);
  });
}

const rotate = (ids: readonly number[], steps: number): number[] =>
  ids.map((_, index) => ids[(index + steps) % ids.length]!);
