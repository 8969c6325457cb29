import './mocks.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../src/base/errors.ts';
import { type FaultKind, faults } from '../../src/faults/index.ts';
import { RefusedError } from '../../src/model/cluster/abilities/processes.ts';
import { type Case, cases, getCondition, inject, targetLinks, targetNodes } from './cases.ts';
import { SimulatedCluster, useSimulatedTime } from './simulated-cluster.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

/** Prepares a simulated cluster for a fault. */
function setUp(each: Case, mode: 'zk' | 'kraft' = 'kraft') {
  const [simulation, untouched] = [new SimulatedCluster(mode), new SimulatedCluster(mode)];
  each.arrange?.(simulation);
  const run = (signal?: AbortSignal) => inject(simulation, each, signal);
  const expectHealthy = () =>
    expect(getCondition(each.notRestored, simulation)).toEqual(getCondition(each.notRestored, untouched));
  const shows = () => each.hasEffect(simulation, untouched);
  return { simulation, inject: run, shows, expectHealthy };
}

const titled = cases.map((each): [string, Case] => [`${each.kind} ${JSON.stringify(each.with)}`, each]);
const inModes = (['kraft', 'zk'] as const).flatMap((mode) =>
  titled
    .filter(([, { only }]) => only === undefined || only === mode)
    .map(([title, each]): [string, typeof mode, Case] => [title, mode, each]),
);
const withSeveralTargets = titled.filter(([, { target: hits }]) => hits === 'nodes' || hits === 'links');

test('the cases cover every fault, with its kind of target', () => {
  const tested = new Map(cases.map(({ kind, target }) => [kind, target]));
  expect(Object.fromEntries(tested)).toEqual(
    // What `request` does happens inside of Toxiproxy: test/live/requests.test.ts.
    // Those of services hit real processes: test/features/service/service-faults.test.ts.
    // So does kill-mirror: test/live/regions.
    // The suite `operations` has those that need a cluster with a past.
    // Those of pods have pods.test.ts.
    Object.fromEntries(
      faults
        .filter(
          ({ kind, needs, needsService, needsPast }) =>
            !needsService && !needsPast && !/^request$|-mirror$/.test(kind) && !needs.includes('pods'),
        )
        .map(({ kind, target }) => [kind, target]),
    ),
  );
});

describe.each(inModes)('%s in %s', (_, mode, each) => {
  test('has its effect after the injection, and none after the healing', async () => {
    const { inject, shows, expectHealthy } = setUp(each, mode);
    expect(shows()).toBe(false);
    const { evidence, undo, awaitHealed } = await inject();
    expect(shows()).toBe(true);
    const facts = Object.entries(evidence);
    const named = { nodes: targetNodes, links: targetLinks, partition: [], cluster: [] }[each.target];
    expect(facts.length).toBeGreaterThan(0);
    for (const name of named) expect(facts.some(([fact]) => fact.startsWith(name))).toBe(true);
    expect(facts.every(([, value]) => value !== undefined)).toBe(true);

    const startMs = performance.now();
    await undo();
    expect(performance.now() - startMs).toBeLessThan(each.undoneWithinMs ?? 100);
    const healed = await awaitHealed();
    expectHealthy();
    expect(Object.keys(healed).length).toBeGreaterThan(0);
  });
});

describe.each(titled)('%s', (_, each) => {
  test('is undone only once', async () => {
    const { simulation, inject } = setUp(each);
    const { undo, awaitHealed } = await inject();
    await undo();
    const healed = await awaitHealed();
    const { length } = simulation.operations;
    await undo();
    expect(await awaitHealed()).toEqual(healed);
    expect(simulation.operations).toHaveLength(length);
  });

  test('is undone if its effect is not proven', async () => {
    const { simulation, inject, shows, expectHealthy } = setUp(each);
    simulation.hideChanges();
    const shown: boolean[] = [];
    simulation.failure = () => void shown.push(shows());
    await expect(inject()).rejects.toThrow(/^the fault had no effect within/);
    shown.push(shows());
    simulation.showChanges();
    await vi.advanceTimersByTimeAsync(10_000);
    expectHealthy();
    // The damage existed, although no proof could show it.
    expect(shown.includes(true) || each.notRestored === 'files').toBe(true);
  });

  test('is undone if the run is aborted before the proof', async () => {
    const { simulation, inject, expectHealthy } = setUp(each);
    simulation.hideChanges();
    const controller = new AbortController();
    const reason = new Error('interrupted by Ctrl-C');
    setTimeout(() => controller.abort(reason), 5_000);
    const startMs = performance.now();
    await expect(inject(controller.signal)).rejects.toBe(reason);
    expect(performance.now() - startMs).toBeLessThan(6_000);
    simulation.showChanges();
    await vi.advanceTimersByTimeAsync(10_000);
    expectHealthy();
  });

  test('does nothing if the run is already aborted', async () => {
    const { simulation, inject, expectHealthy } = setUp(each);
    const reason = new Error('too late');
    await expect(inject(AbortSignal.abort(reason))).rejects.toBe(reason);
    expectHealthy();
    expect(
      simulation.operations.filter((operation) =>
        /^(kill|pause|disconnect|switch off|add|fill|write|elect)/.test(operation),
      ),
    ).toEqual([]);
  });

  test('leaves no damage behind if any operation fails', async () => {
    const whole = setUp(each);
    await whole.inject();
    const operations = whole.simulation.operations.length;
    expect(operations).toBeGreaterThan(0);
    for (let failing = 1; failing <= operations; failing++) {
      const { simulation, inject, expectHealthy } = setUp(each);
      const cause = new EnvironmentError(`operation ${failing} failed`);
      let count = 0;
      simulation.failure = () => (++count === failing ? cause : undefined);
      await expect(inject(), simulation.operations.join('; ')).rejects.toBe(cause);
      await vi.advanceTimersByTimeAsync(10_000);
      expectHealthy();
    }
  });
});

describe.each(withSeveralTargets)('%s on two targets', (_, each) => {
  test('heals the first target if the second injection fails', async () => {
    const { simulation, inject, shows, expectHealthy } = setUp(each);
    const [first, second] = each.target === 'nodes' ? targetNodes : targetLinks;
    const cause = new RefusedError(`${second} does not respond`);
    let failures = 0;
    simulation.failure = (_, subject) => (subject === second && failures++ === 0 ? cause : undefined);
    await expect(inject()).rejects.toBe(cause);
    expectHealthy();
    expect(shows()).toBe(false);
    expect(simulation.operations.some((operation) => operation.endsWith(` ${first}`))).toBe(true);
  });
});

describe('rejects a target in the wrong state, and does not change it:', () => {
  const dead: Parameters<typeof inject>[1] = { kind: 'kill' };
  const refusing: Parameters<typeof inject>[1] = { kind: 'cut' };
  test.each<[FaultKind, Parameters<typeof inject>[1] | undefined, string, Record<string, unknown>?]>([
    ['kill', dead, 'broker-1 cannot be killed: it is not running'],
    ['stop', dead, 'broker-1 cannot be stopped: it is not running'],
    ['restart', dead, 'broker-1 cannot be restarted: it is not running'],
    ['out-of-memory', dead, 'broker-1 cannot be given a memory limit: it is not running'],
    ['corrupt', dead, 'broker-1 cannot be stopped: it is not running', { file: 'partition' }],
    ['lose-metadata', dead, 'broker-1 cannot be killed: it is not running'],
    ['reformat', dead, 'broker-1 cannot be formatted: it is not running'],
    ['unregister', dead, 'broker-1 cannot be unregistered: it is not registered'],
    ['fail-log-directory', undefined, 'it contains the metadata log', { folder: 'log-1' }],
    ['fail-log-directory', undefined, 'use --set cluster:logDirectories=3', { folder: 'log-3' }],
    ['latency', refusing, 'broker-1->broker-2 already refuses connections', { latencyMs: 9 }],
    ['quota', { kind: 'quota' }, 'kafka-chaos-probe already has a producer_byte_rate'],
    ['cut', refusing, 'broker-1->broker-2 already refuses connections'],
    ['forget-idle', refusing, 'broker-1->broker-2 does not respond'],
    ['flap', refusing, 'broker-1->broker-2 already refuses connections'],
    [
      'elect-preferred',
      undefined,
      'there is nothing to elect: the preferred replica, broker 1, is already the leader of partition 0',
    ],
    ['reassign', undefined, 'the replicas of partition 0 are already 1,2,3', { replicas: [1, 2, 3] }],
    [
      ...(['reconfigure', undefined, 'the cluster already has these values: min.insync.replicas=2'] as const),
      { topic: { 'min.insync.replicas': '2' } },
    ],
    [
      ...(['reconfigure', undefined, 'Kafka has no broker setting "no.such.key"'] as const),
      { brokers: { 'no.such.key': '1' } },
    ],
  ])('%s', async (kind, first, message, parameters = {}) => {
    const simulation = new SimulatedCluster('kraft');
    if (first !== undefined) await inject(simulation, first);
    const [{ length }, before] = [simulation.operations, getCondition(undefined, simulation)];
    await expect(inject(simulation, { kind, with: parameters })).rejects.toThrow(message);
    expect(simulation.operations).toHaveLength(length);
    expect(getCondition(undefined, simulation)).toEqual(before);
  });
});
