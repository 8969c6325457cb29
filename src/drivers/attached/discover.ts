/**
 * Reads from Kafka itself what a cluster consists of: brokers, controllers, ZooKeeper servers, racks, version
 * and mode.
 */

import { EnvironmentError, UsageError } from '../../base/errors.ts';
import { type Admin, openAdmin } from '../../kafka/requests/admin.ts';
import { fetchOffer } from '../../kafka/requests/apis.ts';
import { type Config, describeConfig } from '../../kafka/requests/configuration.ts';
import { findOtherService, findRelease, hasQuorum } from '../../kafka/requests/kafka-version.ts';
import { fetchQuorum, type Quorum } from '../../kafka/requests/quorum.ts';
import { errorNamesOf, fetchMetadata } from '../../kafka/requests/request.ts';
import type { Access } from '../../model/cluster/access.ts';
import { compareVersions, unknownRelease } from '../../model/cluster/mode.ts';
import type { PortKind, Role } from '../../model/cluster/topology.ts';
import type { AttachedNode, ClusterFile } from './cluster-file.ts';
import { readListeners } from './listeners.ts';
import { NotReadyError, pingBroker, requireReachable } from './reach.ts';
import type { RunningContainer } from './running-containers.ts';

/** A node, and where it can be reached. */
export interface FoundNode {
  id: number;
  roles: Role[];
  rack?: string | undefined;
  /** The address that a broker advertises to clients of the given address. */
  address?: string | undefined;
  /** The name by which the other nodes know this node. */
  host?: string | undefined;
  ports: Partial<Record<PortKind, number>>;
}

export interface FoundCluster extends Required<Pick<ClusterFile, 'id' | 'kafka' | 'mode' | 'tls'>> {
  nodes: FoundNode[];
  /** The id of each topic in hexadecimal digits, and the brokers with its replicas. */
  topics: { id: string; brokers: ReadonlySet<number> }[];
}

/**
 * @param address `host:port` of any broker
 * @throws UsageError if it is no address, or its listener needs what kafka-chaos does not have
 * @throws EnvironmentError if no broker answers there
 * @throws NotReadyError if that can change, or if nodes are missing that Kafka knows
 */
export async function discoverCluster(
  address: string,
  security: Omit<Access, 'bootstrapServers'> = {},
): Promise<FoundCluster> {
  // People copy `PLAINTEXT://localhost:9092` from `advertised.listeners`.
  const access = { bootstrapServers: [address.replace(/^\w+:\/\//, '')], ...security };
  await requireReachable(access);
  await using admin = openAdmin(access, 'kafka-chaos-attach');
  try {
    return await readCluster(admin, access);
  } catch (error) {
    const [refusal] = errorNamesOf(error);
    if (!refusal?.endsWith('AUTHORIZATION_FAILED')) throw error;
    throw new UsageError(
      `${access.login?.username ?? 'the client'} does not have the admin permissions that kafka-chaos needs on this cluster (${refusal}); use a different login`,
      { cause: error },
    );
  }
}

/** The entry of a node in the cluster file. */
export function describeNode(
  { id, roles, rack, address, ports }: FoundNode,
  { container, pod }: Pick<AttachedNode, 'container' | 'pod'>,
): AttachedNode {
  return {
    name: `${roles.length > 1 ? 'node' : roles[0]}-${id}`,
    id,
    roles: roles as AttachedNode['roles'],
    ...(rack !== undefined && { rack }),
    ...(address !== undefined && { address }),
    ...(container !== undefined && { container }),
    ...(pod !== undefined && { pod }),
    ports,
  };
}

export function downError(role: Role, ids: readonly number[]): NotReadyError {
  const missing = `${role} ${ids.join(', ')}`;
  const [are, them] = ids.length > 1 ? ['are', 'them'] : ['is', 'it'];
  const message = `${missing} ${are} down, and kafka-chaos needs a healthy cluster; start ${them} first`;
  return new NotReadyError(message, { missing });
}

async function readCluster(admin: Admin, access: Access): Promise<FoundCluster> {
  const [address] = access.bootstrapServers;
  const { connections } = admin;
  const metadata = await connections.sendToAny((connection) => fetchMetadata(connection, null));
  const replicas = metadata.topics.flatMap(({ partitions }) =>
    partitions.flatMap((each) => each.replicaNodes),
  );
  const alive = metadata.brokers.map(({ nodeId }) => nodeId);
  const dead = [...new Set(replicas)].filter((id) => !alive.includes(id));
  if (dead.length > 0) throw downError('broker', dead);
  if (metadata.brokers.length === 0)
    throw new NotReadyError('no broker is registered', { missing: 'the brokers' });
  const offer = await connections.sendToAny(fetchOffer);
  const kafka = findRelease(offer, findOtherService(metadata));
  if (kafka === unknownRelease || compareVersions(kafka, '3.3') < 0)
    throw new UsageError(
      `${address} does not run Kafka 3.3 or newer, which kafka-chaos needs to inject faults; "watch" also works with older versions`,
    );
  const quorum = hasQuorum(offer) ? await fetchQuorum(connections) : undefined;
  const unknown = (quorum?.voters ?? []).filter(({ isKnown }) => !isKnown);
  if (unknown.length > 0)
    throw downError(
      'controller',
      unknown.map(({ id }) => id),
    );
  const brokers = await Promise.all(
    metadata.brokers.map(
      async ({ nodeId: id, host, port, rack }): Promise<[FoundNode, Config, PortKind[]]> => {
        const own = `${host.includes(':') ? `[${host}]` : host}:${port}`;
        const silence = `broker ${id} is not responding at ${own}; the broker advertises this address to clients that connect through ${address}`;
        const { answer } = await pingBroker(own, access);
        if (answer === 'unreachable') throw new EnvironmentError(silence);
        if (answer !== 'bytes') throw new NotReadyError(silence, { missing: `broker ${id} at ${own}` });
        const config = await describeConfig(admin, { broker: id }).catch((cause) => {
          // Kafka has answered: the caller explains the refusal.
          if (errorNamesOf(cause.cause).length > 0) throw cause.cause;
          throw new EnvironmentError(silence, { cause });
        });
        const { tls, ...listeners } = readListeners(config, { host, port });
        const node: FoundNode = {
          id,
          roles: ['broker'],
          rack: rack ?? undefined,
          address: own,
          ...listeners,
        };
        return [node, config, tls];
      },
    ),
  );
  const [, config, tls] = brokers[0]!;
  const others = quorum === undefined ? readEnsemble(config) : readVoters(quorum, config);
  const nodes = brokers.map(([node]) => node);
  for (const other of others) {
    const same = nodes.find(({ id }) => id === other.id && other.roles.includes('controller'));
    if (same === undefined) nodes.push(other);
    else {
      same.roles.push('controller');
      Object.assign(same.ports, other.ports);
    }
  }
  const areCombined = nodes.every(({ roles }) => roles.length === 2);
  const mode = quorum === undefined ? 'zk' : areCombined ? 'kraft-combined' : 'kraft';
  const topics = metadata.topics.map(({ topicId, partitions }) => ({
    id: topicId.replaceAll('-', ''),
    brokers: new Set(partitions.flatMap(({ replicaNodes }) => replicaNodes)),
  }));
  return { id: metadata.clusterId ?? '', kafka, mode, tls, nodes: nodes.sort((a, b) => a.id - b.id), topics };
}

function readVoters({ voters }: Quorum, config: Config): FoundNode[] {
  // `1@kafka1:9093,2@kafka2:9093`; empty for a dynamic quorum, which names its addresses itself.
  const text = config.get('controller.quorum.voters')?.value ?? '';
  const configured = new Map(
    Array.from(text.matchAll(/(\d+)@\[?([^,[\]]+?)\]?:(\d+)/g), ([, id, host, port]) => [
      Number(id),
      { host: host!, port: Number(port) },
    ]),
  );
  return voters.map(({ id, listener = configured.get(id) }) => ({
    id,
    roles: ['controller'],
    host: listener?.host,
    ports: listener === undefined ? {} : { quorum: listener.port },
  }));
}

/** Between the servers. Neither Kafka nor ZooKeeper tells them, and nearly everybody has these. */
const ensemblePorts = { 'zookeeper-peer': 2888, 'zookeeper-election': 3888 } as const;

/** Kafka knows the servers of the ensemble only as addresses. */
function readEnsemble(config: Config): FoundNode[] {
  const servers = (config.get('zookeeper.connect')?.value ?? '').replace(/\/.*$/, '').split(',');
  return servers
    .filter((server) => server !== '')
    .map((server, index) => {
      const [, host, port = '2181'] = /^\s*(.+?)(?::(\d+))?\s*$/.exec(server)!;
      const ports = { zookeeper: Number(port), ...ensemblePorts };
      return { id: index + 1, roles: ['zookeeper'], host, ports };
    });
}

/** The ids of controllers. */
export interface UnregisteredBrokers {
  /** Their containers are configured as brokers, too. */
  certain: number[];
  /** Their roles are unknown, and other controllers are brokers, too. */
  possible: number[];
}

/**
 * A combined node joins the quorum before it registers as a broker. Until then, Kafka shows it like a
 * dedicated controller.
 */
export function findUnregisteredBrokers<Node extends Pick<FoundNode, 'id' | 'roles'>>(
  nodes: readonly Node[],
  containers: ReadonlyMap<Node, Pick<RunningContainer, 'processRoles'>>,
): UnregisteredBrokers {
  const controllers = nodes
    .filter(({ roles }) => roles.join() === 'controller')
    .map((node) => ({ id: node.id, isBroker: containers.get(node)?.processRoles?.includes('broker') }));
  const hasCombinedNodes = nodes.some(({ roles }) => roles.length > 1);
  return {
    certain: controllers.filter(({ isBroker }) => isBroker).map(({ id }) => id),
    possible: controllers
      .filter(({ isBroker }) => isBroker === undefined && hasCombinedNodes)
      .map(({ id }) => id),
  };
}
