/**
 * Single attempts at the leaders of partitions, each on a connection where no other request waits.
 *
 * A broker handles the requests of a connection one at a time. On a shared connection an attempt would wait
 * behind the one before, and the probe would measure its own queue.
 */

import type { Connection } from '@platformatic/kafka';
import pRetry from 'p-retry';
import { EnvironmentError } from '../../base/errors.ts';
import type { Access } from '../../model/cluster/access.ts';
import { hasTopicId } from '../../model/cluster/partitions.ts';
import { isSent, isThrottled } from '../../model/history/measures/outcomes.ts';
import { openAdminsInTurn } from './admins-in-turn.ts';
import { type Attempt, failed, overBudget, type SentRequest } from './attempt.ts';
import type { BudgetedConnection } from './budget/budgeted-connection.ts';
import { platformaticError } from './client-errors.ts';
import { ConnectionPool, type PoolOptions } from './connection-pool.ts';
import { platformatic } from './libraries.ts';
import type { Source } from './log-requests.ts';
import { mergeLeadership } from './merge-leadership.ts';
import { getThrottleMs, ThrottledError, throttled, trackThrottling } from './throttling.ts';

export interface LeaderOptions {
  access: Access;
  clientId: string;
  topic: string;
  /** After this time an attempt is given up, whether it waits for a connection or for an answer. */
  giveUpAfterMs: number;
  /**
   * For a cluster that others use: in an outage, it keeps few connections, and asks one broker at a time for
   * the leaders.
   */
  isGentle?: boolean;
  /** To each broker. The default is enough for all partitions of a probe. */
  maxConnections?: number;
}

/** `throttleMs` is the throttle time in the broker's response. */
type LeaderRequest = (connection: Connection, leader: Source) => Promise<Attempt & { throttleMs?: number }>;

export interface Leaders {
  /**
   * Connects to the leader of a partition for one attempt. An error becomes the result of the attempt. Like
   * the Java client, it looks up the leaders again then.
   */
  attempt(partition: number, request: LeaderRequest): Promise<Attempt>;
  close(): Promise<void>;
}

const defaultMaxConnections = 32;
/** Up to how many connections to a broker a probe may open spare ones. */
const spareLimits = { gentle: 5, ordinary: 24 };
/**
 * How long a connection stays open for an answer, also if the attempt was given up: as long as Kafka's
 * clients wait by default. A broker that is slow, or waits for its replicas, does answer. If each attempt
 * needed a new connection, the probe would slow it down further.
 */
const connectionTimeoutMs = 30_000;

/** Returns when the leader of every partition is known. @throws EnvironmentError if no broker answers */
export async function connectToLeaders(options: LeaderOptions): Promise<Leaders> {
  const { access, clientId, giveUpAfterMs, isGentle, maxConnections = defaultMaxConnections } = options;
  const leaders = await trackLeaders(options);
  const throttling = trackThrottling();
  const pools = new Map<string, ConnectionPool>();
  const poolOptions: PoolOptions = {
    access,
    clientId,
    maxConnections,
    requestTimeoutMs: isGentle ? 1.5 * giveUpAfterMs : Math.max(connectionTimeoutMs, giveUpAfterMs),
    spareUpTo: isGentle ? spareLimits.gentle : spareLimits.ordinary,
    isMuted: throttling.isMuted,
  };

  const sendOn = async (
    connection: BudgetedConnection,
    leader: Source,
    request: LeaderRequest,
  ): Promise<Attempt> => {
    try {
      const { throttleMs = 0, ...attempt } = await request(connection, leader);
      throttling.mute(leader, connection, throttleMs);
      return attempt;
    } catch (thrown) {
      throttling.mute(leader, connection, getThrottleMs(thrown));
      if (thrown instanceof ThrottledError) return throttled;
      const error = platformaticError(connection.failure ?? (thrown as Error));
      const answer = thrown instanceof platformatic.ResponseError && { answer: error.name };
      return failed(error, [{ server: leader.server, ...answer }]);
    }
  };

  const attemptAt = async (leader: Source, request: LeaderRequest): Promise<Attempt> => {
    const { server, partition } = leader;
    const claim = pools
      .getOrInsertComputed(server, () => new ConnectionPool(server, poolOptions))
      .claim(partition);
    const sent: SentRequest[] = [];
    const { promise: givenUp, resolve } = Promise.withResolvers<Attempt>();
    const timer = setTimeout(() => {
      resolve(claim.giveUp() ? failed({ name: 'CLIENT_TIMEOUT' }, sent) : overBudget);
      leaders.refresh();
    }, giveUpAfterMs);
    const answer = claim.connection.then(
      (connection) => {
        if (connection === undefined) return overBudget;
        sent.push({ server });
        return sendOn(connection, leader, request).finally(claim.release);
      },
      (error: Error) => failed(platformaticError(error), []),
    );
    return await Promise.race([givenUp, answer]).finally(() => clearTimeout(timer));
  };

  /** The partitions whose last result from a broker was an error. */
  const failing = new Set<number>();
  return {
    async attempt(partition, request) {
      // Skipped attempts never time out, so errors alone are too rare to find a new leader in time.
      if (failing.has(partition)) leaders.refresh();
      const leader = leaders.of(partition);
      const attempt =
        leader === undefined
          ? failed({ name: 'LEADER_NOT_AVAILABLE' }, [])
          : (throttling.holdBack(leader, failing.has(partition)) ?? (await attemptAt(leader, request)));
      if (attempt.outcome === 'ok' || isThrottled(attempt)) failing.delete(partition);
      else if (isSent(attempt)) failing.add(partition);
      if (failing.has(partition)) leaders.refresh();
      return attempt;
    },
    async close() {
      for (const pool of pools.values()) pool.close();
      await leaders.close();
    },
  };
}

/** How long a broker may take to report the leaders. */
const metadataTimeoutMs = 2_000;
/** On a busy machine, all brokers may be slow at first. */
const firstAnswerRetries = { retries: 10, minTimeout: 100, maxTimeout: 1_000 };
/** Attempts that fail in quick succession share one request. */
const refreshEveryMs = 50;

/** The leader of each partition. */
async function trackLeaders({ access, topic, clientId, isGentle }: LeaderOptions) {
  const admins = openAdminsInTurn(access, clientId, {
    requestTimeoutMs: metadataTimeoutMs,
    priority: 'urgent',
  });
  const findChanges = mergeLeadership();
  const leaders = new Map<number, { leader: number | null; topicId: string }>();
  /** A broker can come back at another address, and lead in the same epoch. */
  const servers = new Map<number | null, string>();
  let lastRefreshMs = -Infinity;

  const update = async () => {
    const answer = await admins.askNext(topic);
    if (answer === undefined) throw new Error('no broker returned the partition leaders');
    const { state } = answer;
    for (const { id, server } of state.brokers) servers.set(id, server);
    for (const { partition, leader } of findChanges(answer.server, state))
      leaders.set(partition, { leader, topicId: state.topicId });
    // During an upgrade, the topic can lose its id again. Every broker accepts its name.
    if (state.partitions.length > 0 && !hasTopicId(state.topicId))
      for (const each of leaders.values()) each.topicId = '';
  };

  await pRetry(() => Promise.any(access.bootstrapServers.map(update)), firstAnswerRetries).catch(
    async (cause) => {
      await admins.close();
      throw new EnvironmentError(`no broker returned the leaders of topic ${topic} in time`, { cause });
    },
  );
  return {
    of(partition: number): Source | undefined {
      const { leader = null, topicId = '' } = leaders.get(partition) ?? {};
      const server = servers.get(leader);
      return server === undefined ? undefined : { server, topic, topicId, partition };
    },
    refresh() {
      const nowMs = performance.now();
      if (nowMs - lastRefreshMs < refreshEveryMs) return;
      lastRefreshMs = nowMs;
      // A broker that does not answer is ignored.
      void Promise.allSettled(isGentle ? [update()] : access.bootstrapServers.map(update));
    },
    close() {
      // The last attempts fail after this, and must not open new connections.
      lastRefreshMs = Infinity;
      return admins.close();
    },
  };
}
