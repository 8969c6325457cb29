import { decideRun } from '../../../../src/judge/results/decide-run.ts';
import type { Result } from '../../../../src/judge/results/results.ts';
import type { Run } from '../../../../src/judge/results/run-json.ts';
import type { Timeline } from '../../../../src/judge/results/timeline.ts';
import { describeRehearsal, type Rehearsal } from '../../../../src/judge/results/upgrade/rehearsal.ts';
import type { UpgradeRequest } from '../../../../src/judge/results/upgrade/request.ts';
import { literalResult } from '../literal-results.ts';

/** @param reason why there is no run */
export function decideAttempt(
  upgrade: UpgradeRequest,
  measured?: Run,
  timeline?: Timeline,
  reason?: string,
): Result {
  const run = measured && decideRun({ ...measured, upgrade }, timeline);
  return { ...literalResult(), outcome: run?.outcome ?? 'not run', run, timeline, reason };
}

export const evaluateRehearsal = (...given: Parameters<typeof decideAttempt>): Rehearsal =>
  describeRehearsal(given[0], [decideAttempt(...given)]);
