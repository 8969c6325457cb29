import { expect, test } from 'vitest';
import { describeAnyBroker } from '../../../src/kafka/past/operations.ts';
import { apiKeys, clusterOf } from '../requests/fake-cluster.ts';

test('reads the settings from another broker if the first one has just shut down', async () => {
  const brokerConfigs = { 2: { 'log.index.interval.bytes': '4096' } };
  const contents = { topics: {}, brokerConfigs, offsets: {}, acls: null, quotas: [], scram: [] };
  const outdated = [{ brokers: [1, 2, 3].map((brokerId) => ({ brokerId })) }];
  const { admin } = clusterOf(contents, {
    brokers: [2, 3],
    intercept: (apiKey) => (apiKey === apiKeys.describeCluster ? outdated.pop() : undefined),
  });
  expect((await describeAnyBroker(admin)).get('log.index.interval.bytes')?.value).toBe('4096');
  expect(outdated).toEqual([]);
});
