/** The reasons for which a measured value can neither meet nor miss its bound. */

import { isOngoing } from '../../model/history/measures/outages.ts';
import { splitMeasure } from '../extensions/installed.ts';
import { getCircumstances } from '../extensions/job.ts';
import type { Doubt } from '../formats/doubt.ts';
import type { MeasuredRun } from '../formats/run-json.ts';
import { getPollingErrorMs } from '../numbers/fragile-topics.ts';
import {
  findAvailability,
  getOverBudgetMs,
  getTraits,
  getValue,
  hasOnlyBriefDelays,
  isDuration,
  isOutageOngoing,
  type Measure,
} from '../numbers/measures.ts';
import { isOutage } from '../numbers/metrics.ts';
import { findSessionWait } from '../numbers/session-wait.ts';
import { explainMachineLimit, includesLimitedCatchUp } from '../numbers/strain.ts';
import { listCertainWaitsMs } from '../timeouts/explain-outage.ts';
import { boundMachineDelay } from './machine-delay.ts';
import { listJudgedOutages } from './objectives/limits.ts';
import { isProbeSlowed } from './outcomes.ts';

/** A value that is over its limit. */
export interface Breach {
  measure: Measure;
  /** The smallest value that the measurement allows, without the start of a node. */
  least: number;
  maximum: number;
}

/** What casts doubt on all durations of a run. */
export function findDisturbance(run: MeasuredRun): Doubt | undefined {
  if (run.harness.notes.some(({ disturbs }) => disturbs)) return { kind: 'disturbed' };
  if (explainMachineLimit(run).length > 0 || run.wholeCluster?.unrecovered?.causedBy === 'machine')
    return { kind: 'saturated' };
  return run.harness.noiseBeforeFault.length > 0 ? { kind: 'noise' } : undefined;
}

/**
 * @param disturbance what casts doubt on the whole run
 * @returns undefined if the breach is proved
 */
export function doubtBreach(run: MeasuredRun, breach: Breach, disturbance?: Doubt): Doubt | undefined {
  if (isCertain(run, breach)) return undefined;
  const { measure, least, maximum } = breach;
  // Pauses before the fault show how slow the test machine is, and that limits what it can add to an outage.
  const isBounded =
    disturbance?.kind === 'noise' &&
    least > maximum &&
    isOutage(run, measure) &&
    !isOutageOngoing(run, measure) &&
    !getCircumstances(run).isUsersCluster;
  const excuse = excuseBreach(run, breach);
  return isBounded ? excuse && disturbance : (disturbance ?? excuse);
}

/** Whether no machine could have avoided the breach. */
export function isCertain(run: MeasuredRun, { measure, least, maximum }: Breach): boolean {
  if (least <= maximum) return false;
  const { countsRecords, isCertain } = getTraits(measure);
  if (countsRecords || isCertain) return true;
  // A shorter outage than the timeout shows that it did not wait for that timeout.
  return listTimeoutsMs(run, measure).some((ms) => maximum <= ms && ms < least);
}

/** Other brokers can serve these while the session of a dead one lasts. */
const servedByAnyBroker = ['admin', 'newClients'];
const failoverSteps: readonly Measure[] = [
  'recovery.detectedMs',
  'recovery.electedMs',
  'recovery.firstAckMs',
];

/** The waits that the fault of the run forces on a duration, each for at least this long. */
function listTimeoutsMs(run: MeasuredRun, measure: Measure): number[] {
  if (!isOutage(run, measure) && !failoverSteps.includes(measure)) return [];
  if (servedByAnyBroker.includes(splitMeasure(measure).part)) return [];
  const { leastMs = Infinity } = findSessionWait(run) ?? {};
  const { party, owner } = listJudgedOutages(run).find((each) => each.measure === measure) ?? {};
  return [
    ...((run.produce.longestMs ?? 0) >= leastMs ? [leastMs] : []),
    ...(party === undefined ? [] : listCertainWaitsMs(run, party, owner)),
  ];
}

/** @returns undefined unless the test machine or the probe can have caused the breach */
export function excuseBreach(run: MeasuredRun, { measure, least, maximum }: Breach): Doubt | undefined {
  const excessMs = least - maximum;
  if (excessMs <= 0) return undefined;
  if (getOverBudgetMs(run, measure) >= excessMs) return { kind: 'over-budget' };
  const { byStallsMs, byRequestsMs, totalMs } = boundMachineDelay(run, measure);
  if (byStallsMs >= excessMs) return { kind: 'prolonged', hiddenMs: byStallsMs };
  if (byRequestsMs >= excessMs) return { kind: 'saturated', hiddenMs: byRequestsMs };
  if (totalMs >= excessMs)
    return isOutage(run, measure) ? { kind: 'slow-service', hiddenMs: totalMs } : { kind: 'saturated' };
  if (isDuration(measure) && includesLimitedCatchUp(run, measure)) return { kind: 'saturated' };
  return maximum === 0 && hasOnlyBriefDelays(run, measure) ? { kind: 'brief' } : undefined;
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
