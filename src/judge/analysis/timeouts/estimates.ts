/**
 * Estimates the longest outage of each failure from the timeouts that clients wait for. A test compares the
 * estimates with the runs in results/reference/timeout-advice.
 */
import { type ClientRole, getTickMs, type Situation, setting } from './situation.ts';

export type TimeoutId =
  | 'quorumFetch'
  | 'brokerHeartbeat'
  | 'brokerSession'
  | 'replicaLag'
  | `${ClientRole}${'Request' | 'Connection' | 'Backoff'}`
  | 'fetchWait'
  | 'coordinatorQuery'
  | 'groupHeartbeat'
  | 'groupSession'
  | 'streamsCommit'
  | 'transaction'
  | 'transactionCleanup';

/** In ms; 0 for a timeout that the mode or the library does not have. */
export type Values = Readonly<Record<TimeoutId, number>>;
export type Estimate = (values: Values, situation: Situation) => number;

const leaderElectionMs = 500;
const controllerElectionMs = 2_000;
/** For new metadata, a new connection and the first requests. */
const reconnectMs = 1_000;
const rebalanceMs = 2_000;

/** How long Kafka needs to replace a broker. A combined node can also be the active controller. */
export const estimateFailoverMs: Estimate = ({ brokerSession, quorumFetch }, situation) => {
  const checkIntervalMs = situation.mode === 'zk' ? getTickMs(situation) : brokerSession / 8;
  const controllerMs = situation.mode === 'kraft-combined' ? quorumFetch + controllerElectionMs : 0;
  return controllerMs + brokerSession + checkIntervalMs + leaderElectionMs;
};

/** A fetch may have waited before the broker froze. librdkafka adds that time to its timeout. */
export const getFetchAgeMs: Estimate = ({ fetchWait }, { library }) =>
  library === 'librdkafka' ? 0 : fetchWait;

/** A client that times out before the failover is sent back to the same broker, and waits again. */
function estimateSilenceMs(role: ClientRole, values: Values, situation: Situation): number {
  const ageMs = role === 'consumer' ? getFetchAgeMs(values, situation) : 0;
  const addedMs = role === 'consumer' ? values.fetchWait - ageMs : 0;
  const timeoutMs = Math.max(1, values[`${role}Request`]);
  return Math.ceil((estimateFailoverMs(values, situation) + ageMs) / timeoutMs) * timeoutMs + addedMs;
}

/** The leader checks its followers at intervals of half the setting. */
const estimateIsrShrinkMs = ({ replicaLag }: Values): number => 1.5 * replicaLag;

/** A follower that asks the new leader too early backs off, as clients do. */
function estimateRetryMs({ producerBackoff, consumerBackoff }: Values, situation: Situation): number {
  const followerMs = setting('broker', 'replica.fetch.backoff.ms', 1_000)(situation).current;
  return Math.max(producerBackoff, consumerBackoff, followerMs) + reconnectMs;
}

/** How long a write can take if its broker stops responding, or waits for a follower. */
export const estimateSlowestWriteMs: Estimate = (values, situation) =>
  reconnectMs +
  Math.max(
    estimateSilenceMs('producer', values, situation) + values.producerBackoff,
    estimateIsrShrinkMs(values),
  );

/** How long a consumer can be without a heartbeat if its group coordinator stops responding. */
export const estimateHeartbeatGapMs: Estimate = (values, situation) =>
  values.groupHeartbeat +
  estimateSilenceMs('consumer', values, situation) +
  values.coordinatorQuery +
  reconnectMs;

/** A consumer whose session expires meanwhile joins as a new member, and waits for its old one to expire. */
const estimateRejoinMs = (gapMs: number, values: Values, situation: Situation): number =>
  values.groupSession >= gapMs
    ? 0
    : estimateFailoverMs(values, situation) + values.groupSession + rebalanceMs;

const estimateCrashMs: Estimate = (values, situation) => {
  const failoverMs = estimateFailoverMs(values, situation);
  return Math.max(
    failoverMs + values.fetchWait + estimateRetryMs(values, situation),
    estimateRejoinMs(failoverMs + values.groupHeartbeat + reconnectMs, values, situation),
  );
};

/** After its request has timed out, a client may try to connect to the same broker once more. */
const estimateHangMs: Estimate = (values, situation) => {
  const waitMs = Math.max(
    estimateSilenceMs('producer', values, situation) + values.producerConnection,
    estimateSilenceMs('consumer', values, situation) + values.consumerConnection,
  );
  return Math.max(
    waitMs + estimateRetryMs(values, situation),
    estimateRejoinMs(estimateHeartbeatGapMs(values, situation), values, situation),
  );
};

const estimateTakeoverMs: Estimate = ({ groupSession, groupHeartbeat, fetchWait }, { library }) =>
  // kafkajs sends heartbeats only between fetches.
  groupSession + groupHeartbeat + (library === 'kafkajs' ? fetchWait : 0) + rebalanceMs;

export interface Failure {
  /** Completes the sentence "The outage is longest if …". */
  title: string;
  experiments: readonly string[];
  estimate: Estimate;
  /** Why the outage cannot be shorter than with the best timeouts. */
  limit: string;
  /** Why no timeout limits the outage, for the libraries to which that applies. */
  unlimited?: Partial<Record<Situation['library'], string>>;
}

export const crashInTransaction: Failure = {
  title: 'a consumer crashes in a transaction',
  experiments: ['consumer-crashes-in-transaction'],
  estimate: (values, situation) =>
    Math.max(
      estimateTakeoverMs(values, situation),
      values.transaction + values.transactionCleanup + rebalanceMs,
    ),
  limit: 'a transaction must outlast a pause, and the failover of a broker',
};

export const failures: readonly Failure[] = [
  {
    title: 'a broker crashes',
    experiments: ['broker-crashes', 'coordinator-crashes'],
    estimate: estimateCrashMs,
    limit: 'Kafka must wait longer than a pause before it replaces the broker',
  },
  {
    title: 'a broker hangs or is cut off',
    experiments: ['broker-hangs', 'broker-is-cut-off'],
    estimate: estimateHangMs,
    limit:
      'Kafka must wait longer than a pause before it replaces the broker, and clients must then time out and reconnect',
    unlimited: { kafkajs: 'after a request has timed out, kafkajs sends it to the same broker again' },
  },
  {
    title: 'a follower is slow',
    experiments: ['follower-falls-behind'],
    estimate: (values, situation) => estimateIsrShrinkMs(values) + estimateRetryMs(values, situation),
    limit: 'the leader must wait longer than a pause before it removes the follower from the ISR',
  },
  {
    title: 'a consumer crashes',
    experiments: ['consumer-crashes'],
    estimate: estimateTakeoverMs,
    limit: "the consumer's session must outlast a pause, and the failover of its group coordinator",
  },
  crashInTransaction,
];
