/**
 * Writes runs into the trend database. A statement takes DuckDB several milliseconds, however few rows it
 * has. So the runs are appended to temporary tables, and merged from there all at once.
 */

import type { DuckDBAppender, DuckDBConnection } from '@duckdb/node-api';
import { askFeatures, splitMeasure } from '../../judge/extensions/installed.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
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

export interface RunOfNight extends Result {
  run: Run;
  /** When its night began. */
  night: string;
  suite: string;
}

/** The unique key of a run. */
const key = 'started_at, experiment, mode, kafka_version, settings, seed, repeat';
const columns = `${key}, night, suite, attempt, outcome, version, probe_timeout_ms`;

/** A run can arrive twice, such as in a shard and in the merged night. `position` tells its copies apart. */
const createArrivals = `
  CREATE TEMP TABLE arrived AS SELECT 0 AS position, ${columns}, '' AS identity FROM runs LIMIT 0;
  CREATE TEMP TABLE arrived_measures AS SELECT 0 AS position, * EXCLUDE (run_id) FROM measures LIMIT 0;
`;

const mergeArrivals = `
  INSERT INTO runs (${columns})
    SELECT ${columns} FROM arrived ANTI JOIN runs USING (${key})
    QUALIFY position = min(position) OVER (PARTITION BY ${key})
    ORDER BY position;

  CREATE TEMP TABLE merged AS
    SELECT id, max(position) AS position,
      max(arrived.night) AS night, first(arrived.suite ORDER BY arrived.night DESC, position) AS suite,
      arg_max(arrived.probe_timeout_ms, position) AS probe_timeout_ms, arg_min(identity, position) AS identity
    FROM arrived JOIN runs USING (${key})
    GROUP BY id;

  -- A merged suite has the start of its first part, so a known run can come again with an earlier night. The
  -- latest night before the run is the right one; except for shards, whose night may begin earlier.
  UPDATE runs SET night = merged.night, suite = merged.suite
    FROM merged WHERE runs.id = merged.id AND runs.night < merged.night;

  -- Databases of earlier versions lack the timeout, and some measures.
  UPDATE runs SET probe_timeout_ms = merged.probe_timeout_ms
    FROM merged WHERE runs.id = merged.id AND runs.probe_timeout_ms <> merged.probe_timeout_ms;
  DELETE FROM measures WHERE run_id IN (SELECT id FROM merged);
  INSERT INTO measures SELECT id, name, value, ongoing, start_ms
    FROM arrived_measures JOIN merged USING (position);

  INSERT OR IGNORE INTO identities SELECT id, identity FROM merged;
  DROP TABLE arrived; DROP TABLE arrived_measures; DROP TABLE merged;
`;

/** The database outlives the folders, so it also keeps the identity and the labels of each run. */
export async function insertRuns(db: DuckDBConnection, runs: Iterable<RunOfNight>): Promise<void> {
  await db.run(createArrivals);
  const ofRuns = await db.createAppender('arrived', 'main', 'temp');
  const ofMeasures = await db.createAppender('arrived_measures', 'main', 'temp');
  const labels = new Map<string, string>();
  let position = 0;
  try {
    for (const each of runs) {
      appendRun(ofRuns, ++position, each);
      appendMeasures(ofMeasures, position, each.run);
      for (const { measure, label } of listMetrics(each.run)) labels.getOrInsert(measure, label);
    }
  } finally {
    ofRuns.closeSync();
    ofMeasures.closeSync();
  }
  await db.run(mergeArrivals);
  if (labels.size === 0) return;
  const rows = Array.from(labels, () => '(?, ?)').join();
  await db.run(`INSERT OR IGNORE INTO labels VALUES ${rows}`, [...labels].flat());
}

function appendRun(table: DuckDBAppender, position: number, result: RunOfNight): void {
  const { run, n, set = [], night, suite, attempt } = result;
  const ofFeatures = askFeatures(run, ({ setting }, found, name) => setting && `${name}=${setting(found)}`);
  const settings = [...set, ...ofFeatures].join(' ');
  const ownKey = [run.startedAt, run.experiment, run.mode, run.kafkaVersion, settings, run.seed, n];
  const rest = [night, suite, attempt, run.outcome, run.harness.version, run.workload.probeTimeoutMs];
  // DuckDB converts each text to the type of its column.
  for (const value of [position, ...ownKey, ...rest, JSON.stringify(getIdentity(run))])
    table.appendVarchar(String(value));
  table.endRow();
}

function appendMeasures(table: DuckDBAppender, position: number, run: Run): void {
  const append = (measure: Measure, value: number, ongoing: boolean): void => {
    table.appendInteger(position);
    table.appendVarchar(measure);
    table.appendDouble(value);
    table.appendBoolean(ongoing);
    table.appendDouble(getStartMs(run, measure));
    table.endRow();
  };
  for (const { measure, value } of listValues(run)) append(measure, value, isOutageOngoing(run, measure));
  for (const { measure, value } of listMissedEvents(run)) append(measure, value, true);
}

/**
 * The events that a run waited for until its end. Without them, a cluster that never recovers would look
 * fast.
 */
function listMissedEvents(run: Run): { measure: Measure; value: number }[] {
  return listNeverReached(run).flatMap((measure) => {
    const { part, field } = splitMeasure(measure);
    const isStep = part === 'recovery';
    if (isStep && getRecoveryTime(run, field as RecoveryStep) === null) return [];
    // A step of the recovery counts with the time for which the run waited. Infinity means never.
    const waitedMs = isStep ? run.durationMs - run.faults[0]!.injectedAtMs : Infinity;
    return { measure, value: Math.min(waitedMs, getEarliestMs(run, measure)) };
  });
}
