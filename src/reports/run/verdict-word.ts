/** The word for the result of a run, as the terminal prints it. */
import type { AnyOutcome } from '../../results/outcomes.ts';
import type { Run } from '../../results/run-json.ts';

export const verdictWords = {
  go: 'Go',
  'no-go': 'No-go',
  'no change': 'No change',
  inconclusive: 'Inconclusive',
} as const;

export interface Judged {
  outcome: AnyOutcome;
  run?: Pick<Run, 'decision' | 'change'> | undefined;
}

/** "No-go"; undefined unless the run is a watch or an upgrade. */
export function findVerdictWord({ run }: Judged): string | undefined {
  const verdict = run?.decision?.verdict;
  // Without a limit, nobody has asked whether to continue.
  const hasNoLimit = run?.change?.maxOutageMs === null;
  if (hasNoLimit && verdict === 'go') return 'Passed';
  if (hasNoLimit && verdict === 'no-go') return 'Failed';
  return verdict && verdictWords[verdict];
}

/** "No-go" for a watch or an upgrade, "failed" for an experiment. */
export const nameResult = (result: Judged): string => findVerdictWord(result) ?? result.outcome;

/** The verdict of a report that has only one watch or upgrade. As in upgrade.html, a no-go counts even if a later attempt did better. */
export function findOnlyVerdict(results: readonly (Judged & { index: number })[]): string | undefined {
  if (new Set(results.map(({ index }) => index)).size !== 1) return undefined;
  const judged = results.filter(({ run }) => run?.decision !== undefined);
  const chosen = judged.find(({ outcome }) => outcome === 'failed') ?? judged.at(-1);
  return chosen && findVerdictWord(chosen);
}
