import '../../../with-extensions.ts';
import { ResponseError } from '@platformatic/kafka';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '../../../../src/base/errors.ts';
import type { Mode } from '../../../../src/model/cluster/mode.ts';
import { useSimulatedTime } from '../../../faults/simulated-cluster.ts';
import { apiKeys, clusterOf, emptyCluster } from '../../../kafka/requests/fake-cluster.ts';
import { stageOf } from '../../../runner/stage.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

const [notController, invalidConfig] = [41, 40];
const topics = [{ name: 'orders', partitions: 1, replicationFactor: 3, config: {} }];

/** @param errorCode with which Kafka refuses to create topics */
function seedingStage(errorCode?: number, mode: Mode = 'kraft') {
  const stage = stageOf(mode);
  const { admin, contents } = clusterOf(emptyCluster(), {
    intercept: (apiKey) =>
      apiKey === apiKeys.createTopics && errorCode !== undefined
        ? new ResponseError(
            apiKey,
            0,
            { '/topics/0': [errorCode, null] },
            { topics: [{ name: 'orders', errorCode }] },
          )
        : undefined,
  });
  Object.assign(stage.scene.admin, admin);
  return { ...stage, contents };
}

test('reports the differences since the seeding', async () => {
  const { step, events, contents } = seedingStage();
  expect(await step({ do: 'seed', topics })).toBe(true);
  delete contents.topics.orders;
  expect(await step({ do: 'compare-inventory' })).toBe(true);
  expect(events).toMatchObject([
    { kind: 'phase', name: 'fault' },
    { kind: 'note', what: expect.stringMatching(/^seeded the cluster with 1 topic /) },
    { kind: 'phase', name: 'fault' },
    { kind: 'inventory', differences: [expect.stringContaining('orders')] },
  ]);
});

test('reports that a new topic has other defaults after a migration', async () => {
  const { step, events, contents } = seedingStage(undefined, 'zk-to-kraft');
  contents.defaults = { partitions: 5, replicas: 3 };
  await step({ do: 'seed', topics });
  contents.defaults = { partitions: 5, replicas: 1 };
  await step({ do: 'compare-inventory', newTopic: true });
  expect(events.at(-1)).toMatchObject({ differences: ['a new topic: replication factor is 1, was 3'] });
});

test('only notes differences that are expected', async () => {
  const { step, events, contents } = seedingStage();
  await step({ do: 'seed', topics });
  delete contents.topics.orders;
  await step({ do: 'compare-inventory', judged: false });
  expect(events.at(-1)).toMatchObject({ kind: 'note', inventoryChanges: [expect.any(String)] });
});

test('ends the method if there is nothing to compare with', async () => {
  const { step, events } = seedingStage(notController);
  expect(await step({ do: 'seed' })).toBe(false);
  expect(await step({ do: 'compare-inventory' })).toBe(false);
  expect(events.filter(({ kind }) => kind === 'trouble')).toMatchObject([
    { what: expect.stringMatching(/^seed: .*NOT_CONTROLLER/) },
    { what: expect.stringContaining('add a `seed` step before this step') },
  ]);
});

test('throws a usage error if Kafka refuses a topic', async () => {
  const { step } = seedingStage(invalidConfig);
  await expect(step({ do: 'seed', topics })).rejects.toThrow(UsageError);
});
