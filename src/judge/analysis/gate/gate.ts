/**
 * The gate of `--since` and `compare --gate`: red if something got worse, and undecided if runs are
 * missing.
 */
import { type Outcome, worstOutcome } from '../../../model/history/checkers/checker.ts';
import { listMissedRisks } from '../../formats/risks.ts';
import type { Result, Results } from '../../formats/suite-json.ts';
import { getFinalResults, getSuiteOutcome, isTooSlowForBaseline } from '../../verdicts/outcomes.ts';
import { type ComparedFolders, compareFolders, isProved, isWorse, mapWorseRuns } from '../compare/compare.ts';
import { againstChance } from '../compare/usual-range.ts';

export function getGateOutcome(compared: ComparedFolders): Outcome {
  if (isWorse(compared)) return 'failed';
  return compared.gaps.length > 0 ? 'inconclusive' : 'passed';
}

/**
 * The worst of the risks, the gate and the runs. In results of `run --since`, the gate speaks for the runs.
 */
export function getNightOutcome(
  { isGated, results, assessment }: Results,
  compared: ComparedFolders | undefined,
): Outcome {
  if (listMissedRisks(assessment).length > 0) return 'failed';
  if (compared === undefined) return getSuiteOutcome(results);
  return worstOutcome([getGateOutcome(compared), isGated ? 'passed' : getSuiteOutcome(results)]);
}

/** Whether the newest run of a night looks worse, so that its experiment has to run again. */
export function needsRepetition(baseline: Results, night: Results, newest: Result): boolean {
  if (newest.run?.objectives?.risks?.triggered.length) return false;
  const select = ({ results, ...about }: Results): Results => ({
    ...about,
    results: getFinalResults(results).filter(({ experiment }) => experiment === newest.experiment),
  });
  const { cells, newCells } = compareFolders(select(baseline), select(night));
  const own = [...cells, ...newCells].find(({ cell }) => cell.head.some((run) => run === newest.run));
  // Damaged records are proof, even if the next run damages none.
  if (own === undefined || own.isAccepted || own.brokenGuarantees.length > 0) return false;
  if (own.newFailures.some((each) => isProved(each, own.cell))) return false;
  const { head } = own.cell;
  const states = own.longerOutages.map(({ state }) => state);
  if (head.length === 1) return own.newFailures.length > 0 || states.some((state) => state !== 'erratic');
  if (head.length >= againstChance.runs) return false;
  const isSingle = head.filter((run) => !isTooSlowForBaseline(run)).length === 1;
  return states.includes('worse') ? isSingle : states.includes('suspect');
}

/** The final attempts. A failure that the gate lets pass must not turn the CI server red either. */
export function selectCounted(
  { isGated, results }: Results,
  compared: ComparedFolders | undefined,
): Result[] {
  const worse = mapWorseRuns(compared);
  return getFinalResults(results).filter(
    ({ outcome, run }) => !(isGated && compared && outcome === 'failed' && !worse.has(run!)),
  );
}
