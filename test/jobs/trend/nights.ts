/** Results folders of several nights for tests of trends. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { prepareSchema, withDatabase } from '../../../src/jobs/trend/database.ts';
import { ingestSuites } from '../../../src/jobs/trend/ingest.ts';
import type { TrendPoint } from '../../../src/jobs/trend/series.ts';
import { type Run, serializeRun } from '../../../src/judge/formats/run-json.ts';
import { type Result, serializeSuite } from '../../../src/judge/formats/suite-json.ts';
import { findSuites } from '../../../src/judge/storage/read-results.ts';
import { literalResult, literalRun } from '../../judge/literal-results.ts';

/** A time in November 2026. */
export const at = (day: number, clock = '02:00:00') =>
  `2026-11-${String(day).padStart(2, '0')}T${clock}.000Z`;

interface Wanted extends Partial<Omit<Result, 'run'>> {
  longestMs?: number;
  run?: Partial<Run>;
}

/** The results of a night. A run starts every minute. */
export function resultsOf(day: number, wanted: readonly Wanted[]): Result[] {
  return wanted.map(({ longestMs, run, ...changes }, i) => {
    const result = literalResult({ index: i, n: i + 1, ...changes });
    const { experiment, mode, outcome, kafkaVersion } = result;
    if (outcome === 'not run') return result;
    const startedAt = at(day, `02:${String(i + 1).padStart(2, '0')}:00`);
    return {
      ...result,
      run: literalRun({ experiment, mode, outcome, kafkaVersion, startedAt, seed: 7, ...run }, longestMs),
    };
  });
}

/** Writes the results folder of a suite. */
export function writeNight(
  folder: string,
  day: number,
  results: readonly Result[],
  what = 'suite nightly',
): void {
  const planned = results.map(({ index, experiment, mode, n }) => ({ index, experiment, mode, n }));
  mkdirSync(folder, { recursive: true });
  const head = { what, startedAt: at(day), seed: 7, parallel: 1, kafkaVersion: '3.9.2', planned };
  writeFileSync(join(folder, 'suite.json'), serializeSuite(head, results));
  for (const { folder: name, run } of results) {
    if (run === undefined) continue;
    mkdirSync(join(folder, name), { recursive: true });
    writeFileSync(join(folder, name, 'run.json'), serializeRun(run));
  }
}

/** Ingests all suites of a folder and returns the messages. */
export async function ingestAll(folder: string, file: string): Promise<string[]> {
  const skipped: string[] = [];
  await withDatabase(file, async (db) => {
    await prepareSchema(db, file);
    await ingestSuites(db, findSuites(folder), {
      reportSkipped: (line) => skipped.push(line),
      say() {},
      signal: new AbortController().signal,
    });
  });
  return skipped;
}

/** The rows of a query. */
export function ask(file: string, sql: string): Promise<unknown[]> {
  return withDatabase(file, async (db) => (await db.runAndReadAll(sql)).getRowsJS() as unknown[]);
}

/** A run as the database returns it. */
export function point(day: number, value: number | null, changes: Partial<TrendPoint> = {}): TrendPoint {
  const about = {
    experiment: 'kill-leader',
    mode: 'kraft' as const,
    kafkaVersion: '3.9.2',
    settings: '',
    probeTimeoutMs: 2_000,
  };
  const night = new Date(at(day));
  const run = { repeat: 1, attempt: 1, outcome: 'passed' as const, value, ongoing: false };
  return { ...about, ...run, night, startedAt: night, ...changes };
}
