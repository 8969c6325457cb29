/**
 * Connections for single requests of Kafka's protocol. No workload uses them, so that observing the cluster
 * does not disturb the measurement.
 */

import type { Connection } from '@platformatic/kafka';
import type { Access } from '../../model/cluster/access.ts';
import type { Priority } from './budget/broker-budget.ts';
import { BudgetedConnection } from './budget/budgeted-connection.ts';
import { platformatic } from './libraries.ts';
import { isOpen, waitForReauthentication } from './reauthentication.ts';

export type { Connection };

export interface BrokerConnections {
  /** Sends a request to one broker, by its address `host:port`. */
  send<T>(server: string, request: (connection: Connection) => Promise<T>): Promise<T>;
  /** Tries the brokers one after the other until one responds. */
  sendToAny<T>(request: (connection: Connection) => Promise<T>): Promise<T>;
  close(): Promise<void>;
}

export function brokerConnections(
  access: Access,
  options: { clientId: string; requestTimeoutMs?: number; priority?: Priority },
): BrokerConnections {
  const { bootstrapServers: servers } = access;
  const connections = new Map<string, BudgetedConnection>();
  const opening = new Map<Connection | undefined, Promise<BudgetedConnection>>();
  let preferred = 0;
  let closings = 0;

  /** Reconnects if the connection was closed since, as a broker does after it was frozen. */
  const connectTo = async (server: string): Promise<BudgetedConnection> => {
    const known = connections.get(server);
    if (known !== undefined && isOpen(known)) return known;
    if (opening.has(known)) return await opening.get(known)!;
    const connection = new BudgetedConnection(server, { access, requestTimeoutMs: 5_000, ...options });
    const opened = connection.open().finally(() => opening.delete(connection));
    connections.set(server, connection);
    opening.set(connection, opened);
    return await opened;
  };

  const send = async <T>(server: string, request: (connection: Connection) => Promise<T>): Promise<T> => {
    const connection = await connectTo(server);
    try {
      await waitForReauthentication(connection);
      return await request(connection);
    } catch (error) {
      // After an error response from Kafka the connection is still good. After a timeout, it closes itself if
      // necessary.
      if (!(error instanceof platformatic.ResponseError || error instanceof platformatic.TimeoutError))
        connection.destroy();
      throw error;
    }
  };

  return {
    send,
    async sendToAny(request) {
      const closingsBefore = closings;
      let lastError: unknown;
      for (let attempt = 0; attempt < servers.length; attempt++) {
        try {
          return await send(servers[preferred]!, request);
        } catch (error) {
          // A request that `close` has ended must not open the next connection.
          if (error instanceof platformatic.ResponseError || closings > closingsBefore) throw error;
          lastError = error;
          preferred = (preferred + 1) % servers.length;
        }
      }
      throw lastError;
    },
    async close() {
      closings++;
      for (const connection of connections.values()) connection.destroy();
      connections.clear();
    },
  };
}
