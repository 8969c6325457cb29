/** What a verdict on a change says about the user's own topics, groups and clients. */
export const statementNames = [
  'topic-records',
  'unread-records',
  'new-clients',
  'permissions-kept',
  'safe-restarts',
  'writes-resume',
  'groups-resume',
  'latency',
  'leader-spread',
  'brokers-measured',
  'operator',
] as const;
export type StatementName = (typeof statementNames)[number];
/**
 * `unknown`: there are signs that the statement is broken, but no proof. `noted`: worth knowing, and no
 * failure.
 */
export const findingStates = ['proved', 'broken', 'unknown', 'not-checked', 'noted'] as const;

/** Evidence for or against a statement. */
export interface Finding {
  statement: StatementName;
  state: (typeof findingStates)[number];
  /**
   * What was found, or what was not checked. For `proved`, the claim in the first line, which may be empty.
   */
  text: string;
  /** The consumer group whose members or progress it is about. */
  group?: string | undefined;
  /** The partitions whose records it is about. */
  partitions?: string[] | undefined;
  /** Why it was not checked. */
  reason?: string | undefined;
}
