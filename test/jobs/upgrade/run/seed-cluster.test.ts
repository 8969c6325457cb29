import { ResponseError } from '@platformatic/kafka';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { UsageError } from '../../../../src/base/errors.ts';
import { compareInventories, countInventory } from '../../../../src/jobs/upgrade/run/compare-inventory.ts';
import { seedCluster } from '../../../../src/jobs/upgrade/run/seed-cluster.ts';
import { listReplicas, toItems } from '../../../../src/kafka/requests/compare-inventory.ts';
import { takeInventory } from '../../../../src/kafka/requests/describe-cluster.ts';
import { formatAcl } from '../../../../src/model/cluster/description.ts';
import { useSimulatedTime } from '../../../faults/simulated-cluster.ts';
import { apiKeys, clusterOf, emptyCluster } from '../../../kafka/requests/fake-cluster.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

const errorOf = (apiKey: number, code: number) => new ResponseError(apiKey, 0, { '/': [code, null] }, {});
const own = { name: 'mine', partitions: 2, replicationFactor: 2, config: { 'retention.ms': '7' } };

describe('seedCluster', () => {
  test('creates everything in its summary', async () => {
    const { admin } = clusterOf(emptyCluster());
    const summary = await seedCluster(admin);
    expect(summary).toBe(
      '4 topics (14 partitions), 4 ACLs, 5 quotas, offsets of 1 group, 2 broker configurations',
    );
    const inventory = await takeInventory(admin);
    expect(countInventory(inventory)).toBe(summary);
    expect(toItems(inventory.topics, listReplicas)['seeded-audit']).toMatchObject({
      'partition 0': 'on 1,2',
      'cleanup.policy': 'compact,delete',
    });
    expect(Object.keys(inventory.brokerConfigs)).toEqual(['all brokers', 'broker 1']);
    expect(Object.keys(inventory.groups['seeded-group']!)).toHaveLength(6);
    expect(Object.keys(inventory.quotas)).toContain('client-id seeded-client, user seeded-user');
    expect(inventory.acls?.map(formatAcl)).toContain(
      'User:seeded-user from host * ALLOW READ on TOPIC seeded-secret (LITERAL)',
    );
  });

  test('creates no ACL for existing topics and groups', async () => {
    const { admin, contents } = clusterOf(emptyCluster());
    await seedCluster(admin);
    const names = [...Object.keys(contents.topics), ...Object.keys(contents.offsets)];
    const closed = contents.acls!.flatMap(({ resourceName: resource, resourcePatternType: pattern }) =>
      names.filter((name) => (pattern === 4 ? name.startsWith(resource) : name === resource)),
    );
    expect(closed).toEqual([]);
  });

  test('creates no more replicas than brokers', async () => {
    const { admin, contents } = clusterOf(emptyCluster(), { brokers: [1, 2] });
    await seedCluster(admin);
    expect(contents.topics['seeded-orders']!.replicas[0]).toEqual([1, 2]);
    expect(contents.topics['seeded-plain']!.replicas).toHaveLength(4);
  });

  test('skips ACLs without an authorizer', async () => {
    const { admin } = clusterOf({ ...emptyCluster(), acls: null });
    expect(await seedCluster(admin)).toContain(', no ACLs (the cluster has no authorizer), ');
  });

  test('creates given topics, and commits offsets in the first', async () => {
    const { admin, contents } = clusterOf(emptyCluster());
    expect(await seedCluster(admin, [own, { ...own, name: 'other' }])).toMatch(
      /^2 topics \(4 partitions\), /,
    );
    expect(Object.keys(contents.topics)).toEqual(['mine', 'other']);
    const twice = [1, 2].map(() => [1, 2]);
    expect(contents.topics.mine).toEqual({ replicas: twice, config: { 'retention.ms': '7' } });
    expect(contents.offsets['seeded-group']).toEqual({ mine: { 0: 10, 1: 11 } });
  });

  test('accepts an empty list of topics', async () => {
    const { admin, contents } = clusterOf(emptyCluster());
    expect(await seedCluster(admin, [])).toContain('offsets of 0 groups');
    expect(contents.offsets).toEqual({});
  });

  test('rejects more replicas than brokers before it creates anything', async () => {
    const { admin, contents } = clusterOf(emptyCluster());
    const wide = { ...own, name: 'wide', replicationFactor: 4 };
    await expect(seedCluster(admin, [own, wide])).rejects.toThrow(
      new UsageError('topic wide: the replication factor is 4, but the cluster has only 3 brokers'),
    );
    expect(contents.topics).toEqual({});
  });

  test('throws a UsageError if Kafka rejects a configuration', async () => {
    const topics = [{ name: 'mine', errorCode: 40 }];
    const refusal = new ResponseError(apiKeys.createTopics, 0, { '/': [40, null] }, { topics });
    const { admin } = clusterOf(emptyCluster(), {
      intercept: (apiKey) => (apiKey === apiKeys.createTopics ? refusal : undefined),
    });
    await expect(seedCluster(admin, [own])).rejects.toThrow(
      new UsageError('topic mine cannot be created: INVALID_CONFIG'),
    );
  });

  test('accepts a topic that exists after a lost response', async () => {
    const answers = [errorOf(apiKeys.createTopics, 7), errorOf(apiKeys.createTopics, 36)];
    const contents = { ...emptyCluster(), topics: { mine: { replicas: [[1], [2]], config: {} } } };
    const { admin } = clusterOf(contents, {
      intercept: (apiKey) => (apiKey === apiKeys.createTopics ? answers.shift() : undefined),
    });
    expect(await seedCluster(admin, [own])).toMatch(/^1 topic /);
  });

  test('waits until every broker knows everything', async () => {
    let described = 0;
    const { admin } = clusterOf(emptyCluster(), {
      intercept: (apiKey) =>
        apiKey === apiKeys.describeAcls && described++ < 6 ? { resources: [] } : undefined,
    });
    await seedCluster(admin);
    expect(described).toBe(9);
  });

  test('throws what is missing after a minute', async () => {
    const { admin } = clusterOf(emptyCluster(), {
      intercept: (apiKey) => (apiKey === apiKeys.describeQuotas ? { entries: [] } : undefined),
    });
    await expect(seedCluster(admin)).rejects.toThrow(
      'the topics, ACLs and other test data that kafka-chaos created have not reached every broker: the quota of user CN=seeded,OU=orders & returns is missing',
    );
  });

  test('changes the inventory', async () => {
    const { admin } = clusterOf(emptyCluster());
    const fresh = await takeInventory(admin);
    await seedCluster(admin);
    const seeded = await takeInventory(admin);
    expect(compareInventories(seeded, seeded)).toEqual([]);
    expect(compareInventories(fresh, seeded)).toHaveLength(4 + 4 + 5 + 1 + 2);
  });
});
