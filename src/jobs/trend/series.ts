/** One measure over many nights. */

import type { DuckDBConnection } from '@duckdb/node-api';
import { sum } from 'd3-array';
import { maskData } from '../../base/secrets/mask-data.ts';
import { placeholder } from '../../base/secrets/names.ts';
import { listFeatures } from '../../judge/extensions/installed.ts';
import { includesMeasure } from '../../judge/numbers/error-measures.ts';
import { nameIdentityKey, unused } from '../../judge/numbers/identity.ts';
import { getTraits, type Measure } from '../../judge/numbers/measures.ts';
import { computeOpenMedian } from '../../judge/numbers/median.ts';
import type { StoredMode } from '../../model/cluster/mode.ts';
import type { Outcome } from '../../model/history/checkers/checker.ts';

/** A run with its value. */
export interface TrendPoint {
  /** When its suite started. */
  night: Date;
  startedAt: Date;
  experiment: string;
  mode: StoredMode;
  kafkaVersion: string;
  /** Each `role:key=value`, separated by spaces. */
  settings: string;
  /** Missing if an earlier version stored the run, and its folder is gone. */
  identity?: Record<string, string>;
  /** After this time the probe gave up an attempt, in ms. */
  probeTimeoutMs: number;
  repeat: number;
  attempt: number;
  outcome: Outcome;
  /** Without `startMs`; null if the run did not measure it; Infinity if the event never came. */
  value: number | null;
  /** The part of an outage that is the start of a node. */
  startMs?: number;
  /** The run ended before the outage did: the true value may be greater. */
  ongoing: boolean;
}

export interface Night {
  startedAt: Date;
  /** The last attempt of each run. */
  points: TrendPoint[];
  /**
   * From the conclusive runs; null if none of them has a value. Because of ongoing outages, the median or the
   * maximum may be greater.
   */
  numbers: { median: number; min: number; max: number; ongoing: boolean; isMaxOngoing: boolean } | null;
}

/** Runs that are comparable from night to night. */
export interface Series
  extends Pick<TrendPoint, 'experiment' | 'mode' | 'kafkaVersion' | 'settings' | 'probeTimeoutMs'> {
  /**
   * Whether other runs differ only in `probeTimeoutMs`. They are another series, because patient clients see
   * longer outages.
   */
  isApart: boolean;
  /** What distinguishes it from other series with the same settings, such as "applications: java". */
  variant: string[];
  /** The oldest first. */
  nights: Night[];
}

/** A run without a value, by its id in the database. */
type StoredRun = Omit<TrendPoint, 'value' | 'ongoing'> & { id: bigint };

/** The oldest first. */
export async function readRuns(db: DuckDBConnection): Promise<StoredRun[]> {
  const rows = await db.runAndReadAll(
    `SELECT id, night, started_at AS "startedAt", experiment, mode, kafka_version AS "kafkaVersion", settings,
       probe_timeout_ms AS "probeTimeoutMs", repeat, attempt, outcome, identity
     FROM runs LEFT JOIN identities ON run_id = id
     ORDER BY night, started_at, id`,
  );
  const runs = rows
    .getRowObjectsJS()
    .map(({ identity, ...run }) =>
      identity === null ? run : { ...run, identity: JSON.parse(identity as string) },
    );
  return maskRuns(runs as unknown as StoredRun[]);
}

/**
 * The runs with their values of one measure.
 * @param instead for these experiments, the value is the greatest of their own measures
 */
export async function readPoints(
  db: DuckDBConnection,
  runs: readonly StoredRun[],
  measure: Measure,
  instead: ReadonlyMap<string, readonly Measure[]> = new Map(),
): Promise<TrendPoint[]> {
  const { countsErrors } = getTraits(measure);
  const stored = countsErrors
    ? (await db.runAndReadAll('SELECT DISTINCT name FROM measures')).getRowsJS().flat()
    : [measure];
  const spellings = (stored as string[]).filter((name) => includesMeasure(measure, name));
  const names = [...new Set([measure, ...spellings, ...[...instead.values()].flat()])];
  // The view is much slower, and adds only the errors that a run did not have.
  const table = /^error(s|DurationsMs)\./.test(measure) ? 'run_measures' : 'measures';
  const rows = await db.runAndReadAll(
    `SELECT run_id, name, value - start_ms, ongoing, start_ms FROM ${table} WHERE name IN (${names.map(() => '?').join()})`,
    names,
  );
  const byRun = Map.groupBy(rows.getRowsJS() as [bigint, string, number, boolean, number][], ([id]) => id);
  return runs.map(({ id, ...run }) => {
    const wanted: readonly string[] = instead.get(run.experiment) ?? spellings;
    const found = byRun.get(id)?.filter(([, name]) => wanted.includes(name)) ?? [];
    const values = found.map(([, , value]) => value);
    const value = countsErrors ? sum(values) : Math.max(...values);
    const startMs = found[values.indexOf(value)]?.[4];
    return {
      ...run,
      ...(startMs && { startMs }),
      value: found.length === 0 ? null : value,
      ongoing: found.some(([, , , ongoing]) => ongoing),
    };
  });
}

/** Shorter recoveries and errors say more about the test machine than about Kafka. */
export const noticeableMs = 1_000;

/** The recovery, and the errors that have ever lasted for a noticeable time. */
export async function listSideMeasures(db: DuckDBConnection): Promise<Measure[]> {
  const errors = await db.runAndReadAll(
    `SELECT DISTINCT name FROM measures WHERE name LIKE 'errorDurationsMs.%' AND value >= ${noticeableMs} ORDER BY name`,
  );
  return ['recovery.afterStartMs', ...(errors.getRowsJS().flat() as Measure[])];
}

/** Only the metrics of runs have a label. */
export async function readLabel(db: DuckDBConnection, measure: Measure): Promise<string | undefined> {
  const rows = await db.runAndReadAll('SELECT label FROM labels WHERE measure = $measure', { measure });
  return rows.getRowsJS()[0]?.[0] as string | undefined;
}

function splitSettings(text: string): string[] {
  const ofFeatures = listFeatures().flatMap(([name, { setting }]) => (setting ? name : []));
  return text.split(new RegExp(` (?=(?:[a-z]+:[^\\s=]+|${ofFeatures.join('|')})=)`));
}

/** Earlier versions stored all values. If such a run was added again with hidden values, it counts once. */
function maskRuns(runs: readonly StoredRun[]): StoredRun[] {
  const { set } = maskData({
    set: runs.map(({ settings }) => splitSettings(settings)),
  });
  const masked = runs.filter(({ settings }) => settings.includes(placeholder));
  const maskedStarts = new Set(masked.map(({ startedAt }) => startedAt.getTime()));
  return runs.flatMap((run, i) => {
    const settings = set[i]!.join(' ');
    return settings !== run.settings && maskedStarts.has(run.startedAt.getTime()) ? [] : { ...run, settings };
  });
}

/** Sorted by experiment, mode, version and settings. */
export function groupIntoSeries(points: readonly TrendPoint[]): Series[] {
  const keyOf = ({ experiment, mode, kafkaVersion, settings }: TrendPoint) =>
    [experiment, mode, kafkaVersion, settings].join(' ');
  return [...Map.groupBy(points, keyOf)]
    .sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
    .flatMap(([, sameSettings]) => groupByIdentity(sameSettings))
    .flatMap(({ variant, similar }) => {
      const byPatience = Map.groupBy(similar, ({ probeTimeoutMs }) => probeTimeoutMs);
      return Array.from(byPatience, ([probeTimeoutMs, own]) => {
        const { experiment, mode, kafkaVersion, settings } = own[0]!;
        const nights = [...Map.groupBy(own, ({ night }) => night.getTime()).values()].map(summarizeNight);
        const isApart = byPatience.size > 1;
        return { experiment, mode, kafkaVersion, settings, probeTimeoutMs, isApart, variant, nights };
      });
    });
}

/** Runs whose identity is unknown stay in the series that continues them. */
function groupByIdentity(points: readonly TrendPoint[]): { variant: string[]; similar: TrendPoint[] }[] {
  const known = points.map(({ identity }) => identity).filter((identity) => identity !== undefined);
  const differing = [...new Set(known.flatMap(Object.keys))].filter(
    (name) => new Set(known.map((identity) => identity[name] ?? unused)).size > 1,
  );
  const getVariant = ({ identity = known[0] }: TrendPoint) =>
    differing.map((name) => `${nameIdentityKey(name)}: ${identity?.[name] ?? unused}`);
  const groups = Map.groupBy(points, (point) => getVariant(point).join('\n'));
  return Array.from(groups.values(), (similar) => ({ variant: getVariant(similar[0]!), similar }));
}

function summarizeNight(all: readonly TrendPoint[]): Night {
  const points = all.filter(
    ({ repeat, attempt }) => !all.some((other) => other.repeat === repeat && other.attempt > attempt),
  );
  const measured = all.flatMap(({ outcome, value, ongoing }) =>
    outcome === 'inconclusive' || value === null ? [] : { value, ongoing },
  );
  return { startedAt: all[0]!.night, points, numbers: measured.length === 0 ? null : summarize(measured) };
}

function summarize(measured: readonly { value: number; ongoing: boolean }[]): NonNullable<Night['numbers']> {
  const values = measured.map(({ value }) => value);
  const { median, ongoing } = computeOpenMedian(measured);
  return {
    median,
    min: Math.min(...values),
    max: Math.max(...values),
    ongoing,
    isMaxOngoing: measured.some((each) => each.ongoing),
  };
}

/** The medians of all nights but the last; null if none has a median. */
export function previousNights({ nights }: Series) {
  const medians = nights
    .slice(0, -1)
    .flatMap(({ numbers }) => (numbers === null ? [] : { value: numbers.median, ongoing: numbers.ongoing }));
  return medians.length === 0 ? null : { nights: medians.length, interval: computeOpenMedian(medians) };
}
