import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { changes } from '../live/in-use/changes/index.ts';
import { listMistakesOfRun } from '../live/in-use/judge.ts';
import { toColumns, toLines } from './columns.ts';
import { getWatchPath, judgePacked, judgeWatch, listRecordedWatches, pack } from './watches.ts';

/** Where one statement can be broken in several ways, only the words say which. */
const wording: Record<string, RegExp> = {
  H4: /group billing is reading records again/,
  H17: /group billing skipped/,
  A3: /a new client cannot log in/,
  A4: /broker-2 was stopped [\d.]+ m?s before broker-1 was back in sync/,
  A11: /group billing lost all of its members/,
  F2: /writes to uploads stopped at a leader election/,
  F3: /group billing is blocked by an open transaction in orders-0/,
  F4: /group packing lost all of its members/,
  T2: /why writes to uploads stopped/,
};

test.for(listRecordedWatches())('the watch of %s gets its true answer', async (id) => {
  const change =
    changes.find((each) => each.id === id) ??
    expect.unreachable('this history has no change; add one, or remove the history');
  const { run, truth } = await judgeWatch(id);
  expect(listMistakesOfRun(change, run, truth), `${change.why}\n${run.decision?.reasons}\n`).toEqual([]);
  expect(JSON.stringify(run.decision!.reasons)).not.toMatch(/kafkajs/i);
  if (id in wording) expect(run.change!.findings.map(({ text }) => text).join('\n')).toMatch(wording[id]!);
});

test('each change has a history', () => {
  expect(listRecordedWatches().toSorted()).toEqual(changes.map(({ id }) => id).toSorted());
});

test('the watches have at most 2 MB', () => {
  const bytes = listRecordedWatches().reduce((sum, id) => sum + statSync(getWatchPath(id)).size, 0);
  expect(bytes).toBeLessThanOrEqual(2_000_000);
});

test('columns give back their lines', () => {
  const lines = [
    { value: 'probe-1/178', at: [5e12, 0, -3, 0.05], text: 'a\t:007, \\ /12"' },
    { other: 12_345_678_901_234_567e3 },
    { value: 'probe-1/9', at: [7, 1, -3, 0.05], text: 'a\t:007, \\ /12"' },
  ].map((each) => JSON.stringify(each));
  const columns = toColumns(lines);
  expect(columns.order).toEqual([0, 1, 0]);
  expect(toLines(columns)).toEqual(lines);
});

test('a packed history keeps its verdict', async () => {
  const { run } = await judgePacked(await pack(join(import.meta.dirname, 'kafka/kafka-16814.ndjson.gz'), []));
  expect(run.decision).toMatchObject({ verdict: 'no-go', reasons: [expect.stringContaining('broker-2')] });
});
