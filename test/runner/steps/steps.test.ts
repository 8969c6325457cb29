import '../../with-extensions.ts';
import '../../faults/mocks.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError, UsageError } from '../../../src/base/errors.ts';
import { churnTopics, createTopics } from '../../../src/kafka/requests/topics.ts';
import { usedBytes, useSimulatedTime } from '../../faults/simulated-cluster.ts';
import { stageOf } from '../stage.ts';

vi.mock('../../../src/kafka/requests/topics.ts', () => ({
  churnTopics: vi.fn(),
  createTopics: vi.fn(),
  openBulkConnections: () => ({ close: async () => {} }),
}));

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

describe('inject', () => {
  test('enters the phase, injects the fault and records the roles of its node', async () => {
    const { step, events } = stageOf('kraft-combined', { controller: 'node-1', coordinator: 'node-2' });
    expect(await step({ do: 'inject', fault: 'kill', target: { leaderOf: 0 } })).toBe(true);
    expect(events[0]).toMatchObject({ kind: 'phase', name: 'fault' });
    expect(events[1]).toMatchObject({
      kind: 'fault-injected',
      fault: 'kill',
      nodes: ['node-1'],
      links: [],
      evidence: {
        'partitions led': 1,
        'active controller': true,
        'group coordinator': false,
        'node-1 exitCode': 137,
      },
    });
  });

  test('undoes a fault without a proved effect, reports it and ends the method', async () => {
    const { world, step, events, faults } = stageOf('kraft');
    world.hideChanges();
    const taken = step({ do: 'inject', fault: 'kill', target: { leaderOf: 0 } });
    setTimeout(() => world.showChanges(), 40_000);
    expect(await taken).toBe(false);
    expect(events.at(-1)).toMatchObject({
      kind: 'trouble',
      what: expect.stringMatching(/^kill: the leader of partition 0 .*no effect within 30 s/),
    });
    expect(faults.any()).toBe(false);
    expect(world.node('broker-1').running).toBe(true);
  });

  test('skips an optional fault if no target is left', async () => {
    const { step, events } = stageOf('kraft');
    await step({ do: 'inject', fault: 'kill', target: { allOf: 'broker' } });
    const another = { do: 'inject', fault: 'pause', target: { any: 1, of: 'broker' } } as const;
    expect(await step({ ...another, optional: true })).toBe(true);
    expect(events.at(-1)).toMatchObject({
      kind: 'note',
      what: expect.stringMatching(/^skipped: 1 of the broker nodes/),
    });
    expect(await step(another)).toBe(false);
    expect(events.at(-1)).toMatchObject({ kind: 'trouble' });
  });

  test('throws a usage error instead of reporting it as trouble', async () => {
    const { step, events } = stageOf('kraft');
    const lost = step({ do: 'inject', fault: 'lose-metadata', target: { allOf: 'controller' } });
    await expect(lost).rejects.toThrow(UsageError);
    expect(events.some(({ kind }) => kind === 'trouble')).toBe(false);
  });

  test('reports nothing when the run is aborted', async () => {
    const { world, step, events, end } = stageOf('kraft');
    world.hideChanges();
    const taken = step({ do: 'inject', fault: 'kill', target: { leaderOf: 0 } });
    setTimeout(() => end.abort(new Error('interrupted by SIGINT')), 1_000);
    setTimeout(() => world.showChanges(), 2_000);
    await expect(taken).rejects.toThrow('interrupted by SIGINT');
    expect(events.some(({ kind }) => kind === 'trouble')).toBe(false);
  });
});

describe('create-topics and churn-topics', () => {
  const step = { do: 'create-topics', count: 1_000 } as const;

  test('create topics with new names and report the time', async () => {
    vi.mocked(createTopics).mockImplementation(async () => {
      vi.advanceTimersByTime(1_501);
      return { requests: 10, acceptedMs: 1_200.4 };
    });
    const stage = stageOf('kraft');
    expect(await stage.step(step)).toBe(true);
    expect(stage.events).toMatchObject([
      { kind: 'phase', name: 'fault' },
      {
        kind: 'action',
        what: 'create-topics',
        tookMs: 1_501,
        detail: '1,000 topics of 1 partition, 3 replicas each; 10 requests, all accepted after 1200 ms',
      },
    ]);
    const [, topics] = vi.mocked(createTopics).mock.lastCall!;
    expect(topics).toMatchObject({ count: 1_000, partitions: 1, replicationFactor: 3 });
    expect(topics.prefix).toMatch(/^effects-\d+$/);
  });

  test('create and delete topics one at a time and report the time', async () => {
    vi.mocked(churnTopics).mockImplementation(async () => {
      vi.advanceTimersByTime(9_000);
    });
    const stage = stageOf('zk');
    expect(await stage.step({ do: 'churn-topics', count: 100, partitions: 3 })).toBe(true);
    expect(stage.events).toMatchObject([
      { kind: 'phase', name: 'fault' },
      {
        kind: 'action',
        what: 'churn-topics',
        tookMs: 9_000,
        detail: '100 topics of 3 partitions, 3 replicas each; created one at a time and deleted',
      },
    ]);
    const [, topics] = vi.mocked(churnTopics).mock.lastCall!;
    expect(topics).toMatchObject({ count: 100, partitions: 3, replicationFactor: 3 });
  });

  test('end the method if a topic cannot be created', async () => {
    vi.mocked(createTopics).mockRejectedValue(new EnvironmentError('9 of 9 topics are not led'));
    const stage = stageOf('kraft');
    expect(await stage.step(step)).toBe(false);
    expect(stage.events.at(-1)).toMatchObject({
      kind: 'trouble',
      what: 'create-topics: 9 of 9 topics are not led',
    });
  });
});

describe('roll', () => {
  const step = { do: 'roll', role: 'broker', kafka: '4.3.1' } as const;

  test('reports each node with the time since the one before', async () => {
    const stage = stageOf('kraft');
    expect(await stage.step(step)).toBe(true);
    expect(stage.events).toMatchObject([
      { kind: 'phase', name: 'fault' },
      // A node boots in 2 s, and its replicas must stay in sync for 1 s.
      ...[1, 2, 3].map((n) => ({
        kind: 'action',
        what: 'roll',
        tookMs: 3_000,
        node: `broker-${n}`,
        kafka: '4.3.1',
      })),
    ]);
  });

  test('ends the method if a node does not start', async () => {
    const stage = stageOf('kraft');
    stage.world.node('broker-2').diskFilled = true;
    expect(await stage.step(step)).toBe(false);
    expect(stage.events.at(-1)).toMatchObject({
      kind: 'trouble',
      task: 'roll',
      node: 'broker-2',
    });
  });
});

describe('measure-heap', () => {
  const step = { do: 'measure-heap' } as const;

  test('measures the active controller', async () => {
    const stage = stageOf('kraft', { controller: 'controller-2' });
    expect(await stage.step(step)).toBe(true);
    expect(stage.events).toMatchObject([
      { kind: 'phase', name: 'fault' },
      { kind: 'heap', node: 'controller-2', liveBytes: usedBytes },
    ]);
    expect(stage.world.operations).toEqual(['kill SIGQUIT controller-2']);
  });

  test('ends the method if the heap cannot be measured', async () => {
    const nobody = stageOf('kraft');
    expect(await nobody.step(step)).toBe(false);
    expect(nobody.events.at(-1)).toMatchObject({
      kind: 'trouble',
      what: 'measure-heap: there is no active controller',
    });
    const dead = stageOf('kraft', { controller: 'controller-2' });
    dead.world.end('controller-2', 137);
    expect(await dead.step(step)).toBe(false);
    expect(dead.events.at(-1)).toMatchObject({ what: 'measure-heap: controller-2 is not running' });
  });
});

describe('measure-ensemble', () => {
  const step = { do: 'measure-ensemble' } as const;

  test('records the work of the ZooKeeper ensemble', async () => {
    const stage = stageOf('zk');
    expect(await stage.step(step)).toBe(true);
    expect(stage.events).toMatchObject([
      { kind: 'phase', name: 'fault' },
      { kind: 'ensemble', epoch: 1, writes: 130, processorMs: 1_500 },
    ]);
  });

  test('ends the method if no server reports its work', async () => {
    const stage = stageOf('zk');
    stage.world.end('zookeeper-1', 137);
    expect(await stage.step(step)).toBe(false);
    expect(stage.events.at(-1)).toMatchObject({
      kind: 'trouble',
      what: 'measure-ensemble: the ZooKeeper ensemble has no leader',
    });
  });
});

test('in an existing cluster, await-in-sync ends the method while a topic of the team is not in sync', async () => {
  const { step, events, scene } = stageOf('kraft');
  scene.admin.outOfSync = async () => ['orders-0'];
  expect(await step({ do: 'await-in-sync', atMostMs: 30_000 })).toBe(false);
  expect(events.at(-1)).toMatchObject({ kind: 'trouble', what: expect.stringContaining('no further fault') });
});
