import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import type { TakeTurn, Turn } from '../../../src/model/cluster/turn.ts';
import { shareMachine } from '../../../src/session/parallel/scheduler.ts';
import { literalRun } from '../../judge/literal-results.ts';

let folder: string;
beforeEach(() => {
  vi.useFakeTimers();
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-scheduler-'));
  return () => {
    vi.useRealTimers();
    rmSync(folder, { recursive: true });
  };
});

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const restart: Turn = { phases: [{ demand: 'busy', ms: 5_000 }], isDue: true };

/** A fault of 20 s, beside a boot that begins with it and is expected to take 5 s. */
async function runBesideBoot(bootMs: number, change: (run: Run) => Partial<Run> = () => ({}), isDue = true) {
  const scripts = [
    async (takeTurn: TakeTurn) => {
      const startedAt = new Date().toISOString();
      writeFileSync(join(folder, `${Date.now()}`), '');
      await takeTurn({ phases: [{ demand: 'idle', ms: 20_000 }, ...restart.phases] });
      await sleep(20_000);
      await takeTurn({ ...restart, isDue });
      const run = literalRun({});
      return { ...run, startedAt, ...change(run) };
    },
    async (takeTurn: TakeTurn) => {
      await takeTurn({ phases: [{ demand: 'busy', ms: 5_000 }] });
      await sleep(bootMs);
      return literalRun({});
    },
  ].map((script) => vi.fn(script));
  const left = [...scripts];
  const openExecutor = shareMachine(2, (takeTurn) => {
    const script = left.shift()!;
    return { run: () => script(takeTurn), async [Symbol.asyncDispose]() {} };
  });
  await using first = openExecutor();
  await using second = openExecutor();
  const reporter = { say: vi.fn(), progress: vi.fn() };
  const runs = [first, second].map((each) =>
    each.run({ folder } as never, reporter as never, new AbortController().signal),
  );
  await vi.advanceTimersByTimeAsync(120_000);
  await Promise.all(runs);
  return { attempts: scripts[0]!.mock.calls.length, said: reporter.say.mock.calls.flat() };
}

const withOutage =
  (fromMs: number, ms: number) =>
  (run: Run): Partial<Run> => {
    const windows = [{ fromMs, toMs: fromMs + ms, atLeastMs: ms, atMostMs: ms, ongoing: false }];
    return {
      produce: { ...run.produce, partitions: [{ partition: 0, windows, longestMs: ms, unavailableMs: ms }] },
    };
  };

test('a run whose fault lasted too long is repeated, and nothing of it stays', async () => {
  expect(await runBesideBoot(22_000)).toEqual({
    attempts: 2,
    said: [expect.stringContaining('is repeated')],
  });
  expect(readdirSync(folder)).toHaveLength(1);
});

test.each([
  ['a short outage during the boot', 2, withOutage(3_000, 400)],
  ['a short outage after the boot', 1, withOutage(12_000, 400)],
  ['an outage that is too long for busy processors', 1, withOutage(3_000, 9_000)],
])('%s: %i attempts', async (_, attempts, change) => {
  expect((await runBesideBoot(6_000, change)).attempts).toBe(attempts);
});

test.each([
  ['has ended', 1, withOutage(0, 9_000)],
  ['goes on', 2, withOutage(0, 23_000)],
])('a healing that waits while the outage %s: %i attempts', async (_, attempts, change) => {
  expect((await runBesideBoot(22_000, change, false)).attempts).toBe(attempts);
});

test('a disturbed run that has lost records counts', async () => {
  const expectations = [
    { name: 'no loss', measure: 'safety.lost', outcome: 'failed' },
  ] as Run['expectations'];
  expect((await runBesideBoot(22_000, () => ({ expectations }))).attempts).toBe(1);
});
