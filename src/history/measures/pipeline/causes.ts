/** Why a pipeline lost records, duplicated them, or stalled. A cause is named only if the history of its consumer group shows it. */
import { z } from 'zod';
import type { Entry } from '../../entry.ts';
import type { Gap, JudgedInput } from '../../pipeline-ledger.ts';
import type { Fold } from '../fold.ts';
import type { GroupHistory } from './group-history.ts';
import { findLateLeaves, findRemovedMembers, findStoppedConsumer } from './member-causes.ts';
import { findEarlyCommits, findMissingCommits } from './offset-causes.ts';

export const causeKinds = [
  'early-commit',
  'no-commit-on-shutdown',
  'no-commit-on-rebalance',
  'crash-before-commit',
  'slow-handler',
  'consumer-stopped',
  'long-session',
  'no-leave',
] as const;

export const cause = z.object({
  kind: z.enum(causeKinds).describe('What the evidence shows; docs/guides/pipelines.md explains each kind'),
  source: z.string().optional().describe('The input partition that shows it most clearly'),
  committedOffset: z.int().optional().describe('The committed offset of that partition at that time'),
  outputOffset: z.int().optional().describe('The offset after the last input that had been output by then'),
  instance: z.int().optional().describe('The instance that was shut down, killed or frozen'),
  waitedMs: z.number().optional().describe('How long its member stayed in the group afterwards, in ms'),
});
export type Cause = z.output<typeof cause>;

/** The faults of a run, by what they can explain besides a mistake of the application. */
export interface OtherFaults {
  /** Brokers or networks were damaged or changed, so Kafka may have lost an output, a commit or a heartbeat. */
  ofCluster: boolean;
  /** Requests of the pipeline other than Produce were disturbed, so it may have been unable to commit. */
  ofGroupRequests: boolean;
}

export function trackOtherFaults(): Fold<OtherFaults> {
  const found = { ofCluster: false, ofGroupRequests: false };
  return {
    add(entry: Entry) {
      if (entry.type !== 'event') return;
      if (entry.kind === 'action' || entry.kind === 'change-began') found.ofCluster = true;
      if (entry.kind !== 'fault-injected' || 'instance' in entry.evidence) return;
      if (entry.evidence.of !== 'pipeline') found.ofCluster = true;
      else if (entry.evidence.api !== 'Produce') found.ofGroupRequests = true;
    },
    result: () => found,
  };
}

export interface CauseEvidence extends GroupHistory {
  /** In the order in which they were sent. */
  inputs: readonly JudgedInput[];
  lost: readonly JudgedInput[];
  stalls: readonly Gap[];
  isStuck: boolean;
}

/** @returns at most one cause of each kind, the most harmful first */
export function findCauses(evidence: CauseEvidence, faults: OtherFaults, isExactlyOnce: boolean): Cause[] {
  const found = [
    ...findEarlyCommits(evidence),
    ...findMissingCommits(evidence),
    ...findRemovedMembers(evidence),
    ...findStoppedConsumer(evidence),
    ...findLateLeaves(evidence),
  ];
  const isSlow = found.some(({ kind }) => kind === 'slow-handler');
  const isProved = (kind: Cause['kind']): boolean => {
    if (kind === 'consumer-stopped') return true;
    if (faults.ofCluster) return false;
    // A consumer that has dropped out of its group cannot commit, and may crash because of that.
    if (isSlow && (kind === 'crash-before-commit' || kind === 'no-commit-on-rebalance')) return false;
    // With at-least-once delivery, duplicates after a crash are no mistake.
    if (kind === 'crash-before-commit') return isExactlyOnce;
    return kind === 'long-session' || !faults.ofGroupRequests;
  };
  return causeKinds.filter(isProved).flatMap((kind) => found.find((each) => each.kind === kind) ?? []);
}
