import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import {
  deleteOwnResources,
  deleteTopics,
  findGroups,
  findTopics,
  waitUntilForgotten,
} from '../../../src/kafka/requests/own-resources.ts';
import { explainRefusedTopic } from '../../../src/kafka/requests/topics.ts';
import type { Cluster } from '../../../src/model/cluster/cluster.ts';
import type { ClusterRequest, Driver } from '../../../src/model/cluster/driver.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import { plan } from '../../../src/runner/suite/plan.ts';
import { planSharing, shareClusters } from '../../../src/runner/suite/share-clusters.ts';
import '../../with-extensions.ts';

vi.mock('../../../src/kafka/requests/admin.ts');
vi.mock('../../../src/kafka/requests/administration.ts');
vi.mock('../../../src/kafka/requests/own-resources.ts');
vi.mock('../../../src/kafka/requests/topics.ts');

const topology = createTopology('kraft', defaultSizes);
const requestOf = (sharedAs: string, changes: Partial<ClusterRequest> = {}): ClusterRequest => ({
  topology,
  settings: {},
  sharedAs,
  ...changes,
});
const report = { say() {}, progress() {} };

/** Boots clusters with the ids 1, 2, … */
function setUp(sharing = {}) {
  const removed: string[] = [];
  let booted = 0;
  const driver = {
    async provide({ topology }: ClusterRequest) {
      const id = String(++booted);
      return { id, topology, bootMs: 9_000, release: async () => void removed.push(id) } as never as Cluster;
    },
  } as Partial<Driver> as Driver;
  const clusters = shareClusters(driver, () => {}, sharing);
  /** Runs an experiment that ends with a healthy cluster, and returns the id of its cluster. */
  const run = async (name: string, changes: Partial<ClusterRequest> = {}, isHealthy = true) => {
    const request = requestOf(name, changes);
    const cluster = await clusters.provide(request, report, new AbortController().signal);
    await cluster.release({ isHealthy });
    return cluster.id;
  };
  return { clusters, run, removed };
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.mocked(openAdmin).mockReturnValue({
    outOfSync: async () => [],
    [Symbol.asyncDispose]: async () => {},
  } as never);
  vi.mocked(waitUntilForgotten).mockResolvedValue(undefined);
});
afterEach(() => {
  vi.useRealTimers();
  vi.resetAllMocks();
});

describe('runs that need the same cluster', () => {
  test('use it one after the other, and it is removed at the end', async () => {
    const { clusters, run, removed } = setUp();
    expect([await run('a'), await run('b'), await run('c')]).toEqual(['1', '1', '1']);
    expect(removed).toEqual([]);
    await clusters[Symbol.asyncDispose]();
    expect(removed).toEqual(['1']);
  });

  test('find nothing of a service, or else get a new cluster', async () => {
    const { run } = setUp();
    const service = { leavesUserData: true } as const;
    vi.mocked(findTopics).mockResolvedValueOnce(['orders']).mockResolvedValue([]);
    vi.mocked(findGroups).mockResolvedValue([]);
    await run('a', service);
    expect(deleteTopics).toHaveBeenCalledWith(expect.anything(), ['orders']);
    vi.mocked(findGroups).mockResolvedValue(['cannot-be-deleted']);
    expect([await run('b', service), await run('c', service)]).toEqual(['1', '2']);
  });

  test('wait until ZooKeeper has freed the names of the deleted topics', async () => {
    vi.useRealTimers();
    const { run } = setUp();
    vi.mocked(findTopics).mockResolvedValueOnce(['orders']).mockResolvedValue([]);
    vi.mocked(findGroups).mockResolvedValue([]);
    vi.mocked(explainRefusedTopic).mockResolvedValueOnce('orders is marked for deletion');
    await run('a', { leavesUserData: true });
    expect(explainRefusedTopic).toHaveBeenCalledTimes(2);
    expect(await run('b', { leavesUserData: true })).toBe('1');
  });

  test('know which experiments used it before', async () => {
    const { clusters, run } = setUp();
    await run('a');
    const cluster = await clusters.provide(requestOf('b'), report, new AbortController().signal);
    expect(cluster).toMatchObject({ bootMs: 0, before: { experiments: ['a'] } });
  });

  test('get a new one for a repetition', async () => {
    const { run, removed } = setUp();
    expect([await run('a'), await run('a')]).toEqual(['1', '2']);
    expect(removed).toEqual(['1']);
  });

  test.each<[string, Partial<ClusterRequest>]>([
    ['another size', { topology: createTopology('kraft', { ...defaultSizes, brokers: 5 }) }],
    ['other settings', { settings: { broker: { 'replica.lag.time.max.ms': '1000' } } }],
    ['a disk that can be slow', { slowDisks: ['broker-1'] }],
  ])('get a new one for %s', async (_, changes) => {
    const { run } = setUp();
    expect([await run('a'), await run('b', changes)]).toEqual(['1', '2']);
  });

  test('share it if only the settings of clients differ', async () => {
    const { run } = setUp();
    expect([await run('a'), await run('b', { settings: { producer: { acks: '1' } } })]).toEqual(['1', '1']);
  });
});

describe('a cluster is removed after a run', () => {
  test('if no later one can use it', async () => {
    const planned = ['a', 'b', 'a'].map((name) => ({ ...named(name), n: 1 }));
    const { run, removed } = setUp(planSharing(planned));
    await run('a');
    expect(removed).toEqual([]);
    await run('b');
    expect(removed).toEqual(['1']);
    await run('a');
    expect(removed).toEqual(['1', '2']);
  });

  test('that did not end with a healthy cluster', async () => {
    const { run, removed } = setUp();
    await run('a', {}, false);
    expect(removed).toEqual(['1']);
  });

  test('whose topics could not be deleted', async () => {
    vi.mocked(deleteOwnResources).mockRejectedValue(new Error('no controller'));
    const { run, removed } = setUp();
    await run('a');
    expect(removed).toEqual(['1']);
  });

  test('that ended four minutes after the boot', async () => {
    const { run, removed } = setUp();
    await run('a');
    vi.advanceTimersByTime(240_000);
    await run('b');
    expect(removed).toEqual(['1']);
  });

  test('if the next one is interrupted before it begins', async () => {
    const { clusters, run, removed } = setUp();
    await run('a');
    vi.mocked(waitUntilForgotten).mockRejectedValue(new Error('interrupted'));
    await clusters.provide(requestOf('b'), report, AbortSignal.abort());
    expect(removed).toEqual(['1']);
  });

  test('if a broker still lists old topics when the next run begins', async () => {
    const { run, removed } = setUp();
    await run('a');
    vi.mocked(waitUntilForgotten).mockResolvedValue('kafka-chaos');
    expect(await run('b')).toBe('2');
    expect(removed).toEqual(['1']);
  });
});

/** A planned run of an experiment with this name. */
function named(name: string, changes = {}) {
  const expectations = [{ name: 'x', measure: 'safety.lost', equals: 0 }];
  const experiment = checkExperiment({ name, shows: 'x', method: [], expectations, ...changes }, name);
  return plan([experiment], wantCluster(['kraft'], {}, {}))[0]!;
}

test('a plan is ordered by cluster, and repetitions come last', () => {
  const slow = { settings: { broker: { 'num.io.threads': '1' } } };
  const damaging = {
    method: [{ do: 'inject', fault: 'wipe', target: { node: 'broker-1' } }, { do: 'heal' }],
  };
  const runs = [named('a'), named('b', slow), named('x', damaging), named('c'), named('d', slow)];
  const planned = [1, 2].flatMap((n) => runs.map((run) => ({ ...run, n })));
  const { planned: order } = planSharing(planned);
  expect(order.map(({ experiment: { name }, n }) => `${name}${n}`).join(' ')).toBe(
    'a1 c1 b1 d1 x1 a2 c2 b2 d2 x2',
  );
});

test('only light workloads share an old cluster, whether or not their faults need proxies', async () => {
  const { run } = setUp({ forMs: 0 });
  const light = { toleratesElections: true } as const;
  const ids = [
    await run('a', light),
    await run('b', { ...light, needsProxies: true }),
    await run('c'),
    await run('d'),
  ];
  expect(ids).toEqual(['1', '1', '2', '3']);
});

describe('a kept service', () => {
  const wanted = { serviceKey: 'shop', leavesUserData: true } as const;
  async function leave(isHealthy: boolean) {
    const { clusters, removed } = setUp();
    const provide = (name: string, changes = {}) =>
      clusters.provide(requestOf(name, { ...wanted, ...changes }), report, new AbortController().signal);
    const service = { [Symbol.asyncDispose]: async () => void removed.push('service') };
    const cluster = await provide('a');
    cluster.keepService!(service);
    await cluster.release({ isHealthy });
    return { clusters, removed, provide, service };
  }

  test('is there for the next run, with its topics', async () => {
    const { provide, service, removed } = await leave(true);
    expect((await provide('b')).takeKeptService!()).toBe(service);
    expect(deleteTopics).not.toHaveBeenCalled();
    expect(removed).toEqual([]);
  });

  test.each([
    ['a repetition', 'a', {}],
    ['a run with another service', 'b', { serviceKey: 'billing' }],
  ])('does not serve %s', async (_, name, changes) => {
    const { provide, removed } = await leave(true);
    expect((await provide(name, changes)).takeKeptService!()).toBeUndefined();
    expect(removed).toEqual(['service', '1']);
  });

  test.each([true, false])('ends before its cluster, which is healthy: %s', async (isHealthy) => {
    const { clusters, removed } = await leave(isHealthy);
    await clusters.removeIdle!();
    expect(removed).toEqual(['service', '1']);
  });
});

test('a service meets a full and a slow disk in one cluster, and other faults in another', () => {
  const workload = { isLight: true, service: { command: 'shop', input: 'in', output: 'out' } };
  const runs = ['disk-full', 'kill', 'slow-disk', 'pause'].map((fault) =>
    named(fault, { workload, method: [{ do: 'inject', fault, target: { leaderOf: 0 } }] }),
  );
  const clusters = Map.groupBy(planSharing(runs).uses, ({ key }) => key).values();
  expect(Array.from(clusters, (uses) => uses.map(({ experiment }) => experiment))).toEqual([
    ['disk-full', 'slow-disk'],
    ['kill', 'pause'],
  ]);
});
