/** Says why a measured value can neither meet nor miss its bound. */

import { formatDuration } from '../../../base/text/words.ts';
import { isOngoing } from '../../../model/history/measures/outages.ts';
import { getCircumstances } from '../../extensions/job.ts';
import type { JudgedExpectation, MeasuredRun } from '../../formats/run-json.ts';
import { getPollingErrorMs } from '../../numbers/fragile-topics.ts';
import { findAvailability, type Measure } from '../../numbers/measures.ts';
import { isCatchUpLimited } from '../../numbers/strain.ts';
import { isOverloaded, isProbeSlowed } from '../outcomes.ts';
import { findLongestOutage } from './unavailability.ts';

export interface Inexactness {
  kind:
    | 'disturbed'
    | 'noise'
    | 'saturated'
    | 'slow-polls'
    | 'ongoing'
    | 'throttled'
    | 'stalled'
    | 'slow-probe'
    | 'over-budget'
    | 'imprecise';
  /** The longest outage that it can hide. */
  hiddenMs?: number;
}

type Judged = Pick<JudgedExpectation, 'measure'>;

export function findInexactness(run: MeasuredRun, { measure = '' }: Judged): Inexactness {
  if (run.harness.notes.some(({ disturbs }) => disturbs)) return { kind: 'disturbed' };
  if (run.harness.noiseBeforeFault.length > 0) return { kind: 'noise' };
  if ((!getCircumstances(run).isUsersCluster && isOverloaded(run)) || isCatchUpLimited(run))
    return { kind: 'saturated' };
  if (measure === 'topics.longestOutageMs' && getPollingErrorMs(run) > 0)
    return { kind: 'slow-polls', hiddenMs: getPollingErrorMs(run) };
  const availability = findAvailability(run, measure as Measure);
  const otherwise = isProbeSlowed(run) ? 'noise' : 'imprecise';
  if (!availability) return { kind: otherwise };
  if (isOngoing(availability)) return { kind: 'ongoing' };
  const { longestMs, thresholdMs, longestMaskedMs, longestThrottledMs = 0 } = availability;
  const hiddenMs = Math.max(longestMs ?? 0, thresholdMs, longestMaskedMs, longestThrottledMs);
  if (hiddenMs === longestThrottledMs) return { kind: 'throttled', hiddenMs };
  if (hiddenMs === longestMaskedMs) return { kind: 'stalled', hiddenMs };
  if (hiddenMs === thresholdMs) return { kind: 'slow-probe', hiddenMs };
  return { kind: findLongestOutage(availability)?.overBudgetMs ? 'over-budget' : otherwise };
}

export function explainInexactness(run: MeasuredRun, expectation: Judged): string {
  const { kind, hiddenMs = 0 } = findInexactness(run, expectation);
  if (kind === 'disturbed') return run.harness.notes.find(({ disturbs }) => disturbs)!.what;
  const time = formatDuration(hiddenMs);
  return {
    noise: 'the test machine was too busy',
    saturated: 'the CPUs of the test machine were saturated',
    'slow-polls': `this cluster is so large that its topics are polled every ${time}`,
    ongoing: 'an outage was ongoing when the measurement ended',
    throttled: `a quota throttled kafka-chaos for ${time}, which may hide an outage; raise the quota${getCircumstances(run).isUsersCluster ? ', or lower --rate' : ''}`,
    stalled: `this machine stalled for ${time}, which may hide an outage`,
    'slow-probe': `the probe could only detect outages over ${time}`,
    'over-budget': 'the probe could not measure more precisely within its connection budget',
    imprecise: 'the measurement is not precise enough to decide whether the limit was met',
  }[kind];
}
