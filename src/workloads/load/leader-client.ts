/** A client of the load generator: a connection of its own to the leader of one partition. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Access } from '../../cluster/access.ts';
import { openAdmin, type TopicState } from '../../kafka/admin.ts';
import { brokerConnections, type Connection } from '../../kafka/broker-connections.ts';
import { platformaticError } from '../../kafka/client-errors.ts';
import { findServer, type Source } from '../../kafka/log-requests.ts';

/** The defaults of `request.timeout.ms` and `retry.backoff.ms` in the Java client. */
export const requestTimeoutMs = 30_000;
const backoffMs = 100;
const metadataTimeoutMs = 2_000;

/** Sends a request to the leader, again and again until it succeeds. */
export type SendToLeader = <T>(request: (connection: Connection, source: Source) => Promise<T>) => Promise<T>;

/** @returns a function that creates a client. All of them share the metadata. */
export function shareMetadata(
  access: Access,
  topic: string,
): (partition: number, onError: (name: string) => void) => SendToLeader {
  const clientId = 'kafka-chaos-load';
  const admin = openAdmin(access, clientId, { requestTimeoutMs: metadataTimeoutMs });
  let state: TopicState | undefined;
  let refreshing: Promise<void> | undefined;
  const refresh = async () => {
    if (state !== undefined) await sleep(backoffMs);
    state = await admin.topicState(topic).catch(() => sleep(backoffMs, state));
    refreshing = undefined;
  };
  return (partition, onError) => {
    const connections = brokerConnections(access, { clientId, requestTimeoutMs });
    return async (request) => {
      for (;;) {
        const server = state && findServer(state, state.partitions[partition]?.leader ?? null);
        try {
          if (server !== undefined) {
            const source = { server, topic, topicId: state!.topicId, partition };
            return await connections.send(server, (connection) => request(connection, source));
          }
        } catch (error) {
          onError(platformaticError(error as Error).name);
        }
        refreshing ??= refresh();
        await refreshing;
      }
    };
  };
}
