/**
 * Estimates the longest outage of each failure from the timeouts that clients wait for. A test compares the
 * estimates with the runs in results/reference/timeout-advice.
 */
import { memoizeByObject } from '../../base/memoize.ts';
import { getDetectionMs, getSilenceMs, getSurvivedPauseMs } from '../../model/cluster/failover.ts';
import { type ClientRole, getRecovery, getTickMs, type Situation, setting } from './situation.ts';

export type TimeoutId =
  | 'quorumFetch'
  | 'brokerHeartbeat'
  | 'brokerSession'
  | 'replicaLag'
  | `${ClientRole}${'Request' | 'Connection' | 'Backoff'}`
  | `broker${'Request' | 'Connection'}`
  | 'metadataAge'
  | 'pollInterval'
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

export const roundUp = (ms: number): number => Math.ceil(ms / 500) * 500;

const leaderElectionMs = 500;
const controllerElectionMs = 2_000;
/** For new metadata, a new connection and the first requests. */
const reconnectMs = 1_000;
const rebalanceMs = 2_000;
export const freshMetadataMs = 5_000;

const readZooKeeperSession = memoizeByObject((situation: Situation) => ({
  written: setting('broker', 'zookeeper.session.timeout.ms', 18_000)(situation).current,
  maxMs: setting('zookeeper', 'maxSessionTimeout', 20 * getTickMs(situation))(situation).current,
}));

/**
 * ZooKeeper shortens a session to its `maxSessionTimeout`. The advice raises that limit only together with
 * the session timeout, or if a pause needs it.
 */
export const estimateGrantedSessionMs: Estimate = ({ brokerSession }, situation) => {
  if (situation.mode !== 'zk') return brokerSession;
  const { written, maxMs } = readZooKeeperSession(situation);
  const isLimitKept = brokerSession === written && getSurvivedPauseMs(maxMs) > (situation.pauseMs ?? 0);
  return isLimitKept ? Math.min(brokerSession, maxMs) : brokerSession;
};

/** How long Kafka needs to replace a broker. A combined node can also be the active controller. */
export const estimateFailoverMs: Estimate = (values, situation) => {
  const sessionMs = estimateGrantedSessionMs(values, situation);
  const controllerMs = situation.mode === 'kraft-combined' ? values.quorumFetch + controllerElectionMs : 0;
  return controllerMs + getDetectionMs(situation.mode, sessionMs, getTickMs(situation)) + leaderElectionMs;
};

/** The zone can also have the leader of the quorum, whose successor starts all sessions anew. */
const estimateZoneFailoverMs: Estimate = (values, situation) => {
  const { current } = setting('controller', 'controller.quorum.fetch.timeout.ms', 2_000)(situation);
  const quorumMs = situation.mode === 'kraft-combined' ? 0 : current + controllerElectionMs;
  return quorumMs + estimateFailoverMs(values, situation);
};

/** A fetch may have waited before the broker froze. librdkafka adds that time to its timeout. */
export const getFetchAgeMs: Estimate = ({ fetchWait }, { library }) =>
  library === 'librdkafka' ? 0 : fetchWait;

function estimateSilenceMs(role: ClientRole, values: Values, situation: Situation): number {
  const ageMs = role === 'consumer' ? getFetchAgeMs(values, situation) : 0;
  const addedMs = role === 'consumer' ? values.fetchWait - ageMs : 0;
  return getSilenceMs(estimateFailoverMs(values, situation) + ageMs, values[`${role}Request`]) + addedMs;
}

/** The leader checks its followers at intervals of half the setting. */
const estimateIsrShrinkMs = ({ replicaLag }: Values): number => 1.5 * replicaLag;

const findFollowerBackoff = memoizeByObject(setting('broker', 'replica.fetch.backoff.ms', 1_000));

/** A follower that asks the new leader too early backs off, as clients do. */
function estimateRetryMs({ producerBackoff, consumerBackoff }: Values, situation: Situation): number {
  const followerMs = findFollowerBackoff(situation).current;
  return Math.max(producerBackoff, consumerBackoff, followerMs) + reconnectMs;
}

/** How long a write can take if its broker stops responding, or waits for a follower. */
export const estimateSlowestWriteMs: Estimate = (values, situation) =>
  situation.hasSingleBroker
    ? (situation.pauseMs ?? 0) + estimateRetryMs(values, situation)
    : reconnectMs +
      Math.max(
        estimateSilenceMs('producer', values, situation) + values.producerBackoff,
        estimateIsrShrinkMs(values),
      );

/** How long a consumer can be without a heartbeat if its group coordinator stops responding. */
const estimateHeartbeatGapMs: Estimate = (values, situation) =>
  values.groupHeartbeat +
  estimateSilenceMs('consumer', values, situation) +
  values.coordinatorQuery +
  reconnectMs;

const getCrashGapMs = (failoverMs: number, { groupHeartbeat }: Values): number =>
  failoverMs + groupHeartbeat + reconnectMs;

/**
 * The shortest session that survives every failure of the group coordinator. But if requests wait long for a
 * silent coordinator, the session may expire meanwhile without prolonging that outage.
 */
export const estimateSafeSessionMs: Estimate = (values, situation) => {
  const estimateFailover = situation.hasZones ? estimateZoneFailoverMs : estimateFailoverMs;
  const ofCrashMs = getCrashGapMs(estimateFailover(values, situation), values);
  const ofHangMs = Math.max(ofCrashMs, estimateHeartbeatGapMs(values, situation));
  const estimateWith = (groupSession: number): number =>
    estimateHangMs({ ...values, groupSession }, situation);
  return estimateWith(roundUp(ofCrashMs)) <= estimateWith(ofHangMs) ? ofCrashMs : ofHangMs;
};

/** A consumer whose session expires meanwhile joins as a new member, and waits for its old one to expire. */
const estimateRejoinMs = (
  gapMs: number,
  failoverMs: number,
  { groupSession }: Values,
  situation: Situation,
): number =>
  groupSession >= gapMs && !getRecovery(situation).canLoseMembership
    ? 0
    : failoverMs + groupSession + rebalanceMs;

const afterFailover =
  (estimate: Estimate): Estimate =>
  (values, situation) => {
    const failoverMs = estimate(values, situation);
    return Math.max(
      failoverMs + values.fetchWait + estimateRetryMs(values, situation),
      estimateRejoinMs(getCrashGapMs(failoverMs, values), failoverMs, values, situation),
    );
  };

export const estimateCrashMs: Estimate = afterFailover(estimateFailoverMs);
export const estimateZoneLossMs: Estimate = afterFailover(estimateZoneFailoverMs);

/** After its request has timed out, a client may try to connect to the same broker once more. */
const estimateFirstWaitMs: Estimate = (values, situation) => {
  const { furtherWaits = 0 } = getRecovery(situation);
  const estimate = (role: ClientRole): number =>
    estimateSilenceMs(role, values, situation) +
    Math.max(values[`${role}Connection`], furtherWaits * values[`${role}Request`]);
  return Math.max(estimate('producer'), estimate('consumer'));
};

/** The failover is over by then, so one timeout is enough. */
const estimateSecondWaitMs = (values: Values): number =>
  Math.max(
    values.producerRequest,
    values.consumerRequest,
    values.producerConnection,
    values.consumerConnection,
  );

export const estimateHangMs: Estimate = (values, situation) =>
  Math.max(
    estimateFirstWaitMs(values, situation) + estimateRetryMs(values, situation),
    estimateRejoinMs(
      estimateHeartbeatGapMs(values, situation),
      estimateFailoverMs(values, situation),
      values,
      situation,
    ),
  );

/** While one client of a service waits, the other is idle, and does not notice that the broker is silent. */
export const estimateServiceHangMs: Estimate = (values, situation) =>
  estimateFirstWaitMs(values, situation) + estimateSecondWaitMs(values) + estimateRetryMs(values, situation);

/** The shortest transaction timeout that outlasts both waits for a silent broker. */
export const estimateSafeTransactionMs: Estimate = (values, situation) =>
  values.streamsCommit + estimateServiceHangMs(values, situation);

/**
 * The coordinator sends the commit marker with the brokers' own timeouts. A producer that has not refreshed
 * its metadata meanwhile begins the next transaction on the silent broker. If the transaction expires, its
 * producer has to be replaced, and the new one may choose the silent broker as its bootstrap broker.
 */
export const estimateTransactionHangMs: Estimate = (values, situation) => {
  const markerMs =
    getSilenceMs(estimateFailoverMs(values, situation), values.brokerRequest) + values.brokerConnection;
  const firstMs = Math.max(markerMs, estimateFirstWaitMs(values, situation));
  const staleMs = values.metadataAge > freshMetadataMs ? values.producerRequest : 0;
  const canExpire = values.transaction < estimateSafeTransactionMs(values, situation);
  const bootstrapMs = canExpire ? values.producerRequest : 0;
  // A new producer has no stale metadata.
  const thirdMs = Math.max(staleMs, bootstrapMs);
  return firstMs + estimateSecondWaitMs(values) + thirdMs + estimateRetryMs(values, situation);
};

export const estimateSlowFollowerMs: Estimate = (values, situation) =>
  estimateIsrShrinkMs(values) + estimateRetryMs(values, situation);

export const estimateTakeoverMs: Estimate = ({ groupSession, groupHeartbeat, fetchWait }, { library }) =>
  // kafkajs sends heartbeats only between fetches.
  groupSession + groupHeartbeat + (library === 'kafkajs' ? fetchWait : 0) + rebalanceMs;

export const estimateAbortMs: Estimate = (values, situation) =>
  Math.max(
    estimateTakeoverMs(values, situation),
    Math.max(values.transaction, values.streamsCommit) + values.transactionCleanup + rebalanceMs,
  );
