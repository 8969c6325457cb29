/**
 * A port that Docker publishes accepts every connection, even if nothing listens behind it. Client libraries
 * handle that differently from a refusal, so a service on this machine gets ports that can really be closed.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import pRetry from 'p-retry';

const host = '127.0.0.1';
/** Another connection of this machine can have taken the port for a moment. */
const listenRetries = { retries: 50, minTimeout: 200, factor: 1 };

export interface RefusingPort {
  port: number;
  /** Open connections are not affected. Calls must not overlap. */
  setRefusing(isRefusing: boolean): Promise<void>;
}

/** Forwards connections to another port of 127.0.0.1, until `signal` aborts. */
export async function openRefusingPort(target: number, signal: AbortSignal): Promise<RefusingPort> {
  const server = createServer({ noDelay: true }, (client) => forward(client, target)).unref();
  const listen = (port: number): Promise<unknown> => once(server.listen({ host, port }), 'listening');
  await listen(0);
  signal.addEventListener('abort', () => server.close());
  const { port } = server.address() as AddressInfo;
  return {
    port,
    async setRefusing(isRefusing) {
      if (isRefusing) server.close();
      else if (!server.listening) await pRetry(() => listen(port), { ...listenRetries, signal });
    },
  };
}

function forward(client: Socket, port: number): void {
  const proxy = connect({ host, port, noDelay: true });
  pipeline(client, proxy, () => {});
  pipeline(proxy, client, () => {});
}
