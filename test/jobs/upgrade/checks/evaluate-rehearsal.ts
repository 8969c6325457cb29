import { pluralize } from '../../../../src/base/text/words.ts';
import { traceExecution } from '../../../../src/jobs/upgrade/checks/execution.ts';
import { findMigrationState } from '../../../../src/jobs/upgrade/checks/final-state.ts';
import { describeRehearsal, type Rehearsal } from '../../../../src/jobs/upgrade/checks/rehearsal.ts';
import type { UpgradeRequest } from '../../../../src/jobs/upgrade/model/upgrade-json.ts';
import { writeVerdict } from '../../../../src/jobs/upgrade/pages/verdict.ts';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import type { Result } from '../../../../src/judge/formats/suite-json.ts';
import type { Timeline } from '../../../../src/judge/numbers/timeline.ts';
import { decideRun } from '../../../../src/judge/verdicts/decide-run.ts';
import { literalResult } from '../../../judge/literal-results.ts';

/** @param reason why there is no run */
export function decideAttempt(
  upgrade: UpgradeRequest,
  measured?: Run,
  timeline?: Timeline,
  reason?: string,
): Result {
  const run = measured && decideRun({ ...measured, upgrade, timeline });
  return { ...literalResult(), outcome: run?.outcome ?? 'not run', run, timeline, reason };
}

export const evaluateRehearsal = (...given: Parameters<typeof decideAttempt>): Rehearsal =>
  describeRehearsal(given[0], [decideAttempt(...given)]);

/** The verdict with the phrases of its decision. */
export const writeHeadline = (rehearsal: Rehearsal): string =>
  `${writeVerdict(rehearsal).title}: ${rehearsal.reasons.join('; ')}`;

/**
 * A decision without its wording, such as "no-go | steps, versions | 2 reasons | broker-3": the ids of the
 * failed checks, the nodes that the reasons name, and where a migration stopped.
 */
export function outlineDecision(...given: Parameters<typeof decideAttempt>): string {
  const { verdict, reasons, report } = evaluateRehearsal(...given);
  if (verdict === 'go' || report === null) return verdict;
  const [request] = given;
  return [
    verdict,
    report.checklist.flatMap(({ id, passed }) => (passed === false ? id : [])).join(', '),
    pluralize(reasons.length, 'reason'),
    [...new Set(reasons.join().match(/(broker|controller)-\d/g))].join(', '),
    request.mode === 'zk-to-kraft' && findMigrationState(traceExecution(request, report.run)),
  ]
    .filter(Boolean)
    .join(' | ');
}
