/** Several faults at the same time, and faults whose operations fail or take too long. */
import './mocks.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../src/base/errors.ts';
import type { FaultKind } from '../../src/faults/index.ts';
import { inject, targetLinks } from './cases.ts';
import { SimulatedCluster, useSimulatedTime } from './simulated-cluster.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

const names = ['broker-1'];
const [one, other] = targetLinks as [string, string];
const dead = (simulation: SimulatedCluster) => !simulation.node('broker-1').running;

describe('a failed injection does not undo another fault:', () => {
  test.each<[FaultKind, (simulation: SimulatedCluster) => boolean]>([
    ['pause', (simulation) => simulation.node('broker-1').paused],
    ['disconnect', (simulation) => !simulation.node('broker-1').connected],
  ])('a second %s', async (kind, isDamaged) => {
    const simulation = new SimulatedCluster('kraft');
    await inject(simulation, { kind, names });
    await expect(inject(simulation, { kind, names })).rejects.toThrow();
    expect(isDamaged(simulation)).toBe(true);
  });

  test.each<FaultKind>(['pause', 'cpu-starve'])('%s of a killed node', async (kind) => {
    const simulation = new SimulatedCluster('kraft');
    await inject(simulation, { kind: 'kill', names });
    await expect(inject(simulation, { kind, names })).rejects.toThrow();
    expect(dead(simulation)).toBe(true);
  });
});

test.each<[FaultKind, RegExp | undefined]>([
  ['kill', /broker-1 was killed, but it was started again when another fault was healed/],
  ['restart', undefined],
])('%s does not wait for a process that is started again at once', async (kind, problem) => {
  const simulation = new SimulatedCluster('kraft');
  const end = simulation.end.bind(simulation);
  vi.spyOn(simulation, 'end').mockImplementation((name, exitCode) => {
    end(name, exitCode);
    simulation.start(name);
  });
  const injected = inject(simulation, { kind, names });
  if (problem === undefined) await injected;
  else await expect(injected).rejects.toThrow(problem);
});

test('undoing a stop that timed out restarts the node', async () => {
  const simulation = new SimulatedCluster('kraft');
  await expect(inject(simulation, { kind: 'stop', with: { withinMs: 100 }, names })).rejects.toThrow(
    /no effect within 0\.1 s/,
  );
  await vi.advanceTimersByTimeAsync(60_000);
  expect(dead(simulation)).toBe(false);
});

test.each([
  ['restart', { withinMs: 5_000 }],
  ['corrupt', { file: 'partition', after: 'clean-stop' }],
] as const)('%s does not wait forever for a process that ignores SIGTERM', async (kind, parameters) => {
  const simulation = new SimulatedCluster('kraft');
  simulation.ignoresSigterm = true;
  let settled = false;
  const end = new AbortController();
  const injected = inject(simulation, { kind, with: parameters, names }, end.signal).catch(() => {});
  void injected.finally(() => {
    settled = true;
  });
  await vi.advanceTimersByTimeAsync(10_000);
  for (let minutes = 0; minutes < 5 && !settled; minutes++) await vi.advanceTimersByTimeAsync(60_000);
  const inTime = settled;
  end.abort();
  await injected;
  expect(inTime).toBe(true);
});

describe('if the injection fails on one of two links', () => {
  test('removes a toxic that was added late', async () => {
    const simulation = new SimulatedCluster('kraft');
    simulation.delay = (operation, link) => (operation === 'add latency' && link === one ? 50 : 0);
    let refused = false;
    simulation.failure = (_, link) => {
      if (link !== other || refused) return undefined;
      refused = true;
      return new EnvironmentError('Toxiproxy does not answer');
    };
    await expect(inject(simulation, { kind: 'latency', with: { latencyMs: 100 } })).rejects.toThrow();
    await vi.advanceTimersByTimeAsync(10_000);
    expect(simulation.link(one).toxics).toEqual([]);
  });

  test('removes all toxics before it reports the failure', async () => {
    const simulation = new SimulatedCluster('kraft');
    simulation.failure = (_, link) =>
      link === other ? new EnvironmentError('Toxiproxy does not answer') : undefined;
    await expect(inject(simulation, { kind: 'blackhole' })).rejects.toThrow();
    expect(simulation.link(one).toxics).toEqual([]);
  });
});

test('the end of a flap does not undo a cut', async () => {
  const simulation = new SimulatedCluster('kraft');
  const flapping = await inject(simulation, { kind: 'flap', with: { onMs: 1_000, offMs: 5_000 } });
  await vi.advanceTimersByTimeAsync(1_500);
  await inject(simulation, { kind: 'cut' });
  await flapping.undo();
  expect(simulation.link(one).on).toBe(false);
});

test('the end of a cpu-starve restores the limit of another one', async () => {
  const simulation = new SimulatedCluster('kraft');
  await inject(simulation, { kind: 'cpu-starve', with: { cpus: 0.1 }, names });
  const second = await inject(simulation, { kind: 'cpu-starve', with: { cpus: 0.5 }, names });
  await second.undo();
  expect(simulation.node('broker-1').cpuQuota).toBe(10_000);
});
