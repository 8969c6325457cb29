import type { Gap } from '../../base/gap.ts';

/**
 * One statement about a run, with its evidence. The verdict follows from all statements: see
 * judge/verdicts/checks/decision.ts.
 */
export type Statement = Standing & {
  /** The gate knows a failure by it, so it never changes. */
  id: string;
  title: string;
  finding: string;
  /** What a go may say because of this statement, such as "no acknowledged record was lost". */
  claims?: readonly string[];
  /** What the statement does not cover. */
  gaps?: readonly Gap[];
  /** What the reader should know, although it does not decide. */
  notes?: readonly string[];
  /** What to do next if the statement is broken, as a sentence. */
  advice?: string;
};

/** These states allow a go. `noted` was measured, and is left to the reader. */
export const harmlessStates = ['proved', 'noted', 'not-checked'] as const;
type Harmless = (typeof harmlessStates)[number];

export type Standing =
  | { state: Harmless }
  | {
      state: 'broken' | 'inconclusive';
      /**
       * Whole clauses without a capital letter or a full stop, like claims and notes. They are empty if
       * another statement names the same cause.
       */
      reasons: readonly string[];
    };

/** Any failure breaks a statement, and any doubt keeps it from being proved. */
export function weighEvidence(
  failures: readonly string[],
  doubts: readonly string[] = [],
  otherwise: Harmless = 'proved',
): Standing {
  if (failures.length > 0) return { state: 'broken', reasons: failures };
  return doubts.length > 0 ? { state: 'inconclusive', reasons: doubts } : { state: otherwise };
}
