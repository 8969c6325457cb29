/** What the probe saw of Kafka's failover. Several causes and the remedy rest on it. */

import { sum } from 'd3-array';
import type { Run } from '../formats/run-json.ts';
import { getKafkaOutageMs, reactionMs } from '../numbers/kafka-outage.ts';

/** The default `request.timeout.ms` of the Java client. */
export const defaultRequestTimeoutMs = 30_000;

export const outlastsFailover = (run: Run): boolean =>
  run.predicted !== null && getKafkaOutageMs(run) > run.predicted.atMostMs + reactionMs;

/** The ISR shrank, and no failover explains the outage: there was none, or it was much shorter. */
export function hasWaitedForFollower(run: Run): boolean {
  const { predicted, replication, controllers, consume } = run;
  const hasNoFailover =
    predicted === null && replication.leaderChanges === 0 && (consume?.longestMs ?? 0) < reactionMs;
  return (hasNoFailover || outlastsFailover(run)) && !controllers.changes && Boolean(replication.isrShrinks);
}

/**
 * Whether clients with default settings can be unavailable for longer than the probe was, because a leader
 * did not respond.
 */
export function hasSilentLeader(run: Run): boolean {
  const { workload, produce, faults, replication } = run;
  const outageMs = produce.longestMs ?? 0;
  if (outageMs === 0 || Math.max(outageMs, workload.probeTimeoutMs) >= defaultRequestTimeoutMs) return false;
  const isClientLinkBroken = faults.some(({ links }) => links.some((link) => link.startsWith('clients')));
  // A leader that resumes before it is replaced responds to all clients at the same time.
  return (replication.leaderChanges !== 0 || isClientLinkBroken) && haveReadsTimedOut(run);
}

/** A dead process closes or refuses connections, and every client notices that at once. */
const countConnectionErrors = ({ errors }: Run): number =>
  sum(
    Object.entries(errors).filter(([name]) => /^(CONNECTION_|EAI_|E[A-Z]+$)/.test(name)),
    ([, count]) => count,
  );

/**
 * Writes with acks=all also time out while a healthy leader waits for a dead follower, but reads do not. A
 * run stores the errors of writes only. Reads have the same schedule, so about as many of them had a
 * connection error.
 */
function haveReadsTimedOut(run: Run): boolean {
  const { consume, errors, workload } = run;
  if (consume === null || (consume.longestMs ?? 0) < workload.probeTimeoutMs / 2) return false;
  const timedOut = consume.unknown - countConnectionErrors(run);
  // Reads also time out while a new leader may not show a record yet, but then it rejects writes at once.
  return timedOut > consume.unknown / 2 && (errors.CLIENT_TIMEOUT ?? 0) >= timedOut / 2;
}
