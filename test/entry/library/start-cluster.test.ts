import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { startCluster } from '../../../src/entry/library/start-cluster.ts';
import type { ClusterRequest } from '../../../src/model/cluster/driver.ts';

const provide = vi.hoisted(() => vi.fn((_: ClusterRequest) => Promise.reject(new Error('not booted'))));

vi.mock('../../../src/drivers/docker/environment.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  prepareEnvironment: async () => ({ provide, readSettings: async () => undefined }),
}));

const describeTopic = (name: string): string =>
  `Topic: ${name}\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: \n\tTopic: ${name}\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n`;

/** Returns the settings with which the brokers would boot, given the contents of the team's files. */
async function findBrokerSettings(contents: { topics?: string; brokerConfig?: string }): Promise<unknown> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-test-'));
  const paths = Object.entries(contents).map(([option, content]) => {
    const path = join(folder.path, option);
    writeFileSync(path, content);
    return [option, path];
  });
  await expect(startCluster({ ...Object.fromEntries(paths), say() {} })).rejects.toThrow('not booted');
  return provide.mock.lastCall![0].settings.broker;
}

test('without files, new topics get three replicas, two of which must be in sync', async () => {
  expect(await findBrokerSettings({})).toEqual({
    'default.replication.factor': '3',
    'min.insync.replicas': '2',
  });
});

test('the topics of a file inherit no min.insync.replicas that the team did not set', async () => {
  expect(await findBrokerSettings({ topics: describeTopic('orders') })).toEqual({
    'default.replication.factor': '3',
  });
});

test('new topics keep their replicas if the file has an internal topic', async () => {
  const topics = describeTopic('orders') + describeTopic('__consumer_offsets');
  expect(await findBrokerSettings({ topics })).toEqual({
    'default.replication.factor': '3',
    'offsets.topic.replication.factor': '3',
  });
});

test("the team's broker settings replace these defaults", async () => {
  expect(await findBrokerSettings({ brokerConfig: 'num.partitions=6\n' })).toEqual({ 'num.partitions': '6' });
});
