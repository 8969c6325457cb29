import '../with-extensions.ts';
import { describe, expect, test } from 'vitest';
import { UsageError } from '../../src/base/errors.ts';
import { migrationPhases } from '../../src/model/cluster/migration.ts';
import { defaultSizes, modes, standingModes } from '../../src/model/cluster/mode.ts';
import { createTopology } from '../../src/model/cluster/topology.ts';
import { checkExperiment } from '../../src/runner/experiment/validate-mode.ts';
import {
  describeStep,
  expandMethod,
  listFaults,
  listVersions,
  replacesProcesses,
  type Step,
  type StepInput,
  stepSchema,
  validateMethod,
} from '../../src/runner/method.ts';

/** The error message for an experiment with these steps. */
function complaint(...method: unknown[]): string {
  const expectations = [{ name: 'nothing lost', measure: 'safety.lost', equals: 0 }];
  try {
    checkExperiment({ name: 'x', shows: 'X.', method, expectations }, 'x.ts');
  } catch (error) {
    expect(error).toBeInstanceOf(UsageError);
    return (error as Error).message;
  }
  return 'nothing is wrong';
}

const use = (fault: unknown, rest: object = {}) => ({ do: 'inject', fault, ...rest });
const leader = { target: { leaderOf: 0 } };
const link = { target: { from: 'clients', to: { node: 'broker-1' } } };
const noTarget = 'must be a node target; "npm run chaos -- list targets" shows all targets';
const noLinks = 'must be a link target; "npm run chaos -- list targets" shows all targets';

describe('names the field and the problem:', () => {
  test.each<[string, unknown, string | RegExp]>([
    [
      'an unknown fault',
      use('meteorite', leader),
      '.fault: "meteorite" is not a known fault; "npm run chaos -- list faults" shows all faults',
    ],
    ['a target of links for a fault of nodes', use('kill', link), `.target: ${noTarget}`],
    ['a target of nodes for a fault of links', use('cut', leader), `.target: ${noLinks}`],
    ['a partition for a fault of nodes', use('kill', { target: { partition: 0 } }), `.target: ${noTarget}`],
    ['a target of nodes for a fault of partitions', use('reassign', leader), '.target.partition: is missing'],
    [
      'a target for a fault of the cluster',
      use('reconfigure', { ...leader, with: { topic: { a: 'b' } } }),
      /"target"/,
    ],
    ['no target of nodes', use('kill'), `.target: ${noTarget}`],
    ['no target of links', use('cut'), `.target: ${noLinks}`],
    ['no partition', use('reassign'), '.target: is missing'],
    ['a role that does not exist', use('kill', { target: { allOf: 'king' } }), `.target: ${noTarget}`],
    [
      'a negative latency',
      use('latency', { ...link, with: { latencyMs: -5 } }),
      '.with.latencyMs: must be more than 0, not -5',
    ],
    ['no latency', use('latency', link), '.with.latencyMs: is missing'],
    [
      'an unknown parameter',
      use('kill', { ...leader, with: { hard: true } }),
      '.with: has an unknown field "hard"',
    ],
    ['a parameter beside "with"', use('kill', { ...leader, hard: true }), ': has an unknown field "hard"'],
    [
      'nothing to reconfigure',
      use('reconfigure'),
      '.with: needs at least one setting in "topic" or "brokers"',
    ],
    [
      'a flap of what cannot flap',
      use('flap', { ...link, with: { of: { fault: 'kill' } } }),
      /^\.with\.of\.fault: /,
    ],
    ['a wait of no time', { do: 'wait', durationMs: 0 }, '.durationMs: must be more than 0, not 0'],
    ['no topics to create', { do: 'create-topics' }, '.count: is missing'],
    [
      'a version that is none',
      { do: 'roll', role: 'broker', kafka: '4' },
      '.kafka: is not a Kafka version such as 4.3.1',
    ],
    ['an unknown step', { do: 'zzz' }, /^\.do: "zzz" is not a known step; ".* list steps" shows all/],
    ['nothing to repeat', { do: 'repeat', times: 2, steps: [] }, '.steps: must not be empty'],
    [
      'no repetition',
      { do: 'repeat', times: 0, steps: [{ do: 'heal' }] },
      '.times: must be more than 0, not 0',
    ],
    [
      'something wrong in a repetition',
      { do: 'repeat', times: 2, steps: [use('kill')] },
      `.steps.0.target: ${noTarget}`,
    ],
    [
      'a range upside down',
      { do: 'random', waitMs: { atLeast: 5, atMost: 2 } },
      '.waitMs: atLeast is greater than atMost',
    ],
    ['no choices', { do: 'random', choices: [] }, '.choices: must not be empty'],
    [
      'something wrong in a choice',
      { do: 'random', choices: [{ fault: 'kill' }] },
      `.choices.0.target: ${noTarget}`,
    ],
  ])('%s', (_, step, expected) => {
    const message = complaint({ do: 'wait', durationMs: 1 }, step);
    expect(message).toMatch(/^x\.ts: method\.1/);
    expect(message).not.toContain('\n');
    const rest = message.slice('x.ts: method.1'.length);
    if (typeof expected === 'string') expect(rest).toBe(expected);
    else expect(rest).toMatch(expected);
  });

  test.each<[string, unknown, string]>([
    [
      'a partition that does not exist',
      use('reassign', { target: { partition: 3 } }),
      'reassign: there is no partition 3: the topic has only 3 partitions',
    ],
    [
      'a ring of three',
      use('cut', { target: { ring: 'broker' } }),
      'cut: links between broker nodes that are not neighbours in a ring: there is no such link in zk mode',
    ],
    [
      'too many in a repetition',
      { do: 'repeat', times: 1, steps: [use('kill', { target: { any: 4, of: 'broker' } })] },
      'kill: 4 of the broker nodes cannot be a target: the cluster has only 3 of these nodes',
    ],
    [
      'more replicas than brokers',
      { do: 'create-topics', count: 1, replicationFactor: 4 },
      'create-topics: 4 replicas need 4 brokers, but the cluster has 3',
    ],
    [
      'more replicas of seeded topics than brokers',
      {
        do: 'seed',
        topics: [2, 5].map((replicationFactor) => ({
          name: `t-${replicationFactor}`,
          partitions: 1,
          replicationFactor,
          config: {},
        })),
      },
      'seed: topic t-5: 5 replicas need 5 brokers, but the cluster has 3',
    ],
    [
      'too many in a choice',
      { do: 'random', choices: [{ fault: 'kill', target: { any: 9, of: 'broker' } }] },
      'kill: 9 of the broker nodes cannot be a target: the cluster has only 3 of these nodes',
    ],
  ])('%s', (_, step, expected) => {
    expect(complaint({ do: 'heal' }, step)).toBe(`x.ts: ${expected}`);
  });

  test('accepts a method that fits one of the modes', () => {
    expect(complaint(use('unregister', leader), use('kill', { target: { allOf: 'quorum' } }))).toBe(
      'nothing is wrong',
    );
    const [zk, kraft] = modes.map((mode) => createTopology(mode, defaultSizes));
    const method = stepsOf(use('unregister', leader));
    expect(validateMethod(method, zk!, 3)).toMatch(/^unregister: brokers can be unregistered only in KRaft/);
    expect(validateMethod(method, kraft!, 3)).toBeUndefined();
  });
});

/** Adds the defaults. */
function stepsOf(...inputs: unknown[]): Step[] {
  return inputs.map((input) => stepSchema.parse(input as StepInput));
}

describe('a method', () => {
  test('gets the defaults of its steps', () => {
    expect(stepsOf(use('kill', leader), use('flap', link))).toEqual([
      { do: 'inject', optional: false, fault: 'kill', target: { leaderOf: 0 }, with: {} },
      {
        do: 'inject',
        optional: false,
        fault: 'flap',
        ...link,
        with: { of: { fault: 'cut', with: {} }, onMs: 1_000, offMs: 1_000 },
      },
    ]);
    expect(stepsOf({ do: 'create-topics', count: 7 })).toEqual([
      { do: 'create-topics', count: 7, partitions: 1, replicationFactor: 3 },
    ]);
    expect(stepsOf({ do: 'random' })).toEqual([
      { do: 'random', rounds: 5, atOnce: 2, waitMs: { atLeast: 2_000, atMost: 6_000 } },
    ]);
  });

  test('repeats steps, also within repetitions', () => {
    const wait = { do: 'wait', durationMs: 1 };
    const inner = { do: 'repeat', times: 2, steps: [wait] };
    const method = stepsOf({ do: 'repeat', times: 2, steps: [inner, { do: 'heal' }] }, wait);
    expect(
      expandMethod(method, 1)
        .map((step) => step.do)
        .join(' '),
    ).toBe('wait wait heal wait wait heal wait');
  });

  test('lists its faults', () => {
    const choices = [{ fault: 'pause', ...leader }];
    const steps = [use('kill', leader), { do: 'random', choices }, { do: 'heal' }];
    const method = stepsOf({ do: 'repeat', times: 2, steps }, use('cut', link));
    expect(listFaults(method).map(({ fault }) => fault)).toEqual(['kill', 'pause', 'cut']);
  });

  test.each<[string, Step, RegExp]>([
    ['a role without nodes', { do: 'roll', role: 'controller', kafka: '3.9.2' }, /zk mode has no controller/],
    ['a version without ZooKeeper', { do: 'roll', role: 'broker', kafka: '4.3.1' }, /removed in Kafka 4\.0/],
    ['features, which only KRaft has', { do: 'finalize' }, /^finalize: not possible in mode zk/],
  ])('cannot upgrade a cluster with ZooKeeper: %s', (_, step, reason) => {
    expect(validateMethod([step], createTopology('zk', defaultSizes), 3)).toMatch(reason);
    expect(validateMethod([step], createTopology('kraft', defaultSizes), 3)).toBeUndefined();
  });

  test('lists the versions that it upgrades to', () => {
    const roll = (kafka: string) => ({ do: 'roll', role: 'broker', kafka }) as const;
    const steps: Step[] = [roll('4.3.1'), { do: 'repeat', times: 2, steps: [roll('4.3.1'), roll('3.9.2')] }];
    expect(listVersions(steps)).toEqual(['4.3.1', '3.9.2']);
  });

  test('is described for a dry run', () => {
    const topology = createTopology('zk', defaultSizes);
    const inject = { ...use('latency', { ...link, with: { latencyMs: 5 } }), optional: true };
    const steps = stepsOf(
      inject,
      { do: 'create-topics', count: 1_000, replicationFactor: 1 },
      { do: 'roll', role: 'broker', kafka: '3.9.3' },
      { do: 'wait', durationMs: 1_500 },
      { do: 'heal', only: 'kill' },
      { do: 'heal' },
    );
    expect(steps.map((step) => describeStep(step, topology))).toEqual([
      'latency (latencyMs 5, jitterMs 0, direction answers): links from clients to broker-1 (clients->broker-1), if a healthy target is left',
      'create 1,000 topics of 1 partition, 1 replica each, 100 per request, and wait until every partition has a leader',
      'restart broker-1, broker-2, broker-3 with Kafka 3.9.3, one at a time',
      'wait 1.5 s',
      'heal the most recent kill fault',
      'heal all faults, the most recent first',
    ]);
  });
});

const migrating = createTopology('zk-to-kraft', defaultSizes);
const parse = (step: StepInput): Step => stepSchema.parse(step);
const kill = (node: string): StepInput => ({ do: 'inject', fault: 'kill', target: { node } });

describe('migration steps', () => {
  test.each(standingModes)('are not possible in mode %s', (mode) => {
    const topology = createTopology(mode, defaultSizes);
    const migrate = parse({ do: 'migrate', phase: 'copied' });
    const revert = parse({ do: 'revert', from: 'copied' });
    expect(validateMethod([migrate], topology, 3)).toBe(
      `migrate: not possible in mode ${mode}, only in zk-to-kraft`,
    );
    expect(validateMethod([revert], topology, 3)).toBe(
      `revert: not possible in mode ${mode}, only in zk-to-kraft`,
    );
    expect(validateMethod([migrate, revert], migrating, 3)).toBeUndefined();
  });

  test.each<[string, StepInput, string]>([
    [
      'skipped nodes',
      { do: 'migrate', phase: 'copied', skippedNodes: ['broker-1', 'broker-4'] },
      'migrate: there is no node "broker-4"',
    ],
    [
      'targets of faults in `meanwhile`',
      { do: 'migrate', phase: 'copied', meanwhile: [kill('broker-1'), kill('broker-4')] },
      'kill: there is no node "broker-4" in zk-to-kraft mode; the nodes are ',
    ],
  ])('check %s', (_, step, reason) => {
    expect(validateMethod([parse(step)], migrating, 3)).toContain(reason);
  });

  test('can be followed by an upgrade to Kafka 4', () => {
    const roll = parse({ do: 'roll', role: 'controller', kafka: '4.3.1' });
    expect(validateMethod([roll, parse({ do: 'finalize' })], migrating, 3)).toBeUndefined();
  });

  test('cannot roll back the last phase', () => {
    expect(stepSchema.safeParse({ do: 'revert', from: 'kraft-brokers' }).success).toBe(true);
    expect(stepSchema.safeParse({ do: 'revert', from: 'finalized' }).success).toBe(false);
  });

  test('list the faults in `meanwhile`, and report that they replace processes', () => {
    const meanwhile = [kill('broker-1'), { do: 'heal' } as const];
    const steps = [parse({ do: 'migrate', phase: 'copied', meanwhile })];
    expect(listFaults(steps)).toMatchObject([{ fault: 'kill', target: { node: 'broker-1' } }]);
    expect(replacesProcesses(steps)).toBe(true);
    expect(replacesProcesses([parse({ do: 'seed' }), parse({ do: 'compare-inventory' })])).toBe(false);
    expect(expandMethod(steps, 1)).toEqual(steps);
  });

  test('is described for a dry run', () => {
    const words = (step: StepInput) => describeStep(parse(step), migrating);
    expect(migrationPhases.map((phase) => words({ do: 'migrate', phase }))).toEqual([
      'start the KRaft controllers alongside ZooKeeper',
      'restart every broker in migration mode, one at a time',
      'wait until the controllers have copied the metadata from ZooKeeper',
      'check that the KRaft controllers also write metadata changes to ZooKeeper',
      'restart every broker in KRaft mode, one at a time',
      'restart every controller without its ZooKeeper settings, one at a time, and stop ZooKeeper',
    ]);
    expect(
      words({
        do: 'migrate',
        phase: 'migration-mode',
        skippedNodes: ['broker-2', 'broker-3'],
        expectStuck: true,
      }),
    ).toBe(
      'restart every broker in migration mode, one at a time, except broker-2, broker-3; this phase is expected to get stuck',
    );
    const meanwhile: StepInput[] = [kill('broker-1'), { do: 'wait', durationMs: 9_000 }, { do: 'heal' }];
    expect(words({ do: 'migrate', phase: 'copied', meanwhile })).toBe(
      'wait until the controllers have copied the metadata from ZooKeeper; meanwhile kill: broker-1, then wait 9 s, then heal all faults, the most recent first',
    );
    expect(words({ do: 'revert', from: 'dual-write' })).toBe('roll back to ZooKeeper from phase dual-write');
  });
});
