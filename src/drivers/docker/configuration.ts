/**
 * The configuration of a node. It contains only the keys that the topology needs and those of `Settings`,
 * because kafka-chaos measures the defaults of Kafka and ZooKeeper.
 */
import { posix } from 'node:path';
import { stringify } from 'dot-properties';
import { hasAuthorizer, hasDynamicQuorum, listLogDirectories } from '../../model/cluster/cluster-settings.ts';
import {
  type Coordination,
  getInitialCoordination,
  kraftAuthorizer,
  zooKeeperAuthorizer,
} from '../../model/cluster/migration.ts';
import { keysRemovedInKRaft, type Settings, topicDefaultKeys } from '../../model/cluster/settings.ts';
import {
  clients,
  findNodes,
  getPort,
  isClients,
  isProject,
  type Link,
  type Node,
  type PortKind,
  type Role,
  type Topology,
} from '../../model/cluster/topology.ts';
import { getServerKey } from '../../model/cluster/zookeeper-settings.ts';
import { gatewayHost, ownPeerPort } from './links.ts';
import type { Protection } from './security/protection.ts';

export const dataDirectory = '/var/lib/kafka/data';
/** The folder for the files of kafka-chaos in a container. No image has it, and any user can read it. */
export const configurationDirectory = '/etc/kafka-chaos';

/**
 * What the configuration of a node depends on. The client ports are known only after Toxiproxy has started.
 */
export interface ConfigurationContext {
  topology: Topology;
  settings: Settings;
  /** For brokers and controllers, below `settings`. */
  nodeSettings?: Readonly<Record<string, string>> | undefined;
  /** The port on 127.0.0.1 of each link of clients, by its name. */
  clientPorts: ReadonlyMap<string, number>;
  coordinatedBy?: Coordination;
  /** The voters of the quorum or ensemble; by default those of the boot. */
  voters?: readonly Node[] | undefined;
  /** Missing: every listener is open. */
  protection?: Protection | undefined;
}

/** The main class of a node. Its only argument is the path of the properties file. */
export function mainClass(node: Node): string {
  return node.roles.includes('zookeeper')
    ? 'org.apache.zookeeper.server.quorum.QuorumPeerMain'
    : 'kafka.Kafka';
}

export function nodeProperties(node: Node, context: ConfigurationContext): string {
  const own = node.roles.includes('zookeeper')
    ? zookeeperProperties(node, context)
    : { ...kafkaProperties(node, context), ...context.nodeSettings };
  const settings = Object.assign(
    node.roles.includes('controller') ? selectTopicDefaults(context.settings) : {},
    ...node.roles.map((role) => context.settings[role] ?? {}),
  );
  const getKey = node.roles.includes('zookeeper') ? getServerKey : (key: string) => key;
  const coordinatedBy = context.coordinatedBy ?? getInitialCoordination(context.topology, node);
  const protection = context.protection?.properties(node, coordinatedBy);
  const isOfZooKeeper = (key: string): boolean =>
    key.startsWith('zookeeper.') ||
    (context.topology.mode === 'zk-to-kraft' && keysRemovedInKRaft.includes(key));
  const used = Object.entries<string>({ ...own, ...protection, ...settings })
    .filter(([key]) => coordinatedBy !== 'quorum' || !isOfZooKeeper(key))
    .map(([key, value]) => [getKey(key), value]);
  return `${stringify(used, { keySep: '=', lineWidth: null })}\n`;
}

function selectTopicDefaults({ broker = {} }: Settings): Record<string, string> {
  return Object.fromEntries(
    topicDefaultKeys.flatMap((key) => (broker[key] === undefined ? [] : [[key, broker[key]]])),
  );
}

/**
 * An ensemble needs `tickTime`, `initLimit` and `syncLimit`; the values are those of ZooKeeper's sample
 * configuration.
 */
function zookeeperProperties(
  node: Node,
  { topology, voters = findNodes(topology, 'zookeeper') }: ConfigurationContext,
): Record<string, string> {
  const { nodes } = topology;
  const servers = voters.map((each) => {
    const peerPort = each === node ? ownPeerPort(nodes, each) : getPort(nodes, each, 'zookeeper-peer');
    return [`server.${each.id}`, `${each.name}:${peerPort}:${getPort(nodes, each, 'zookeeper-election')}`];
  });
  return {
    tickTime: '2000',
    initLimit: '10',
    syncLimit: '5',
    dataDir: dataDirectory,
    clientPort: String(getPort(nodes, node, 'zookeeper')),
    quorumListenOnAllIPs: 'true',
    'admin.enableServer': 'false',
    '4lw.commands.whitelist': '*',
    ...Object.fromEntries(servers),
  };
}

function kafkaProperties(node: Node, context: ConfigurationContext): Record<string, string> {
  const { topology, clientPorts, coordinatedBy = getInitialCoordination(topology, node) } = context;
  const { nodes } = topology;
  const is = (role: Role) => node.roles.includes(role);
  const clientLinks = linksOfClients(topology, node);
  const advertise = ({ source, name, port }: Link): string =>
    isProject(source) ? `${gatewayHost}:${port}` : `127.0.0.1:${clientPorts.get(name)}`;
  const listeners = [
    ...clientLinks.map((link) => `${nameListener(link)}://:${link.port}`),
    ...(is('broker') ? [`REPLICATION://:${getPort(nodes, node, 'replication')}`] : []),
    ...(is('controller') ? [`CONTROLLER://${address(nodes, node, 'quorum')}`] : []),
  ];
  return {
    'log.dirs': listLogDirectories(is('broker') ? context.settings : {})
      .map((folder) => posix.join(dataDirectory, folder))
      .join(','),
    // Kafka maps an index file of 10 MB for each replica. A disk with a long read-ahead fills all of it with
    // zeros at the first entry: with 60 partitions, that stopped a cluster on two processors for 4 s.
    'log.index.size.max.bytes': '65536',
    listeners: listeners.join(','),
    'listener.security.protocol.map': mapListeners(topology, context.protection?.protocol ?? 'PLAINTEXT'),
    ...(is('broker') && {
      'advertised.listeners': [
        ...clientLinks.map((link) => `${nameListener(link)}://${advertise(link)}`),
        `REPLICATION://${address(nodes, node, 'replication')}`,
      ].join(','),
      'inter.broker.listener.name': 'REPLICATION',
      'log.cleaner.dedupe.buffer.size': String(sizeCleanerBuffer(context.settings)),
      ...(node.rack !== undefined && {
        'broker.rack': node.rack,
        // Consumers with a client.rack read from a replica in their zone.
        'replica.selector.class': 'org.apache.kafka.common.replica.RackAwareReplicaSelector',
      }),
      ...internalTopics(findNodes(topology, 'broker').length, context.settings),
    }),
    ...(is('controller') || coordinatedBy === 'quorum'
      ? { 'process.roles': node.roles.join(','), 'node.id': String(node.id) }
      : { 'broker.id': String(node.id) }),
    ...(coordinatedBy !== 'quorum' && {
      'zookeeper.connect': (context.voters ?? findNodes(topology, 'zookeeper'))
        .map((each) => address(nodes, each, 'zookeeper'))
        .join(','),
    }),
    ...(coordinatedBy !== 'zookeeper' && {
      'controller.listener.names': 'CONTROLLER',
      ...describeQuorum(context),
    }),
    ...(coordinatedBy === 'both' && {
      'zookeeper.metadata.migration.enable': 'true',
      // Controllers use this listener to send requests to brokers that still use ZooKeeper.
      'inter.broker.listener.name': 'REPLICATION',
    }),
    ...(hasAuthorizer(topology.mode, context.settings) &&
      authorization(coordinatedBy === 'quorum' || is('controller'))),
  };
}

/**
 * A static quorum is in the configuration of every node. A dynamic one is in the metadata log, and nodes only
 * have to find it.
 */
function describeQuorum({
  topology,
  settings,
  voters = findNodes(topology, 'controller'),
}: ConfigurationContext): Record<string, string> {
  const addresses = voters.map((each) => address(topology.nodes, each, 'quorum'));
  return hasDynamicQuorum(settings)
    ? { 'controller.quorum.bootstrap.servers': addresses.join(',') }
    : { 'controller.quorum.voters': voters.map(({ id }, i) => `${id}@${addresses[i]}`).join(',') };
}

/**
 * The links of clients to a broker. Each has a listener of its own, so that clients stay on the links of
 * their zone.
 */
function linksOfClients({ links }: Topology, { name }: Node): Link[] {
  return links.filter(({ source, destination }) => isClients(source) && destination === name);
}

/** `CLIENT`, and `CLIENT_A` for the clients in zone a. */
const nameListener = ({ source }: Link) => source.replace(clients, 'CLIENT').replace('-', '_').toUpperCase();

function mapListeners({ links }: Topology, protocol: string): string {
  const ofClients = new Set(links.filter(({ source }) => isClients(source)).map(nameListener));
  const ofService: Record<string, string> = {
    // An unchanged Compose project cannot know the certificates and passwords of this cluster.
    COMPOSE: 'PLAINTEXT',
    NEIGHBOURS: 'PLAINTEXT',
    DECRYPTED: protocol.replace('SSL', 'PLAINTEXT'),
  };
  return [...ofClients, 'REPLICATION', 'CONTROLLER']
    .map((name) => `${name}:${ofService[name] ?? protocol}`)
    .join(',');
}

/** Enables ACLs, and allows everything to everybody. A cluster with logins overrides these values. */
function authorization(inKRaft: boolean): Record<string, string> {
  return {
    'authorizer.class.name': inKRaft ? kraftAuthorizer : zooKeeperAuthorizer,
    'super.users': 'User:ANONYMOUS',
    'allow.everyone.if.no.acl.found': 'true',
  };
}

/**
 * The offsets topic has 3 partitions instead of 50: followers ask for all of them with every fetch, which
 * takes a tenth of the brokers' processor time. The other defaults of Kafka's internal topics need three
 * brokers.
 */
function internalTopics(brokers: number, { broker }: Settings): Record<string, string> {
  const offsets = { 'offsets.topic.num.partitions': '3' };
  if (brokers >= 3) return offsets;
  // A user who chooses two replicas has Kafka's default minimum. Otherwise, one broker may still be away.
  const minIsr = broker?.['transaction.state.log.replication.factor'] === '2' ? '2' : '1';
  return {
    ...offsets,
    'offsets.topic.replication.factor': String(brokers),
    'transaction.state.log.replication.factor': String(brokers),
    'transaction.state.log.min.isr': minIsr,
    'share.coordinator.state.topic.replication.factor': String(brokers),
    'share.coordinator.state.topic.min.isr': '1',
  };
}

/**
 * The log cleaner clears its whole buffer before each compaction. With Kafka's 128 MiB, that took a tenth of
 * the brokers' processor time in a rehearsal. 4 MiB for each thread hold 150,000 keys, and more keys only
 * need another pass.
 */
function sizeCleanerBuffer({ broker }: Settings): number {
  return 4 * 2 ** 20 * (Number(broker?.['log.cleaner.threads']) || 1);
}

function address(nodes: readonly Node[], node: Node, portKind: PortKind): string {
  return `${node.name}:${getPort(nodes, node, portKind)}`;
}
