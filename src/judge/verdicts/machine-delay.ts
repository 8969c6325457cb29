/**
 * By how much the test machine can have prolonged a duration.
 *
 * Most of an outage is a wait for timeouts, which expire at the same time on any machine. The rest is a short
 * chain of requests: an election, new metadata, a new connection. Saturated CPUs delay each of them about as
 * much as they delay a write to a healthy partition, and only while they are saturated. So a machine that is
 * 100 % busy, and still responds within milliseconds, explains very little.
 */

import { max, sum } from 'd3-array';
import { memoizeByObject } from '../../base/memoize.ts';
import { getLengthWithoutStart } from '../../model/history/measures/outages.ts';
import {
  getCoveredNs,
  getLengthNs,
  merge,
  nsPerMs,
  periodToSpan,
  type Span,
  toSpan,
} from '../../model/history/measures/time.ts';
import { getCircumstances } from '../extensions/job.ts';
import type { MeasuredRun } from '../formats/run-json.ts';
import { isDuration, isTotal, listWindows, type Measure } from '../numbers/measures.ts';
import { findMetric, isOutage } from '../numbers/metrics.ts';
import { getValueWithoutStart } from '../numbers/outage-parts.ts';
import { isOverloaded, isProbeSlowed, isTooSlowForBaseline } from './outcomes.ts';

/** Upper bounds in ms. Each includes the one before it. */
export interface MachineDelay {
  /** kafka-chaos itself did not run. */
  byStallsMs: number;
  /** Requests were slow. */
  byRequestsMs: number;
  /** Work was slow, such as the backlog of a service. */
  totalMs: number;
}

/**
 * Of 148 stored runs on saturated CPUs, one had a write outage that exceeded those of the same experiment on
 * a calm machine by more than this many slow writes.
 */
const requestsInOutage = 8;

export function boundMachineDelay(run: MeasuredRun, measure: Measure): MachineDelay {
  const valueMs = isDuration(measure) ? (getValueWithoutStart(run, measure) ?? 0) : 0;
  if (valueMs === 0 || !isOutage(run, measure)) {
    // Other durations, such as a recovery, consist of work. No write shows how much slower that has become.
    const isSlowed = isTooSlowForBaseline(run) && !getCircumstances(run).isUsersCluster;
    return { byStallsMs: 0, byRequestsMs: 0, totalMs: isSlowed ? valueMs : 0 };
  }
  const { workMs = 0 } = findMetric(run, measure) ?? {};
  const outages = listOutages(run, measure, valueMs);
  const combine = (lengthsMs: number[]): number =>
    isTotal(measure) ? sum(lengthsMs) : Math.max(...lengthsMs);
  /** @param delayMs what each outage can lose besides its stalls, while the CPUs are saturated */
  const bound = (delayMs: number, errorMs = 0): number =>
    combine(outages.map(({ ms }) => ms)) -
    combine(
      outages.map(({ ms, stalledMs, starvedMs }) =>
        Math.max(0, ms - Math.min(starvedMs, stalledMs + delayMs) - errorMs),
      ),
    );
  const [ofRequestsMs, errorMs] = [requestsInOutage * findSlowWriteMs(run), getProbeErrorMs(run)];
  return {
    byStallsMs: bound(0),
    byRequestsMs: bound(ofRequestsMs, errorMs),
    totalMs: bound(ofRequestsMs + workMs, errorMs),
  };
}

/** How long a write to a healthy partition could take; Infinity if the run cannot tell. */
function findSlowWriteMs({ latencyMs: { before, after }, harness }: MeasuredRun): number {
  const pausesMs = harness.noiseBeforeFault.map(({ atMostMs }) => atMostMs);
  return max([before.p99, after.p99, ...pausesMs].filter((ms) => ms !== null)) ?? Infinity;
}

/** A probe that the warm-up had to slow down sees both ends of an outage late. */
function getProbeErrorMs(run: MeasuredRun): number {
  const { intervalMs, plannedIntervalMs = intervalMs } = run.workload;
  return isProbeSlowed(run) && !getCircumstances(run).isUsersCluster
    ? 2 * (intervalMs - plannedIntervalMs)
    : 0;
}

interface Outage {
  ms: number;
  stalledMs: number;
  /** How much of it the machine stalled, or had no free CPU. */
  starvedMs: number;
}

function listOutages(run: MeasuredRun, measure: Measure, valueMs: number): Outage[] {
  const { stalls, starved } = listDisturbedSpans(run);
  const describe = (span: Span): Outage => ({
    ms: getLengthNs(span) / nsPerMs,
    stalledMs: getCoveredNs(span, stalls) / nsPerMs,
    starvedMs: getCoveredNs(span, starved) / nsPerMs,
  });
  // The start of a node is the last part of an outage, and is not judged anyway.
  const spans = listWindows(run, measure).map((window) =>
    toSpan({ fromMs: window.fromMs, atMostMs: getLengthWithoutStart(window) }),
  );
  if (spans.length > 0) return (isTotal(measure) ? merge(spans) : spans).map(describe);
  const { fromMs } = findMetric(run, measure) ?? {};
  if (fromMs !== undefined) return [describe(toSpan({ fromMs, atMostMs: valueMs }))];
  // Its time is unknown, so it may include the longest stall, and all of the busy time.
  const stalledMs = (max(stalls, getLengthNs) ?? 0) / nsPerMs;
  return [{ ms: valueMs, stalledMs, starvedMs: sum(merge(starved), getLengthNs) / nsPerMs }];
}

const listDisturbedSpans = memoizeByObject((run: MeasuredRun): { stalls: Span[]; starved: Span[] } => {
  const { harness, durationMs } = run;
  const stalls = harness.stalls.map(periodToSpan);
  // A watched cluster has its own CPUs.
  if (getCircumstances(run).isUsersCluster) return { stalls, starved: stalls };
  const wholeRun = [{ fromMs: 0, toMs: durationMs }];
  // Earlier versions did not store when the CPUs were busy.
  const { busyPeriods = isOverloaded(run) ? wholeRun : [] } = harness.processors;
  // A machine that pauses without a fault can do so at any time, whatever its CPUs show.
  const busy = harness.noiseBeforeFault.length > 0 ? wholeRun : busyPeriods;
  return { stalls, starved: [...stalls, ...busy.map(periodToSpan)] };
});
