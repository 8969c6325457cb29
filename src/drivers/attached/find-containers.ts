/**
 * Finds the containers of nodes. The container of a broker publishes its port, or has the process that
 * listens there. A controller or a ZooKeeper server has the name that the cluster uses for it, in a network
 * of such a container, and listens on its port.
 */
import type Docker from 'dockerode';
import { UsageError } from '../../base/errors.ts';
import { splitAddress } from '../../model/cluster/access.ts';
import type { FoundNode } from './discover.ts';
import { findHost, type Host, isListening, type RunningContainer } from './running-containers.ts';

export interface Found {
  containers: Map<FoundNode, RunningContainer>;
  /** Containers with the right name, where nobody listens on the port of the node. They may be starting. */
  silent: RunningContainer[];
}

/** What has to be asked, besides the list of containers. */
interface Questions {
  findHost(host: string): Promise<Host>;
  isListening(container: RunningContainer, port: number, isAlone: boolean): Promise<boolean>;
}

/** @param docker without an engine, no node has a container */
export async function findContainers(
  docker: Docker | undefined,
  running: readonly RunningContainer[],
  nodes: readonly FoundNode[],
): Promise<Found> {
  if (docker === undefined) return { containers: new Map(), silent: [] };
  return await matchContainers(running, nodes, {
    findHost: (host) => findHost(docker, host),
    isListening: (...question) => isListening(docker, ...question),
  });
}

/** The containers through which clients of this machine reach an address. */
export async function findContainersAt(
  docker: Docker,
  running: readonly RunningContainer[],
  address: string,
): Promise<RunningContainer[]> {
  const { host, port } = splitAddress(address);
  return findAt(running, await findHost(docker, host), port).map(({ container }) => container);
}

/** @throws UsageError if several containers could be the same node */
export async function matchContainers(
  running: readonly RunningContainer[],
  nodes: readonly FoundNode[],
  { findHost, isListening }: Questions,
): Promise<Found> {
  const isAlone = (container: RunningContainer) =>
    container.ports !== 'host' &&
    running.every((each) => each === container || each.ports !== container.ports);
  const look = async (host: string, port: number) => findAt(running, await findHost(host), port);
  const containers: Found['containers'] = new Map();
  for (const node of nodes.filter(({ address }) => address !== undefined)) {
    const { host, port } = splitAddress(node.address!);
    // A proxy publishes a port, too, but nearly never that of Kafka's listener.
    const candidates = (await look(host, port)).filter((each) => each.port === node.ports.client);
    const isSameNode = await Promise.all(
      candidates.map((each) => isAlone(each.container) || isListening(each.container, each.port, false)),
    );
    choose(
      containers,
      node,
      candidates.filter((_, index) => isSameNode[index]),
    );
  }
  // A container with several brokers is a proxy.
  for (const [, own] of Map.groupBy(containers, ([, { id }]) => id)) {
    if (own.length > 1) for (const [node] of own) containers.delete(node);
  }

  const silent: RunningContainer[] = [];
  const ofBrokers = [...containers.values()];
  const networks = new Set(ofBrokers.flatMap(({ names }) => [...names.keys()]));
  const useHost = ofBrokers.some(({ ports }) => ports === 'host');
  for (const node of nodes.filter(({ address }) => address === undefined)) {
    const port = node.ports.quorum ?? node.ports.zookeeper;
    if (!node.host || port === undefined) continue;
    const neighbours = running
      .filter(({ names }) => [...names].some(([id, own]) => networks.has(id) && own.has(node.host!)))
      .map((container) => ({ container, port }));
    const candidates = [...neighbours, ...(useHost ? await look(node.host, port) : [])];
    const listen = await Promise.all(
      candidates.map((each) => isListening(each.container, each.port, isAlone(each.container))),
    );
    const listening = candidates.filter((_, index) => listen[index]);
    if (listening.length === 0) silent.push(...candidates.map(({ container }) => container));
    choose(containers, node, listening);
  }
  return { containers, silent };
}

interface Candidate {
  container: RunningContainer;
  /** In the container. */
  port: number;
}

/** The containers behind an address, as seen from this machine. */
function findAt(
  running: readonly RunningContainer[],
  { addresses, hasPublishedPorts }: Host,
  port: number,
): Candidate[] {
  const isPublished = ({ hostIp, hostPort }: RunningContainer['published'][number]) =>
    hasPublishedPorts && hostPort === port && (isAnyAddress(hostIp) || addresses.includes(hostIp));
  const publishing = running.flatMap((container) => {
    const found = container.published.find(isPublished);
    return found === undefined ? [] : { container, port: found.port };
  });
  if (publishing.length > 0) return publishing;
  const isThere = ({ ports, names }: RunningContainer) =>
    (ports === 'host' && hasPublishedPorts) ||
    [...names.values()].some((own) => addresses.some((address) => own.has(address)));
  return running.filter(isThere).map((container) => ({ container, port }));
}

/** Of a published port. */
export const isAnyAddress = (ip: string) => ['', '0.0.0.0', '::'].includes(ip);

function choose(containers: Found['containers'], node: FoundNode, candidates: readonly Candidate[]): void {
  const [first, ...others] = new Set(candidates.map(({ container }) => container));
  if (first === undefined) return;
  if (others.length > 0) {
    const names = [first, ...others].map(({ name }) => name).join(' and ');
    throw new UsageError(
      `${node.roles.join(' and ')} ${node.id} could be running in any of these containers: ${names}; stop the containers that are not part of this cluster, or specify the address of another listener`,
    );
  }
  containers.set(node, first);
}
