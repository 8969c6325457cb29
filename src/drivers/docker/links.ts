/**
 * Addresses, ports and proxies of links, as plain data for the clusters that kafka-chaos boots and for
 * compose files.
 */
import { getPort, type Link, type Node, type Topology } from '../../model/cluster/topology.ts';

export const apiPort = 8474;
/** The API of the tap, which records the requests of a service. */
export const tapPort = 8475;

/** The name that the brokers advertise to the containers of a Compose project. */
export const gatewayHost = 'kafka-chaos-gateway';

export const toxiproxyCommand: readonly string[] = ['-host=0.0.0.0'];

/** The toxic that completes faults of requests. It does nothing without one, and stays on its link. */
export const answersToxic = 'answers';

/** The type of the toxics that limit the networks of brokers. They belong to the cluster, not to a fault. */
export const capacityToxic = 'capacity';

/** The program that runs on each node's host (compose/fault-tools/node-host/). */
export const hostProgram = '/host';

/**
 * The ports that the host program forwards: only ZooKeeper's peer port. compose/fault-tools/node-host/
 * explains why.
 */
export function hostArguments(nodes: readonly Node[], node: Node): string[] {
  if (!node.roles.includes('zookeeper')) return [];
  return [`${getPort(nodes, node, 'zookeeper-peer')}:${ownPeerPort(nodes, node)}`];
}

/** The port on which a ZooKeeper server listens for its peers, behind the host program. */
export function ownPeerPort(nodes: readonly Node[], node: Node): number {
  return getPort(nodes, node, 'zookeeper-peer') + 1_000;
}

/**
 * Returns a proxy in the format of Toxiproxy's API and configuration file.
 * @param listenAddress Toxiproxy's address in the network of the link's source
 * @param destinationAddress the address of the link's destination in its own network
 */
export function defineProxy({ name, port }: Link, listenAddress: string, destinationAddress: string) {
  const [listen, upstream] = [`${listenAddress}:${port}`, `${destinationAddress}:${port}`];
  return { name, listen, upstream, enabled: true };
}

/** The names that resolve to Toxiproxy in a node's network: those of all other nodes. */
export function toxiproxyAliases(topology: Topology, node: Node): string[] {
  return topology.nodes.filter((each) => each !== node).map((each) => each.name);
}

/** The network of one node, which contains only the node and Toxiproxy. */
export interface Subnet {
  cidr: string;
  toxiproxy: string;
  node: string;
}

export const subnetCount = 8192;

/**
 * Subnets have eight addresses each, because Docker's default pools hold only about 31 networks, too few for
 * two clusters.
 * @param range the first two bytes of the addresses, such as `10.219`
 */
export function subnetAt(range: string, index: number): Subnet {
  const base = (index % subnetCount) * 8;
  const address = (host: number) => `${range}.${Math.floor((base + host) / 256)}.${(base + host) % 256}`;
  // The first address names the network, Docker uses the second as the gateway.
  return { cidr: `${address(0)}/29`, toxiproxy: address(2), node: address(3) };
}
