import { setTimeout as sleep } from 'node:timers/promises';
import type { Abilities } from '../../model/cluster/abilities/index.ts';
import { composeProject, type Link } from '../../model/cluster/topology.ts';
import { openRefusingPort, type RefusingPort } from './refusing-port.ts';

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
