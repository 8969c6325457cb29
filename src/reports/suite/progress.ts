/** How far a suite is, as a line after each of its runs. */

import { formatLongDuration } from '../../base/text/words.ts';
import { describeWaiting } from '../../features/pipeline/statements.ts';
import { hasLeftCluster } from '../../judge/results/features.ts';
import { getFinalResults, nameVariant, shortenSettings } from '../../judge/results/outcomes.ts';
import { explainOutcome } from '../../judge/results/reasons.ts';
import type { Result } from '../../judge/results/results.ts';
import { formatOutage } from '../../model/history/measures/outages.ts';

/**
 * "12 of 108: bandwidth-starved zk 3.9.2 passed, writes unavailable 10.1 s; about 75 min left".
 * @param results all results so far, `newest` included
 * @param suite how many runs are planned, and how many run in parallel
 */
export function progress(
  newest: Result,
  results: readonly Result[],
  { planned, parallel }: { planned: number; parallel: number },
): string {
  const { experiment, outcome, run } = newest;
  const outage =
    run?.produce.longestMs && !hasLeftCluster(run) ? `, writes unavailable ${formatOutage(run.produce)}` : '';
  const silence = run?.pipeline?.silenceMs ? `, ${describeWaiting(run.pipeline)}` : '';
  // A run that ended with an error has printed it, or its summary will. So will the table of objectives.
  const isExplained =
    run === undefined ? newest.tookMs > 0 : run.objectives !== undefined && outcome === 'failed';
  const reason = isExplained ? '' : explainOutcome(newest);
  const done = getFinalResults(results).filter(({ isRepetition }) => !isRepetition).length;
  const tookMs = results.reduce((sum, each) => sum + each.tookMs, 0);
  const leftMs = ((tookMs / done) * (planned - done)) / parallel;
  const left =
    done < planned && tookMs > 0
      ? `; about ${leftMs < 100_000 ? '1 min' : formatLongDuration(leftMs)} left`
      : '';
  const variant = nameVariant({ ...newest, set: shortenSettings(newest.set) });
  return `${done} of ${planned}: ${experiment} ${variant} ${outcome}${outage}${silence}${reason === '' ? '' : ` (${reason})`}${left}`;
}
