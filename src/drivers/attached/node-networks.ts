import { UsageError } from '../../base/errors.ts';
import type { RemoteProgram } from '../../base/remote-program.ts';
import type { Abilities } from '../../model/cluster/abilities/index.ts';
import type { Direction, Lookup, Network } from '../../model/cluster/abilities/network.ts';
import type { Ping, PingOptions, PingResult } from '../../model/cluster/ping.ts';
import type { Link, Node, Topology } from '../../model/cluster/topology.ts';
import { clients } from '../../model/cluster/topology.ts';
import {
  controlPackets,
  controlResolver,
  type HoldRules,
  type PacketRules,
  rulesOfLink,
} from '../docker/packets.ts';

/**
 * Runs the host program (compose/fault-tools/node-host/) in the network of a node. Nodes are given by name.
 */
export interface NodeNetworks {
  /** By network. They can change with a restart, and a dead node may have none. */
  readAddresses(node: string): Promise<ReadonlyMap<string, string>>;
  /** @returns a text that changes when the node gets a new network; undefined while it has none */
  identify(node: string): Promise<string | undefined>;
  /** Pings all addresses at the same time. */
  pingFrom(node: string, pings: readonly Ping[], times: Omit<PingOptions, 'request'>): Promise<PingResult[]>;
  /** Pings a service of the node itself, for a node that this machine cannot reach. */
  pingInside(node: string, ping: Ping, times: Omit<PingOptions, 'request'>): Promise<PingResult>;
  /** Looks up a name that the DNS server of the node knows. */
  lookUp(node: string, timeoutMs: number): Promise<Lookup>;
  holdRules: HoldRules;
  /** Starts a command that reads its input. */
  start(node: string, command: readonly string[]): Promise<RemoteProgram>;
}

/**
 * @param source prefers a network that this node has, too
 * @returns undefined for a dead node
 */
export async function findAddress(
  networks: NodeNetworks,
  node: string,
  source = node,
): Promise<string | undefined> {
  const [own, others] = await Promise.all([networks.readAddresses(node), networks.readAddresses(source)]);
  const shared = [...own].find(([network]) => others.has(network));
  return shared?.[1] ?? [...own.values()][0];
}

/** Nodes may share several networks, and any of them can have the connection. */
export async function listAddresses(networks: NodeNetworks, nodes: readonly Node[]): Promise<Addresses> {
  const read = async ({ name }: Node) => [name, [...(await networks.readAddresses(name)).values()]] as const;
  return new Map(await Promise.all(nodes.map(read)));
}

export type PacketAbilities = Pick<Abilities, 'links' | 'packets' | 'network' | 'dns'>;

export function damagePackets(networks: NodeNetworks, topology: Topology): PacketAbilities {
  const packets = controlPackets(networks.holdRules);
  /** The rules stand in the network of the destination, because every connection to it arrives there. */
  const findRules = async (
    links: readonly Link[],
    verdict: string,
    direction: Direction,
  ): Promise<PacketRules[]> => {
    const addresses = await listAddresses(networks, topology.nodes);
    return [...Map.groupBy(links, ({ destination }) => destination)].map(([destination, own]) => ({
      network: destination,
      // A link has the port of its proxy while it goes through one.
      rules: own
        .flatMap((link) =>
          [link.port, getProxyPort(topology, link)].flatMap((port) => matchLink(link, port, addresses)),
        )
        .flatMap((requests) => rulesOfLink(verdict, requests, direction, 'arrive')),
    }));
  };
  const damage = (links: readonly Link[], what: string, verdict: string, direction: Direction) =>
    packets.hold(links, what, () => findRules(links, verdict, direction));
  const unplugged = new Map<string, ReturnType<typeof damage>>();
  const network: Network = {
    isConnected: async ({ name }) => !unplugged.has(name),
    async disconnect({ name }) {
      const rules = async () => [{ network: name, rules: ['input lose=100', 'output lose=100'] }];
      const cable = packets.hold([], 'disconnected', rules);
      unplugged.set(name, cable);
      await cable.on();
    },
    async connect({ name }) {
      await unplugged.get(name)?.off();
      unplugged.delete(name);
    },
  };
  return {
    network,
    dns: {
      getResolver: ({ name }) =>
        controlResolver({
          holdRules: (rules) => networks.holdRules(name, rules),
          lookUp: (timeoutMs) => networks.lookUp(name, timeoutMs),
          identifyNetwork: () => networks.identify(name),
        }),
    },
    links: {
      refuse: (links) => damage(links, 'refuses connections', 'reject', 'both'),
      silence: (links, direction) => damage(links, 'loses all packets', 'lose=100', direction),
      damaged: async () => packets.damaged(),
      witness: 'the kernel',
    },
    packets: {
      lose: (links, percent, direction) =>
        damage(links, `loses ${percent} % of its packets`, `lose=${percent}`, direction),
    },
  };
}

/** The addresses of each node, by its name. A dead node has none. */
export type Addresses = ReadonlyMap<string, readonly string[]>;

/** Below the ports that Linux gives to connections, and far from those that people give to Kafka. */
const firstProxyPort = 27_400;

export const getProxyPort = ({ links }: Topology, { name, destination }: Link): number =>
  firstProxyPort +
  links.filter((link) => link.destination === destination).findIndex((link) => link.name === name);

/**
 * @returns conditions such as `to-port=9092 from=10.0.0.2`, of which a request meets one. Clients are all who
 *   are no node.
 * @throws UsageError if the port is not known
 */
export function matchLink(
  { source, destination, service }: Link,
  port: number,
  addresses: Addresses,
): string[] {
  if (port === 0) throw new UsageError(`cluster.yaml has no "${service}" port for ${destination}`);
  const from =
    source === clients
      ? [
          [...addresses.values()]
            .flat()
            .map((address) => `not-from=${address}`)
            .join(' '),
        ]
      : addresses.get(source)!.map((address) => `from=${address}`);
  return from.map((each) => `to-port=${port} ${each}`);
}
