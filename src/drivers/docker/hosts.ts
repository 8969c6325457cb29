/**
 * The hosts of nodes: a network with only the node and Toxiproxy, and a small container that keeps the
 * network alive. The node's process joins the network of this container. When the process dies, its address
 * remains and refuses connections at once, like a real host. Otherwise Docker would remove the address, and
 * clients would wait up to 38 s (measured) for a connection.
 */

import { randomInt } from 'node:crypto';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import type { Network } from '../../model/cluster/abilities/network.ts';
import type { Switches } from '../../model/cluster/abilities/switches.ts';
import type { Node, Topology } from '../../model/cluster/topology.ts';
import { dataDirectory } from './configuration.ts';
import { containerName, startContainer } from './container.ts';
import { ownerLabels } from './engine/ownership.ts';
import { isPodman } from './engine/traits.ts';
import { hostArguments, hostProgram, subnetAt, subnetCount } from './links.ts';

/** `address` is the node's address in its network, and `disk` the volume of a limited disk. */
export type Host = Awaited<ReturnType<typeof startHost>>;

/** @param diskBytes the size of a limited disk; without it, the node uses the machine's disk */
export async function startHost(
  docker: Docker,
  cluster: string,
  { nodes }: Topology,
  node: Node,
  toxiproxyImage: string,
  diskBytes?: number,
) {
  const disk = diskBytes === undefined ? undefined : await createDisk(docker, cluster, node, diskBytes);
  const name = containerName(cluster, node.name);
  const { network, subnet } = await createNetwork(docker, cluster, name);
  const container = await startContainer(docker, cluster, `${node.name}-host`, {
    Image: toxiproxyImage,
    Hostname: node.name,
    Entrypoint: [hostProgram],
    Cmd: hostArguments(nodes, node),
    HostConfig: { NetworkMode: name, Binds: bindDisk(disk), DnsOptions: [...dnsOptions] },
    NetworkingConfig: { EndpointsConfig: { [name]: { IPAMConfig: { IPv4Address: subnet.node } } } },
  });
  return { node, container, network, address: subnet.node, toxiproxyAddress: subnet.toxiproxy, disk };
}

/** @param dropSyns keeps the proxy from accepting the connections of a service to the node */
export function controlNetwork(hostOf: (node: Node) => Host, dropSyns: (node: Node) => Switches): Network {
  const dropping = new Map<string, Switches>();
  const isConnected = async (node: Node) => {
    const { NetworkSettings } = await hostOf(node).container.inspect();
    return Object.keys(NetworkSettings.Networks).length > 0;
  };
  return {
    isConnected,
    async disconnect(node) {
      const { container, network } = hostOf(node);
      await network.disconnect({ Container: container.id, Force: true });
      await dropping.getOrInsertComputed(node.name, () => dropSyns(node)).on();
    },
    async connect(node) {
      await dropping.get(node.name)?.off();
      if (await isConnected(node)) return;
      const { container, network, address } = hostOf(node);
      const EndpointConfig = { IPAMConfig: { IPv4Address: address } };
      await network.connect({ Container: container.id, EndpointConfig });
    },
  };
}

const addressRange = '10.219';
const networkAttempts = 64;

async function createNetwork(docker: Docker, cluster: string, name: string) {
  // Start at a random subnet, because other processes may boot clusters at the same time.
  const first = randomInt(subnetCount);
  for (let index = first; index < first + networkAttempts; index++) {
    const subnet = subnetAt(addressRange, index);
    try {
      const network = await docker.createNetwork({
        Name: name,
        Driver: 'bridge',
        Internal: true,
        Labels: ownerLabels(cluster),
        IPAM: { Config: [{ Subnet: subnet.cidr }] },
      });
      return { network, subnet };
    } catch (error) {
      if (!/overlap|already used/i.test((error as Error).message)) throw error;
    }
  }
  throw new EnvironmentError(
    `there is no free subnet for a node: ${networkAttempts} subnets in ${addressRange}.0.0/16 are already in use; run "${programName} clean" to remove networks left by interrupted runs`,
  );
}

/**
 * Creates the volume of a limited disk, which can become full: a tmpfs volume, because it returns the real
 * error (ENOSPC). The node's host must mount it too, because it loses its data when no container mounts it.
 * @param bytes with Infinity, the volume is on the machine's disk instead
 * @returns its name
 */
async function createDisk(docker: Docker, cluster: string, node: Node, bytes: number): Promise<string> {
  const name = containerName(cluster, `${node.name}-disk`);
  // Podman takes `size` for a quota of its own disk.
  const size = (await isPodman(docker)) ? `nr_blocks=${Math.ceil(bytes / 4096)}` : `size=${bytes}`;
  await docker.createVolume({
    Name: name,
    Labels: ownerLabels(cluster),
    Driver: 'local',
    // Writable for every user, because the image chooses the user. Without the sticky bit, because that user
    // must be able to replace the first files, which belong to root.
    DriverOpts: bytes === Infinity ? {} : { type: 'tmpfs', device: 'tmpfs', o: `${size},mode=0777` },
  });
  return name;
}

/** Mounts a limited disk as the data directory, if the node has one. */
export function bindDisk(disk: string | undefined): string[] {
  return disk === undefined ? [] : [`${disk}:${dataDirectory}`];
}

/**
 * Containers inherit the resolver options of the engine's machine, and a pod has ndots:5. musl, the C library
 * of Alpine, then asks for a container's name in the search domains first, and gives up when that fails.
 */
export const dnsOptions = ['ndots:0'] as const;
