/** Starts a Toxiproxy whose ports are on 127.0.0.1 of this machine, wherever the engine is. */
import { once } from 'node:events';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import type Docker from 'dockerode';
import pRetry from 'p-retry';
import { Toxiproxy } from 'toxiproxy-node-client';
import { EnvironmentError } from '../../base/errors.ts';
import type { Relay } from '../../model/cluster/abilities/surroundings.ts';
import { apiPort, tapPort, toxiproxyCommand } from './links.ts';
import { inspectRunning, startWithPorts } from './published-ports.ts';
import { startRelay } from './relay/relay.ts';

export interface ToxiproxyServer {
  container: Docker.Container;
  api: Toxiproxy;
  /** The port on 127.0.0.1 for a published port of the container. */
  publishedPort(port: number): number;
  /** Toxiproxy's address in Docker's default network, where the links of clients begin. */
  clientsAddress: string;
  /** Undefined if this machine reaches the published ports directly. */
  relay: Relay | undefined;
}

const startRetries = { retries: 50, minTimeout: 20, factor: 1.2, maxTimeout: 500 };
/** Virtual machines need a moment to forward a published port to their host. */
const forwardedWithinMs = process.platform === 'linux' ? 3_000 : 10_000;

/** @param ports are published in addition to the API */
export function startToxiproxy(
  docker: Docker,
  cluster: string,
  image: string,
  ports: readonly number[] = [],
): Promise<ToxiproxyServer> {
  // Another program can take a port on this machine before the relay does. The next container has others.
  return pRetry(() => tryStart(docker, cluster, image, [apiPort, ...ports]), {
    retries: 8,
    minTimeout: 0,
    shouldRetry: ({ error }) => (error.cause as NodeJS.ErrnoException | undefined)?.code === 'EADDRINUSE',
  });
}

async function tryStart(
  docker: Docker,
  cluster: string,
  image: string,
  ports: readonly number[],
): Promise<ToxiproxyServer> {
  const Cmd = [...toxiproxyCommand, ...(ports.includes(tapPort) ? [`-tap-port=${tapPort}`] : [])];
  const { container, publishedPort, address } = await startWithPorts(
    docker,
    cluster,
    'toxiproxy',
    { Image: image, Cmd },
    ports,
  );
  const api = new Toxiproxy(`http://127.0.0.1:${publishedPort(apiPort)}`);

  let relay: Relay | undefined;
  if (isOnOtherHost(docker) || !(await isForwarded(publishedPort(apiPort)))) {
    // Its ports are free again, so a relay on the engine's machine would connect to itself without end.
    await inspectRunning(container);
    relay = await startRelay(docker, { cluster, image, ports: ports.map(publishedPort) }).catch(
      async (error) => {
        await container.remove({ force: true });
        throw error;
      },
    );
  }
  await pRetry(() => api.getVersion(), startRetries).catch((cause) => {
    throw new EnvironmentError(
      `cannot reach Toxiproxy at ${api.host}, where the engine published its port; check the firewall of the engine's machine`,
      { cause },
    );
  });
  return { container, api, publishedPort, clientsAddress: address, relay };
}

/** Then a local port with the same number belongs to another program. */
function isOnOtherHost({ modem }: Docker): boolean {
  const { host } = modem as { host?: string };
  return host !== undefined && !['localhost', '127.0.0.1', '[::1]'].includes(host);
}

/** A local engine accepts connections even before Toxiproxy listens, and then closes them. */
async function isForwarded(port: number): Promise<boolean> {
  const ask = async () => {
    const signal = AbortSignal.timeout(forwardedWithinMs);
    const request = get({ host: '127.0.0.1', port, path: '/proxies', agent: false, signal });
    const [response] = await once(request, 'response');
    // Only a new Toxiproxy has no proxies.
    return (await text(response)).trim() === '{}';
  };
  return await pRetry(ask, { ...startRetries, maxRetryTime: forwardedWithinMs }).catch(
    ({ code = '' }: NodeJS.ErrnoException) => ['ECONNRESET', 'EPIPE', 'ABORT_ERR'].includes(code),
  );
}
