/** The topic of the load. */
import { randomInt } from 'node:crypto';
import { waitUntil } from '../../../base/promises.ts';
import type { Admin } from '../../../kafka/admin.ts';
import { alterConfig } from '../../../kafka/configuration.ts';
import type { LoadShape } from '../events.ts';

const ledWithinMs = 60_000;

/**
 * Its name marks it as a topic of kafka-chaos, which is deleted from an attached cluster after the run.
 * @returns its name
 */
export async function createLoadTopic(
  admin: Admin,
  { partitions, replicationFactor, capacity, replicationThrottle }: LoadShape,
  config: Readonly<Record<string, string>>,
  signal: AbortSignal,
): Promise<string> {
  const name = `kafka-chaos-load-${randomInt(1e9)}`;
  const brokers = (await admin.topicState('')).brokers.map(({ id }) => id).sort((a, b) => a - b);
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
    ...(capacity !== null && { replicas: spreadReplicas(brokers, partitions, replicationFactor) }),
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

/** The brokers lead in turn, and the partitions of a broker that fails go to different brokers. */
export function spreadReplicas(
  brokers: readonly number[],
  partitions: number,
  replicationFactor: number,
): number[][] {
  const { length } = brokers;
  return Array.from({ length: partitions }, (_, partition) => {
    const round = Math.floor(partition / length);
    const getDistance = (replica: number) => (replica === 0 ? 0 : 1 + ((round + replica - 1) % (length - 1)));
    return Array.from(
      { length: replicationFactor },
      (_, replica) => brokers[(partition + getDistance(replica)) % length]!,
    );
  });
}
