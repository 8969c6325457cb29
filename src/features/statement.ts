/**
 * One statement about a run, with its evidence. It is proved, broken, or not checked. The verdict follows
 * from all statements: see results/checks/decision.ts.
 */
export interface Statement {
  title: string;
  /** True if proved, false if broken; null if not checked, unknown, or for the reader to decide. */
  passed: boolean | null;
  finding: string;
  /** What a go may say because of this statement, such as "no records lost in 12 topics". */
  claims?: readonly string[];
  /** Phrases for the headline: why this is a no-go. */
  failures?: readonly string[];
  /** Phrases for the headline: why the run cannot decide. */
  doubts?: readonly string[];
  /** What the statement does not cover. */
  gaps?: readonly Gap[];
  /** What the reader should know, although it does not decide. */
  notes?: readonly string[];
  /** What to do next if the statement is broken, as a sentence. */
  advice?: string;
}

export interface Gap {
  /** Such as "your topics". */
  subject: string;
  /** Such as "the login lacks Describe on all topics". */
  reason: string;
}
