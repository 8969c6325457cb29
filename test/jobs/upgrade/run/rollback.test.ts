import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { rollBackToZooKeeper } from '../../../../src/jobs/upgrade/run/rollback.ts';
import type { Coordination, ReversiblePhase } from '../../../../src/model/cluster/migration.ts';
import { migratingCluster, useFakeTime } from './scene.ts';

beforeEach(useFakeTime);
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

const three = (role: string) => [1, 2, 3].map((each) => `${role}-${each}`);
const all = (role: string, by: Coordination) =>
  Object.fromEntries(three(role).map((name) => [name, by] as const));

const controllers = all('controller', 'both');
const ended = three('controller').map((name) => `end ${name}`);
const deleted = ['delete /controller', 'delete /migration'];
const into = (names: readonly string[], by: Coordination) => names.map((name) => `${name} → ${by}`);

describe('rollBackToZooKeeper', () => {
  test('after phase controllers: only shuts the controllers down', async () => {
    const cluster = migratingCluster(controllers);
    await rollBackToZooKeeper(cluster.context, 'controllers');
    expect(cluster.changes).toEqual(ended);
  });

  test.each<ReversiblePhase>(['migration-mode', 'copied', 'dual-write'])(
    'after phase %s: shuts the controllers down, cleans ZooKeeper up, restarts the brokers, in this order',
    async (phase) => {
      const cluster = migratingCluster({ ...controllers, ...all('broker', 'both') });
      await rollBackToZooKeeper(cluster.context, phase);
      expect(cluster.changes).toEqual([...ended, ...deleted, ...into(three('broker'), 'zookeeper')]);
    },
  );

  test('after phase kraft-brokers: first restarts every broker in migration mode', async () => {
    const cluster = migratingCluster({ ...controllers, ...all('broker', 'quorum') });
    await rollBackToZooKeeper(cluster.context, 'kraft-brokers');
    expect(cluster.changes).toEqual([
      ...into(three('broker'), 'both'),
      ...ended,
      ...deleted,
      ...into(three('broker'), 'zookeeper'),
    ]);
  });

  test.each([
    { zookeeper: 3, quorum: 13, raised: 14 },
    { zookeeper: 13, quorum: 13, raised: 14 },
    { zookeeper: 14, quorum: 13, raised: undefined },
    // A broker is still the controller.
    { zookeeper: 2, quorum: -1, raised: undefined },
  ])(
    "raises ZooKeeper's controller epoch from $zookeeper to $raised if the quorum has $quorum",
    async ({ zookeeper, quorum, raised }) => {
      const cluster = migratingCluster({ ...controllers, ...all('broker', 'both') });
      cluster.znodes.set('/controller_epoch', `${zookeeper}`);
      const controller = {
        version: 2,
        brokerid: 101,
        timestamp: '1764411494096',
        kraftControllerEpoch: quorum,
      };
      cluster.znodes.set('/controller', JSON.stringify(controller));
      await rollBackToZooKeeper(cluster.context, 'dual-write');
      const remark = `/controller_epoch was raised from ${zookeeper} to ${raised}, above the KRaft quorum's epoch ${quorum}`;
      expect(cluster.changes).toEqual([
        ...ended,
        ...(raised === undefined ? [] : [`set /controller_epoch ${raised}`]),
        ...deleted,
        ...into(three('broker'), 'zookeeper'),
      ]);
      expect(cluster.actions.at(-1)?.detail.includes(remark)).toBe(raised !== undefined);
    },
  );

  test('waits until the controllers have written all metadata to ZooKeeper', async () => {
    const cluster = migratingCluster({ ...controllers, ...all('broker', 'both') });
    cluster.metrics.ZkWriteBehindLag = 12;
    const endedAtMs: number[] = [];
    cluster.onOperation = (operation) => operation.startsWith('end ') && endedAtMs.push(performance.now());
    const beganMs = performance.now();
    setTimeout(() => {
      cluster.metrics.ZkWriteBehindLag = 0;
    }, 5_000);
    await rollBackToZooKeeper(cluster.context, 'dual-write');
    expect(Math.min(...endedAtMs) - beganMs).toBeGreaterThanOrEqual(5_000);
    expect(Math.max(...endedAtMs) - beganMs).toBeLessThanOrEqual(5_500);
    expect(cluster.actions.at(-1)?.detail).not.toContain('behind');
  });

  test.each([
    {
      lag: 12,
      remark: 'ZooKeeper was 12 records behind the KRaft metadata log when the controllers were shut down',
    },
    { lag: undefined, remark: 'no controller reported whether ZooKeeper was up to date' },
  ])('continues after 30 s with a lag of $lag, and records it', async ({ lag, remark }) => {
    const cluster = migratingCluster({ ...controllers, ...all('broker', 'both') });
    if (lag === undefined) delete cluster.metrics.ZkWriteBehindLag;
    else cluster.metrics.ZkWriteBehindLag = lag;
    await rollBackToZooKeeper(cluster.context, 'dual-write');
    expect(cluster.actions.at(-1)?.detail).toMatch(new RegExp(`${remark}$`));
  });

  test('restarts the next broker even if replicas are out of sync, but not after the last one', async () => {
    const cluster = migratingCluster({ ...controllers, ...all('broker', 'both') });
    cluster.onOperation = (operation) => {
      if (operation === 'broker-1 → zookeeper') cluster.outOfSync = ['orders-0'];
      if (operation === 'broker-3 → zookeeper') cluster.outOfSync = [];
    };
    await rollBackToZooKeeper(cluster.context, 'dual-write');
    const result = (n: number) => `broker-${n} is running without migration settings, and`;
    expect(cluster.actions.map(({ detail }) => detail).slice(0, 3)).toEqual([
      `${result(1)} replicas still out of sync 30 s after broker-1 restarted: orders-0`,
      `${result(2)} replicas still out of sync 30 s after broker-2 restarted: orders-0`,
      `${result(3)} all replicas are in sync`,
    ]);

    const stuck = migratingCluster({ ...controllers, ...all('broker', 'both') });
    stuck.outOfSync = ['orders-0'];
    await expect(rollBackToZooKeeper(stuck.context, 'dual-write')).rejects.toThrow(
      'replicas still out of sync 120 s after broker-3 restarted: orders-0',
    );
  });

  test('handles brokers in different modes after a failed phase', async () => {
    const mixed = { 'broker-1': 'quorum', 'broker-2': 'both', 'broker-3': 'zookeeper' } as const;
    const cluster = migratingCluster({ ...controllers, ...mixed });
    await rollBackToZooKeeper(cluster.context, 'kraft-brokers');
    expect(cluster.changes).toEqual([
      'broker-1 → both',
      ...ended,
      ...deleted,
      'broker-1 → zookeeper',
      'broker-2 → zookeeper',
    ]);
    expect(three('broker').map((name) => cluster.coordination.get(name))).toEqual(Array(3).fill('zookeeper'));
  });

  test('cleans ZooKeeper up even if only one broker was in migration mode', async () => {
    const cluster = migratingCluster({ ...controllers, 'broker-1': 'both' });
    await rollBackToZooKeeper(cluster.context, 'migration-mode');
    expect(cluster.changes).toEqual([...ended, ...deleted, 'broker-1 → zookeeper']);
  });

  test('records each restart, and the new controller at the end', async () => {
    const cluster = migratingCluster({ ...controllers, 'broker-1': 'quorum' });
    cluster.elected = 'broker-2';
    await rollBackToZooKeeper(cluster.context, 'kraft-brokers');
    const restarted = (by: Coordination) => [`broker-1 → ${by}`, 'broker-1 serves', 'recorded broker-1'];
    expect(cluster.operations).toEqual([
      ...restarted('both'),
      ...ended,
      ...deleted,
      ...restarted('zookeeper'),
      'recorded kraft-brokers',
    ]);
    const common = { what: 'revert', phase: 'kraft-brokers' } as const;
    const inSync = 'and all replicas are in sync';
    expect(cluster.actions).toEqual([
      { ...common, node: 'broker-1', detail: `broker-1 uses ZooKeeper again, in migration mode, ${inSync}` },
      {
        ...common,
        node: 'broker-1',
        detail: `broker-1 is running without migration settings, ${inSync}`,
      },
      { ...common, detail: `the KRaft controllers are removed, broker-2 is the controller, ${inSync}` },
    ]);
  });

  test('stops before it touches the controllers if a broker does not restart', async () => {
    const cluster = migratingCluster({ ...controllers, ...all('broker', 'quorum') });
    cluster.onOperation = (operation) => {
      if (operation === 'recorded broker-1') cluster.end('broker-1', 137);
    };
    await expect(rollBackToZooKeeper(cluster.context, 'kraft-brokers')).rejects.toThrow(
      'cannot restart broker-2 while broker-1 is down',
    );
    expect(cluster.changes).toEqual(['broker-1 → both']);
  });

  test('waits until a broker is the controller', async () => {
    const cluster = migratingCluster({ ...controllers, ...all('broker', 'both') });
    cluster.elected = undefined;
    setTimeout(() => {
      cluster.elected = 'broker-3';
    }, 30_000);
    await rollBackToZooKeeper(cluster.context, 'dual-write');
    expect(cluster.actions.at(-1)?.detail).toContain('broker-3 is the controller');

    const headless = migratingCluster(controllers);
    headless.elected = undefined;
    await expect(rollBackToZooKeeper(headless.context, 'controllers')).rejects.toThrow(
      'no broker became the controller within 60 s',
    );
    expect(headless.actions).toEqual([]);
  });

  test('waits until all replicas are in sync', async () => {
    const cluster = migratingCluster(controllers);
    cluster.outOfSync = ['orders-0'];
    await expect(rollBackToZooKeeper(cluster.context, 'controllers')).rejects.toThrow(
      'replicas still out of sync 120 s after the rollback: orders-0',
    );
    expect(cluster.actions).toEqual([]);
  });

  test('stops when the run is interrupted', async () => {
    const cluster = migratingCluster({ ...controllers, ...all('broker', 'quorum') });
    cluster.onOperation = (operation) =>
      operation === 'recorded broker-1' && cluster.interruption.abort(new Error('interrupted by SIGINT'));
    await expect(rollBackToZooKeeper(cluster.context, 'kraft-brokers')).rejects.toThrow(
      'interrupted by SIGINT',
    );
    expect(cluster.changes).toEqual(['broker-1 → both']);
  });
});
