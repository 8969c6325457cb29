/** The reasons for which a measured value can neither meet nor miss its bound. */

import { max, sum } from 'd3-array';
import { isOngoing } from '../../model/history/measures/outages.ts';
import { listFeatures, splitMeasure } from '../extensions/installed.ts';
import { getCircumstances } from '../extensions/job.ts';
import type { Doubt } from '../formats/doubt.ts';
import type { MeasuredRun } from '../formats/run-json.ts';
import { getPollingErrorMs } from '../numbers/fragile-topics.ts';
import {
  findAvailability,
  getLowerBound,
  getTraits,
  getValue,
  hasOnlyBriefDelays,
  isDuration,
  isOutageOngoing,
  listWindows,
  type Measure,
  subtractOverBudget,
} from '../numbers/measures.ts';
import { findSessionWait } from '../numbers/session-wait.ts';
import { explainMachineLimit, includesLimitedCatchUp } from '../numbers/strain.ts';
import { isOverloaded, isProbeSlowed, isTooSlowForBaseline } from './outcomes.ts';

/** A value that is over its limit. */
export interface Breach {
  measure: Measure;
  /** The smallest value that the measurement allows. */
  least: number;
  maximum: number;
  /** The limit is one of the user for an outage. */
  isOutageLimit?: boolean | undefined;
}

/** What casts doubt on all durations of a run. */
export function findDisturbance(run: MeasuredRun): Doubt | undefined {
  if (run.harness.notes.some(({ disturbs }) => disturbs)) return { kind: 'disturbed' };
  if (run.harness.noiseBeforeFault.length > 0) return { kind: 'noise' };
  if (explainMachineLimit(run).length > 0 || run.wholeCluster?.unrecovered?.causedBy === 'machine')
    return { kind: 'saturated' };
  return undefined;
}

/** Whether no machine could have avoided the breach. */
export function isCertain(run: MeasuredRun, breach: Breach): boolean {
  const { countsRecords, isCertain } = getTraits(breach.measure);
  return (
    breach.least > breach.maximum && Boolean(countsRecords || isCertain || isCausedBySession(run, breach))
  );
}

/** Other brokers can serve these while the session of a dead one lasts. */
const servedByAnyBroker = ['admin', 'newClients'];

function isCausedBySession(run: MeasuredRun, { measure, least, maximum, isOutageLimit }: Breach): boolean {
  const isOutage = isOutageLimit || getTraits(measure).outages !== undefined;
  if (!isOutage || servedByAnyBroker.includes(splitMeasure(measure).part)) return false;
  const { leastMs = 0 } = findSessionWait(run) ?? {};
  return leastMs > maximum && Math.min(least, run.produce.longestMs ?? 0) >= leastMs;
}

/** @returns undefined unless the test machine or the probe can have caused the breach */
export function excuseBreach(run: MeasuredRun, breach: Breach): Doubt | undefined {
  const { measure, least, maximum } = breach;
  if (least <= maximum) return undefined;
  const withoutStalls = subtractStalls(run, breach);
  if (withoutStalls <= maximum) {
    const isByBudget =
      subtractOverBudget(run, measure, least) <= maximum ||
      (measure === 'topics.longestOutageMs' && getLowerBound(run, measure, least) <= maximum);
    return isByBudget ? { kind: 'over-budget' } : { kind: 'prolonged', hiddenMs: least - withoutStalls };
  }
  if ((isDuration(measure) && includesLimitedCatchUp(run, measure)) || isCausedByBusyCpus(run, breach))
    return { kind: isOverloaded(run) || !isProbeSlowed(run) ? 'saturated' : 'noise' };
  return maximum === 0 && hasOnlyBriefDelays(run, measure) ? { kind: 'brief' } : undefined;
}

/** An outage without start and end times may include the longest stall of the test machine. */
function subtractStalls(run: MeasuredRun, { measure, least, isOutageLimit }: Breach): number {
  const stalls = isOutageLimit && !findAvailability(run, measure) ? run.harness.stalls : [];
  return getLowerBound(run, measure, least) - (max(stalls, ({ fromMs, toMs }) => toMs - fromMs) ?? 0);
}

/**
 * An overloaded machine can stop the brokers for as long as it has no free processor. Clients wait for that
 * outage, and take up to twice as long. A watched cluster has its own CPUs.
 */
function isCausedByBusyCpus(run: MeasuredRun, breach: Breach): boolean {
  const { measure, least, maximum } = breach;
  if (getCircumstances(run).isUsersCluster || !isDuration(measure) || !isTooSlowForBaseline(run))
    return false;
  if (hasCalmBreach(run, breach)) return false;
  const isOfKafka = listFeatures().every(([name]) => name !== splitMeasure(measure).part);
  const ofKafka = isOfKafka ? measure : 'produce.longestMs';
  const isKafkaAtFault = (run.predicted?.atMostMs ?? 0) > 2 * maximum || isOutageOngoing(run, ofKafka);
  const slowedMs = isKafkaAtFault ? 0 : (getValue(run, ofKafka) ?? 0);
  return least <= 2 * Math.max(maximum, slowedMs);
}

/** Whether an outage is over the limit even if each busy second in it has cost two. */
function hasCalmBreach(run: MeasuredRun, { measure, maximum }: Breach): boolean {
  const { busyPeriods } = run.harness.processors;
  if (busyPeriods === undefined) return false;
  return listWindows(run, measure).some(({ fromMs, atLeastMs, atMostMs }) => {
    const busyMs = sum(busyPeriods, (busy) =>
      Math.max(0, Math.min(busy.toMs, fromMs + atMostMs) - Math.max(busy.fromMs, fromMs)),
    );
    return atLeastMs - 2 * busyMs > maximum;
  });
}

/** Why the true value of a measure can be another than the measured one. */
export function explainRange(run: MeasuredRun, measure: Measure): Doubt {
  if (getValue(run, measure) === null) return { kind: 'unmeasured' };
  if (measure === 'topics.longestOutageMs' && getPollingErrorMs(run) > 0)
    return { kind: 'slow-polls', hiddenMs: getPollingErrorMs(run) };
  const availability = findAvailability(run, measure);
  if (!availability) return { kind: 'imprecise' };
  if (isOngoing(availability)) return { kind: 'ongoing' };
  const { thresholdMs, longestMaskedMs, longestThrottledMs = 0 } = availability;
  const hiddenMs = Math.max(thresholdMs, longestMaskedMs, longestThrottledMs);
  if (hiddenMs === longestThrottledMs) return { kind: 'throttled', hiddenMs };
  if (hiddenMs === longestMaskedMs) return { kind: 'stalled', hiddenMs };
  return { kind: isProbeSlowed(run) ? 'noise' : 'slow-probe', hiddenMs };
}
