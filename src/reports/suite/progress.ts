import { formatEstimate } from '../../base/text/words.ts';
import type { Party } from '../../judge/extensions/feature.ts';
import { findServiceFacts, hasLeftCluster } from '../../judge/extensions/installed.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { getFinalResults, nameVariant, shortenSettings } from '../../judge/verdicts/outcomes.ts';
import { explainOutcome } from '../../judge/verdicts/reasons.ts';
import { formatOutage } from '../../model/history/measures/outages.ts';
import { findOutageBar } from '../objectives/rows.ts';
import { partyNames } from '../run/names.ts';

/**
 * "12 of 108: bandwidth-starved zk 3.9.2 passed, writes unavailable 10.1 s; about 75 min left".
 * @param results all results so far, `newest` included
 * @param suite how many runs are planned, and how long the remaining ones take if they pass
 */
export function progress(
  newest: Result,
  results: readonly Result[],
  { planned, leftMs }: { planned: number; leftMs: number },
): string {
  const { experiment, outcome, run } = newest;
  const outages = run === undefined ? '' : describeOutages(run);
  // A run that ended with an error has printed it, or its summary will. So will the table of objectives.
  const isExplained =
    run === undefined ? newest.tookMs > 0 : run.objectives !== undefined && outcome === 'failed';
  const reason = isExplained ? '' : explainOutcome(newest);
  const done = countFinishedRuns(results);
  // After a run that could not start, the others may not start either.
  const left = done < planned && run !== undefined ? `; ${formatEstimate(leftMs)} left` : '';
  const variant = nameVariant({ ...newest, set: shortenSettings(newest.set) });
  return `${done} of ${planned}: ${experiment} ${variant} ${outcome}${outages}${reason === '' ? '' : ` (${reason})`}${left}`;
}

export const countFinishedRuns = (results: readonly Result[]): number =>
  getFinalResults(results).filter(({ isRepetition }) => !isRepetition).length;

export const describeRevision = ({ experiment, outcome }: Result): string =>
  `the earlier run of ${experiment} was judged again: ${outcome}`;

function describeOutages(run: Run): string {
  if (run.objectives !== undefined && !run.objectives.isComparison) return describeJudgedOutages(run);
  const outage =
    run.produce.longestMs && !hasLeftCluster(run) ? `, writes unavailable ${formatOutage(run.produce)}` : '';
  const pause = findServiceFacts(run)?.pause;
  return pause ? `${outage}, ${pause}` : outage;
}

/** The same figures as in the table that follows the runs. */
function describeJudgedOutages(run: Run): string {
  const outages = (Object.keys(partyNames) as Party[])
    .flatMap((party) => findOutageBar(run, party) ?? [])
    .map(({ party, text }) => `${partyNames[party]} ${text}`);
  return outages.length === 0 ? '' : `, longest outage: ${outages.join(', ')}`;
}
