/** The verdict that follows from a list of statements, for `watch` and `upgrade`. It claims only what was proved. */
import type { Statement, Gap } from './statement.ts';

export interface Decision {
  verdict: 'go' | 'no-go' | 'inconclusive';
  /** Why it is a no-go, or inconclusive; the most important first. */
  reasons: string[];
  proved: string[];
  notChecked: Gap[];
  notes: string[];
  /** What to do about a no-go. */
  advice: string[];
}

/** @param troubles what went wrong with the measurement itself */
export function decide(checks: readonly Statement[], troubles: readonly string[] = []): Decision {
  const collect = (pick: (check: Statement) => readonly string[] | string | undefined) => [
    ...new Set(checks.flatMap((check) => pick(check) ?? [])),
  ];
  const failures = collect(({ failures }) => failures);
  const doubts = [...troubles, ...collect(({ doubts }) => doubts)];
  const gaps = checks.flatMap(({ gaps = [] }) => gaps);
  return {
    verdict: failures.length > 0 ? 'no-go' : doubts.length > 0 ? 'inconclusive' : 'go',
    reasons: failures.length > 0 ? failures : doubts,
    proved: collect(({ passed, claims }) => (passed === false ? [] : claims)),
    notChecked: [...new Map(gaps.map((gap) => [gap.subject, gap])).values()],
    notes: collect(({ notes }) => notes),
    advice: collect(({ failures = [], advice }) => (failures.length > 0 ? advice : [])),
  };
}

/** Adds what a go may say if the statement is proved. */
export const claiming = (claim: string, check: Statement): Statement =>
  check.passed === true ? { ...check, claims: [claim] } : check;

/** "not checked: your topics, ACLs"; nothing if all was checked. */
export const describeGaps = (gaps: readonly Gap[]): string[] =>
  gaps.length === 0 ? [] : [`not checked: ${gaps.map(({ subject }) => subject).join(', ')}`];
