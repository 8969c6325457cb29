import { setTimeout as sleep } from 'node:timers/promises';
import type { Abilities } from '../../model/cluster/abilities/index.ts';
import type { Switches } from '../../model/cluster/abilities/switches.ts';
import { composeProject, isProject, type Link } from '../../model/cluster/topology.ts';
import { type LocalPort, openLocalPort } from './local-port.ts';
import type { HeldRules, HoldRules } from './packets.ts';

export interface ServiceLinks {
  /** Opens or closes the ports of a link, as its proxy and its broker demand. Ignores other links. */
  update(name: string): Promise<void>;
  /** @returns a port of this process that leads to `port`, and that refuses whenever the link does */
  addLocalPort(name: string, port: number, signal: AbortSignal): Promise<number>;
  /** Names the container through which a Compose project reaches the brokers now. */
  setGateway(container: string): void;
  /** Leaves the SYNs of a service unanswered, as a machine does that is off. Ignores other links. */
  dropSyns(links: readonly Link[], holdRules: HoldRules): Switches;
  followBrokers(processes: Pick<Abilities['processes'], 'watch'>, signal: AbortSignal): void;
}

const pollMs = 100;

/**
 * Makes the links of a service refuse connections while they are cut or their broker is dead, and answer no
 * SYN while they lose all packets.
 */
export function controlServiceLinks(
  links: readonly Link[],
  callTap: (body: object) => Promise<unknown>,
): ServiceLinks {
  const localPorts = new Map<string, LocalPort>();
  /** The links whose SYNs are dropped, for each fault. */
  const silenced = new Set<readonly Link[]>();
  let gateway: string | undefined;
  /** The brokers that have not listened since their process ended. */
  const dead = new Set<string>();
  const updates = new Map<Link, Promise<void>>();
  const apply = async ({ name, source, destination: broker, port }: Link): Promise<void> => {
    const wasDead = dead.has(broker);
    const link = { name, broker, listen: `:${port}`, hasGateway: source === composeProject, wasDead };
    const { isRefusing } = (await callTap({ link })) as { isRefusing: boolean };
    const isSilent = silenced.values().some((some) => some.some((each) => each.name === name));
    await localPorts.get(name)?.setState(isSilent ? 'silent' : isRefusing ? 'refusing' : 'open');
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
      localPorts.set(name, await openLocalPort(port, signal));
      return localPorts.get(name)!.port;
    },
    setGateway(container) {
      gateway = container;
    },
    dropSyns(wanted, holdRules) {
      const own = links.filter((link) => wanted.some(({ name }) => name === link.name));
      const rules = own.flatMap(({ source, port }) =>
        isProject(source) ? `input lose=100 syn to-port=${port}` : [],
      );
      let held: HeldRules | undefined;
      return {
        async on() {
          silenced.add(own);
          if (gateway !== undefined && rules.length > 0) held = await holdRules(gateway, rules);
          await Promise.all(own.map(updateInTurn));
        },
        async off() {
          silenced.delete(own);
          await Promise.all([held?.release(), ...own.map(updateInTurn)]);
          held = undefined;
        },
      };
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
