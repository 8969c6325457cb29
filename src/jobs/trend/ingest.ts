/**
 * Copies results into the trend database, each run once: also if its folder is moved, copied, merged or
 * deleted.
 */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { DuckDBConnection } from '@duckdb/node-api';
import { askFeatures, splitMeasure } from '../../judge/extensions/installed.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result, Results } from '../../judge/formats/suite-json.ts';
import { getIdentity } from '../../judge/numbers/identity.ts';
import {
  getEarliestMs,
  isOutageOngoing,
  listNeverReached,
  listValues,
  type Measure,
} from '../../judge/numbers/measures.ts';
import { listMetrics } from '../../judge/numbers/metrics.ts';
import { getStartMs } from '../../judge/numbers/outage-parts.ts';
import { getRecoveryTime, type RecoveryStep } from '../../judge/numbers/repeats.ts';
import { findSuiteFile, readResultList, readRun } from '../../judge/storage/read-results.ts';
import { unlessDamaged } from '../../judge/storage/stored-file.ts';

/**
 * Adds the runs that the database does not have yet. Reports and skips runs and folders that cannot be read.
 * @param folders of suites
 */
export async function ingestSuites(
  db: DuckDBConnection,
  folders: readonly string[],
  say: (line: string) => void,
  signal: AbortSignal,
  nights = readNights(folders),
): Promise<void> {
  const known = new Set((await db.runAndReadAll('SELECT digest FROM suites')).getRowsJS().flat());
  for (const folder of folders) {
    signal.throwIfAborted();
    // The suite.json of a folder changes with every new run.
    const digest = createHash('sha256')
      .update(readFileSync(findSuiteFile(folder)!))
      .digest('hex');
    if (known.has(digest)) continue;
    // Reading a damaged list again throws the reason.
    const suite = unlessDamaged(
      () => nights.get(folder)?.listed ?? readResultList(folder),
      ({ message }) => say(`skipped: ${message}`),
    );
    if (suite === undefined) continue;
    const { results, errors } = readIntactRuns(folder, suite);
    await insertRuns(db, { ...suite, results }, nights.get(folder)?.night ?? suite.startedAt);
    // A folder with damaged runs is read again next time: they may be repaired by then.
    if (errors.length === 0) await db.run('INSERT OR IGNORE INTO suites VALUES ($digest)', { digest });
    // If no run can be read, one reason is enough.
    else if (results.every(({ run }) => run === undefined)) say(`skipped: ${errors[0]}`);
    else for (const error of errors) say(`skipped one run: ${error}`);
  }
}

function readIntactRuns(folder: string, suite: Results): { results: Result[]; errors: string[] } {
  const errors: string[] = [];
  const results = suite.results.flatMap((result) => {
    const read = unlessDamaged(
      () => readRun(folder, result),
      ({ message }) => errors.push(message),
    );
    return read ?? [];
  });
  return { results, errors };
}

/** For each readable folder: when its night began, and the list of its runs. */
export type SuitesByFolder = Map<string, { night: string; listed: Results }>;

export function readNights(folders: readonly string[]): SuitesByFolder {
  const suites = folders.flatMap((folder) => {
    const suite = unlessDamaged(() => readResultList(folder));
    return suite === undefined ? [] : { ...suite, folder };
  });
  return new Map(
    [...assignNights(suites)].map(([{ folder, ...listed }, night]) => [folder, { night, listed }]),
  );
}

type Suite = Pick<Results, 'what' | 'seed' | 'startedAt' | 'shard'>;

/** Shards of one night start within this time; the next night starts later. */
const maxShardDelayMs = 12 * 3_600_000;

/**
 * When the night of each suite began. The shards of a suite start at different times, and all count to the
 * first.
 */
export function assignNights<T extends Suite>(suites: readonly T[]): Map<T, string> {
  const nights = new Map<T, string>();
  const sharded: { suite: string; start: string; shards: Set<number> }[] = [];
  for (const each of suites.toSorted((a, b) => Date.parse(a.startedAt) - Date.parse(b.startedAt))) {
    const { what, seed, startedAt, shard } = each;
    if (shard === undefined) {
      nights.set(each, startedAt);
      continue;
    }
    const suite = JSON.stringify([what, seed, shard.of]);
    let night = sharded.find(
      ({ suite: other, start, shards }) =>
        other === suite &&
        !shards.has(shard.index) &&
        Date.parse(startedAt) - Date.parse(start) < maxShardDelayMs,
    );
    if (night === undefined) {
      night = { suite, start: startedAt, shards: new Set() };
      sharded.push(night);
    }
    night.shards.add(shard.index);
    nights.set(each, night.start);
  }
  return nights;
}

/** The unique key of a run. */
const key = ['started_at', 'experiment', 'mode', 'kafka_version', 'settings', 'seed', 'repeat'] as const;
const hasKey = key.map((column) => `${column} = $${column}`).join(' AND ');
const columns = [...key, 'night', 'suite', 'attempt', 'outcome', 'version', 'probe_timeout_ms'];
const insert = `
  INSERT INTO runs (${columns.join(', ')}) VALUES (${columns.map((column) => `$${column}`).join(', ')})
  ON CONFLICT DO NOTHING RETURNING id`;

/**
 * A merged suite has the start of its first part, so a known run can come again with an earlier night. The
 * latest night before the run is the right one; except for shards, whose night may begin earlier.
 */
const correctNight = `
  UPDATE runs SET night = $night, suite = $suite
  WHERE ${hasKey} AND night < $night`;

/** Databases of earlier versions do not have it. */
const correctPatience = `
  UPDATE runs SET probe_timeout_ms = $probe_timeout_ms
  WHERE ${hasKey} AND probe_timeout_ms <> $probe_timeout_ms`;

async function insertRuns(db: DuckDBConnection, { what, results }: Results, night: string): Promise<void> {
  const suite = { night, suite: what };
  const inserted = new Map<bigint, Run>();
  for (const result of results) {
    const { run, attempt } = result;
    if (run === undefined) continue;
    const runKey = keyOf(result, run);
    const patience = { probe_timeout_ms: run.workload.probeTimeoutMs };
    const rest = { attempt, outcome: run.outcome, version: run.harness.version, ...patience };
    const [row] = (await db.runAndReadAll(insert, { ...runKey, ...suite, ...rest })).getRowsJS();
    if (row === undefined) {
      await db.run(correctNight, { ...runKey, ...suite });
      await db.run(correctPatience, { ...runKey, ...patience });
      // An earlier version may have stored the run with fewer measures.
      const known = await db.runAndReadAll(`SELECT id FROM runs WHERE ${hasKey}`, runKey);
      const id = known.getRowsJS()[0]![0] as bigint;
      await db.run('DELETE FROM measures WHERE run_id = $id', { id });
      inserted.set(id, run);
    } else inserted.set(row[0] as bigint, run);
  }
  await insertMeasures(db, inserted);
  await insertDeclarations(db, inserted);
}

/** The database outlives the folders, so it keeps what only a whole run can tell. */
async function insertDeclarations(db: DuckDBConnection, runs: ReadonlyMap<bigint, Run>): Promise<void> {
  const labels = new Map<string, string>();
  for (const [id, run] of runs) {
    await db.run('INSERT OR IGNORE INTO identities VALUES ($id, $identity)', {
      id,
      identity: JSON.stringify(getIdentity(run)),
    });
    for (const { measure, label } of listMetrics(run)) labels.set(measure, label);
  }
  if (labels.size === 0) return;
  const rows = Array.from(labels, () => '(?, ?)').join();
  await db.run(`INSERT OR IGNORE INTO labels VALUES ${rows}`, [...labels].flat());
}

async function insertMeasures(db: DuckDBConnection, runs: ReadonlyMap<bigint, Run>): Promise<void> {
  const appender = await db.createAppender('measures');
  for (const [id, run] of runs) {
    const known = listValues(run).map((each) => ({ ...each, ongoing: isOutageOngoing(run, each.measure) }));
    for (const { measure, value, ongoing } of [...known, ...listMissedEvents(run)]) {
      appender.appendBigInt(id);
      appender.appendVarchar(measure);
      appender.appendDouble(value);
      appender.appendBoolean(ongoing);
      appender.appendDouble(getStartMs(run, measure));
      appender.endRow();
    }
  }
  appender.closeSync();
}

/**
 * The events that a run waited for until its end. Without them, a cluster that never recovers would look
 * fast.
 */
function listMissedEvents(run: Run): { measure: Measure; value: number; ongoing: boolean }[] {
  return listNeverReached(run).flatMap((measure) => {
    const { part, field } = splitMeasure(measure);
    const isStep = part === 'recovery';
    if (isStep && getRecoveryTime(run, field as RecoveryStep) === null) return [];
    // A step of the recovery counts with the time for which the run waited. Infinity means never.
    const waitedMs = isStep ? run.durationMs - run.faults[0]!.injectedAtMs : Infinity;
    return { measure, value: Math.min(waitedMs, getEarliestMs(run, measure)), ongoing: true };
  });
}

function keyOf({ n, set = [] }: Result, run: Run): Record<(typeof key)[number], string | number> {
  const ofFeatures = askFeatures(run, ({ setting }, result, name) => setting && `${name}=${setting(result)}`);
  return {
    started_at: run.startedAt,
    experiment: run.experiment,
    mode: run.mode,
    kafka_version: run.kafkaVersion,
    settings: [...set, ...ofFeatures].join(' '),
    seed: run.seed,
    repeat: n,
  };
}
