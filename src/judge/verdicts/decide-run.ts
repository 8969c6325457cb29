/** The one decision about a run. The exit status and all reports only show it. */

import { judgeUpgrade } from '../../jobs/upgrade/checks/judgement.ts';
import { judgeChange } from '../../jobs/watch/checks/index.ts';
import type { Outcome } from '../../model/history/checkers/checker.ts';
import type { Run } from '../formats/run-json.ts';
import type { Timeline } from '../formats/timeline-json.ts';
import type { UndecidedRun } from '../numbers/measures.ts';
import { type Decision, decide } from './checks/decision.ts';
import { listExperimentStatements } from './checks/experiment.ts';

/** @param timeline confirms that the replicas were in sync after each step of an upgrade */
export function decideRun(run: UndecidedRun, timeline?: Timeline): Run {
  const addDecision = (decision: Decision): Run => ({ ...run, outcome: getOutcome(decision), decision });
  if (run.change !== null) return addDecision(judgeChange(run, run.change));
  if (run.upgrade !== undefined) return addDecision(judgeUpgrade(run.upgrade, run, timeline));
  // An experiment has no checklist of its own: run.json lists its expectations.
  return { ...run, outcome: getOutcome(decide(listExperimentStatements(run))) };
}

function getOutcome({ verdict, reasons }: Decision): Outcome {
  if (verdict === 'no-go') return 'failed';
  return reasons.length === 0 ? 'passed' : 'inconclusive';
}
