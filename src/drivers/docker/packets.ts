/**
 * Loses or rejects packets of nodes. A small container joins the network of a node, and its only process
 * holds the rules (compose/fault-tools/node-host/nftables.go). The kernel removes them with the container,
 * even if that is cleaned up after a kill -9.
 */

import { randomBytes } from 'node:crypto';
import { sum } from 'd3-array';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../base/errors.ts';
import { allSettledOrThrow } from '../../base/promises.ts';
import type {
  Direction,
  DnsDamage,
  PacketSwitches,
  Resolver,
} from '../../model/cluster/abilities/network.ts';
import type { Link } from '../../model/cluster/topology.ts';
import { startContainer } from './container.ts';
import { hostProgram } from './links.ts';
import { followLog, readLog } from './logs.ts';

/** Rules for one network. */
export interface PacketRules {
  /** Names the network for `HoldRules`. */
  network: string;
  /** Such as `input lose=10 to-port=9092`. */
  rules: readonly string[];
}

interface PacketControl {
  /** @param find is called at each `on`, because a node that restarts can have another address */
  hold(links: readonly Link[], what: string, find: () => Promise<PacketRules[]>): PacketSwitches;
  /** What is wrong with links now, by name. */
  damaged(): Map<string, string>;
}

/** Rules that apply until they are released. */
export interface HeldRules {
  countLost(): Promise<number>;
  release(): Promise<unknown>;
}

/** @throws EnvironmentError if the rules do not apply */
export type HoldRules = (network: string, rules: readonly string[]) => Promise<HeldRules>;

export const rulePermissions: Docker.HostConfig = { CapDrop: ['ALL'], CapAdd: ['NET_ADMIN'] };

/** Long, because Docker is slow on a busy machine. */
const heldWithinMs = 15_000;

/**
 * A network is named by a container in it.
 * @param image has the host program
 */
export function holdRulesInContainers(
  docker: Docker,
  { id, image }: { id: string; image: string },
): HoldRules {
  return async (container, rules) => {
    const holder = await startContainer(docker, id, `packets-${randomBytes(4).toString('hex')}`, {
      Image: image,
      Entrypoint: [hostProgram],
      Cmd: ['packets', ...rules],
      HostConfig: { NetworkMode: `container:${container}`, ...rulePermissions },
    });
    const release = () => holder.remove({ force: true, v: true });
    const countLost = async () =>
      Number([...(await readLog(holder)).matchAll(/{"lost":(\d+)}/g)].at(-1)?.[1] ?? 0);
    let last = '';
    for await (const line of followLog(holder, AbortSignal.timeout(heldWithinMs))) {
      last = line;
      if (/^{"lost"/.test(line)) return { countLost, release };
    }
    await release();
    throw new EnvironmentError(`could not set up packet loss in the network of ${container}: ${last}`);
  };
}

export function controlPackets(holdRules: HoldRules): PacketControl {
  const active = new Map<object, { links: readonly Link[]; what: string }>();
  return {
    hold(links, what, find) {
      let holders: HeldRules[] = [];
      const damage = {};
      return {
        async on() {
          active.set(damage, { links, what });
          const started = (await find()).map(async ({ network, rules }) => {
            holders.push(await holdRules(network, rules));
          });
          await allSettledOrThrow(started);
        },
        async off() {
          await allSettledOrThrow(holders.map((each) => each.release()));
          holders = [];
          active.delete(damage);
        },
        async countLost() {
          const counts = await Promise.all(holders.map((each) => each.countLost()));
          return sum(counts);
        },
      };
    },
    damaged: () =>
      new Map([...active.values()].flatMap(({ links, what }) => links.map(({ name }) => [name, what]))),
  };
}

/**
 * The rules for a link, at one of its ends.
 * @param from the options that match its requests: `to-port=9092`, and `from=ADDRESS` if the port is not
 *   enough
 * @param end whether the rules stand where the requests arrive, or where they are sent
 */
export function rulesOfLink(
  verdict: string,
  requests: string,
  direction: Direction,
  end: 'arrive' | 'leave',
): string[] {
  const answers = requests.replaceAll(/\b(from|to)(-port)?=/g, (_, way: string, port = '') =>
    way === 'from' ? `to${port}=` : `from${port}=`,
  );
  const [ofRequests, ofAnswers] = end === 'arrive' ? ['input', 'output'] : ['output', 'input'];
  return [
    ...(direction === 'answers' ? [] : [`${ofRequests} ${verdict} ${requests}`]),
    ...(direction === 'requests' ? [] : [`${ofAnswers} ${verdict} ${answers}`]),
  ];
}

interface ResolverNetwork extends Omit<Resolver, 'damage'> {
  holdRules(rules: readonly string[]): Promise<HeldRules>;
}

/**
 * Breaks and tests the DNS lookups of one network with the host program
 * (compose/fault-tools/node-host/dns.go).
 */
export function controlResolver({ holdRules, ...network }: ResolverNetwork): Resolver {
  return {
    ...network,
    damage(damage) {
      let held: HeldRules | undefined;
      return {
        async on() {
          held = await holdRules([formatRule(damage)]);
        },
        async off() {
          await held?.release();
          held = undefined;
        },
      };
    },
  };
}

const formatRule = ({ lookups, delayMs }: DnsDamage): string =>
  ({ 'time-out': 'dns lose', fail: 'dns reject', slow: `dns delay=${delayMs}` })[lookups];
