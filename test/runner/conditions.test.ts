import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Probe } from '../../src/kafka/workloads/probe.ts';
import { waitUntilWritable } from '../../src/runner/conditions.ts';
import { useSimulatedTime } from '../faults/simulated-cluster.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

const clock = { startedAt: new Date(), now: () => performance.now() * 1e6, at: () => 0 };
const going = new AbortController().signal;

/** A span of time in seconds since the test began. */
type Span = readonly [from: number, to: number];

/** The last time of an event that happens all the time, except in these pauses. */
function lastEvent(pauses: readonly Span[], beganMs: number): number | null {
  const nowS = (performance.now() - beganMs) / 1_000;
  const pause = pauses.find(([from, to]) => from <= nowS && nowS < to);
  if (pause === undefined) return clock.now();
  return pause[0] === 0 ? null : (beganMs + pause[0] * 1_000) * 1e6;
}

interface Course {
  writes?: Span[];
  intervalMs?: number;
  latencyMs?: number;
}

/** @returns the result, and the waiting time in seconds for a cluster whose writes have these pauses */
async function measureWait(
  { writes = [], intervalMs = 20, latencyMs = 0 }: Course,
  wait: (probe: Probe) => Promise<boolean>,
): Promise<[boolean, number]> {
  const beganMs = performance.now();
  const probe = {
    intervalMs: () => intervalMs,
    status: () =>
      [clock.now(), lastEvent(writes, beganMs)].map((lastOkNs) => ({
        lastOkNs,
        lastOkSentNs: lastOkNs && lastOkNs - latencyMs * 1e6,
      })),
  } as unknown as Probe;
  const done = await wait(probe);
  return [done, Math.round((performance.now() - beganMs) / 100) / 10];
}

test('waits for three seconds without an outage, but ignores shorter gaps', async () => {
  const written = (writes: Span[]) =>
    measureWait({ writes }, (probe) => waitUntilWritable(probe, clock, 20_000, going));
  expect(await written([[0, 2]])).toEqual([true, 5]);
  expect(
    await written([
      [0, 2],
      [4, 4.2],
    ]),
  ).toEqual([true, 5]);
  expect(
    await written([
      [0, 2],
      [4, 4.5],
    ]),
  ).toEqual([true, 7.5]);
});

test.each<[string, Course, number]>([
  ['an outage that a slow probe has not noticed yet', { intervalMs: 1_000, writes: [[-0.1, 11]] }, 14],
  ['an outage that begins a moment after the fault', { intervalMs: 1_000, writes: [[1, 11]] }, 14],
  ['late acknowledgements of writes from before the fault', { latencyMs: 4_000, writes: [[3.5, 11]] }, 18],
])('is not misled by %s', async (_, course, seconds) => {
  const waited = await measureWait(course, (probe) => waitUntilWritable(probe, clock, 20_000, going));
  expect(waited).toEqual([true, seconds]);
});
