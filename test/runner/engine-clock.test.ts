import { once } from 'node:events';
import { expect, test, vi } from 'vitest';
import { measureOffset } from '../../src/model/cluster/clock-offset.ts';
import type { Cluster } from '../../src/model/cluster/cluster.ts';
import { withLocalTimes } from '../../src/model/cluster/local-times.ts';
import { observeEngineClock } from '../../src/runner/disturbances/engine-clock.ts';

test.each([
  [0, 0],
  [3_000, 3_000],
  [-3_000, -3_000],
  // Shorter than the round trip, so it cannot be proved.
  [4, 0],
])('an offset of %i ms is measured as %i ms, despite slow responses', async (trueMs, measuredMs) => {
  let nowMs = 0;
  const waysBackMs = [900, 400, 5, 700, 80];
  const read = async () => {
    const systemMs = nowMs + 5 + trueMs;
    nowMs += 5 + waysBackMs.shift()!;
    return { systemMs };
  };
  expect((await measureOffset({ read }, () => nowMs)).aheadMs).toBe(measuredMs);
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
  const { logs, processes, javaClients } = withLocalTimes(given as unknown as Cluster, 3_000);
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

function observe(clock: { aheadMs: number }, close = () => {}) {
  const read = async () => ({ systemMs: Date.now() + clock.aheadMs });
  const engine = { startSensor: async () => ({ everyMs: 1, read, [Symbol.dispose]: close }) };
  return observeEngineClock({ engine } as unknown as Cluster, () => {}, new AbortController().signal);
}

test.each([5_000, -5_000])('a jump of %i ms ends the run', async (jumpMs) => {
  const clock = { aheadMs: 3_000 };
  using observed = await observe(clock);
  expect(observed.jumped.aborted).toBe(false);
  clock.aheadMs += jumpMs;
  await once(observed.jumped, 'abort');
  expect(observed.jumped.reason.message).toMatch(/^the engine's clock jumped or drifted by [\d.]+ s/);
});

test('refuses an offset of more than an hour', async () => {
  const close = vi.fn();
  await expect(observe({ aheadMs: -7_200_000 }, close)).rejects.toThrow(
    /behind this machine; correct the clock/,
  );
  expect(close).toHaveBeenCalled();
});
