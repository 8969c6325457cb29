import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { measureOffset } from '../../src/model/cluster/clock-offset.ts';
import type { Cluster } from '../../src/model/cluster/cluster.ts';
import { withLocalTimes } from '../../src/model/cluster/local-times.ts';
import { createEmit, startClock } from '../../src/model/history/clock.ts';
import type { Event } from '../../src/model/history/entry.ts';
import { findEntryProblem } from '../../src/model/history/validate.ts';
import { observeEngineClock } from '../../src/runner/disturbances/engine-clock.ts';
import { recordClockSteps } from '../../src/runner/loop/record-clock-steps.ts';

beforeEach(() => {
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance', 'hrtime'],
    fakeNodeBuiltins: true,
  });
});
afterEach(() => void vi.useRealTimers());

test.each([
  [0, 0],
  [3_000, 3_000],
  [-3_000, -3_000],
  // Shorter than the round trip, so it cannot be proved.
  [4, 0],
])('an offset of %i ms is measured as %i ms, despite slow responses', async (trueMs, measuredMs) => {
  const waysBackMs = [900, 400, 5, 700, 80];
  const read = async () => {
    const systemMs = Date.now() + 5 + trueMs;
    vi.advanceTimersByTime(5 + waysBackMs.shift()!);
    return { systemMs };
  };
  expect((await measureOffset({ read })).aheadMs).toBe(measuredMs);
});

test('converts the times of logs, processes and Java clients, but only those from the engine', async () => {
  const line = '[2026-01-01T00:00:01,500] INFO Fencing broker 1';
  const converted = '[2025-12-31T23:59:58,500] INFO Fencing broker 1';
  const follow = vi.fn((..._: unknown[]) => [line]);
  const given = {
    engine: { runs: (name: string) => name === 'container' },
    logs: { follow },
    processes: { watch: (report: (change: object) => void) => report({ node: 'container', atMs: 10_000 }) },
    javaClients: { start: ({ onLine }: { onLine(line: string): void }) => onLine('{"timestamp":10000}') },
  };
  const clock = { getAheadMs: () => 3_000, toSteadyMs: (ms: number) => ms - 3_000 };
  const { logs, processes, javaClients } = withLocalTimes(given as unknown as Cluster, clock);
  const read = (name: string, sinceS: number) =>
    Array.fromAsync(logs!.follow({ name } as never, undefined, sinceS));
  expect(await read('container', 100)).toEqual([converted]);
  expect(await read('container', 0)).toEqual([converted]);
  expect(await read('process', 100)).toEqual([line]);
  expect(follow.mock.calls.map((call) => call[2])).toEqual([103, 0, 100]);
  const onLine = vi.fn();
  await processes!.watch(onLine, AbortSignal.abort());
  await javaClients!.start({ onLine } as never);
  expect(onLine.mock.calls).toEqual([[{ node: 'container', atMs: 7_000 }], ['{"timestamp":7000}']]);
});

/** An engine whose clocks the test can change. */
async function observe(aheadMs = 0, close = () => {}) {
  const machine = { offsetMs: Date.now() - performance.now() + aheadMs, pausedMs: 0 };
  const getMonotonicMs = () => performance.now() - machine.pausedMs;
  const getSystemMs = () => getMonotonicMs() + machine.offsetMs;
  const read = async () => ({ systemMs: getSystemMs(), monotonicMs: getMonotonicMs() });
  const engine = { startSensor: async () => ({ everyMs: 250, read, [Symbol.dispose]: close }) };
  const javaClients = { start: vi.fn() };
  const given = { engine, javaClients } as unknown as Cluster;
  const observed = await observeEngineClock(given, () => {}, new AbortController().signal);
  const clock = startClock();
  const record = () => {
    const events: Event[] = [];
    const emit = createEmit(clock, (event) => events.push(event));
    recordClockSteps({ cluster: observed.cluster, clock, emit, emitQuietly: emit });
    return events;
  };
  return { ...observed, machine, getSystemMs, javaClients, clock, record };
}

test('steps of a shared clock do not end the run, and are recorded with one note', async () => {
  using observed = await observe();
  for (const stepMs of [-400, 400, -400]) {
    await vi.advanceTimersByTimeAsync(30_100);
    observed.machine.offsetMs += stepMs;
    vi.setSystemTime(Date.now() + stepMs);
  }
  await vi.advanceTimersByTimeAsync(1_000);
  expect(observed.jumped.aborted).toBe(false);
  const events = observed.record();
  expect(events.flatMap((event) => findEntryProblem(event) ?? [])).toEqual([]);
  expect(events.filter((event) => event.kind === 'clock-step' && event.owner === 'the engine')).toMatchObject(
    [
      { stepMs: -400, fromNs: 30e9, toNs: 30.25e9 },
      { stepMs: 400, fromNs: 60e9, toNs: 60.25e9 },
      { stepMs: -400, fromNs: 90.25e9, toNs: 90.5e9 },
    ],
  );
  expect(events.filter(({ kind }) => kind === 'note')).toMatchObject([
    {
      what: 'the clock of this machine and the engine stepped 3 times by up to 400 ms; a timeout or a logged time can be off by that much',
      qualifiesFault: true,
    },
  ]);
});

test.each([
  [0, []],
  [3, [{ what: expect.stringMatching(/^the clock of the engine drifted by 600 ms;/) }]],
])('a drift of %i ms per reading does not end the run', async (driftMs, events) => {
  using observed = await observe();
  for (let reading = 0; reading < 200; reading++) {
    observed.machine.offsetMs += driftMs;
    await vi.advanceTimersByTimeAsync(250);
  }
  expect(observed.jumped.aborted).toBe(false);
  expect(observed.record()).toMatchObject(events);
});

test.each([400, -400])('a step of %i ms makes no gap between the events of a Java client', async (stepMs) => {
  using observed = await observe(3_000);
  const timesMs: number[] = [];
  const onLine = (line: string) => timesMs.push(observed.clock.at(JSON.parse(line).timestamp) / 1e6);
  await observed.cluster.javaClients!.start({ onLine } as never);
  const expectedMs = Array.from({ length: 50 }, (_, i) => 20 * i);
  for (const atMs of expectedMs) {
    if (atMs === 300) observed.machine.offsetMs += stepMs;
    observed.javaClients.start.mock.lastCall![0].onLine(`{"timestamp":${observed.getSystemMs()}}`);
    await vi.advanceTimersByTimeAsync(20);
  }
  expect(timesMs).toEqual(expectedMs);
});

test.each([
  [{ stepMs: 1_600 }, /^the clock of the engine jumped forward by 1.6 s/],
  [{ stepMs: -5_000 }, /^the clock of the engine jumped back by 5.0 s/],
  [
    { stepMs: 60_000, ownMs: 60_000 },
    /^the clock of this machine jumped forward by 60.0 s \(or this machine was asleep\)/,
  ],
  [{ pausedMs: 400 }, /^the engine's machine was paused for \d+ ms/],
  // The engine has corrected its wall clock after the pause.
  [{ pausedMs: 9_000, stepMs: 9_000 }, /^the engine's machine was paused for 9.0 s/],
  [{ pausedMs: -9_000, ownMs: 9_000 }, /^this machine was asleep for 9.0 s/],
])('%j ends the run', async (change, message) => {
  const { stepMs, ownMs, pausedMs } = { stepMs: 0, ownMs: 0, pausedMs: 0, ...change };
  using observed = await observe(3_000);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(observed.jumped.aborted).toBe(false);
  observed.machine.offsetMs += stepMs;
  observed.machine.pausedMs += pausedMs;
  vi.setSystemTime(Date.now() + ownMs);
  await vi.advanceTimersByTimeAsync(250);
  expect(observed.jumped.reason.message).toMatch(message);
});

test('refuses an offset of more than an hour', async () => {
  const close = vi.fn();
  await expect(observe(-7_200_000, close)).rejects.toThrow(/behind this machine; correct the clock/);
  expect(close).toHaveBeenCalled();
});
