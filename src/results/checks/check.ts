/** One question about the rehearsal, with its answer. The checklist shows all of them, and the verdict follows from them. */
export interface Check {
  title: string;
  /** null if not checked, unknown, or for the reader to decide. */
  passed: boolean | null;
  finding: string;
  /** Phrases for the headline: why this is a no-go. */
  failures?: readonly string[];
  /** Phrases for the headline: why the rehearsal cannot decide. */
  doubts?: readonly string[];
}
