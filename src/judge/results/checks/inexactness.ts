/** Says why a measured value can neither meet nor miss its bound. */

import { formatDuration } from '../../../base/text/words.ts';
import { isOngoing } from '../../../model/history/measures/outages.ts';
import { getPollingErrorMs } from '../fragile-topics.ts';
import type { Measure, MeasuredRun } from '../measures.ts';
import { findAvailability } from '../measures.ts';
import { isOverloaded } from '../outcomes.ts';
import type { Run } from '../run-json.ts';
import { isCatchUpLimited } from '../strain.ts';
import { findLongestOutage } from './unavailability.ts';

export function explainInexactness(
  run: MeasuredRun,
  expectation: Pick<Run['expectations'][number], 'measure'>,
): string {
  const disturbance = run.harness.notes.find(({ disturbs }) => disturbs);
  if (disturbance !== undefined) return disturbance.what;
  if (run.harness.noiseBeforeFault.length > 0) return 'the test machine was too busy';
  if ((run.change === null && isOverloaded(run)) || isCatchUpLimited(run))
    return 'the CPUs of the test machine were saturated';
  const cause = expectation.measure && findCause(run, expectation.measure as Measure);
  return cause || 'the measurement is not precise enough to decide whether the limit was met';
}

function findCause(run: MeasuredRun, measure: Measure): string | undefined {
  if (measure === 'topics.longestOutageMs' && getPollingErrorMs(run) > 0)
    return `this cluster is so large that its topics are polled every ${formatDuration(getPollingErrorMs(run))}`;
  const availability = findAvailability(run, measure);
  if (!availability) return undefined;
  if (isOngoing(availability)) return 'an outage was ongoing when the measurement ended';
  const { longestMs, thresholdMs, longestMaskedMs, longestThrottledMs = 0 } = availability;
  const mostMs = Math.max(longestMs ?? 0, thresholdMs, longestMaskedMs, longestThrottledMs);
  const most = formatDuration(mostMs);
  if (mostMs === longestThrottledMs)
    return `a quota throttled kafka-chaos for ${most}, which may hide an outage; raise the quota${run.change ? ', or lower --rate' : ''}`;
  if (mostMs === longestMaskedMs) return `this machine stalled for ${most}, which may hide an outage`;
  if (mostMs === thresholdMs) return `the probe could only detect outages over ${most}`;
  return findLongestOutage(availability)?.overBudgetMs
    ? 'the probe could not measure more precisely within its connection budget'
    : undefined;
}
