import { getCircumstances } from '../../judge/extensions/job.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { type AnyOutcome, getFinalResults, isExperiment } from '../../judge/verdicts/outcomes.ts';

export const verdictWords = {
  go: 'Go',
  'no-go': 'No-go',
  'no change': 'No change',
  inconclusive: 'Inconclusive',
} as const;

export interface Judged {
  outcome: AnyOutcome;
  run?: Run | undefined;
}

/** "No-go"; undefined unless the run is a watch or an upgrade. */
export function findVerdictWord({ run }: Pick<Judged, 'run'>): string | undefined {
  const verdict = run && !isExperiment(run) ? run.decision?.verdict : undefined;
  // Without a limit, nobody has asked whether to continue.
  const hasNoLimit = verdict && getCircumstances(run!).maxOutageMs === undefined;
  if (hasNoLimit && verdict === 'go') return 'Passed';
  if (hasNoLimit && verdict === 'no-go') return 'Failed';
  return verdict && verdictWords[verdict];
}

/** "No-go" for a watch or an upgrade, "failed" for an experiment. */
export const nameResult = (result: Judged): string => findVerdictWord(result) ?? result.outcome;

/** The verdict of a report that has only one watch or upgrade. */
export function findOnlyVerdict(
  results: readonly (Judged & { index: number; attempt: number })[],
): string | undefined {
  const final = getFinalResults(results);
  return final.length === 1 ? findVerdictWord(final[0]!) : undefined;
}
