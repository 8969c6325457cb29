import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import pRetry from 'p-retry';
import type { Abilities } from '../../model/cluster/abilities/index.ts';
import { composeProject, type Link } from '../../model/cluster/topology.ts';

export interface ServiceLinks {
  /** Opens or closes the ports of a link, as its proxy and its broker demand. Ignores other links. */
  update(name: string): Promise<void>;
  /** @returns a port of this process that leads to `port`, and that refuses whenever the link does */
  addLocalPort(name: string, port: number, signal: AbortSignal): Promise<number>;
  followBrokers(processes: Pick<Abilities['processes'], 'watch'>, signal: AbortSignal): void;
}

const pollMs = 100;

/** Makes the links of a service refuse connections while they are cut, or while their broker is dead. */
export function controlServiceLinks(
  links: readonly Link[],
  callTap: (body: object) => Promise<unknown>,
): ServiceLinks {
  const localPorts = new Map<string, RefusingPort>();
  /** The brokers that have not listened since their process ended. */
  const dead = new Set<string>();
  const updates = new Map<Link, Promise<void>>();
  const apply = async ({ name, source, destination: broker, port }: Link): Promise<void> => {
    const wasDead = dead.has(broker);
    const link = { name, broker, listen: `:${port}`, hasGateway: source === composeProject, wasDead };
    const { isRefusing } = (await callTap({ link })) as { isRefusing: boolean };
    await localPorts.get(name)?.setRefusing(isRefusing);
    if (wasDead && !isRefusing) dead.delete(broker);
  };
  const updateInTurn = (link: Link): Promise<void> => {
    const update = Promise.allSettled([updates.get(link)]).then(() => apply(link));
    updates.set(link, update);
    return update;
  };
  const refuseUntilBack = async (link: Link, signal: AbortSignal): Promise<void> => {
    dead.add(link.destination);
    while (dead.has(link.destination) && !signal.aborted) {
      // The observers of the run report a proxy or an engine that fails.
      await updateInTurn(link).catch(() => {});
      await sleep(pollMs, undefined, { ref: false });
    }
  };
  return {
    async update(name) {
      await Promise.all(links.filter((link) => link.name === name).map(updateInTurn));
    },
    async addLocalPort(name, port, signal) {
      localPorts.set(name, await openRefusingPort(port, signal));
      return localPorts.get(name)!.port;
    },
    followBrokers(processes, signal) {
      const following = processes.watch(({ node, running }) => {
        const link = links.find(({ destination }) => destination === node);
        if (link !== undefined && !running && !dead.has(node)) void refuseUntilBack(link, signal);
      }, signal);
      following.catch(() => {});
    },
  };
}

/**
 * A port that Docker publishes accepts every connection, even if nothing listens behind it. Client libraries
 * handle that differently from a refusal, so a service on this machine gets ports that can really be closed.
 */

const host = '127.0.0.1';
/** Another connection of this machine can have taken the port for a moment. */
const listenRetries = { retries: 50, minTimeout: 200, factor: 1 };

export interface RefusingPort {
  port: number;
  /** Open connections are not affected. Calls must not overlap. */
  setRefusing(isRefusing: boolean): Promise<void>;
}

/** Forwards connections to another port of 127.0.0.1, until `signal` aborts. */
async function openRefusingPort(target: number, signal: AbortSignal): Promise<RefusingPort> {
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
