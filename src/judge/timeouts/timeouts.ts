/** The timeouts that decide how long outages last: where each is set, its limits, its gain and its cost. */

import { memoizeByObject } from '../../base/memoize.ts';
import {
  defaultBrokerHeartbeatMs,
  getLeastSessionMs,
  getSurvivedPauseMs,
} from '../../model/cluster/failover.ts';
import { getLibrary, serviceLibraries } from '../../model/cluster/libraries/index.ts';
import type { Effect, Need } from './change.ts';
import {
  type Estimate,
  estimateFailoverMs,
  estimateGrantedSessionMs,
  estimateSafeSessionMs,
  estimateSafeTransactionMs,
  estimateSlowestWriteMs,
  freshMetadataMs,
  getFetchAgeMs,
  roundUp,
  type TimeoutId,
  type Values,
} from './estimates.ts';
import { listLimitedFailures } from './failures.ts';
import { findNewGroupProtocol } from './group-protocol.ts';
import {
  type ClientRole,
  canHangInTransaction,
  type FindSetting,
  findPollInterval,
  getRecovery,
  getTickMs,
  hasTransactions,
  isIdempotent,
  mayHaveTransactions,
  type Setting,
  type Situation,
  setting,
} from './situation.ts';

/** A setting that has to follow the timeouts. */
export interface Constraint extends Effect {
  find: FindSetting;
  atLeast?: number;
  atMost?: number;
  /** Applies to a value that has to be raised. */
  round?(atLeast: number): number;
  needs?: readonly Need[];
  /** Whether the team prefers errors to waiting. Missing if its value is refused, or drops records. */
  isDeliberate?(found: Setting): boolean;
}

export interface Timeout {
  id: TimeoutId;
  /** @returns undefined if the mode or the library has no such timeout */
  find(situation: Situation): Setting | undefined;
  /** A lower value would expire during a pause, or be refused. */
  least?: Estimate;
  /** A lower value would not shorten outages, or not enough to be worth its cost. */
  best?: Estimate;
  /** A higher value would not work with the earlier timeouts. */
  most?: Estimate;
  lowered: Effect;
  raised?: Effect;
  /** The cost of a lower value, if it is another in this library. */
  findCost?(situation: Situation): string | undefined;
  /** Without these, a lower value is not safe. */
  needs?: readonly Need[];
  /** The harm of a lower value that no file or request can rule out. */
  risk?: string;
  /** Whether any value above the default is deliberate. */
  isKeptIfRaised?(situation: Situation): boolean;
  /** A high value only follows another timeout, and a lower one endangers nothing. */
  isNeverKept?: true;
  /** One outage can include it several times. */
  canRepeat?: true;
}

/** Only the team knows why it has raised a timeout this far, so the advice never shortens it. */
export const isDeliberate = (timeout: Timeout, found: Setting, situation: Situation): boolean =>
  !timeout.isNeverKept &&
  !found.isDerived &&
  found.current > findHighestDefault(found) * (timeout.isKeptIfRaised?.(situation) ? 1 : 3);

/** A long timeout of an unknown library may just be its default, such as the 5 s of a fetch in kafkajs. */
function findHighestDefault({ library, role, key, byDefault }: Setting): number {
  if (library !== 'other') return byDefault;
  const defaults = serviceLibraries.map(
    (each) => getLibrary(each).settings[role as ClientRole][key]?.[1] ?? 0,
  );
  return Math.max(byDefault, ...defaults);
}

/** The longest pause that the present session of the brokers survives. */
export const findToleratedPauseMs = memoizeByObject((situation: Situation): number => {
  const read = (id: TimeoutId): number | undefined => getTimeout(id).find(situation)?.current;
  const sessionMs = estimateGrantedSessionMs({ brokerSession: read('brokerSession') } as Values, situation);
  return getSurvivedPauseMs(sessionMs, read('brokerHeartbeat'));
});

/** A process needs a moment after a pause until it works again. */
const outlastPause = (situation: Situation): number =>
  (situation.pauseMs ?? findToleratedPauseMs(situation)) + 1_000;

const removePause = memoizeByObject((situation: Situation): Situation => ({ ...situation, pauseMs: 0 }));

/**
 * The lowest value that the advice may give a timeout. If the longest pause is unknown, it can be as long as
 * the brokers tolerate today. That limits how far a timeout is shortened, but is no reason to raise it.
 */
export function findLeast({ least, find }: Timeout, values: Values, situation: Situation): number {
  if (least === undefined) return 0;
  if (situation.pauseMs !== undefined) return least(values, situation);
  const withoutPause = least(values, removePause(situation));
  return Math.min(least(values, situation), Math.max(find(situation)?.current ?? 0, withoutPause));
}

const onlyIf =
  (applies: (situation: Situation) => boolean, find: FindSetting): Timeout['find'] =>
  (situation) =>
    applies(situation) ? find(situation) : undefined;

const ofGroup =
  (key: string, classicDefault: number, newDefault: number): FindSetting =>
  (situation) => {
    const protocol = findNewGroupProtocol(situation);
    return protocol === undefined
      ? setting('consumer', key, classicDefault)(situation)
      : setting('broker', `group.${protocol}.${key}`, newDefault)(situation);
  };

const getDefaultTransactionMs = ({ transactions }: Situation): number =>
  transactions === 'streams' ? 10_000 : 60_000;

const findTransactionTimeout: FindSetting = (situation) => ({
  ...setting('producer', 'transaction.timeout.ms', getDefaultTransactionMs(situation))(situation),
  isForTransactions: true,
});

const findProducerRequestTimeout: FindSetting = (situation) => {
  const { library, transactions, settings } = situation;
  const found = setting('producer', 'request.timeout.ms', 30_000)(situation);
  const isDerived =
    library === 'librdkafka' &&
    transactions === 'own' &&
    isIdempotent(situation) &&
    !settings.producer?.[found.name];
  return isDerived
    ? { ...found, current: findTransactionTimeout(situation).current - 100, isDerived }
    : found;
};

const brokerSessions: Record<Situation['mode'], FindSetting> = {
  zk: setting('broker', 'zookeeper.session.timeout.ms', 18_000),
  kraft: setting('controller', 'broker.session.timeout.ms', 9_000),
  'kraft-combined': setting('broker', 'broker.session.timeout.ms', 9_000),
};

const backoff = (role: ClientRole): Timeout => ({
  id: `${role}Backoff`,
  find: setting(role, 'retry.backoff.max.ms', 1_000),
  best: () => 1_000,
  // The same number of retries would end sooner.
  needs: role === 'producer' ? ['retries'] : [],
  lowered: { gain: 'Retries sooner when Kafka is back.', cost: 'more retries during an outage.' },
});

const connection = (role: ClientRole | 'broker'): Timeout => ({
  id: `${role}Connection`,
  find(situation) {
    const found = setting(role, 'socket.connection.setup.timeout.ms', 10_000)(situation);
    return found.isFixed || (role === 'broker' && !hasTransactions(situation)) ? undefined : found;
  },
  canRepeat: true,
  best: () => 3_000,
  lowered: {
    gain: 'Tries another broker sooner if one does not accept a connection.',
    cost: 'a connection that takes longer to set up fails.',
  },
});

const findSession = ofGroup('session.timeout.ms', 45_000, 45_000);
const findConsumerRequest = setting('consumer', 'request.timeout.ms', 30_000);

const estimateLeastSessionMs: Estimate = ({ groupHeartbeat, fetchWait }, situation) =>
  Math.max(
    outlastPause(situation) + groupHeartbeat + fetchWait,
    3 * groupHeartbeat,
    situation.isManaged || getRecovery(situation).canLoseMembership
      ? setting('broker', 'group.min.session.timeout.ms', 6_000)(situation).current
      : 0,
  );

/** After the crash of a member, the coordinator holds a JoinGroup back for one session, and a moment more. */
const joinMarginMs = 1_000;

const outlastJoin: Estimate = (values, situation) => {
  if (!getRecovery(situation).isSessionBelowRequest) return 0;
  const found = findSession(situation);
  const isKept = isDeliberate(getTimeout('groupSession'), found, situation);
  return joinMarginMs + Math.max(estimateLeastSessionMs(values, situation), isKept ? found.current : 0);
};

export const getTimeout = (id: TimeoutId): Timeout => timeouts.find((each) => each.id === id)!;

export const readValues = memoizeByObject(
  (situation: Situation): Values =>
    Object.fromEntries(timeouts.map(({ id, find }) => [id, find(situation)?.current ?? 0])) as Values,
);

/** The failures of a broker that a transaction outlasts today, with the time that it has left. */
const listOutlasted = memoizeByObject((situation: Situation): { estimate: Estimate; spareMs: number }[] => {
  const today = readValues(situation);
  return listLimitedFailures(situation).flatMap(({ estimate, isOfConsumer }) => {
    const spareMs = today.transaction - roundUp(estimate(today, situation));
    return isOfConsumer || spareMs < 0 ? [] : { estimate, spareMs };
  });
});

/** A transaction that outlasts the failure of a broker today must still do so, with its commit interval. */
const outlastAsToday: Estimate = (values, situation) => {
  const unlimited = { ...values, transaction: Infinity };
  const outlasted = listOutlasted(situation).map(
    ({ estimate, spareMs }) =>
      roundUp(estimate(unlimited, situation)) + Math.min(values.streamsCommit, spareMs),
  );
  return Math.max(0, ...outlasted);
};

const slowFetchCost = 'a fetch that always takes longer, such as a large one on a slow link, never succeeds.';

const longerRequests: Effect = {
  gain: 'Requests outlast a pause or a failover, so they are not retried in vain.',
  cost: 'a dead connection is noticed later.',
};

/**
 * Earlier timeouts stay closer to the team's values than later ones, so the cluster changes least. `least`
 * and `best` may depend only on earlier timeouts.
 */
export const timeouts: readonly Timeout[] = [
  {
    id: 'quorumFetch',
    find: onlyIf(
      ({ mode, hasSingleBroker }) => mode === 'kraft-combined' && !hasSingleBroker,
      setting('broker', 'controller.quorum.fetch.timeout.ms', 2_000),
    ),
    least: (_, situation) => outlastPause(situation),
    lowered: { gain: 'Replaces a dead controller sooner.', cost: 'a longer pause causes an election.' },
    raised: { gain: 'A pause causes no controller election.', cost: 'a dead controller is replaced later.' },
  },
  {
    id: 'brokerHeartbeat',
    find: onlyIf(
      ({ mode }) => mode !== 'zk',
      setting('broker', 'broker.heartbeat.interval.ms', defaultBrokerHeartbeatMs),
    ),
    best: () => 500,
    lowered: {
      gain: 'Lets a short session survive a pause.',
      cost: 'more requests to the active controller. Since Kafka 3.9.2 and 4.0.1, the interval is also the request timeout of a heartbeat, so brokers give up on a slow controller sooner.',
    },
  },
  {
    id: 'brokerSession',
    find: (situation) => brokerSessions[situation.mode](situation),
    least: ({ brokerHeartbeat }, situation) =>
      situation.mode === 'zk'
        ? Math.max(getLeastSessionMs(outlastPause(situation)), 2 * getTickMs(situation))
        : getLeastSessionMs(outlastPause(situation), brokerHeartbeat),
    needs: ['pause', 'acks', 'min-isr'],
    lowered: {
      gain: 'Replaces a dead broker sooner.',
      cost: 'a longer pause than yours, or a slow controller, can cause needless leader elections.',
    },
    raised: { gain: 'A pause causes no leader election.', cost: 'a dead broker is replaced later.' },
  },
  {
    id: 'replicaLag',
    find: setting('broker', 'replica.lag.time.max.ms', 30_000),
    least: (_, situation) =>
      outlastPause(situation) + setting('broker', 'replica.fetch.wait.max.ms', 500)(situation).current,
    needs: ['min-isr'],
    lowered: {
      gain: 'Writes with acks=all wait less for a slow follower.',
      cost: 'the ISR shrinks more often in bursts, and writes fail if it falls below min.insync.replicas.',
    },
    raised: { gain: 'A pause does not shrink the ISR.', cost: 'writes wait longer for a slow follower.' },
  },
  {
    id: 'groupHeartbeat',
    find: ofGroup('heartbeat.interval.ms', 3_000, 5_000),
    best: () => 500,
    // Teams usually set it to a third of the session timeout.
    isNeverKept: true,
    lowered: { gain: 'Consumers learn of a rebalance sooner.', cost: 'more requests to the coordinator.' },
  },
  {
    id: 'fetchWait',
    find: setting('consumer', 'fetch.max.wait.ms', 500),
    best: () => 500,
    lowered: { gain: 'Turns to a new leader sooner.', cost: 'more empty fetches from quiet topics.' },
  },
  backoff('producer'),
  backoff('consumer'),
  {
    id: 'producerRequest',
    find: findProducerRequestTimeout,
    least: (values, situation) =>
      Math.max(
        outlastPause(situation),
        getRecovery(situation).expiresRecords ? estimateFailoverMs(values, situation) + 1_000 : 0,
      ),
    best: (values, situation) => estimateFailoverMs(values, situation) / (situation.attempts ?? 1),
    canRepeat: true,
    needs: ['idempotence'],
    lowered: {
      gain: 'Gives up on a silent broker sooner.',
      cost: 'writes to a slow broker are retried.',
    },
    raised: longerRequests,
  },
  {
    id: 'consumerRequest',
    find: findConsumerRequest,
    least: (values, situation) =>
      Math.max(outlastPause(situation) + values.fetchWait, outlastJoin(values, situation)),
    best: (values, situation) =>
      (estimateFailoverMs(values, situation) + getFetchAgeMs(values, situation)) / (situation.attempts ?? 1),
    // A longer value would also let the brokers hold back records for longer.
    most: (_, situation) =>
      getLibrary(situation.library).inferFetchTimeout ? findConsumerRequest(situation).current : Infinity,
    canRepeat: true,
    lowered: { gain: 'Gives up on a silent broker sooner.', cost: slowFetchCost },
    findCost: (situation) =>
      getRecovery(situation).canTimeOutJoin
        ? `${slowFetchCost} If a rebalance waits longer for a slow member, the JoinGroup requests of the other members time out.`
        : undefined,
    raised: longerRequests,
  },
  connection('producer'),
  connection('consumer'),
  {
    id: 'brokerRequest',
    find: onlyIf(hasTransactions, setting('broker', 'request.timeout.ms', 30_000)),
    least: (_, situation) => outlastPause(situation),
    best: estimateFailoverMs,
    canRepeat: true,
    lowered: {
      gain: 'A transaction coordinator gives up on a silent broker sooner.',
      cost: 'other slow requests between the nodes time out sooner, too.',
    },
    raised: longerRequests,
  },
  connection('broker'),
  {
    id: 'metadataAge',
    find: onlyIf(
      (situation) => hasTransactions(situation) && situation.library === 'java',
      setting('producer', 'metadata.max.age.ms', 300_000),
    ),
    best: () => freshMetadataMs,
    canRepeat: true,
    lowered: { gain: 'Finds the new leaders while a transaction waits.', cost: 'more metadata requests.' },
  },
  {
    id: 'pollInterval',
    find: findPollInterval,
    isKeptIfRaised: () => true,
    lowered: {
      gain: 'A rebalance waits less.',
      cost: 'a slow handler loses its partitions, and its records are processed again.',
    },
  },
  {
    id: 'coordinatorQuery',
    find: onlyIf(
      ({ library }) => library === 'librdkafka',
      setting('consumer', 'coordinator.query.interval.ms', 600_000),
    ),
    best: () => 1_000,
    canRepeat: true,
    lowered: {
      gain: 'Finds the new group coordinator before the session expires.',
      cost: 'one small request from each consumer in this interval.',
    },
  },
  {
    id: 'groupSession',
    find: findSession,
    least: estimateLeastSessionMs,
    best: (values, situation) =>
      getRecovery(situation).canLoseMembership || situation.hasSingleBroker
        ? 0
        : estimateSafeSessionMs(values, situation),
    most: ({ consumerRequest }, situation) =>
      getRecovery(situation).isSessionBelowRequest && consumerRequest < findConsumerRequest(situation).current
        ? consumerRequest - joinMarginMs
        : Infinity,
    isKeptIfRaised: ({ isStaticMember = false }) => isStaticMember,
    lowered: {
      gain: 'Reassigns the partitions of a crashed consumer sooner.',
      cost: 'a longer silence, also the restart of a static member, causes a rebalance.',
    },
    findCost: ({ library }) =>
      library === 'kafkajs'
        ? 'a handler that takes longer must call heartbeat(), or it causes a rebalance.'
        : undefined,
    raised: {
      gain: 'The session outlasts a pause, and the failover of the group coordinator.',
      cost: 'the partitions of a crashed consumer wait longer.',
    },
  },
  {
    id: 'streamsCommit',
    find: onlyIf(
      ({ transactions }) => transactions === 'streams',
      (situation) => ({
        ...setting('producer', 'commit.interval.ms', 100)(situation),
        isForTransactions: true,
        isOfStreams: true,
      }),
    ),
    best: () => 500,
    lowered: {
      gain: 'Kafka Streams commits each transaction before it expires.',
      cost: 'more transactions, and more intermediate results from caches.',
    },
  },
  {
    id: 'transaction',
    find: onlyIf(mayHaveTransactions, findTransactionTimeout),
    least: (values, situation) =>
      Math.max(
        values.streamsCommit + estimateSlowestWriteMs(values, situation),
        outlastAsToday(values, situation),
      ),
    best: (values, situation) =>
      canHangInTransaction(situation) && !situation.letsTransactionsExpire
        ? estimateSafeTransactionMs(values, situation)
        : 0,
    isKeptIfRaised: () => true,
    risk: 'Kafka aborts a transaction that takes longer, and an application that commits at checkpoints, such as Flink, then loses data.',
    lowered: {
      gain: 'The open transaction of a crashed producer blocks read_committed consumers for less time.',
      cost: 'every transaction that takes longer is aborted, including the time that it waits for a failed broker.',
    },
    raised: {
      gain: 'A transaction outlasts a write that waits for a failed broker.',
      cost: 'the open transaction of a crashed producer blocks read_committed consumers for longer.',
    },
  },
  {
    id: 'transactionCleanup',
    find: onlyIf(
      mayHaveTransactions,
      setting('broker', 'transaction.abort.timed.out.transaction.cleanup.interval.ms', 10_000),
    ),
    best: () => 1_000,
    lowered: {
      gain: 'Aborts an expired transaction sooner.',
      cost: 'brokers scan their transactions more often.',
    },
  },
];
