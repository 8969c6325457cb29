import { expect, test, vi } from 'vitest';
import type { EventBody } from '../../../src/history/entry.ts';
import { openAdmin } from '../../../src/kafka/admin.ts';
import { watchOtherTopics } from '../../../src/workloads/observers/other-topics.ts';
import { apiKeys, clusterOf, emptyCluster } from '../../kafka/fake-cluster.ts';

vi.mock('../../../src/kafka/admin.ts', () => ({ openAdmin: vi.fn() }));

/** @returns the partitions of a topic with one replica and min.insync.replicas=2 that refuse writes */
async function countRefusing(kafkaVersion: string): Promise<number> {
  const partition = { partitionIndex: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1] };
  const { admin } = clusterOf(
    { ...emptyCluster(), topics: { legacy: { replicas: [[1]], config: { 'min.insync.replicas': '2' } } } },
    {
      intercept: (apiKey) =>
        apiKey === apiKeys.metadata
          ? { brokers: [], topics: [{ name: 'legacy', partitions: [partition] }] }
          : undefined,
    },
  );
  vi.mocked(openAdmin).mockReturnValue({ ...admin, close: async () => {} });
  const end = new AbortController();
  const { promise, resolve } = Promise.withResolvers<EventBody>();
  const cluster = { kafkaVersion, access: { bootstrapServers: [] } };
  const clock = { startedAt: new Date(), now: () => 0, at: () => 0 };
  const watching = watchOtherTopics(
    cluster,
    { topic: 'kafka-chaos-1', seeded: [] },
    { clock, emit: resolve, signal: end.signal },
  );
  const event = await promise;
  end.abort();
  await watching;
  return (event as Extract<EventBody, { kind: 'other-topics' }>).underMinIsr;
}

test('since Kafka 3.7, a topic needs no more replicas in sync than it has', async () => {
  expect(await countRefusing('3.6.2')).toBe(1);
  expect(await countRefusing('3.7.0')).toBe(0);
});
