/**
 * What every answer says besides the outages: the recovery time, the errors, and the latency. Each function
 * takes one run, or its repetitions. report.html uses them too, so they need no schemas.
 */

import { sum } from 'd3-array';
import { formatCount, formatDuration } from '../../base/text/words.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { computeMedianInterval } from '../../judge/numbers/median.ts';
import {
  areStartsKnown,
  findRecoveredAtMs,
  measureKafkaRecoveryMs,
  measureStartMs,
} from '../../judge/numbers/recovery-time.ts';
import { computeSpread, formatSpreadParts } from '../../judge/numbers/repeats.ts';
import { hasEffect, touchesKafka } from '../../model/history/fault-effects.ts';
import { getLongestOutage } from '../../model/history/measures/outages.ts';

type MeasuredRun = Omit<Run, 'cluster'>;

export const aboutRecovery =
  'Recovery is the time from the healing until all replicas are in sync and Kafka serves all requests. It does not include the start of a restarted node, which depends on the machine.';

/** Kafka has nothing to recover from if only the user's service was broken. */
export const hasKafkaFault = ({ faults }: MeasuredRun): boolean =>
  faults.some(({ evidence }) => touchesKafka(evidence));

/** Shorter times say more about the test machine than about Kafka. */
const resolutionMs = 1_000;

/** "6.1 s", "< 1 s" or "not seen", and the interval of repeated runs; undefined without a fault in Kafka. */
export function formatRecovery(
  runs: readonly MeasuredRun[],
): { median: string; interval: string } | undefined {
  const times = runs
    .filter(hasKafkaFault)
    // The recovery counts from the end of the start.
    .filter((run) => areStartsKnown(run) || findRecoveredAtMs(run) === null)
    .map((run) => (findRecoveredAtMs(run) === null ? Infinity : measureKafkaRecoveryMs(run)!));
  const spread = computeSpread(times.map((ms) => ({ ms, ongoing: false })));
  if (spread === undefined) return undefined;
  return spread.median.ms < resolutionMs ? { median: '< 1 s', interval: '' } : formatSpreadParts(spread);
}

/** The longest start of a node, or its median in repeated runs; undefined if no node was restarted. */
export function formatStart(runs: readonly MeasuredRun[]): string | undefined {
  const times = runs.flatMap((run) => measureStartMs(run) ?? []);
  return times.length === 0 ? undefined : formatDuration(computeMedianInterval(times).median);
}

/** For tables that have no room for the second part of an outage; undefined if no outage has one. */
export function describeStartInOutages(runs: readonly MeasuredRun[]): string | undefined {
  const findMs = (read: (run: MeasuredRun) => Run['admin']): number =>
    computeSpread(runs.flatMap((run) => read(run) ?? []).map(getLongestOutage))?.startMs ?? 0;
  const ms = findMs((run) => run.produce) || findMs((run) => run.consume) || findMs((run) => run.admin);
  return ms === 0 ? undefined : `the outage lasted another ${formatDuration(ms)}, while nodes were starting`;
}

/** By name, the most frequent first. */
export type ErrorCounts = readonly (readonly [name: string, count: number])[];

/** The errors of the probe, and after its name those of each client library. */
export function addUpErrors(runs: readonly MeasuredRun[]): ErrorCounts {
  const all = runs.flatMap(({ errors, clients }) => [
    ...listErrors(errors, ''),
    ...Object.entries(clients).flatMap(([client, { errors }]) => listErrors(errors, ` (${client})`)),
  ]);
  return Array.from(
    Map.groupBy(all, ([name]) => name),
    ([name, same]) => [name, sum(same, ([, count]) => count)] as const,
  ).sort(([, a], [, b]) => b - a);
}

/** A send that was still open at the end of the run has seen no error. */
const listErrors = ({ UNANSWERED: _, ...errors }: Run['errors'], suffix: string): ErrorCounts =>
  Object.entries(errors).map(([name, count]) => [`${name}${suffix}`, count]);

/** Rounds up, so that an error of a single repetition does not disappear. */
export const countErrorsPerRun = (runs: readonly MeasuredRun[]): ErrorCounts =>
  addUpErrors(runs).map(([name, count]) => [name, Math.ceil(count / runs.length)]);

/** The median of the runs for each error, the longest first; undefined for runs of earlier versions. */
export function findErrorDurations(runs: readonly MeasuredRun[]): ErrorCounts | undefined {
  if (runs.some(({ errorDurationsMs }) => errorDurationsMs === undefined)) return undefined;
  const names = new Set(runs.flatMap((run) => listErrors(run.errors, '').map(([name]) => name)));
  const findMs = (name: string): number =>
    computeMedianInterval(runs.map((run) => run.errorDurationsMs![name] ?? 0)).median;
  return Array.from(names, (name) => [name, findMs(name)] as const).sort(([, a], [, b]) => b - a);
}

/** "1,948 NOT_ENOUGH_REPLICAS, 12 CLIENT_TIMEOUT, 3 others", or "none". */
export function formatErrors(errors: ErrorCounts, mostNames = Infinity): string {
  const shown = errors.length > mostNames + 1 ? errors.slice(0, mostNames) : errors;
  const others = sum(errors.slice(shown.length), ([, count]) => count);
  const counted = [...shown, ...(others > 0 ? [['others', others] as const] : [])];
  return counted.map(([name, count]) => `${formatCount(count)} ${name}`).join(', ') || 'none';
}

/** What the figures of a table do not show: a higher latency, and the notices of the runs. */
export const listRemarks = (runs: readonly MeasuredRun[], probed = runs): string[] => [
  ...new Set([describeLatency(probed) ?? [], ...runs.map((run) => run.decision?.notes ?? [])].flat()),
];

/** Only successful writes have a latency, so it can look good although the others stop for this long. */
const stoppedMs = 30_000;

/** "the median write took 76 ms instead of 14 ms (p99: …)"; undefined unless a fault slowed Kafka down. */
export function describeLatency(runs: readonly MeasuredRun[]): string | undefined {
  const slowed = runs.filter(
    ({ faults, produce, latencyMs: { before, during } }) =>
      ((produce.longestMs ?? 0) < stoppedMs || during.p50! > before.p50!) &&
      faults.some(({ kind }) => hasEffect(kind, 'slows')) &&
      before.count > 0 &&
      during.count > 0,
  );
  if (slowed.length === 0) return undefined;
  const format = (period: 'before' | 'during', quantile: 'p50' | 'p99'): string =>
    formatDuration(computeMedianInterval(slowed.map((run) => run.latencyMs[period][quantile]!)).median);
  const compare = (quantile: 'p50' | 'p99'): string =>
    `${format('during', quantile)} instead of ${format('before', quantile)}`;
  return `the median write took ${compare('p50')} (p99: ${compare('p99')})`;
}
