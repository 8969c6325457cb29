/** Damages links with Toxiproxy: disables their proxies, or adds toxics to them. */
import { randomBytes } from 'node:crypto';
import { allSettledOrThrow } from '../../base/promises.ts';
import type {
  Capacity,
  Direction,
  IdleConnections,
  Links,
  Requests,
  Toxic,
  Toxics,
} from '../../model/cluster/abilities/network.ts';
import type { Switches } from '../../model/cluster/abilities/switches.ts';
import type { RequestReport } from '../../model/cluster/requests.ts';
import type { Link } from '../../model/cluster/topology.ts';
import { findNodes, type Topology } from '../../model/cluster/topology.ts';
import { answersToxic, capacityToxic } from './links.ts';
import type { Proxies, ToxicBody } from './proxies.ts';

/** The toxics of links, in one Toxiproxy server or in several. */
export interface ToxicServers extends Pick<Proxies, 'addToxic' | 'removeToxic' | 'readToxic'> {
  /** Links of the same server have the same name for it. */
  nameServer?(link: Link): string;
}

async function addAnswersToxic(proxies: ToxicServers, link: string): Promise<void> {
  const toxic = { name: answersToxic, type: answersToxic, stream: 'downstream', toxicity: 1, attributes: {} };
  await proxies.addToxic(link, toxic as unknown as ToxicBody).catch((error: Error) => {
    // An earlier fault has added it.
    if (!/status code 409/.test(error.message)) throw error;
  });
}

export function controlToxics(proxies: ToxicServers, address: string): Toxics {
  const add = (links: readonly Link[], toxic: Toxic, direction: Direction): Switches => {
    const name = uniqueName();
    const streams = [
      ...(direction === 'answers' ? [] : ['upstream' as const]),
      ...(direction === 'requests' ? [] : ['downstream' as const]),
    ];
    return {
      on: forEachLink(links, async (link) => {
        // Toxics run in the order in which they were added. A later fault of requests must see the header
        // of a response before it is cut into pieces.
        if (toxic.type === 'slicer') await addAnswersToxic(proxies, link);
        for (const stream of streams) {
          const body = { ...toxic, name: `${name}-${stream}`, stream, toxicity: 1 };
          await proxies.addToxic(link, body as ToxicBody);
        }
      }),
      off: forEachLink(links, async (link) => {
        for (const stream of streams) await proxies.removeToxic(link, `${name}-${stream}`);
      }),
    };
  };
  return { address, add };
}

/** compose/fault-tools/toxiproxy/ has the two toxics. */
export function controlRequests(proxies: ToxicServers): Requests {
  return {
    add(links, rule) {
      const name = uniqueName();
      const request = {
        name,
        type: 'request',
        stream: 'upstream',
        toxicity: 1,
        attributes: { name, ...rule },
      };
      const onePerServer = new Map(links.map((link) => [proxies.nameServer?.(link), link.name]));
      return {
        on: forEachLink(links, async (link) => {
          await addAnswersToxic(proxies, link);
          await proxies.addToxic(link, request as unknown as ToxicBody);
        }),
        off: forEachLink(links, (link) => proxies.removeToxic(link, name)),
        readReports: () =>
          Promise.all(
            [...onePerServer.values()].map((link) => proxies.readToxic(link, name) as Promise<RequestReport>),
          ),
      };
    },
  };
}

export function controlIdleConnections(proxies: ToxicServers): IdleConnections {
  return {
    forget(links, idleMs, spared) {
      const name = uniqueName();
      const attributes = { idleMs, spared: spared.source };
      const toxic = { name, type: 'idle', stream: 'upstream', toxicity: 1, attributes };
      return {
        on: forEachLink(links, (link) => proxies.addToxic(link, toxic as unknown as ToxicBody)),
        off: forEachLink(links, (link) => proxies.removeToxic(link, name)),
      };
    },
  };
}

export function controlLinks(
  proxies: ToxicServers & Pick<Proxies, 'switchOff' | 'switchOn' | 'damaged'>,
  address: string,
): { links: Links; toxics: Toxics } {
  const toxics = controlToxics(proxies, address);
  return {
    toxics,
    links: {
      refuse(links) {
        const name = uniqueName();
        return {
          on: forEachLink(links, (link) => proxies.switchOff(link, name)),
          off: forEachLink(links, (link) => proxies.switchOn(link, name)),
        };
      },
      // It accepts connections, which get no answer.
      silence: (links, direction) =>
        toxics.add(links, { type: 'timeout', attributes: { timeout: 0 } }, direction),
      damaged: () => proxies.damaged(),
      witness: 'Toxiproxy',
    },
  };
}

/** A link can have two faults of the same kind. */
const uniqueName = () => `kafka-chaos-${randomBytes(4).toString('hex')}`;

const forEachLink = (links: readonly Link[], change: (link: string) => Promise<void>) => async () => {
  await allSettledOrThrow(links.map((link) => change(link.name)));
};

/**
 * Limits the network of each broker. All of its links share the limit
 * (compose/fault-tools/toxiproxy/capacity-toxic.go).
 */
export function controlCapacity(topology: Topology, proxies: Pick<Proxies, 'addToxic'>): Capacity {
  const brokers = new Set(findNodes(topology, 'broker').map(({ name }) => name));
  return {
    async limit(bytesPerSecond) {
      const limitLinks = topology.links.map(async ({ name: link, source, destination }) => {
        const hops = [
          ['upstream', source, 'sends'],
          ['upstream', destination, 'receives'],
          ['downstream', destination, 'sends'],
          ['downstream', source, 'receives'],
        ] as const;
        for (const [stream, node, direction] of hops.filter(([, node]) => brokers.has(node))) {
          const attributes = { wire: `${node} ${direction}`, bytesPerSecond };
          const toxic = {
            name: `${stream}-${direction}`,
            type: capacityToxic,
            stream,
            toxicity: 1,
            attributes,
          };
          await proxies.addToxic(link, toxic as unknown as ToxicBody);
        }
      });
      await allSettledOrThrow(limitLinks);
    },
  };
}
