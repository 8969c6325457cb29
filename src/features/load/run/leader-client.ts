import { setTimeout as sleep } from 'node:timers/promises';
import { openAdmin, type TopicState } from '../../../kafka/requests/admin.ts';
import {
  type BrokerConnections,
  brokerConnections,
  type Connection,
} from '../../../kafka/requests/broker-connections.ts';
import { platformaticError } from '../../../kafka/requests/client-errors.ts';
import { findServer, type Source } from '../../../kafka/requests/log-requests.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { LoadTask } from './messages.ts';

/** The defaults of `request.timeout.ms` and `retry.backoff.ms` in the Java client. */
export const defaultTimeoutMs = 30_000;
const backoffMs = 100;
const metadataTimeoutMs = 2_000;

/** Sends a request to the leader, again and again until it succeeds. */
export type SendToLeader = <T>(request: (connection: Connection, source: Source) => Promise<T>) => Promise<T>;

type Role = 'producer' | 'consumer';

/**
 * How many connections all generators together may have to a broker. Further clients share them. Producers
 * never share with consumers, whose requests wait for records.
 */
const maxConnections: Record<Role, number> = { producer: 32, consumer: 64 };

/** This generator's share of the connections. */
export const countConnections = ({ ownPartitions, partitions }: LoadTask, role: Role): number =>
  Math.max(1, Math.floor((maxConnections[role] * ownPartitions.length) / partitions));

/** @returns a function that creates a client. All of them share the metadata. */
export function shareMetadata(
  access: Access,
  task: LoadTask,
): (role: Role, partition: number, onError: (name: string) => void) => SendToLeader {
  const { topic } = task;
  const clientId = 'kafka-chaos-load';
  const admin = openAdmin(access, clientId, { requestTimeoutMs: metadataTimeoutMs });
  let state: TopicState | undefined;
  let refreshing: Promise<void> | undefined;
  const refresh = async () => {
    if (state !== undefined) await sleep(backoffMs);
    state = await admin.topicState(topic).catch(() => sleep(backoffMs, state));
    refreshing = undefined;
  };
  const clients: Record<Role, BrokerConnections[]> = { producer: [], consumer: [] };
  return (role, partition, onError) => {
    const requestTimeoutMs = task.requestTimeoutsMs?.[role] ?? defaultTimeoutMs;
    const connections =
      clients[role].at(-countConnections(task, role)) ??
      brokerConnections(access, { clientId, requestTimeoutMs, priority: 'urgent' });
    clients[role].push(connections);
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
