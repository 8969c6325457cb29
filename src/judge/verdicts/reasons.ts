import type { Outcome } from '../../model/history/checkers/checker.ts';
import { runChecks } from '../extensions/check.ts';
import type { Run } from '../formats/run-json.ts';
import type { Result } from '../formats/suite-json.ts';
import { experimentChecks } from './checks/experiment.ts';
import { decide } from './decide-run.ts';
import { isExperiment } from './outcomes.ts';

/** Why a run did not pass, the reasons for its outcome first; empty if it passed. */
export function listReasons(run: Run): { outcome: Outcome; reason: string }[] {
  if (run.outcome === 'passed') return [];
  // Earlier versions stored no decision for an experiment.
  const { verdict, reasons, doubts = [] } = run.decision ?? decide(runChecks(experimentChecks, run));
  const outcome: Outcome = verdict === 'no-go' ? 'failed' : 'inconclusive';
  return [
    ...reasons.map((reason) => ({ outcome, reason })),
    ...(isExperiment(run) ? doubts : []).map((reason) => ({ outcome: 'inconclusive' as const, reason })),
  ];
}

/** Says in one line why a run has its outcome; empty if it passed. */
export function explainOutcome({ reason, run }: Pick<Result, 'reason' | 'run'>): string {
  if (run === undefined) return reason ?? '';
  const reasons = listReasons(run).filter(({ outcome }) => outcome === run.outcome);
  return reasons.map((each) => each.reason).join('; ');
}
