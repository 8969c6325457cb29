/** A recorded rehearsal, in whose first step a busy machine now stops the admin requests for 12 s. */
import '../../../with-results.ts';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { packageFolder } from '../../../../src/base/installation.ts';
import { needsRepetition } from '../../../../src/jobs/upgrade/checks/repetitions.ts';
import { type Run, serializeRun } from '../../../../src/judge/formats/run-json.ts';
import { evaluate } from '../../../../src/judge/verdicts/evaluate.ts';
import type { Entry, EventOf } from '../../../../src/model/history/entry.ts';
import { createFolder } from '../../init/folder.ts';

const recorded = join(packageFolder, 'test/corpus/kafka/kafka-20322-fixed.ndjson.gz');
const [header, ...lines] = gunzipSync(readFileSync(recorded)).toString().trim().split('\n');
const entries = lines
  .map((line): Entry => JSON.parse(line))
  .filter((each) => each.kind !== 'administer' || each.completedNs < 35e9 || each.completedNs > 47e9)
  .map((each) => (each.kind === 'processors' ? { ...each, idle: 0 } : each));
const first = entries.findIndex(({ kind }) => kind === 'action');

function judge(history: readonly Entry[]): Promise<Run> {
  const text = [header, ...history.map((each) => JSON.stringify(each)), ''].join('\n');
  return evaluate(join(createFolder({ 'history.ndjson': text }), 'history.ndjson'));
}

test('the unfinished history asks for a repetition', async () => {
  expect(needsRepetition(await judge(entries.slice(0, first + 1)))).toBe(true);
});

test('without a repetition, the rehearsal is inconclusive', async () => {
  expect((await judge(entries)).outcome).toBe('inconclusive');
});

test('with a repetition, it passes, and run.json keeps the outage that was replaced', async () => {
  const step = entries[first] as EventOf<'action'>;
  const { type, kind, node, timeNs, tookMs } = step;
  const attempts: Entry[] = [
    { ...step, timeNs: timeNs - 2e6, tookMs: tookMs - 2 },
    { type, kind, node: node!, what: 'undo', detail: '', timeNs: timeNs - 1e6, tookMs: 1 },
    { ...step, tookMs: 1 },
  ];
  const run: Run = JSON.parse(serializeRun(await judge(entries.toSpliced(first, 1, ...attempts))));
  expect(run.outcome).toBe('passed');
  expect(run.actions[1]!.setAside).toMatchObject({ measure: 'admin.longestMs' });
  expect(run.actions[1]!.setAside!.atMostMs).toBeGreaterThan(12_000);
});
