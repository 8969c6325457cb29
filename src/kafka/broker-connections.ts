/**
 * Connections for single requests of Kafka's protocol. No workload uses them, so that observing the cluster
 * does not disturb the measurement.
 */
import { Connection, ResponseError } from '@platformatic/kafka';
import { type Access, getProtocol, splitAddress } from '../cluster/access.ts';
import { isOpen, stopReauthenticationOnClose, waitForReauthentication } from './reauthentication.ts';
import { platformaticSecurity } from './security.ts';

export type { Connection };

export interface BrokerConnections {
  /** Sends a request to one broker, by its address `host:port`. */
  send<T>(server: string, request: (connection: Connection) => Promise<T>): Promise<T>;
  /** Tries the brokers one after the other until one responds. */
  sendToAny<T>(request: (connection: Connection) => Promise<T>): Promise<T>;
  close(): Promise<void>;
}

/** On a busy machine, the first TLS handshake or login of a broker takes over a second. */
const securedConnectTimeoutMs = 5_000;
const connectTimeoutMs = 1_000;
/** Before Kafka 3.0, each group needs its own request. With the library's default of 5, thousands of groups take half a minute. */
const maxInflights = 50;

/** It is not connected yet. */
export function createConnection(access: Access, clientId: string, requestTimeoutMs: number): Connection {
  const isSecured = getProtocol(access) !== 'PLAINTEXT';
  const connection = new Connection(clientId, {
    connectTimeout: isSecured ? securedConnectTimeoutMs : connectTimeoutMs,
    requestTimeout: requestTimeoutMs,
    maxInflights,
    ...platformaticSecurity(access),
  });
  stopReauthenticationOnClose(connection);
  return connection;
}

export function brokerConnections(
  access: Access,
  options: { clientId: string; requestTimeoutMs?: number },
): BrokerConnections {
  const { clientId, requestTimeoutMs = 5_000 } = options;
  const { bootstrapServers: servers } = access;
  const open = new Map<string, Promise<Connection>>();
  let preferred = 0;

  const connectTo = async (server: string): Promise<Connection> => {
    const connection = createConnection(access, clientId, requestTimeoutMs);
    // An error event without a listener would end the process. The pending request is rejected anyway.
    connection.on('error', () => {});
    const { host, port } = splitAddress(server);
    await connection.connect(host, port);
    return connection;
  };

  /** Reconnects if the connection was closed since, as a broker does after it was frozen. */
  const connectionTo = async (server: string): Promise<Connection> => {
    const known = open.get(server);
    const connection = await known?.catch(() => undefined);
    if (connection !== undefined && isOpen(connection)) return connection;
    // Another request may have reconnected meanwhile.
    if (open.get(server) === known) open.set(server, connectTo(server));
    return await open.get(server)!;
  };

  const drop = async (server: string, connection?: Connection) => {
    const current = open.get(server);
    const dropped = await current?.catch(() => undefined);
    if (connection !== undefined && connection !== dropped) return;
    if (open.get(server) === current) open.delete(server);
    await dropped?.close().catch(() => {});
  };

  const send = async <T>(server: string, request: (connection: Connection) => Promise<T>): Promise<T> => {
    const connection = await connectionTo(server);
    try {
      await waitForReauthentication(connection);
      return await request(connection);
    } catch (error) {
      // After an error response from Kafka the connection is still good.
      if (!(error instanceof ResponseError)) await drop(server, connection);
      throw error;
    }
  };

  return {
    send,
    async sendToAny(request) {
      let lastError: unknown;
      for (let attempt = 0; attempt < servers.length; attempt++) {
        try {
          return await send(servers[preferred]!, request);
        } catch (error) {
          if (error instanceof ResponseError) throw error;
          lastError = error;
          preferred = (preferred + 1) % servers.length;
        }
      }
      throw lastError;
    },
    async close() {
      await Promise.all([...open.keys()].map((server) => drop(server)));
    },
  };
}
