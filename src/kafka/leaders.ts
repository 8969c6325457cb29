/**
 * Single attempts at the leaders of partitions, each on a connection where no other request waits.
 *
 * A broker handles the requests of a connection one at a time. On a shared connection an attempt would wait behind the
 * one before, and the probe would measure its own queue.
 */
import { type Connection, ResponseError } from '@platformatic/kafka';
import pRetry from 'p-retry';
import { type Access, splitAddress } from '../cluster/access.ts';
import { isThrottled } from '../history/measures/outcomes.ts';
import { openAdminsInTurn } from './admins-in-turn.ts';
import { assumeOffer, fetchOffer, type Offer } from './apis.ts';
import { type Attempt, failed, type SentRequest } from './attempt.ts';
import { createConnection } from './broker-connections.ts';
import { platformaticError } from './client-errors.ts';
import type { Source } from './log-requests.ts';
import { mergeLeadership } from './merge-leadership.ts';
import { isOpen } from './reauthentication.ts';
import { getThrottleMs, ThrottledError, throttled, trackThrottling } from './throttling.ts';
import { hasTopicId } from './topic-ids.ts';

export interface LeaderOptions {
  access: Access;
  clientId: string;
  topic: string;
  /** After this time an attempt is given up, whether it waits for a connection or for an answer. */
  giveUpAfterMs: number;
  /** For a cluster that others use: in an outage, it keeps few connections, and asks one broker at a time for the leaders. */
  isGentle?: boolean;
}

/** `throttleMs` is the throttle time in the broker's response. */
type LeaderRequest = (connection: Connection, leader: Source) => Promise<Attempt & { throttleMs?: number }>;

export interface Leaders {
  /**
   * Connects to the leader of a partition for one attempt. An error becomes the result of the attempt. Like the Java client, it
   * looks up the leaders again then.
   */
  attempt(partition: number, request: LeaderRequest): Promise<Attempt>;
  close(): Promise<void>;
}

/** Idle connections to a broker that are kept for the next attempts. */
const keptConnections = 16;
/**
 * How long a connection stays open for an answer, also if the attempt was given up: as long as Kafka's clients wait by default. A broker
 * that is slow, or waits for its replicas, does answer. If each attempt needed a new connection, the probe would slow it down further.
 */
const connectionTimeoutMs = 30_000;

/** Returns when the leader of every partition is known. @throws Error if no broker answers */
export async function connectToLeaders(options: LeaderOptions): Promise<Leaders> {
  const { access, clientId, giveUpAfterMs, isGentle } = options;
  const leaders = await leaderTable(options);
  const keepOpenMs = isGentle ? 1.5 * giveUpAfterMs : Math.max(connectionTimeoutMs, giveUpAfterMs);
  const throttling = trackThrottling();
  const connections = connectionPool(access, clientId, keepOpenMs, throttling.isMuted);

  const attemptAt = async (leader: Source, request: LeaderRequest): Promise<Attempt> => {
    const { server } = leader;
    const sent: SentRequest[] = [];
    let isGivenUp = false;
    const { promise: givenUp, resolve } = Promise.withResolvers<Attempt>();
    const timer = setTimeout(() => {
      isGivenUp = true;
      resolve(failed({ name: 'CLIENT_TIMEOUT' }, sent));
    }, giveUpAfterMs);
    const answer = async (): Promise<Attempt> => {
      let connection: Connection;
      try {
        connection = await connections.take(server);
      } catch (error) {
        return failed(platformaticError(error as Error), []);
      }
      try {
        // It counts as not sent.
        if (isGivenUp) return await givenUp;
        sent.push({ server });
        const { throttleMs = 0, ...attempt } = await request(connection, leader);
        throttling.mute(leader, connection, throttleMs);
        return attempt;
      } catch (thrown) {
        throttling.mute(leader, connection, getThrottleMs(thrown));
        if (thrown instanceof ThrottledError) return throttled;
        const error = platformaticError(connections.errorOf(connection) ?? (thrown as Error));
        return failed(error, [{ server, ...(thrown instanceof ResponseError && { answer: error.name }) }]);
      } finally {
        connections.giveBack(server, connection);
      }
    };
    try {
      return await Promise.race([answer(), givenUp]);
    } finally {
      clearTimeout(timer);
    }
  };

  return {
    async attempt(partition, request) {
      const leader = leaders.of(partition);
      const attempt =
        leader === undefined
          ? failed({ name: 'LEADER_NOT_AVAILABLE' }, [])
          : (throttling.holdBack(leader) ?? (await attemptAt(leader, request)));
      throttling.add(partition, attempt);
      if (attempt.outcome !== 'ok' && !isThrottled(attempt)) leaders.refresh();
      return attempt;
    },
    async close() {
      await Promise.all([leaders.close(), connections.close()]);
    },
  };
}

/** Connections by broker; each is used by one attempt at a time. */
function connectionPool(
  access: Access,
  clientId: string,
  requestTimeoutMs: number,
  isMuted: (connection: Connection) => boolean,
) {
  const open = new Set<Connection>();
  const idle = new Map<string, Connection[]>();
  /** The network's error is an event. The request only fails because the connection is closed. */
  const errors = new WeakMap<Connection, Error>();
  /** By broker, what it has offered on each connection that is still open. */
  const offers = new Map<string, Map<Connection, Offer>>();
  /**
   * A slow or frozen broker makes the probe open many connections. If each began with ApiVersions, attempts would take twice as long as
   * those of a client that keeps its connection. While one connection is open, the broker cannot have restarted.
   */
  const learnOffer = async (server: string, connection: Connection) => {
    const known = offers.get(server) ?? new Map<Connection, Offer>();
    offers.set(server, known);
    for (const other of known.keys()) if (!isOpen(other)) known.delete(other);
    const [offer] = known.values();
    if (offer !== undefined) assumeOffer(connection, offer);
    known.set(connection, await fetchOffer(connection));
  };
  const connect = async (server: string) => {
    const connection = createConnection(access, clientId, requestTimeoutMs);
    connection.on('error', (error) => errors.set(connection, error));
    connection.on('close', () => open.delete(connection));
    open.add(connection);
    const { host, port } = splitAddress(server);
    await connection.connect(host, port);
    await learnOffer(server, connection).catch((error: Error) => {
      throw errors.get(connection) ?? error;
    });
    return connection;
  };
  return {
    async take(server: string): Promise<Connection> {
      const known = (idle.get(server) ?? []).filter(isOpen);
      const usable = known.findLast((each) => !isMuted(each));
      idle.set(
        server,
        known.filter((each) => each !== usable),
      );
      return usable ?? (await connect(server));
    },
    errorOf: (connection: Connection) => errors.get(connection),
    giveBack(server: string, connection: Connection) {
      const known = idle.get(server) ?? [];
      idle.set(server, known);
      if (isOpen(connection)) known.push(connection);
      else connection.close().catch(() => {});
      // The oldest one goes, because the probe stops waiting for a quota when the muted connection closes.
      if (known.length > keptConnections)
        known
          .shift()!
          .close()
          .catch(() => {});
    },
    async close() {
      await Promise.all([...open].map((connection) => connection.close().catch(() => {})));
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
async function leaderTable({ access, topic, clientId, isGentle }: LeaderOptions) {
  const admins = openAdminsInTurn(access, clientId, { requestTimeoutMs: metadataTimeoutMs });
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

  await pRetry(() => Promise.any(access.bootstrapServers.map(update)), firstAnswerRetries);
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
    close: admins.close,
  };
}
