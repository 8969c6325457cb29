import { afterEach, expect, test, vi } from 'vitest';
import { createExporter } from '../../../src/features/alerts/run/exporter-metrics.ts';
import type { Admin, TopicState } from '../../../src/kafka/requests/admin.ts';
import { clusterOf } from '../../kafka/requests/fake-cluster.ts';

const [listOffsets, describeGroups] = [2, 15];

/** One partition on three brokers, and a group with two members that has read 7 of 10 records. */
function setUp() {
  vi.useFakeTimers({ toFake: ['performance'] });
  const cluster = { leader: 1 as number | null, isr: [1, 2, 3], dead: 0 };
  const contents = { topics: {}, brokerConfigs: {}, offsets: { group: { topic: { 0: 7 } } } };
  const { admin } = clusterOf(
    { ...contents, acls: null, quotas: [], scram: [] },
    {
      intercept(apiKey, broker) {
        if (broker === cluster.dead) return new Error('refused');
        if (apiKey === listOffsets) return { topics: [{ partitions: [{ offset: 10n }] }] };
        return apiKey === describeGroups ? { groups: [{ members: [{}, {}] }] } : undefined;
      },
    },
  );
  const topicState = async (): Promise<TopicState> => ({
    ...(await admin.topicState('')),
    partitions: [
      { partition: 0, leader: cluster.leader, leaderEpoch: 1, replicas: [1, 2, 3], isr: cluster.isr },
    ],
  });
  const readMetrics = createExporter({
    admin: { ...admin, topicState } as Admin,
    topic: 'topic',
    group: 'group',
  });
  const read = async () =>
    Object.fromEntries(
      (await readMetrics()).map(({ labels, samples }) => [
        labels.__name__.replace('kafka_', ''),
        samples[0]!.value,
      ]),
    );
  return { cluster, read };
}

afterEach(() => {
  vi.useRealTimers();
});

test('has the metrics of kafka_exporter', async () => {
  const { read } = setUp();
  expect(await read()).toEqual({
    brokers: 3,
    topic_partitions: 1,
    topic_partition_leader: 1,
    topic_partition_leader_is_preferred: 1,
    topic_partition_replicas: 3,
    topic_partition_in_sync_replica: 3,
    topic_partition_under_replicated_partition: 0,
    topic_partition_current_offset: 10,
    consumergroup_members: 2,
    consumergroup_current_offset: 7,
    consumergroup_current_offset_sum: 7,
    consumergroup_lag: 3,
    consumergroup_lag_sum: 3,
  });
});

test('notices a dead follower late, and a dead leader at once', async () => {
  const { cluster, read } = setUp();
  await read();
  cluster.isr = [1, 2];
  vi.advanceTimersByTime(29_000);
  expect(await read()).toMatchObject({ topic_partition_in_sync_replica: 3 });
  vi.advanceTimersByTime(1_000);
  expect(await read()).toMatchObject({ topic_partition_in_sync_replica: 2 });
  Object.assign(cluster, { dead: 1, leader: null, isr: [2] });
  const metrics = await read();
  expect(metrics).toMatchObject({ topic_partition_in_sync_replica: 1, consumergroup_members: 2 });
  expect(metrics).not.toHaveProperty('topic_partition_leader');
  expect(metrics).not.toHaveProperty('consumergroup_lag');
});
