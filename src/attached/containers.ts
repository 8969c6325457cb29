/** Containers of somebody else: their addresses, their logs, and the packets of their networks. */
import type Docker from 'dockerode';
import { EnvironmentError } from '../base/errors.ts';
import type { Abilities, Direction, Network } from '../cluster/abilities.ts';
import type { Link, Node, Topology } from '../cluster/topology.ts';
import { startContainer } from '../docker/container.ts';
import type { KafkaImage } from '../docker/images/kafka-image.ts';
import { hostProgram } from '../docker/links.ts';
import { followLog } from '../docker/logs.ts';
import { controlPackets, type PacketRules, rulesOfLink } from '../docker/packets.ts';
import type { AttachedNode } from './cluster-file.ts';
import { timestamp } from './commands.ts';
import { type Addresses, getProxyPort, matchLink } from './link-rules.ts';

export interface Engine {
  docker: Docker;
  /** Has the host program. */
  image: string;
  /** For Java clients, by version. */
  kafkaImages: Map<string, KafkaImage>;
}

export type Containers = ReturnType<typeof containersOf>;

export function containersOf(
  id: string,
  { docker, image }: Engine,
  find: (node: { name: string }) => AttachedNode,
) {
  const of = (node: { name: string }) => docker.getContainer(find(node).container!);
  /** By network. They change with a restart, and a dead node has none. */
  const addressesOf = async (node: { name: string }) => {
    const { NetworkSettings } = await of(node).inspect();
    return new Map(
      Object.values(NetworkSettings.Networks)
        .filter(({ IPAddress }) => IPAddress)
        .map(({ NetworkID, IPAddress }) => [NetworkID, IPAddress]),
    );
  };
  /**
   * @param source prefers a network that this node has, too
   * @returns undefined for a dead node
   */
  const addressOf = async (node: { name: string }, source = node): Promise<string | undefined> => {
    const [own, others] = await Promise.all([addressesOf(node), addressesOf(source)]);
    const shared = [...own].find(([network]) => others.has(network));
    return shared?.[1] ?? [...own.values()][0];
  };

  /** Containers in the networks of nodes, from which links are pinged, by the start of the node. */
  const pingers = new Map<string, Promise<Docker.Container>>();
  const pingerOf = async (node: { name: string }) => {
    const { Id, State } = await of(node).inspect();
    const key = `${Id} ${State.StartedAt}`;
    const name = `${node.name}-${State.StartedAt.replaceAll(/\D/g, '')}`;
    const create = {
      Image: image,
      Entrypoint: [hostProgram],
      HostConfig: { NetworkMode: `container:${Id}` },
    };
    pingers.set(key, pingers.get(key) ?? startContainer(docker, id, name, create));
    return await pingers.get(key)!;
  };

  const packets = controlPackets(docker, { id, image });
  /**
   * @returns the container whose network gets the rules
   * @throws EnvironmentError if others use that network: their packets would be lost, too
   */
  const networkOf = async (node: { name: string }): Promise<string> => {
    const { HostConfig } = await of(node).inspect();
    const mode = HostConfig.NetworkMode ?? '';
    if (mode !== 'host' && !mode.startsWith('container:')) return find(node).container!;
    throw new EnvironmentError(
      `${node.name} shares its network with the host or with another container (network_mode: ${mode}), so kafka-chaos cannot change the network of this node alone`,
    );
  };
  /** By node. Nodes may share several networks, and any of them can have the connection. */
  const listAddresses = async (nodes: readonly Node[]): Promise<Addresses> =>
    new Map(
      await Promise.all(
        nodes.map(async (node) => [node.name, [...(await addressesOf(node)).values()]] as const),
      ),
    );
  /** The rules stand in the network of the destination, because every connection to it arrives there. */
  const findRules = async (
    links: readonly Link[],
    topology: Topology,
    verdict: string,
    direction: Direction,
  ): Promise<PacketRules[]> => {
    const addresses = await listAddresses(topology.nodes);
    const byDestination = [...Map.groupBy(links, ({ destination }) => destination)];
    const rules = byDestination.map(async ([destination, own]) => ({
      container: await networkOf({ name: destination }),
      // A link has the port of its proxy while it goes through one.
      rules: own
        .flatMap((link) =>
          [link.port, getProxyPort(topology, link)].flatMap((port) => matchLink(link, port, addresses)),
        )
        .flatMap((requests) => rulesOfLink(verdict, requests, direction, 'arrive')),
    }));
    return await Promise.all(rules);
  };
  return {
    of,
    addressOf,
    pingerOf,
    networkOf,
    listAddresses,
    damage(topology: Topology): Pick<Abilities, 'links' | 'packets' | 'network'> {
      const damage = (links: readonly Link[], what: string, verdict: string, direction: Direction) =>
        packets.hold(links, what, () => findRules(links, topology, verdict, direction));
      const unplugged = new Map<string, ReturnType<typeof damage>>();
      const network: Network = {
        isConnected: async ({ name }) => !unplugged.has(name),
        async disconnect({ name }) {
          const rules = async () => [
            { container: await networkOf({ name }), rules: ['input lose=100', 'output lose=100'] },
          ];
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
    },
  };
}

/** Docker's own time stands before each line, because images write times in many formats, or none. */
export async function* followWithTime(
  container: Docker.Container,
  signal?: AbortSignal,
  sinceSeconds?: number,
): AsyncGenerator<string> {
  for await (const line of followLog(container, signal, sinceSeconds, { timestamps: true })) {
    const [, time, text] = /^(\S+Z) (.*)$/.exec(line) ?? [];
    yield time === undefined ? line : `[${timestamp(new Date(time))}] ${text}`;
  }
}
