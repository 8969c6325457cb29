/** Evaluates the run of an upgrade or a migration for the people who have to approve the real one. */

import type { Statement } from '../checks/statement.ts';
import type { Outages } from '../checks/unavailability.ts';
import type { Run } from '../run-json.ts';
import type { Timeline } from '../timeline/timeline-json.ts';
import type { Execution } from './final-state.ts';
import { type UpgradeDecision, judge, listChecks } from './judgement.ts';
import { matchSteps, planSteps } from './match-steps.ts';
import type { UpgradeRequest } from './request.ts';
import { listRollbacks, type RollbackOption } from './rollback-cost.ts';
import { nameMissingSteps } from './step-names.ts';
import { measureOutagesOutside, measureSteps, type Step } from './steps.ts';

export interface Rehearsal extends UpgradeDecision {
  request: UpgradeRequest;
  /** The rollback to the old version was the end of the rehearsal. */
  endsOnOldVersion: boolean;
  /** null if there was no run. */
  report: UpgradeReport | null;
  /** Decisions of the other attempts. */
  otherAttempts?: UpgradeDecision[];
}

export interface UpgradeReport {
  run: Run;
  steps: Step[];
  /** Names of planned steps that were not completed. */
  missing: string[];
  /** Outages that began between steps, or after the last one. */
  outside: Outages;
  rollbacks: RollbackOption[];
  checklist: Statement[];
}

/**
 * @param timeline without it, errors, latency, lag and leader changes of each step are unknown
 * @param whyNoRun why there is no run: it is inconclusive, because nothing was upgraded
 */
export function evaluateRehearsal(
  request: UpgradeRequest,
  run: Run | undefined,
  timeline?: Timeline | undefined,
  whyNoRun = 'there was no run',
): Rehearsal {
  if (run === undefined) {
    return { request, verdict: 'inconclusive', reasons: [whyNoRun], endsOnOldVersion: false, report: null };
  }
  const steps = measureSteps(request, run, timeline);
  const endsOnOldVersion = wasRolledBack(request, run);
  const groups = matchSteps(planSteps(request, run.cluster.nodes, endsOnOldVersion), steps);
  const execution: Execution = { request, run, steps, groups, endsOnOldVersion };
  const rollbacks = listRollbacks(execution);
  const checklist = listChecks(execution, rollbacks);
  const missing = nameMissingSteps(groups, request);
  const report = { run, steps, missing, outside: measureOutagesOutside(steps, run), rollbacks, checklist };
  return { request, ...judge(execution, checklist), endsOnOldVersion, report };
}

/** The verdict without a rehearsal: no broker of the new version starts with these settings. */
export function refuseUpgrade(request: UpgradeRequest, refused: readonly string[]): Rehearsal {
  const reason = `no broker starts with Kafka ${request.to}: ${refused.join('; ')}. Fix this configuration in production before you upgrade`;
  return { request, verdict: 'no-go', reasons: [reason], endsOnOldVersion: false, report: null };
}

/** Whether an upgrade ended with the planned rollback. */
function wasRolledBack({ mode, from, rollbackAfter }: UpgradeRequest, { actions, harness }: Run): boolean {
  const last = actions.findLast(({ what }) => what === 'roll' || what === 'finalize');
  const isPlanned = mode !== 'zk-to-kraft' && rollbackAfter !== undefined;
  return isPlanned && last?.kafka === from && harness.troubles.length === 0;
}

/**
 * Chooses the attempt that counts: the first no-go, because what failed once can fail again, or else the last one. Attempts without a run
 * only count if there is no other.
 * @param attempts at least one, in order
 */
export function chooseAttempt(attempts: readonly Rehearsal[]): Rehearsal {
  const completed = attempts.filter(({ report }) => report !== null);
  const chosen = completed.find(({ verdict }) => verdict === 'no-go') ?? completed.at(-1) ?? attempts.at(-1)!;
  const others = attempts.filter((attempt) => attempt !== chosen);
  return { ...chosen, otherAttempts: others.map(({ verdict, reasons }) => ({ verdict, reasons })) };
}
