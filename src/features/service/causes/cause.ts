/** A cause of what went wrong with a service, and the evidence in which causes are looked for. */

import { z } from 'zod';
import type { GroupHistory } from '../measure/group-history.ts';
import type { HandlerHistory } from '../measure/handler-history.ts';
import type { KafkaHistory } from '../measure/kafka-history.ts';
import type { JudgedInput, OutputGap } from '../measure/ledger.ts';
import type { WireHistory } from '../measure/wire-history.ts';

/** The causes of a service that never resumes. */
const standstills = [
  'delayed-tasks',
  'unread-partitions',
  'fixed-partitions',
  'old-address',
  'repeated-error',
  'consumer-stopped',
  'stopped-fetching',
  'stopped-writing',
] as const;

export const causeKinds = [
  'results-deleted',
  'early-answer',
  'invalid-record',
  'swallowed-error',
  'commit-before-store',
  'early-commit',
  'weak-acks',
  'dropped-send',
  'skipped-after-commit-error',
  'skipped-offsets',
  'skipped-record',
  'rewind',
  'not-idempotent',
  'no-commit-on-shutdown',
  'no-commit-on-rebalance',
  'crash-before-commit',
  'retried-out-of-order',
  'crashed',
  'slow-handler',
  ...standstills,
  'needs-broker',
  'stale-broker',
  'open-transaction',
  'long-session',
  'no-leave',
  'silent-broker',
  'slow-rebalance',
  'backoff',
] as const;

export const cause = z.object({
  kind: z.enum(causeKinds).describe('What the evidence shows; docs/reference/services.md explains each kind'),
  source: z.string().optional().describe('The input partition or topic that shows it most clearly'),
  inputs: z.int().optional().describe('How many inputs it explains'),
  offset: z.int().optional().describe('The offset of the record, or the one at which the consumer resumed'),
  exits: z.int().optional().describe('How often the service exited by itself'),
  committedOffset: z.int().optional().describe('The committed offset of that partition at that time'),
  outputOffset: z.int().optional().describe('The offset after the last input that had been output by then'),
  instance: z.int().optional().describe('The instance that was shut down, killed or frozen'),
  waitedMs: z
    .number()
    .optional()
    .describe(
      'How long the service waited, its member stayed in the group, or its transaction stayed open, in ms',
    ),
  broker: z.string().optional().describe('The broker that did not respond, or to which writes failed'),
  api: z.string().optional().describe('The request that had no response or failed, such as "Produce"'),
  error: z.string().optional().describe('The error with which the broker answered'),
  dependencies: z.string().optional().describe('The services that were away, if not the store'),
  attempts: z.int().optional().describe('How often the service tried that broker in vain'),
  hasGivenUp: z
    .boolean()
    .optional()
    .describe('Whether the service ended the wait, by closing the connection'),
  hasOpenWrite: z.boolean().optional().describe('Whether a write of that time was never acknowledged'),
  isReread: z.boolean().optional().describe('Whether the service fetched the lost record a second time'),
  sessionMs: z
    .int()
    .optional()
    .describe('The session timeout with which the consumer joined its group, in ms'),
  isOfCommand: z.boolean().optional().describe('Whether the input command sent the inputs'),
  acks: z.int().optional().describe('The acks with which the service wrote'),
});
export type Cause = z.output<typeof cause>;

export interface CauseEvidence extends GroupHistory, HandlerHistory, KafkaHistory {
  /** In the order in which they were sent. */
  inputs: readonly JudgedInput[];
  lost: readonly JudgedInput[];
  stalls: readonly OutputGap[];
  isStuck: boolean;
  /** The topic behind the HTTP API, if it is known. */
  relay?: string | undefined;
  /** Whether the inputs went to an API. */
  isHttp?: boolean;
  reordered: readonly JudgedInput[];
  outputTopics: readonly string[];
  /** When the first fault began. */
  faultNs: number;
  /** When the last fault was healed. */
  healedNs: number;
  /** When the last input was sent. */
  endNs: number;
  wire: WireHistory | undefined;
}

export type WireEvidence = CauseEvidence & { wire: WireHistory };

/** Other values of timeouts shorten these waits. */
export const isTimeoutWait = ({ kind }: Cause): boolean =>
  ['open-transaction', 'long-session', 'no-leave', 'silent-broker', 'slow-rebalance'].includes(kind);

/** No timeout would have ended the wait. */
export const isStandstill = ({ kind }: Cause): boolean =>
  kind === 'needs-broker' || standstills.some((each) => each === kind);

export const isAboutWaiting = (cause: Cause): boolean =>
  isTimeoutWait(cause) ||
  isStandstill(cause) ||
  ['crashed', 'slow-handler', 'stale-broker', 'backoff'].includes(cause.kind);
