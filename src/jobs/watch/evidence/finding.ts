import { z } from 'zod';

/** What a verdict on a change says about the user's own topics, groups and clients. */
export const statementNames = [
  'topics-visible',
  'topic-records',
  'unread-records',
  'new-clients',
  'permissions-kept',
  'safe-restarts',
  'clean-stops',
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

/** Evidence for or against a statement. The text of `proved` is the claim in the first line, or empty. */
export const finding = z.object({
  statement: z.enum(statementNames),
  state: z.enum(findingStates),
  text: z.string().describe('What the check found, or what it could not check, as text'),
  reason: z.string().optional().describe('Why the check was not possible'),
  group: z.string().optional().describe('The consumer group whose members or progress it is about'),
  partitions: z.array(z.string()).optional().describe('The partitions whose records it is about'),
});
export type Finding = z.output<typeof finding>;

/** @param text what was not checked */
export const notChecked = (statement: StatementName, text: string, reason: string): Finding => ({
  statement,
  state: 'not-checked',
  text,
  reason,
});
