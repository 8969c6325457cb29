/**
 * Why a service lost records, duplicated them, or stalled. A cause is named only if evidence shows it. The
 * service's own requests are evidence under any fault. Its consumer group and its output are evidence only
 * while Kafka is healthy, but they are also known on a cluster whose traffic kafka-chaos cannot see.
 */

import type { Entry } from '../../../model/history/entry.ts';
import type { Fold } from '../../../model/history/measures/fold.ts';
import { ceilMs, nsPerMs } from '../../../model/history/measures/time.ts';
import { commandSource } from '../endpoint.ts';
import { findUnreadPartitions } from '../measure/new-partitions.ts';
import { findRewinds } from '../measure/rewinds.ts';
import { type Cause, type CauseEvidence, causeKinds } from './cause.ts';
import { findEarlyCommits, findMissingCommits } from './duplicates.ts';
import {
  findCrashes,
  findDelayedTasks,
  findLateLeaves,
  findRemovedMembers,
  findStoppedConsumer,
} from './ended-instance.ts';
import { findInvalidRecords, findRepeatedWrites, findStoreLosses } from './handler.ts';
import { findLossCauses, findRetriesOutOfOrder } from './losses.ts';
import { findStuckCauses } from './standstills.ts';
import { findWaitCauses } from './trace-stall.ts';

/** The faults of a run, by what they can explain besides a mistake of the service. */
export interface OtherFaults {
  /**
   * Brokers or networks were damaged or changed, so Kafka may have lost an output, a commit or a heartbeat.
   */
  ofCluster: boolean;
  /** Requests of the service other than Produce were disturbed, so it may have been unable to commit. */
  ofGroupRequests: boolean;
}

export function trackOtherFaults(): Fold<OtherFaults> {
  const found = { ofCluster: false, ofGroupRequests: false };
  return {
    add(entry: Entry) {
      if (entry.type !== 'event') return;
      if (entry.kind === 'action' || entry.kind === 'change-began') found.ofCluster = true;
      if (entry.kind !== 'fault-injected' || 'instance' in entry.evidence) return;
      if (['store', 'input', 'dependencies', 'nothing'].includes(`${entry.evidence.of}`)) return;
      if (entry.evidence.of !== 'service') found.ofCluster = true;
      else if (entry.evidence.api !== 'Produce') found.ofGroupRequests = true;
    },
    result: () => found,
  };
}

/** The API accepted inputs that are not in the topic behind it. */
function findEarlyAnswers({ lost, relay }: CauseEvidence): Cause[] {
  const { length } = lost.filter(({ isRelayed }) => !isRelayed);
  const origin = lost.some(({ source }) => source === commandSource) && { isOfCommand: true };
  return relay === undefined || length === 0
    ? []
    : [{ kind: 'early-answer', source: relay, inputs: length, ...origin }];
}

/** A cause is left out if one of these explains the same evidence better. */
const betterCauses: Partial<Record<Cause['kind'], readonly Cause['kind'][]>> = {
  'commit-before-store': ['swallowed-error'],
  'early-commit': ['swallowed-error', 'commit-before-store', 'skipped-offsets'],
  'skipped-record': ['swallowed-error', 'commit-before-store', 'early-commit'],
  'no-commit-on-shutdown': ['rewind'],
  // A consumer that has dropped out of its group cannot commit, and may crash because of that.
  'no-commit-on-rebalance': ['rewind', 'slow-handler'],
  'crash-before-commit': ['rewind', 'slow-handler', 'not-idempotent'],
  'consumer-stopped': ['delayed-tasks', 'old-address', 'repeated-error'],
  'stopped-fetching': ['delayed-tasks', 'unread-partitions', 'fixed-partitions', 'consumer-stopped'],
  'stopped-writing': ['consumer-stopped'],
  'stale-broker': ['consumer-stopped', 'old-address', 'repeated-error'],
  'slow-rebalance': ['slow-handler'],
  backoff: ['slow-handler'],
};

/** @returns at most one cause of each kind, the most harmful first */
export function findCauses(evidence: CauseEvidence, faults: OtherFaults, isExactlyOnce: boolean): Cause[] {
  const { length: deleted } = evidence.lost.filter(({ isDeleted }) => isDeleted);
  // Further results can have come and gone between two queries, so no other loss is explained.
  if (deleted > 0)
    return [
      { kind: 'results-deleted', inputs: deleted },
      ...findCauses({ ...evidence, lost: [] }, faults, isExactlyOnce),
    ];
  const invalid = findInvalidRecords(evidence);
  // The crashes at an invalid record explain whatever else happens to the group.
  if (invalid.length > 0) return [...findEarlyAnswers(evidence), invalid[0]!];
  const found = [
    ...findEarlyAnswers(evidence),
    ...findInGroup(evidence, faults),
    ...(isExactlyOnce ? findRepeatedWrites(evidence) : []),
    ...(faults.ofCluster ? findCrashes(evidence) : []),
    ...findStoppedConsumer(evidence),
    ...findDelayedTasks(evidence),
    ...findUnreadPartitions(evidence),
  ];
  const all = [...findInRequests(evidence), ...found]
    // With at-least-once delivery, duplicates after a crash are no mistake.
    .filter(({ kind }) => isExactlyOnce || kind !== 'crash-before-commit')
    // The advice for a topic, which is to use transactions, does not help with a store.
    .map(
      (cause): Cause =>
        evidence.hasStore && cause.kind === 'early-commit' && !cause.hasOpenWrite
          ? { ...cause, kind: 'commit-before-store' }
          : cause,
    );
  const findFirst = (kind: Cause['kind']): Cause | undefined => all.find((each) => each.kind === kind);
  return causeKinds.flatMap((kind) => (betterCauses[kind]?.some(findFirst) ? [] : (findFirst(kind) ?? [])));
}

function findInGroup(evidence: CauseEvidence, faults: OtherFaults): Cause[] {
  if (faults.ofCluster) return [];
  const waits = [...findOpenTransactions(evidence), ...findLateLeaves(evidence)];
  // The service could neither commit nor leave, but transactions would have prevented duplicates even so.
  if (faults.ofGroupRequests)
    return [
      ...findMissingCommits(evidence).filter(({ kind }) => kind === 'crash-before-commit'),
      ...waits.filter(({ kind }) => kind !== 'no-leave'),
    ];
  return [
    ...findStoreLosses(evidence),
    ...findEarlyCommits(evidence),
    ...findMissingCommits(evidence),
    ...findRemovedMembers(evidence),
    ...waits,
  ];
}

function findInRequests({ wire, ...others }: CauseEvidence): Cause[] {
  if (wire === undefined) return [];
  const evidence = { ...others, wire };
  return [
    ...findLossCauses(evidence),
    ...findRewinds(evidence),
    ...findRetriesOutOfOrder(evidence),
    ...findWaitCauses(evidence),
    ...findStuckCauses(evidence),
  ];
}

/** Brokers look for expired transactions every 10 s, so a timeout of 10 s takes up to 20 s. */
const longTransactionNs = 25_000 * nsPerMs;
/** The reader of the output notices an open transaction only when its fetch returns. */
const noticedWithinNs = 2_000 * nsPerMs;

/**
 * Causes that the transactions in the output topic show.
 * A transaction was open when an instance ended or froze, and hid the output until it was aborted.
 */
function findOpenTransactions({ blockedOutputs, interruptions }: CauseEvidence): Cause[] {
  const causes = blockedOutputs.flatMap(({ fromNs, toNs }): Cause[] => {
    const ended = interruptions.find((each) => each.toNs > fromNs - noticedWithinNs);
    if (ended === undefined || toNs - ended.toNs < longTransactionNs) return [];
    return [{ kind: 'open-transaction', instance: ended.instance, waitedMs: ceilMs(toNs - ended.toNs) }];
  });
  return causes.sort((a, b) => b.waitedMs! - a.waitedMs!);
}
