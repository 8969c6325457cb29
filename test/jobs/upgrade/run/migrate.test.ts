import '../../../with-extensions.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../../../src/base/errors.ts';
import type { Event } from '../../../../src/model/history/entry.ts';
import type { StepInput } from '../../../../src/runner/method.ts';
import { stageOf } from '../../../runner/stage.ts';
import { useFakeTime } from './scene.ts';

beforeEach(useFakeTime);
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

const copied = 'Completed migration of metadata from ZooKeeper to KRaft';
const stuck = `no controller logged "${copied}" within 60 s`;
const lastStuck = 'no controller logged "Completing the ZK migration" within 60 s';
const noController = 'no broker became the controller within 60 s';

/** A cluster whose controllers run. They have copied the metadata after `copiedAfterMs`, or never. */
function migrationStage(copiedAfterMs: number | 'never' = 1_000) {
  const stage = stageOf('zk-to-kraft', { controller: 'controller-1' });
  const { world } = stage;
  for (const n of [1, 2, 3]) world.admit(`controller-${n}`);
  world.elected = 'broker-1';
  world.metrics.ZkMigrationState = 1;
  if (copiedAfterMs !== 'never') setTimeout(() => world.log('controller-1', copied), copiedAfterMs);
  const go = (changes: Partial<Extract<StepInput, { do: 'migrate' }>> = {}) =>
    stage.step({ do: 'migrate', phase: 'copied', ...changes });
  /** The events in short, without the phases of the run. */
  const history = () => stage.events.filter(({ kind }) => kind !== 'phase').map(summarize);
  return { ...stage, go, history };
}

function summarize(event: Event): string {
  switch (event.kind) {
    case 'fault-injected':
    case 'fault-healed':
      return `${event.kind} ${event.fault}`;
    case 'action':
      return `${event.what} ${event.node ?? event.phase}`;
    case 'note':
    case 'trouble':
      return `${event.kind} ${event.what}`;
    default:
      return event.kind;
  }
}

const kill: StepInput = { do: 'inject', fault: 'kill', target: { node: 'broker-2' } };
const wait = (durationMs: number): StepInput => ({ do: 'wait', durationMs });
const heal: StepInput = { do: 'heal' };

describe('migrate', () => {
  test('enters phase `fault` and reports the action with its time', async () => {
    const { go, events, world } = migrationStage();
    expect(await go()).toBe(true);
    expect(events).toMatchObject([
      { kind: 'phase', name: 'fault' },
      {
        kind: 'action',
        what: 'migrate',
        phase: 'copied',
        tookMs: 1_000,
        detail: expect.stringContaining(copied),
      },
    ]);
    expect(world.operations).toEqual([]);
  });

  test('passes the skipped nodes and the time limit on', async () => {
    const { go, history } = migrationStage();
    await go({ phase: 'migration-mode', skippedNodes: ['broker-3'], withinMs: 20_000 });
    expect(history().slice(0, 3)).toEqual([
      'migrate broker-1',
      'migrate broker-2',
      expect.stringMatching(/^trouble migrate migration-mode: .* within 20 s$/),
    ]);
  });

  test('rolls a stuck phase back and ends the method', async () => {
    const { go, history } = migrationStage('never');
    expect(await go()).toBe(false);
    expect(history()).toEqual([`trouble migrate copied: ${stuck}`, 'revert copied']);
  });

  test('does not roll back the last phase', async () => {
    const { go, history } = migrationStage('never');
    expect(await go({ phase: 'finalized' })).toBe(false);
    // The active controller restarts last.
    const restarts = [2, 3, 1].map((n) => `migrate controller-${n}`);
    expect(history()).toEqual([...restarts, `trouble migrate finalized: ${lastStuck}`]);
  });

  test('reports both errors if the rollback fails as well', async () => {
    const { go, history, world } = migrationStage('never');
    world.elected = undefined;
    expect(await go()).toBe(false);
    expect(history()).toEqual([`trouble migrate copied: ${stuck}`, `trouble revert: ${noController}`]);
  });

  test('neither reports nor rolls back when the run is aborted', async () => {
    const { go, history, end, world } = migrationStage(50_000);
    setTimeout(() => end.abort(new Error('interrupted by SIGINT')), 5_000);
    await expect(go({ meanwhile: [kill, wait(30_000), heal] })).rejects.toThrow('interrupted by SIGINT');
    expect(history()).toEqual(['fault-injected kill']);
    expect(world.operations).toEqual(['kill SIGKILL broker-2']);
  });
});

describe('`meanwhile` of a migration phase', () => {
  test('executes its first step before the phase goes on, and the others during the phase', async () => {
    const { go, history, world } = migrationStage(0);
    world.delay = () => 2_000;
    expect(await go({ meanwhile: [kill, wait(5_000), heal] })).toBe(true);
    expect(history()).toEqual(['fault-injected kill', 'migrate copied', 'fault-healed kill']);
    expect(world.node('broker-2').running).toBe(true);
  });

  test('may end before the phase', async () => {
    const { go, history } = migrationStage(50_000);
    expect(await go({ meanwhile: [kill, wait(5_000), heal] })).toBe(true);
    expect(history()).toEqual(['fault-injected kill', 'fault-healed kill', 'migrate copied']);
  });

  test('runs at the same time as the phase', async () => {
    const { go } = migrationStage(20_000);
    const began = performance.now();
    expect(await go({ meanwhile: [wait(1_000), wait(15_000)] })).toBe(true);
    expect(performance.now() - began).toBeLessThan(22_000);
  });

  test('is healed before a stuck phase is rolled back', async () => {
    const { go, history, world } = migrationStage('never');
    world.onOperation = (operation) => {
      if (operation.startsWith('end ')) expect(world.serves('broker-2')).toBe(true);
    };
    expect(await go({ meanwhile: [kill] })).toBe(false);
    expect(history()).toEqual([
      'fault-injected kill',
      `trouble migrate copied: ${stuck}`,
      'fault-healed kill',
      'revert copied',
    ]);
  });

  test('is healed if the last phase gets stuck', async () => {
    const { go, history } = migrationStage('never');
    expect(await go({ phase: 'finalized', meanwhile: [kill] })).toBe(false);
    expect(history().slice(-2)).toEqual([`trouble migrate finalized: ${lastStuck}`, 'fault-healed kill']);
  });

  test('prevents the phase if its first step fails', async () => {
    const { go, history, world } = migrationStage();
    world.failure = (operation) =>
      operation.startsWith('kill') ? new EnvironmentError('cannot be killed') : undefined;
    expect(await go({ meanwhile: [kill, wait(5_000), heal] })).toBe(false);
    expect(history()).toEqual([
      expect.stringMatching(/^trouble kill: broker-2: .*cannot be killed/),
      'trouble migrate copied: the first step in "meanwhile" failed',
      'revert copied',
    ]);
  });

  test('ends the method, but not the phase, if a later step fails', async () => {
    const { go, history, world } = migrationStage();
    world.failure = (operation) =>
      operation.startsWith('kill') ? new EnvironmentError('cannot be killed') : undefined;
    expect(await go({ meanwhile: [wait(1), kill, wait(5_000)] })).toBe(false);
    expect(history()).toEqual([
      expect.stringMatching(/^trouble kill: broker-2: .*cannot be killed/),
      'migrate copied',
    ]);
  });
});

describe('a phase that has to get stuck', () => {
  const expectStuck = { expectStuck: true, skippedNodes: ['broker-3'] };

  test('is rolled back with a note, and the method goes on', async () => {
    const { go, history } = migrationStage('never');
    expect(await go(expectStuck)).toBe(true);
    expect(history()).toEqual([`note migrate copied: ${stuck}`, 'revert copied']);
  });

  test('ends the method if it completes', async () => {
    const { go, history } = migrationStage();
    expect(await go(expectStuck)).toBe(false);
    expect(history()).toEqual([
      'migrate copied',
      'trouble migrate copied: the phase completed, but was expected to get stuck',
      'revert copied',
    ]);
  });

  test('ends the method if the rollback fails', async () => {
    const { go, history, world } = migrationStage('never');
    world.elected = undefined;
    expect(await go(expectStuck)).toBe(false);
    expect(history()).toEqual([`note migrate copied: ${stuck}`, `trouble revert: ${noController}`]);
  });
});

describe('revert', () => {
  test('enters phase `fault` and reports the action with its time', async () => {
    const { step, events } = migrationStage();
    expect(await step({ do: 'revert', from: 'dual-write' })).toBe(true);
    expect(events).toMatchObject([
      { kind: 'phase', name: 'fault' },
      {
        kind: 'action',
        what: 'revert',
        phase: 'dual-write',
        tookMs: 1_000,
        detail: expect.stringContaining('broker-1 is the controller'),
      },
    ]);
  });

  test('ends the method if no broker becomes controller', async () => {
    const { step, history, world } = migrationStage();
    world.elected = undefined;
    expect(await step({ do: 'revert', from: 'copied' })).toBe(false);
    expect(history()).toEqual([`trouble revert: ${noController}`]);
  });
});

describe('`meanwhile` of a roll', () => {
  const kill: StepInput = { do: 'inject', fault: 'kill', target: { node: 'controller-2' } };
  const rolling = (meanwhile: StepInput[]) => {
    const stage = stageOf('kraft', { controller: 'controller-1' });
    const history = () => stage.events.filter(({ kind }) => kind !== 'phase').map(summarize);
    const step = { do: 'roll', role: 'broker', kafka: '4.3.1', meanwhile } as const;
    return { ...stage, history, go: () => stage.step(step) };
  };

  test('executes its first step before the roll, and the others during the roll', async () => {
    const { go, history } = rolling([kill, wait(4_500), heal]);
    expect(await go()).toBe(true);
    expect(history()).toEqual([
      'fault-injected kill',
      'roll broker-1',
      'roll broker-2',
      'fault-healed kill',
      'roll broker-3',
    ]);
  });

  test('prevents the roll if its first step fails', async () => {
    const { go, history, world } = rolling([kill]);
    world.failure = () => new EnvironmentError('cannot be killed');
    expect(await go()).toBe(false);
    expect(world.operations.filter((operation) => operation.includes('→'))).toEqual([]);
    expect(history().at(-1)).toBe('trouble roll: the first step in "meanwhile" failed');
  });
});
