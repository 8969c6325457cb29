/** The failures whose outages depend on timeouts, and the experiments that cause them. */

import { getSurvivedPauseMs } from '../../model/cluster/failover.ts';
import { isOtherService } from '../../model/cluster/provider.ts';
import { hasRole } from '../../model/cluster/team-client.ts';
import type { Party } from '../extensions/feature.ts';
import {
  type Estimate,
  estimateAbortMs,
  estimateCrashMs,
  estimateHangMs,
  estimateServiceHangMs,
  estimateSlowFollowerMs,
  estimateTakeoverMs,
  estimateTransactionHangMs,
  estimateZoneLossMs,
  type TimeoutId,
} from './estimates.ts';
import {
  canHangInTransaction,
  findPollInterval,
  getRecovery,
  isService,
  mayHaveTransactions,
  type Situation,
} from './situation.ts';

export type FailureId =
  | 'broker-crash'
  | 'broker-hang'
  | 'slow-follower'
  | 'consumer-crash'
  | 'zone-loss'
  | 'service-hang'
  | 'transaction-hang'
  | 'transaction-crash'
  | 'slow-handler';

export interface Failure {
  id: FailureId;
  /** Completes the sentence "The outage is longest if …". */
  title: string;
  /** Those that test the advice. The suite `timeout-advice` has all that need no zones. */
  experiments: readonly string[];
  /** Those of the suite `essentials`. */
  essentials: readonly string[];
  /** The essential that causes the failure for the client libraries, if the others hit only a service. */
  ofClients?: string;
  applies?(situation: Situation): boolean;
  estimate: Estimate;
  /** A timeout that has to expire before the outage can end. session-wait.ts has the broker's session. */
  certainWait?: Estimate;
  /** What clients wait for, and the timeout that decides most of it. */
  cause: { text: string; timeout: TimeoutId };
  /** Why the outage cannot be shorter than with the best timeouts. */
  limit: string;
  /** Why no timeout limits the outage, for the libraries to which that applies. */
  unlimited?: Partial<Record<Situation['library'], string>>;
  /** The brokers stay healthy. */
  isOfConsumer?: true;
  /** A plain producer or consumer does not have this outage. */
  isOfService?: true;
}

export const brokerCrash: Failure = {
  id: 'broker-crash',
  title: 'a broker crashes',
  experiments: ['broker-crashes', 'coordinator-crashes'],
  essentials: ['broker-crashes', 'coordinator-crashes', 'controller-broker-crashes', 'disk-is-full'],
  estimate: estimateCrashMs,
  cause: { text: 'waiting for the session of the failed broker to expire', timeout: 'brokerSession' },
  limit: 'Kafka must wait longer than a pause before it replaces the broker',
};

export const brokerHang: Failure = {
  id: 'broker-hang',
  title: 'a broker hangs or is cut off',
  experiments: ['broker-hangs', 'broker-is-cut-off'],
  essentials: ['broker-hangs', 'broker-is-cut-off'],
  estimate: estimateHangMs,
  // A client that the team does not have has a timeout of 0.
  certainWait: ({ producerRequest, consumerRequest }) =>
    Math.min(producerRequest || Infinity, consumerRequest || Infinity),
  cause: { text: 'waiting for a broker that did not respond', timeout: 'producerRequest' },
  limit: `${brokerCrash.limit}, and clients must then time out and reconnect`,
  unlimited: { kafkajs: 'after a request has timed out, kafkajs sends it to the same broker again' },
};

export const slowFollower: Failure = {
  id: 'slow-follower',
  title: 'a follower is slow',
  experiments: ['follower-falls-behind'],
  essentials: ['follower-falls-behind'],
  // Another product than Apache Kafka may have no ISR.
  applies: ({ provider }) => !isOtherService(provider),
  estimate: estimateSlowFollowerMs,
  certainWait: ({ replicaLag }) => replicaLag,
  cause: { text: 'waiting for a follower to leave the ISR', timeout: 'replicaLag' },
  limit: 'the leader must wait longer than a pause before it removes the follower from the ISR',
};

const anyConsumerCrash: Failure = {
  id: 'consumer-crash',
  title: 'a consumer crashes',
  experiments: ['consumer-crashes'],
  essentials: ['service-crashes'],
  applies: (situation) => hasRole(situation, 'consumer'),
  estimate: estimateTakeoverMs,
  certainWait: ({ groupSession, groupHeartbeat }) => getSurvivedPauseMs(groupSession, groupHeartbeat),
  cause: { text: 'waiting for the session of the failed consumer to expire', timeout: 'groupSession' },
  limit: "the consumer's session must outlast a pause, and the failover of its group coordinator",
  isOfConsumer: true,
};

export const consumerCrash: Failure = { ...anyConsumerCrash, ofClients: 'client-crashes' };

export const failures: readonly Failure[] = [
  brokerCrash,
  {
    ...brokerCrash,
    id: 'zone-loss',
    title: 'a zone is lost',
    experiments: ['zone-is-lost'],
    essentials: ['zone-is-lost'],
    applies: ({ hasZones = false }) => hasZones,
    estimate: estimateZoneLossMs,
    limit: `the quorum may need a new leader, and then ${brokerCrash.limit}`,
  },
  brokerHang,
  {
    ...brokerHang,
    id: 'service-hang',
    title: 'your service waits for a broker twice',
    applies: (situation) => isService(situation) && !getRecovery(situation).furtherWaits,
    estimate: estimateServiceHangMs,
    limit: 'a write and a commit can each wait for the same silent broker',
    isOfService: true,
  },
  {
    ...brokerHang,
    id: 'transaction-hang',
    title: 'a broker hangs in a transaction',
    applies: canHangInTransaction,
    estimate: estimateTransactionHangMs,
    limit: 'the transaction coordinator and the producer can each wait for the same silent broker',
    isOfService: true,
  },
  slowFollower,
  consumerCrash,
  {
    ...anyConsumerCrash,
    id: 'transaction-crash',
    title: 'a consumer crashes in a transaction',
    experiments: ['consumer-crashes-in-transaction'],
    applies: mayHaveTransactions,
    estimate: estimateAbortMs,
    cause: { text: 'waiting for an open transaction to be aborted', timeout: 'transaction' },
    limit: 'a transaction must outlast a pause, and its waits for a failed broker',
    isOfService: true,
  },
  {
    ...anyConsumerCrash,
    id: 'slow-handler',
    title: 'a rebalance waits for a slow handler',
    experiments: [],
    applies: (situation) => findPollInterval(situation) !== undefined,
    estimate: (values, situation) => estimateTakeoverMs(values, situation) + values.pollInterval,
    cause: { text: 'waiting for a slow handler', timeout: 'pollInterval' },
    limit: 'the partitions of a crashed consumer move only after all other members have polled again',
    isOfService: true,
  },
];

/** The experiments of the night in which the party suffers the failure. */
export const listEssentials = ({ essentials, ofClients }: Failure, party: Party): readonly string[] =>
  party === 'clients' && ofClients !== undefined ? [ofClients] : essentials;

export const isHang = ({ cause }: Failure): boolean => cause === brokerHang.cause;

export const getFailure = (id: FailureId): Failure => failures.find((each) => each.id === id)!;

export const listFailures = (situation: Situation): Failure[] =>
  failures.filter(
    ({ applies, isOfConsumer }) =>
      (isOfConsumer || !situation.hasSingleBroker) && (applies?.(situation) ?? true),
  );

export const listLimitedFailures = (situation: Situation): Failure[] =>
  listFailures(situation).filter((failure) => !isUnlimited(failure, situation));

export const isUnlimited = ({ id, unlimited }: Failure, situation: Situation): boolean =>
  id === 'zone-loss'
    ? situation.zoneWeakness !== undefined
    : unlimited?.[situation.library] !== undefined && !getRecovery(situation).furtherWaits;
