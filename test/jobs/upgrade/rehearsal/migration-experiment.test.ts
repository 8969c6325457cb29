import '../../../with-extensions.ts';
import { describe, expect, test } from 'vitest';
import { UsageError } from '../../../../src/base/errors.ts';
import {
  type MigrationInput,
  type MigrationOptions,
  migration,
  migrationExperiment,
} from '../../../../src/jobs/upgrade/rehearsal/migration-experiment.ts';
import { isReversible, migrationPhases } from '../../../../src/model/cluster/migration.ts';
import { checkExperiment } from '../../../../src/runner/experiment/validate-mode.ts';
import type { StepInput } from '../../../../src/runner/method.ts';

const request: MigrationOptions = { kafka: '3.9.2', maxOutageMs: 5_000 };
const experiment = (changes: Partial<MigrationOptions> = {}) =>
  migrationExperiment({ ...request, ...changes });

/** A method in short: phases by their names. */
const steps = (changes: Partial<MigrationOptions> = {}) =>
  experiment(changes).method.map((step) => {
    if (step.do === 'migrate') return step.phase;
    if (step.do === 'revert') return `back from ${step.from}`;
    return step.do === 'roll' ? `${step.role} ${step.kafka}` : step.do;
  });
const allPhases = ['controllers', 'migration-mode', 'copied', 'dual-write', 'kraft-brokers', 'finalized'];

const kill: StepInput[] = [
  { do: 'inject', fault: 'kill', target: 'active-controller' },
  { do: 'wait', durationMs: 10_000 },
  { do: 'heal' },
];

describe('a migration', () => {
  test('seeds the cluster, goes through all phases, and compares the contents', () => {
    expect(steps()).toEqual(['seed', ...allPhases, 'compare-inventory', 'wait']);
  });

  test.each(migrationPhases.filter(isReversible))(
    'rolls back from %s, compares the contents, then migrates completely',
    (phase) => {
      expect(steps({ rollbackAfter: phase })).toEqual([
        'seed',
        ...allPhases.slice(0, allPhases.indexOf(phase) + 1),
        `back from ${phase}`,
        'compare-inventory',
        ...allPhases,
        'compare-inventory',
        'wait',
      ]);
    },
  );

  test('can upgrade to another version after the migration', () => {
    expect(steps({ thenUpgradeTo: '4.3.1' }).slice(-8)).toEqual([
      'finalized',
      'compare-inventory',
      'controller 4.3.1',
      'broker 4.3.1',
      'compare-inventory',
      'finalize',
      'compare-inventory',
      'wait',
    ]);
    // Raised features may add configurations, which is no error.
    const compared = experiment({ thenUpgradeTo: '4.3.1' }).method.filter(
      (step) => step.do === 'compare-inventory',
    );
    expect(compared.map(({ judged }) => judged)).toEqual([true, true, false]);
  });

  test('executes `meanwhile` only during the final migration', () => {
    const { method } = experiment({ rollbackAfter: 'dual-write', meanwhile: { 'dual-write': kill } });
    const phases = method.filter((step) => step.do === 'migrate');
    const busy = phases.filter(({ meanwhile }) => meanwhile !== undefined);
    expect(phases).toHaveLength(4 + 6);
    expect(busy).toEqual([phases[4 + 3]]);
    expect(busy[0]).toMatchObject({
      phase: 'dual-write',
      meanwhile: [{ do: 'inject', fault: 'kill', with: {} }, { do: 'wait' }, { do: 'heal' }],
    });
  });

  test('can begin with a phase that gets stuck', () => {
    const stuck: MigrationOptions['stuck'] = {
      phase: 'migration-mode',
      skippedNodes: ['broker-3'],
      withinMs: 20_000,
    };
    const changes: Partial<MigrationOptions> = { stuck, rollbackAfter: 'controllers' };
    const { method } = experiment(changes);
    expect(steps(changes)).toEqual([
      'seed',
      ...['controllers', 'migration-mode', 'compare-inventory'],
      ...['controllers', 'back from controllers', 'compare-inventory'],
      ...allPhases,
      ...['compare-inventory', 'wait'],
    ]);
    expect(method[2]).toEqual({ do: 'migrate', ...stuck, expectStuck: true });
    expect(method.filter((step) => step.do === 'migrate' && step.expectStuck)).toHaveLength(1);
  });

  test('can get stuck in the first phase', () => {
    const stuck: MigrationOptions['stuck'] = {
      phase: 'controllers',
      skippedNodes: ['controller-1'],
      withinMs: 20_000,
    };
    expect(steps({ stuck }).slice(0, 4)).toEqual(['seed', 'controllers', 'compare-inventory', 'controllers']);
  });

  test('seeds the requested topics, or the default ones', () => {
    const topics = [{ name: 'orders', partitions: 2, replicationFactor: 3, config: { 'retention.ms': '9' } }];
    expect(experiment({ topics }).method[0]).toEqual({ do: 'seed', topics });
    expect(experiment().method[0]).toEqual({ do: 'seed' });
  });

  test('limits the outage and allows no differences', () => {
    const { expectations } = experiment({ maxOutageMs: 700 });
    expect(expectations.find(({ measure }) => measure === 'produce.longestMs')?.atMost).toBe(700);
    expect(expectations.find(({ measure }) => measure === 'inventory.differences')?.equals).toBe(0);
    expect(expectations.find(({ measure }) => measure === 'safety.lost')?.equals).toBe(0);
  });

  test('has its own mode, no suite, and creates topics all the time', () => {
    expect(experiment()).toMatchObject({ name: 'rehearsed-migration', modes: ['zk-to-kraft'], suites: [] });
    expect(experiment().workload.administer).toMatchObject({ intervalMs: 1_000 });
  });

  const node = { node: 'broker-9' } as const;
  test.each<[string, Partial<MigrationOptions>, RegExp]>([
    ['a version without ZooKeeper', { kafka: '4.3.1' }, /^Kafka 4\.3\.1 has no ZooKeeper mode/],
    ['a release before 3.3', { kafka: '2.8.2' }, /Kafka 2\.8\.2 is too old/],
    ['3.90, which is not 3.9', { kafka: '3.90.0' }, /not 3\.90\.0/],
    ['an invalid version', { kafka: '3.9' }, /"3\.9" is not a valid Kafka version/],
    [
      'an upgrade to a version with ZooKeeper',
      { thenUpgradeTo: '3.9.3' },
      /--then 3\.9\.3: .* only an upgrade to 4\.x/,
    ],
    ['an upgrade to a version that is too old', { thenUpgradeTo: '3.2.0' }, /Kafka 3\.2\.0 is too old/],
    [
      'an upgrade to an invalid version',
      { thenUpgradeTo: 'newest' },
      /"newest" is not a valid Kafka version/,
    ],
    [
      'a fault of an unknown node',
      { meanwhile: { copied: [{ do: 'inject', fault: 'kill', target: node }] } },
      /^upgrade: kill: there is no node "broker-9" in zk-to-kraft mode/,
    ],
    [
      'an unknown fault',
      { meanwhile: { copied: [{ do: 'inject', fault: 'meteorite' } as unknown as StepInput] } },
      /^upgrade: method\.3\.meanwhile\.0\.fault: "meteorite" is not a known fault/,
    ],
    [
      'an unknown skipped node',
      { stuck: { phase: 'migration-mode', skippedNodes: ['broker-9'], withinMs: 1 } },
      /^upgrade: migrate: there is no node "broker-9"$/,
    ],
    ['an invalid maximum outage', { maxOutageMs: Number.NaN }, /^upgrade: expectations\.0\.atMost/],
  ])('refuses %s', (_, changes, sentence) => {
    const check = () => checkExperiment(migrationExperiment({ kafka: '3.9.2', ...changes }), 'upgrade');
    expect(check).toThrow(UsageError);
    expect(check).toThrow(sentence);
    expect(check).not.toThrow(/\n/);
  });
});

describe('a migration in an experiment file', () => {
  const input: MigrationInput = { name: 'migration-x', shows: 'What happens.', maxOutageMs: 10_000 };

  test('belongs to the suite `upgrades` by default', () => {
    expect(migration(input).suites).toEqual(['upgrades']);
    expect(migration({ ...input, suites: [] }).suites).toEqual([]);
    expect(checkExperiment(migration(input), 'x.ts')).toMatchObject({
      name: 'migration-x',
      shows: 'What happens.',
    });
  });

  test('can change the workload', () => {
    const workload = { administer: { intervalMs: 200 } };
    expect(migration({ ...input, workload }).workload).toMatchObject(workload);
    const { workload: both } = migration({ ...input, workload: { intervalMs: 50 } });
    expect(both).toEqual({
      administer: { intervalMs: 1_000 },
      newClients: { intervalMs: 1_000 },
      past: {},
      intervalMs: 50,
    });
  });

  test('is a complete experiment without fields of the request', () => {
    const whole = migration({ ...input, rollbackAfter: 'copied', thenUpgradeTo: '4.3.1' });
    expect(Object.keys(whole).sort()).toEqual(
      [
        'expectations',
        'method',
        'modes',
        'name',
        'shows',
        'suites',
        'variesByChance',
        'warmUpAtMostMs',
        'workload',
      ].sort(),
    );
  });
});
