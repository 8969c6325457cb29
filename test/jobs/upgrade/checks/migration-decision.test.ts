import { describe, expect, it } from 'vitest';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import { migrationPhases, type ReversiblePhase } from '../../../../src/model/cluster/migration.ts';
import { evaluateRehearsal, outlineDecision, writeHeadline } from './evaluate-rehearsal.ts';
import {
  addUpgrade,
  fullMigration,
  literalMigration,
  migrateUntil,
  request,
  rollBack,
  timed,
  type UntimedAction,
  unchanged,
} from './literal-migration.ts';
import { availability, literalTimeline, window, withTrouble } from './literal-upgrade.ts';

type Given = Parameters<typeof evaluateRehearsal>;

const headlineOf = (...given: Given) => writeHeadline(evaluateRehearsal(...given));

const reportOf = (...given: Given) => evaluateRehearsal(...given).report!;
const findCheck = (run: Run, wanted: string, given = request) =>
  reportOf(given, run).checklist.find(({ id }) => id === wanted);

const success = 'no acknowledged record was lost; writes were always available';
const noGo = 'No-go, ZooKeeper to KRaft on Kafka 3.9.2: ';

const is =
  (what: UntimedAction['what'], phase: UntimedAction['phase'], node?: string) => (action: UntimedAction) =>
    action.what === what && action.phase === phase && action.node === node;
const without = (isSkipped: (action: UntimedAction) => boolean, actions = fullMigration) =>
  actions.filter((action) => !isSkipped(action));

describe('a migration is a go', () => {
  it('if all phases completed (wording)', () => {
    expect(headlineOf(request, literalMigration())).toBe(`Go, ZooKeeper to KRaft on Kafka 3.9.2: ${success}`);
  });

  it('in whatever order a phase restarts its nodes', () => {
    const { actions, ...run } = literalMigration();
    const [one, two, three] = timed(migrateUntil('migration-mode')).slice(1, 4);
    const swapped = [actions[0]!, { ...one!, node: two!.node }, { ...two!, node: one!.node }, three!];
    const swappedRun = { ...run, actions: [...swapped, ...actions.slice(4)] };
    expect(evaluateRehearsal(request, swappedRun).verdict).toBe('go');
  });

  it('without a comparison of the inventory, which the checklist shows', () => {
    const run = literalMigration({ inventory: null });
    expect(outlineDecision(request, run)).toBe('go');
    expect(findCheck(run, 'inventory')).toMatchObject({ passed: null });
  });

  it('with an upgrade after it', () => {
    const actions = addUpgrade(timed(fullMigration), '4.3.1');
    const withUpgrade = { ...request, to: '4.3.1' };
    expect(outlineDecision(withUpgrade, literalMigration({ actions }))).toBe('go');
    const { steps, rollbacks, checklist } = reportOf(withUpgrade, literalMigration({ actions }));
    expect(steps.filter(({ canRollBack }) => !canRollBack).map(({ what, node }) => node ?? what)).toEqual([
      'controller-1',
      'controller-2',
      'controller-3',
      'migrate',
      'finalize',
    ]);
    expect(rollbacks.map(({ of, after }) => `${of} ${after}`)).toEqual([
      ...migrationPhases.map((phase) => `migration ${phase}`),
      ...['upgrade controllers', 'upgrade brokers', 'upgrade finalize'],
    ]);
    expect(checklist.map(({ id }) => id)).toContain('versions');
  });
});

describe('a rollback to ZooKeeper', () => {
  it.each<[ReversiblePhase, nodes: number, restarts: number, tookMs: number]>([
    ['controllers', 0, 0, 2_000],
    ['migration-mode', 3, 3, 32_000],
    ['copied', 3, 3, 32_000],
    ['dual-write', 3, 3, 32_000],
    ['kraft-brokers', 3, 6, 62_000],
  ])('after %s has its own cost', (phase, nodes, restarts, tookMs) => {
    const withRollback = { ...request, rollbackAfter: phase };
    const actions = timed([...migrateUntil(phase), ...rollBack(phase), ...fullMigration]);
    const startMs = timed(migrateUntil(phase)).at(-1)!.atMs;
    // The first outage belongs to the phase, the last one to the second migration.
    const outages = [startMs - 500, startMs + 500, startMs + tookMs + 500].map((at) => window(at, 400));
    const run = literalMigration({ actions, produce: availability(outages, []) });
    expect(outlineDecision(withRollback, run)).toBe('go');
    const writes = { longest: window(startMs + 500, 400) };
    const { rollbacks } = reportOf(withRollback, run);
    expect(rollbacks.filter(({ cost }) => cost !== null)).toMatchObject([
      { of: 'migration', after: phase, cost: { nodes, restarts, tookMs, writes } },
    ]);
    expect(findCheck(run, 'rollback', withRollback)).toMatchObject({ passed: true });
  });

  it('restarts KRaft brokers in migration mode first (wording)', () => {
    const withRollback = { ...request, rollbackAfter: 'kraft-brokers' as const };
    const done = [...migrateUntil('kraft-brokers'), ...rollBack('kraft-brokers'), ...fullMigration];
    const { steps } = reportOf(withRollback, literalMigration({ actions: timed(done) }));
    expect(steps.map(({ name }) => name).slice(11, 18)).toEqual([
      ...[1, 2, 3].map((id) => `rollback of broker-${id} to migration mode`),
      ...[1, 2, 3].map((id) => `rollback of broker-${id} to ZooKeeper`),
      'end of the rollback to ZooKeeper',
    ]);
  });

  it('from a failed phase restarts brokers only once that were not on KRaft yet', () => {
    const started = migrateUntil('kraft-brokers').slice(0, -3);
    const restarted = ['broker-1', 'broker-2', 'broker-1', 'broker-2', 'broker-3', undefined];
    const rollback = restarted.map(
      (node): UntimedAction => ({
        what: 'revert',
        phase: 'kraft-brokers',
        ...(node !== undefined && { node }),
      }),
    );
    const harness = withTrouble('broker-2 does not serve', 78_000, {
      task: 'migrate',
      node: 'broker-2',
      phase: 'kraft-brokers',
    });
    const run = literalMigration({ actions: timed([...started, ...rollback]), harness });
    const report = reportOf(request, run);
    expect(outlineDecision(request, run)).toBe('no-go | steps, migration | 2 reasons | broker-2 | ZooKeeper');
    expect(report.steps.slice(started.length)).toMatchObject([
      ...['broker-1', 'broker-2'].map((node) => ({ node, into: 'migration mode' })),
      ...['broker-1', 'broker-2', 'broker-3'].map((node) => ({ node, into: 'ZooKeeper' })),
      { what: 'revert' },
    ]);
  });

  it('is incomplete if a broker was skipped, or if it was the end of the rehearsal', () => {
    const withRollback = { ...request, rollbackAfter: 'copied' as const };
    const skipped = without(is('revert', 'copied', 'broker-2'), [
      ...migrateUntil('copied'),
      ...rollBack('copied'),
      ...fullMigration,
    ]);
    const run = literalMigration({ actions: timed(skipped) });
    expect(outlineDecision(withRollback, run)).toBe(
      'no-go | steps, migration, rollback | 1 reason | broker-2 | KRaft',
    );
    expect(findCheck(run, 'rollback', withRollback)).toMatchObject({ passed: false });
    const ended = timed([...migrateUntil('copied'), ...rollBack('copied')]);
    expect(outlineDecision(withRollback, literalMigration({ actions: ended }))).toBe(
      'no-go | steps, migration | 2 reasons | ZooKeeper',
    );
  });
});

describe('a migration is a no-go', () => {
  it('if a phase failed, and reports the rollback (wording)', () => {
    const done = [...migrateUntil('migration-mode'), ...rollBack('copied')];
    const error = 'no controller logged it within 60 s: broker-3 has not registered with the controllers';
    const run = literalMigration({
      actions: timed(done),
      harness: withTrouble(error, 60_000, { task: 'migrate', phase: 'copied' }),
    });
    const state = 'the cluster was rolled back to ZooKeeper';
    expect(headlineOf(request, run)).toBe(`${noGo}the phase copied failed: ${error}; ${state}`);
    expect(findCheck(run, 'migration')).toMatchObject({
      passed: false,
      finding: state,
    });
    // This rollback began within a phase, not at its end.
    expect(reportOf(request, run).rollbacks.every(({ cost }) => cost === null)).toBe(true);
    expect(findCheck(run, 'rollback')).toMatchObject({ passed: true, finding: 'after a failed phase' });
  });

  it('if the rollback after a failed phase is missing or incomplete', () => {
    const harness = withTrouble('broker-3 has not registered', 60_000, { task: 'migrate', phase: 'copied' });

    const actions = timed(migrateUntil('migration-mode'));
    expect(outlineDecision(request, literalMigration({ actions, harness }))).toBe(
      'no-go | steps, migration | 2 reasons | broker-3 | incomplete',
    );
    const incomplete = timed([...migrateUntil('migration-mode'), ...rollBack('copied').slice(0, -1)]);
    expect(outlineDecision(request, literalMigration({ actions: incomplete, harness }))).toBe(
      'no-go | steps, migration | 2 reasons | broker-3 | incomplete',
    );
  });

  it('if a phase failed after a rehearsed rollback', () => {
    const withRollback = { ...request, rollbackAfter: 'controllers' as const };
    const actions = timed([...migrateUntil('controllers'), ...rollBack('controllers')]);
    const harness = withTrouble('controller-2 does not serve', 60_000, {
      task: 'migrate',
      phase: 'controllers',
    });
    expect(outlineDecision(withRollback, literalMigration({ actions, harness }))).toBe(
      'no-go | steps, migration | 2 reasons | controller-2 | incomplete',
    );
  });

  it('if a restart failed, with the broker and the missing steps', () => {
    const actions = timed(migrateUntil('migration-mode').slice(0, 2));
    const harness = withTrouble('no leader', 40_000, {
      task: 'migrate',
      phase: 'migration-mode',
      node: 'broker-3',
    });
    const { reasons, report } = evaluateRehearsal(request, literalMigration({ actions, harness }));
    expect(reasons[0]).not.toContain('broker-2');
    expect(report!.missing).toHaveLength(7);
    const unnamed = withTrouble('no leader', 40_000, { task: 'migrate', phase: 'migration-mode' });
    expect(outlineDecision(request, literalMigration({ actions, harness: unnamed }))).toBe(
      'no-go | steps, migration | 2 reasons | broker-2, broker-3 | incomplete',
    );
  });

  it('if a phase failed because a broker was skipped earlier', () => {
    const done = without(is('migrate', 'migration-mode', 'broker-2'), migrateUntil('migration-mode'));
    const harness = withTrouble('broker-2 has not registered', 40_000, { task: 'migrate', phase: 'copied' });
    expect(outlineDecision(request, literalMigration({ actions: timed(done), harness }))).toBe(
      'no-go | steps, migration | 3 reasons | broker-2 | incomplete',
    );
  });

  it('if the rollback failed too', () => {
    const harness = withTrouble('no new topic in ZooKeeper', 60_000, {
      task: 'migrate',
      phase: 'dual-write',
    });
    const error = 'broker-1 does not serve';
    const second = { atMs: 70_000, what: `revert: ${error}`, task: 'revert', error };
    const run = literalMigration({
      actions: timed(migrateUntil('copied')),
      harness: { ...harness, troubles: [...harness.troubles, second] },
    });
    expect(outlineDecision(request, run)).toBe(
      'no-go | steps, migration | 3 reasons | broker-1 | incomplete',
    );
  });

  it('if the last phase failed, which cannot be rolled back', () => {
    const actions = timed(migrateUntil('finalized').slice(0, -2));
    const harness = withTrouble('controller-3 does not serve', 150_000, {
      task: 'migrate',
      phase: 'finalized',
    });
    expect(outlineDecision(request, literalMigration({ actions, harness }))).toBe(
      'no-go | steps, migration | 2 reasons | controller-3 | irreversible',
    );
  });

  it.each([
    ['migration-mode', 'broker-2'],
    ['kraft-brokers', 'broker-1'],
    ['finalized', 'controller-3'],
    ['copied', undefined],
    ['kraft-brokers', undefined],
  ] as const)('if phase %s skipped %s', (phase, node) => {
    const run = literalMigration({ actions: timed(without(is('migrate', phase, node))) });
    expect(outlineDecision(request, run)).toBe(
      ['no-go | steps, migration | 1 reason', node, 'KRaft'].filter(Boolean).join(' | '),
    );
    expect(findCheck(run, 'migration')).toMatchObject({ passed: false });
  });

  it('if it stopped without an error', () => {
    const run = literalMigration({ actions: timed(migrateUntil('dual-write')) });
    expect(evaluateRehearsal(request, run).verdict).toBe('no-go');
  });

  it('if a controller left ZooKeeper before all brokers were on KRaft', () => {
    const first = is('migrate', 'finalized', 'controller-1');
    const at = fullMigration.findIndex(is('migrate', 'kraft-brokers', 'broker-3'));
    const early = without(first).toSpliced(at, 0, fullMigration.find(first)!);
    expect(outlineDecision(request, literalMigration({ actions: timed(early) }))).toBe(
      'no-go | steps | 1 reason | controller-1, broker-3 | KRaft',
    );
  });

  it('if a controller started to leave ZooKeeper a moment too early', () => {
    const actions = timed(fullMigration);
    const at = fullMigration.findIndex(is('migrate', 'finalized', 'controller-1'));
    const early = actions.with(at, { ...actions[at]!, tookMs: actions[at]!.tookMs + 3 });
    expect(outlineDecision(request, literalMigration({ actions: early }))).toBe(
      'no-go | steps | 1 reason | controller-1 | KRaft',
    );
  });

  it('if a broker moved to KRaft before the dual write', () => {
    const end = is('migrate', 'dual-write');
    const at = fullMigration.findIndex(is('migrate', 'kraft-brokers', 'broker-2'));
    const late = without(end).toSpliced(at, 0, fullMigration.find(end)!);
    expect(outlineDecision(request, literalMigration({ actions: timed(late) }))).toBe(
      'no-go | steps | 1 reason | broker-1 | KRaft',
    );
  });

  it('if the inventory changed, which it reports once (wording)', () => {
    const differences = [
      'topic a is gone',
      'orders: retention.ms is 1, not 2',
      'group g: 3, not 4',
      'another',
    ];
    const inventory = {
      ...unchanged,
      differences: 4,
      found: differences.map((what) => ({ atMs: 100_000, what })),
    };
    const expectations = [{ name: 'nothing changed', bound: '= 0', measured: 4, outcome: 'failed' as const }];
    const run = literalMigration({ inventory, expectations, outcome: 'failed' });
    const changes =
      'the metadata of the cluster changed: topic a is gone, orders: retention.ms is 1, not 2, group g: 3, not 4 and 1 more';
    expect(headlineOf(request, run)).toBe(noGo + changes);
    expect(findCheck(run, 'inventory')).toMatchObject({
      passed: false,
      finding: `compared 2 times: ${changes}`,
    });
  });

  it('but not if only the feature upgrade changed something, which the checklist reports', () => {
    const { harness } = literalMigration();
    const inventoryChanges = ['all brokers: min.insync.replicas is 1, was not set'];
    const notes = [{ atMs: 150_000, what: 'not as before', inventoryChanges }];
    const check = findCheck(literalMigration({ harness: { ...harness, notes } }), 'inventory')!;
    // The reader has to judge it.
    expect(check.passed).toBeNull();
    expect(check.finding).toContain(inventoryChanges[0]);
  });

  it('if replicas were out of sync after a step', () => {
    const timeline = literalTimeline({
      leadership: [
        ...literalTimeline().leadership,
        { atMs: 13_000, partition: 0, leader: 2, leaderEpoch: 1, isr: [2, 3] },
        { atMs: 30_000, partition: 0, leader: 2, leaderEpoch: 1, isr: [2, 3, 1] },
      ],
    });
    expect(outlineDecision(request, literalMigration(), timeline)).toBe(
      'no-go | replicas-in-sync | 1 reason | broker-1 | KRaft',
    );
  });

  it('if a step continued with replicas out of sync, even if the timeline does not show it', () => {
    const run = literalMigration();
    const [first] = run.actions.filter(({ node }) => node === 'broker-1');
    first!.outOfSync = 'replicas still out of sync 30 s after broker-1 restarted: orders-0';
    expect(outlineDecision(request, run, literalTimeline())).toBe(
      'no-go | replicas-in-sync | 1 reason | broker-1 | KRaft',
    );
  });

  it('if the upgrade after it did not start, or skipped a node', () => {
    const withUpgrade = { ...request, to: '4.3.1' };
    expect(outlineDecision(withUpgrade, literalMigration())).toBe(
      'no-go | versions, features | 1 reason | KRaft',
    );
    const actions = addUpgrade(timed(fullMigration), '4.3.1').filter(
      ({ node, kafka }) => node !== 'broker-2' || kafka === undefined,
    );
    expect(outlineDecision(withUpgrade, literalMigration({ actions }))).toBe(
      'no-go | versions | 1 reason | broker-2 | KRaft',
    );
  });
});

it('does not expect an upgrade of ZooKeeper nodes', () => {
  const { missing, run } = reportOf(request, literalMigration());
  expect(run.cluster.nodes.map(({ name }) => name)).toContain('zookeeper-1');
  expect(missing).toEqual([]);
});
