import type { MeasuredRun } from '../../../judge/formats/run-json.ts';
import type { Timeline } from '../../../judge/formats/timeline-json.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';
import { matchSteps, planSteps, type StepGroup } from './match-steps.ts';
import { measureSteps, type Step } from './steps.ts';

/** What was planned and what happened. */
export interface Execution {
  request: UpgradeRequest;
  run: MeasuredRun;
  steps: readonly Step[];
  groups: readonly StepGroup<Step>[];
  /** The rollback to the old version was the end of the rehearsal. */
  endsOnOldVersion: boolean;
}

/** @param timeline without it, errors, latency, lag and leader changes of each step are unknown */
export function traceExecution(request: UpgradeRequest, run: MeasuredRun, timeline?: Timeline): Execution {
  const steps = measureSteps(request, run, timeline);
  const endsOnOldVersion = wasRolledBack(request, run);
  const groups = matchSteps(planSteps(request, run.cluster.nodes, endsOnOldVersion), steps);
  return { request, run, steps, groups, endsOnOldVersion };
}

/** Whether an upgrade ended with the planned rollback. */
function wasRolledBack(
  { mode, from, rollbackAfter }: UpgradeRequest,
  { actions, harness }: MeasuredRun,
): boolean {
  const last = actions.findLast(({ what }) => what === 'roll' || what === 'finalize');
  const isPlanned = mode !== 'zk-to-kraft' && rollbackAfter !== undefined;
  return isPlanned && last?.kafka === from && harness.troubles.length === 0;
}
