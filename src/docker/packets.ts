/**
 * Loses or rejects packets of nodes. A small container joins the network of a node, and its only process holds the rules
 * (compose/fault-tools/node-host/nftables.go). The kernel removes them with the container, even if that is cleaned up after a kill -9.
 */
import { randomBytes } from 'node:crypto';
import type Docker from 'dockerode';
import { EnvironmentError } from '../base/errors.ts';
import { allSettledOrThrow } from '../base/promises.ts';
import type { Direction, PacketSwitches } from '../cluster/abilities.ts';
import type { Link } from '../cluster/topology.ts';
import { startContainer } from './container.ts';
import { hostProgram } from './links.ts';
import { followLog, readLog } from './logs.ts';

/** Rules for one network. */
export interface PacketRules {
  /** A container in that network, by id or name. */
  container: string;
  /** Such as `input lose=10 to-port=9092`. */
  rules: readonly string[];
}

interface PacketControl {
  /** @param find is called at each `on`, because a node that restarts can have another address */
  hold(links: readonly Link[], what: string, find: () => Promise<PacketRules[]>): PacketSwitches;
  /** What is wrong with links now, by name. */
  damaged(): Map<string, string>;
}

/** Long, because Docker is slow on a busy machine. */
const heldWithinMs = 15_000;

/** @param image has the host program */
export function controlPackets(docker: Docker, { id, image }: { id: string; image: string }): PacketControl {
  const active = new Map<object, { links: readonly Link[]; what: string }>();

  const hold = async ({ container, rules }: PacketRules): Promise<Docker.Container> => {
    const holder = await startContainer(docker, id, `packets-${randomBytes(4).toString('hex')}`, {
      Image: image,
      Entrypoint: [hostProgram],
      Cmd: ['packets', ...rules],
      HostConfig: { NetworkMode: `container:${container}`, CapDrop: ['ALL'], CapAdd: ['NET_ADMIN'] },
    });
    let last = '';
    for await (const line of followLog(holder, AbortSignal.timeout(heldWithinMs))) {
      last = line;
      if (/^{"lost"/.test(line)) return holder;
    }
    await release(holder);
    throw new EnvironmentError(`could not set up packet loss in the network of ${container}: ${last}`);
  };
  const release = (holder: Docker.Container) => holder.remove({ force: true, v: true });

  return {
    hold(links, what, find) {
      let holders: Docker.Container[] = [];
      const damage = {};
      return {
        async on() {
          active.set(damage, { links, what });
          const started = (await find()).map(async (each) => {
            holders.push(await hold(each));
          });
          await allSettledOrThrow(started);
        },
        async off() {
          await allSettledOrThrow(holders.map(release));
          holders = [];
          active.delete(damage);
        },
        async countLost() {
          const logs = await Promise.all(holders.map(readLog));
          const counts = logs.map((log) => Number([...log.matchAll(/{"lost":(\d+)}/g)].at(-1)?.[1] ?? 0));
          return counts.reduce((sum, each) => sum + each, 0);
        },
      };
    },
    damaged: () =>
      new Map([...active.values()].flatMap(({ links, what }) => links.map(({ name }) => [name, what]))),
  };
}

/**
 * The rules for a link, at one of its ends.
 * @param from the options that match its requests: `to-port=9092`, and `from=ADDRESS` if the port is not enough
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
