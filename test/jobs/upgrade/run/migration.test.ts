import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../../../src/base/errors.ts';
import { type MigrationPhaseOptions, runMigrationPhase } from '../../../../src/jobs/upgrade/run/migration.ts';
import { verifyDualWrite } from '../../../../src/jobs/upgrade/run/migration-progress.ts';
import type { Coordination, MigrationPhase } from '../../../../src/model/cluster/migration.ts';
import { migratingCluster, useFakeTime } from './scene.ts';

vi.mock('../../../../src/jobs/upgrade/run/migration-progress.ts', async (importOriginal) => ({
  ...(await importOriginal<typeof import('../../../../src/jobs/upgrade/run/migration-progress.ts')>()),
  verifyDualWrite: vi.fn(),
}));

beforeEach(useFakeTime);
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

const three = (role: string) => [1, 2, 3].map((each) => `${role}-${each}`);
const all = (role: string, by: Coordination) =>
  Object.fromEntries(three(role).map((name) => [name, by] as const));

/** Nodes that have changed since boot when a phase starts. */
const nodesBefore: Record<MigrationPhase, Record<string, Coordination>> = {
  controllers: {},
  'migration-mode': all('controller', 'both'),
  copied: { ...all('controller', 'both'), ...all('broker', 'both') },
  'dual-write': { ...all('controller', 'both'), ...all('broker', 'both') },
  'kraft-brokers': { ...all('controller', 'both'), ...all('broker', 'both') },
  finalized: { ...all('controller', 'both'), ...all('broker', 'quorum') },
};

/**
 * Log lines of Kafka 3.9 at the end of a phase. In `kraft-brokers`, the brokers log it and not the
 * controllers.
 */
const lines: Record<MigrationPhase, string | undefined> = {
  controllers:
    '[KRaftMigrationDriver id=101] Controller Quorum is ready for Zk to KRaft migration. Now waiting for ZK brokers.',
  'migration-mode': '[KRaftMigrationDriver id=101] Zk brokers are registered and ready for migration',
  copied:
    '[KRaftMigrationDriver id=101] Completed migration of metadata from ZooKeeper to KRaft. 120 records were generated',
  'dual-write':
    '[KRaftMigrationDriver id=101] 101 transitioning from KRAFT_CONTROLLER_TO_BROKER_COMM to DUAL_WRITE state',
  'kraft-brokers': undefined,
  finalized: '[QuorumController id=101] Completing the ZK migration since this controller was configured',
};

/** Metrics at the end of a phase. */
const metrics: Record<MigrationPhase, Record<string, number>> = {
  controllers: { ZkMigrationState: 2 },
  'migration-mode': { MigratingZkBrokerCount: 3 },
  copied: { ZkMigrationState: 1 },
  'dual-write': {},
  'kraft-brokers': { MigratingZkBrokerCount: 0 },
  finalized: { ZkMigrationState: 3 },
};

/** The last operation of a phase, after which it completes. */
const lastOperations: Record<MigrationPhase, string | undefined> = {
  controllers: 'controller-3 serves',
  'migration-mode': 'broker-3 serves',
  copied: undefined,
  'dual-write': undefined,
  'kraft-brokers': 'broker-3 serves',
  finalized: 'controller-1 serves',
};

/** A cluster at the start of a phase. The phase completes, except for the missing evidence. */
function startPhase(phase: MigrationPhase, missing: { line?: boolean; metric?: boolean } = {}) {
  const cluster = migratingCluster(nodesBefore[phase]);
  const complete = () => {
    const line = lines[phase];
    if (line !== undefined && !missing.line) cluster.log('controller-2', line);
    if (!missing.metric) Object.assign(cluster.metrics, metrics[phase]);
  };
  if (lastOperations[phase] === undefined) complete();
  cluster.onOperation = (operation) => operation === lastOperations[phase] && complete();
  const run = (options?: MigrationPhaseOptions) => runMigrationPhase(cluster.context, phase, options);
  return { cluster, run };
}

describe('runMigrationPhase', () => {
  test('starts all controllers together, with the cluster id of the brokers', async () => {
    const { cluster, run } = startPhase('controllers');
    await run();
    expect(cluster.operations).toEqual([
      ...three('controller').map((name) => `start ${name} for ABC`),
      ...three('controller').map((name) => `${name} serves`),
      'recorded controllers',
    ]);
  });

  test.each<[MigrationPhase, string[], Coordination]>([
    ['migration-mode', three('broker'), 'both'],
    ['kraft-brokers', three('broker'), 'quorum'],
    ['finalized', ['controller-2', 'controller-3', 'controller-1'], 'quorum'],
  ])(
    '%s restarts nodes one by one, the active controller last, and records each restart',
    async (phase, who, by) => {
      const { cluster, run } = startPhase(phase);
      await run();
      const ended = phase === 'finalized' ? three('zookeeper').map((name) => `end ${name}`) : [];
      expect(cluster.operations).toEqual([
        ...who.flatMap((name) => [`${name} → ${by}`, `${name} serves`, `recorded ${name}`]),
        ...ended,
        `recorded ${phase}`,
      ]);
    },
  );

  test.each<MigrationPhase>(['copied', 'dual-write'])('%s restarts no node', async (phase) => {
    const { cluster, run } = startPhase(phase);
    await run();
    expect(cluster.operations).toEqual([`recorded ${phase}`]);
  });

  test('stops while replicas are out of sync', async () => {
    const { cluster, run } = startPhase('migration-mode');
    cluster.onOperation = (operation) => {
      if (operation === 'broker-1 serves') cluster.outOfSync = ['orders-0'];
    };
    await expect(run()).rejects.toThrow(
      'replicas still out of sync 120 s after broker-1 restarted: orders-0',
    );
    expect(cluster.operations).toEqual(['broker-1 → both', 'broker-1 serves']);
  });
});

describe('a phase completes', () => {
  test.each<[MigrationPhase, string]>([
    [
      'controllers',
      'controller-2: "Controller Quorum is ready for Zk to KRaft migration"; ZkMigrationState is 2',
    ],
    [
      'migration-mode',
      'controller-2: "Zk brokers are registered and ready for migration"; MigratingZkBrokerCount is 3',
    ],
    [
      'copied',
      'controller-2: "Completed migration of metadata from ZooKeeper to KRaft"; ZkMigrationState is 1',
    ],
    [
      'dual-write',
      'controller-2: "transitioning from KRAFT_CONTROLLER_TO_BROKER_COMM to DUAL_WRITE state"; a topic was created in both',
    ],
    [
      'kraft-brokers',
      `${three('broker')
        .map((name) => `${name}: "started (kafka.server.KafkaRaftServer)"`)
        .join('; ')}; MigratingZkBrokerCount is 0`,
    ],
    [
      'finalized',
      'controller-2: "Completing the ZK migration"; ZkMigrationState is 3; ZooKeeper is shut down',
    ],
  ])('%s: and records the log line and the metric as evidence', async (phase, detail) => {
    vi.mocked(verifyDualWrite).mockResolvedValue('a topic was created in both');
    const { cluster, run } = startPhase(phase);
    await run();
    expect(cluster.actions.at(-1)).toEqual({ what: 'migrate', phase, detail });
  });

  test.each<[MigrationPhase, RegExp]>([
    ['controllers', /^no controller logged "Controller Quorum is ready/],
    ['migration-mode', /^no controller logged "Zk brokers are registered/],
    ['copied', /^no controller logged "Completed migration of metadata/],
    ['dual-write', /^no controller logged "transitioning from \\w\+ to DUAL_WRITE state" within 60 s$/],
    ['finalized', /^no controller logged "Completing the ZK migration"/],
  ])('%s: not with the metric alone', async (phase, message) => {
    const { cluster, run } = startPhase(phase, { line: true });
    const error = await run().catch((thrown) => thrown);
    expect(error).toBeInstanceOf(EnvironmentError);
    expect(error.message).toMatch(message);
    expect(cluster.operations).not.toContain(`recorded ${phase}`);
  });

  test.each<[MigrationPhase, Record<string, number>, string]>([
    ['controllers', {}, 'ZkMigrationState is unknown instead of 2 after 60 s'],
    ['migration-mode', { MigratingZkBrokerCount: 2 }, 'MigratingZkBrokerCount is 2 instead of 3 after 60 s'],
    ['copied', { ZkMigrationState: 2 }, 'ZkMigrationState is 2 instead of 1 after 60 s'],
    ['kraft-brokers', { MigratingZkBrokerCount: 1 }, 'MigratingZkBrokerCount is 1 instead of 0 after 60 s'],
    ['finalized', { ZkMigrationState: 1 }, 'ZkMigrationState is 1 instead of 3 after 60 s'],
  ])('%s: not with the log line alone', async (phase, other, message) => {
    const { cluster, run } = startPhase(phase, { metric: true });
    Object.assign(cluster.metrics, other);
    await expect(run()).rejects.toThrow(message);
    expect(cluster.operations).not.toContain(`recorded ${phase}`);
    expect(cluster.operations.some((each) => each.startsWith('end '))).toBe(false);
  });

  test('dual-write: not before a change arrives in ZooKeeper', async () => {
    const { cluster, run } = startPhase('dual-write');
    vi.mocked(verifyDualWrite).mockRejectedValueOnce(new EnvironmentError('a topic is not in ZooKeeper'));
    await expect(run({ withinMs: 7_000 })).rejects.toThrow('a topic is not in ZooKeeper');
    expect(vi.mocked(verifyDualWrite).mock.lastCall).toEqual([expect.anything(), 7_000]);
    expect(cluster.operations).toEqual([]);
  });

  test('even if a controller restarts meanwhile', async () => {
    const { cluster, run } = startPhase('copied', { line: true, metric: true });
    for (const name of three('controller')) cluster.end(name, 137);
    setTimeout(() => {
      cluster.start('controller-3');
      cluster.log('controller-3', lines.copied!);
    }, 20_000);
    setTimeout(() => Object.assign(cluster.metrics, { ZkMigrationState: 1 }), 40_000);
    const began = performance.now();
    await run();
    expect(performance.now() - began).toBeGreaterThanOrEqual(40_000);
    expect(cluster.actions.at(-1)?.detail).toMatch(/^controller-3: "Completed migration/);
  });

  test('not with a log line from before the restart', async () => {
    const { cluster, run } = startPhase('finalized', { line: true });
    for (const name of three('controller')) cluster.log(name, lines.finalized!);
    await expect(run()).rejects.toThrow('no controller logged "Completing the ZK migration"');
  });

  test('or fails when the run is interrupted', async () => {
    const { cluster, run } = startPhase('copied', { line: true });
    setTimeout(() => cluster.interruption.abort(new Error('interrupted by SIGINT')), 5_000);
    await expect(run()).rejects.toThrow('interrupted by SIGINT');
  });
});

test('shuts ZooKeeper down only after the controllers have left it', async () => {
  const { cluster, run } = startPhase('finalized', { metric: true });
  cluster.metrics.ZkMigrationState = 1;
  let operationsBefore: string[] | undefined;
  setTimeout(() => {
    operationsBefore = [...cluster.operations];
    cluster.metrics.ZkMigrationState = 3;
  }, 30_000);
  await run();
  expect(operationsBefore).toContain('controller-1 → quorum');
  expect(operationsBefore!.filter((each) => each.startsWith('end '))).toEqual([]);
  expect(cluster.changes.slice(-3)).toEqual(three('zookeeper').map((name) => `end ${name}`));
});

/** The log line of the active controller while brokers are missing. */
const waitingLine = (ids: string, second: number) =>
  `[2026-11-25T10:00:0${second},000] INFO [KRaftMigrationDriver id=101] Still waiting for ZK brokers ${ids} to register with KRaft.`;

describe('a skipped node', () => {
  test('does not restart, and the error names it', async () => {
    const { cluster, run } = startPhase('migration-mode', { line: true, metric: true });
    cluster.metrics.MigratingZkBrokerCount = 2;
    // The log of a former active controller is out of date.
    cluster.log('controller-3', waitingLine('[2, 3]', 1));
    cluster.log('controller-1', waitingLine('[3]', 2));
    await expect(run({ skippedNodes: ['broker-3'], withinMs: 5_000 })).rejects.toThrow(
      'no controller logged "Zk brokers are registered and ready for migration" within 5 s: broker-3 has not registered with the controllers',
    );
    expect(cluster.changes).toEqual(['broker-1 → both', 'broker-2 → both']);
  });

  test('is also named if only the metric is missing', async () => {
    const { cluster, run } = startPhase('migration-mode', { metric: true });
    cluster.metrics.MigratingZkBrokerCount = 1;
    cluster.log('controller-1', waitingLine('[2, 3]', 1));
    cluster.log('controller-2', lines['migration-mode']!);
    await expect(run({ skippedNodes: ['broker-2', 'broker-3'] })).rejects.toThrow(
      'MigratingZkBrokerCount is 1 instead of 3 after 60 s: broker-2, broker-3 have not registered with the controllers',
    );
    expect(cluster.changes).toEqual(['broker-1 → both']);
  });

  test('can be a controller', async () => {
    const { cluster, run } = startPhase('finalized');
    await expect(run({ skippedNodes: ['controller-1'] })).rejects.toThrow('no controller logged');
    expect(cluster.changes).toEqual(['controller-2 → quorum', 'controller-3 → quorum']);
  });
});

describe('onStart', () => {
  test.each<MigrationPhase>(['migration-mode', 'copied', 'dual-write', 'kraft-brokers', 'finalized'])(
    'is awaited before the first restart of %s',
    async (phase) => {
      const { cluster, run } = startPhase(phase);
      const onStart = vi.fn(async () => {
        expect(cluster.operations).toEqual([]);
        await new Promise((resolve) => setTimeout(resolve, 3_000));
        cluster.record('onStart');
      });
      await run({ onStart });
      expect(cluster.operations[0]).toBe('onStart');
      expect(onStart).toHaveBeenCalledOnce();
    },
  );

  test('is awaited after the controllers have started', async () => {
    const { cluster, run } = startPhase('controllers');
    const onStart = vi.fn(async () => {
      await new Promise((resolve) => setTimeout(resolve, 3_000));
      cluster.record('onStart');
    });
    await run({ onStart });
    expect(cluster.operations.slice(-2)).toEqual(['onStart', 'recorded controllers']);
    expect(cluster.operations.indexOf('onStart')).toBeGreaterThan(
      cluster.operations.indexOf('controller-3 serves'),
    );
    expect(onStart).toHaveBeenCalledOnce();
  });

  test('ends the phase before the first restart if it fails', async () => {
    const { cluster, run } = startPhase('kraft-brokers');
    const onStart = () => Promise.reject(new EnvironmentError('the fault had no effect'));
    await expect(run({ onStart })).rejects.toThrow('the fault had no effect');
    expect(cluster.operations).toEqual([]);
  });
});
