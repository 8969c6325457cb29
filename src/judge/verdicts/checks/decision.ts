/** The verdict that follows from a list of statements. It claims only what was proved. */

import type { Gap } from '../../../base/gap.ts';
import type { Statement } from '../../extensions/statement.ts';
import { harmlessStates } from '../../extensions/statement.ts';
import type { Run } from '../../formats/run-json.ts';

export type Decision = NonNullable<Run['decision']>;

/** @param troubles what went wrong with the measurement itself */
export function decide(statements: readonly Statement[], troubles: readonly string[] = []): Decision {
  const collect = (pick: (statement: Statement) => readonly string[] | string | undefined) => [
    ...new Set(statements.flatMap((statement) => pick(statement) ?? [])),
  ];
  const objections = statements.filter(isObjection);
  const isBroken = objections.some(({ state }) => state === 'broken');
  const reasons = isBroken
    ? collectReasons(statements, 'broken')
    : [...new Set([...troubles, ...joinByCause(collectReasons(statements, 'inconclusive'))])];
  const gaps = statements.flatMap(({ gaps = [] }) => gaps);
  return {
    verdict: isBroken ? 'no-go' : objections.length + troubles.length > 0 ? 'inconclusive' : 'go',
    reasons: reasons.length > 0 ? reasons : objections.map(({ title, finding }) => `${title}: ${finding}`),
    proved: collect((each) => (isObjection(each) ? [] : each.claims)),
    notChecked: [...new Map(gaps.map((gap) => [gap.subject, gap])).values()],
    notes: collect(({ notes }) => notes),
    advice: collect((each) => (each.state === 'broken' && each.reasons.length > 0 ? each.advice : [])),
    checklist: statements.map(({ id, title, state, finding }) => ({
      id,
      title,
      passed: marks[state] ?? null,
      finding,
    })),
  };
}

const marks: Partial<Record<Statement['state'], boolean>> = { proved: true, broken: false };

/** Whether the statement prevents a go. */
export const isObjection = ({ state }: Statement): boolean => !harmlessStates.some((each) => each === state);

export const collectReasons = (
  statements: readonly Statement[],
  state: 'broken' | 'inconclusive',
): string[] => [...new Set(statements.flatMap((each) => (each.state === state ? each.reasons : [])))];

/** "A, but the machine was busy" and "B, but the machine was busy" name their cause once. */
export function joinByCause(doubts: readonly string[]): string[] {
  const cause = /, but .*$/;
  const groups = Map.groupBy(doubts, (doubt) => cause.exec(doubt)?.[0] ?? doubt);
  return Array.from(groups.values(), (same) =>
    [...same.slice(0, -1).map((doubt) => doubt.replace(cause, '')), same.at(-1)].join(', and '),
  );
}

/** For a failure that kafka-chaos or the test machine may have caused. */
export const doubtFailure = (statement: Statement): Statement =>
  statement.state === 'broken' ? { ...statement, state: 'inconclusive' } : statement;

export const leaveUnchecked = ({ id, title }: Statement, reason: string): Statement => ({
  id,
  title,
  state: 'not-checked',
  finding: `not checked: ${reason}`,
});

/** Adds what a go may say if the statement is proved. */
export const claiming = (claim: string, statement: Statement): Statement =>
  statement.state === 'proved' ? { ...statement, claims: [claim] } : statement;

/** "not checked: your topics, ACLs"; nothing if all was checked. */
export const describeGaps = (gaps: readonly Gap[]): string[] =>
  gaps.length === 0 ? [] : [`not checked: ${gaps.map(({ subject }) => subject).join(', ')}`];

/**
 * The phrases of a headline: the reasons against a go, or else what a go rests on and what it leaves open.
 */
export const listGrounds = ({ verdict, reasons, proved, notes, notChecked }: Decision): string[] =>
  verdict === 'go' ? [...proved, ...notes, ...describeGaps(notChecked)] : reasons;
