/** A check says one thing about a run. The decision follows from all checks: see verdicts/decide-run.ts. */

import type { Gap } from '../../base/gap.ts';
import type { UndecidedRun } from '../formats/run-json.ts';
import type { Timeline } from '../formats/timeline-json.ts';

export interface Check {
  /** The gate knows a failure by it, so it never changes. */
  id: string;
  /** What holds if all is well, such as "No node crashed". */
  title: string;
  /** @returns undefined if the check does not apply to the run; a list if it has a result for each subject */
  judge(run: CheckedRun): Judgement | readonly Judgement[] | undefined;
}

export type CheckedRun = UndecidedRun & {
  /** Only for a job that needs it. */
  timeline?: Timeline | undefined;
};

/** `not-checked` is also for a finding that is left to the reader. Like `held`, it lets the run pass. */
export type State = 'held' | 'broken' | 'not-checked' | 'inconclusive';

/** Reasons, claims and notices are whole clauses, without a capital letter or a full stop. */
export interface Judgement {
  state: State;
  /** What was found, for the checklist. */
  finding: string;
  /** Why it is broken or inconclusive. Default: the finding. Empty if another check names the same cause. */
  reasons?: readonly string[];
  /** Why the reasons prove nothing. Inconclusive checks with the same cause name it once. */
  cause?: string | undefined;
  /** What the reader should know, although it does not decide. */
  notices?: readonly string[];
  /** What the verdict may say if the check allows it, such as "no acknowledged record was lost". */
  claims?: readonly string[];
  /** What the check does not cover. */
  gaps?: readonly Gap[];
  /** What to do next if the check is broken, as a sentence. */
  advice?: string | undefined;
  /** What to do next if the check is inconclusive, as an imperative without a full stop. */
  remedy?: string | undefined;
  /** It counts for the verdict, but has no row in the checklist. */
  isUnlisted?: boolean;
  /** These replace the id and the title of the check. */
  id?: string;
  title?: string;
}

export type CheckResult = Judgement & { id: string; title: string };

export const held = (finding: string): Judgement => ({ state: 'held', finding });
export const broken = (finding: string): Judgement => ({ state: 'broken', finding });
export const notChecked = (finding: string): Judgement => ({ state: 'not-checked', finding });
export const inconclusive = (finding: string): Judgement => ({ state: 'inconclusive', finding });

/** Any failure breaks a check, and any doubt keeps it from holding. */
export function weighEvidence(
  failures: readonly string[],
  doubts: readonly string[] = [],
  otherwise: 'held' | 'not-checked' = 'held',
): Pick<Judgement, 'state' | 'reasons'> {
  if (failures.length > 0) return { state: 'broken', reasons: failures };
  return doubts.length > 0 ? { state: 'inconclusive', reasons: doubts } : { state: otherwise };
}

/** Whether it keeps the run from passing. */
export const isObjection = ({ state }: Judgement): boolean => state === 'broken' || state === 'inconclusive';

export const runChecks = (checks: readonly Check[], run: CheckedRun): CheckResult[] =>
  checks.flatMap(({ id, title, judge }) => [judge(run) ?? []].flat().map((each) => ({ id, title, ...each })));

/** The same check, with what a job knows besides: for example, that the run ended early. */
export const amend = (check: Check, change: (result: CheckResult, run: CheckedRun) => Judgement): Check => ({
  ...check,
  judge: (run) => runChecks([check], run).map((result) => change(result, run)),
});

/** For a failure that kafka-chaos or the test machine may have caused. */
export const doubtFailure = (result: CheckResult): CheckResult =>
  result.state === 'broken' ? { ...result, state: 'inconclusive' } : result;

export const leaveUnchecked = ({ id, title }: CheckResult, reason: string): CheckResult => ({
  id,
  title,
  ...notChecked(`not checked: ${reason}`),
});

/** Adds what the verdict may say if the check held. */
export const claiming = (claim: string, result: CheckResult): CheckResult =>
  result.state === 'held' ? { ...result, claims: [claim] } : result;
