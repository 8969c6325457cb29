/** Asks all nodes of a cluster at the same time how they are. health.ts decides what the answers mean. */

import { unlessAborted } from '../../base/promises.ts';
import { describeController } from '../../kafka/requests/administration.ts';
import { type BrokerConnections, brokerConnections } from '../../kafka/requests/broker-connections.ts';
import { fetchClusterState } from '../../kafka/requests/partitions.ts';
import { type Cluster, withAbilities } from '../../model/cluster/cluster.ts';
import type { Partition } from '../../model/cluster/partitions.ts';
import { clients, isClients, type Link, type Node } from '../../model/cluster/topology.ts';
import { isZooKeeperLeader } from '../../model/cluster/zookeeper.ts';

export interface NodeAnswer {
  node: Node;
  /** The result of a ping that passes no link, or the reason why the node cannot answer. */
  ping: 'answers' | 'no answer' | 'not running' | 'paused' | 'disconnected';
  isZooKeeperLeader?: boolean;
  /** What a broker tells a client, which may be outdated. Missing if it does not answer clients. */
  partitions?: Partition[] | undefined;
  controllerId?: number | undefined;
}

export interface Survey {
  answers: NodeAnswer[];
  /** The links between nodes that a ping can test. */
  links: (Link & { isBlocked: boolean })[];
}

const pingTimes = { timeoutMs: 2_000, idleMs: 20 };
/** For several requests in a row, or for a ping and the time that the engine needs to start it. */
const surveyTimeoutMs = 4_000;

/** Returns undefined if the work fails or takes too long. */
const awaitInTime = <T>(work: Promise<T>, deadline: AbortSignal): Promise<T | undefined> =>
  unlessAborted(work, deadline).catch(() => undefined);

/** Returns within a few seconds, whatever is broken. */
export async function surveyNodes(cluster: Cluster): Promise<Survey> {
  const { mode, nodes, links } = cluster.topology;
  const deadline = AbortSignal.timeout(surveyTimeoutMs);
  const ask = async (node: Node): Promise<NodeAnswer> => {
    const [ping, state, controller] = await Promise.all([
      awaitInTime(pingNode(cluster, node), deadline),
      askBroker(cluster, node, deadline, (broker) => broker.sendToAny(fetchClusterState)),
      // On its own connection, because this request waits while there is no quorum.
      askBroker(cluster, node, deadline, (broker) =>
        broker.sendToAny((each) => describeController(each, mode)),
      ),
    ]);
    // A broker with ZooKeeper serves before a controller has told it of any broker or topic.
    const partitions = state?.brokers.size ? [...state.partitions.values()] : undefined;
    return { node, ping: 'no answer', ...ping, partitions, controllerId: controller?.id };
  };
  // A ZooKeeper follower never answers on its peer port.
  const testable = links.filter(({ source, service }) => !isClients(source) && service !== 'zookeeper-peer');
  const [answers, blocked] = await Promise.all([
    Promise.all(nodes.filter((node) => cluster.isMember(node)).map(ask)),
    findBlockedLinks(cluster, testable, deadline),
  ]);
  return { answers, links: testable.map((link) => ({ ...link, isBlocked: blocked.includes(link) })) };
}

async function pingNode(cluster: Cluster, node: Node): Promise<Omit<NodeAnswer, 'node'>> {
  const state = await cluster.processes?.state(node);
  if (state?.running === false) return { ping: 'not running' };
  if (state?.paused) return { ping: 'paused' };
  if ((await cluster.network?.isConnected(node)) === false) return { ping: 'disconnected' };
  const result = await cluster.pings?.node(node, pingTimes);
  if (result?.answer !== 'bytes') return { ping: 'no answer' };
  return { ping: 'answers', isZooKeeperLeader: isZooKeeperLeader(result.text) };
}

/** Asks over a new connection, as a client. @returns undefined if the node does not answer in time */
export async function askBroker<T>(
  { topology, access }: Cluster,
  node: Node,
  deadline: AbortSignal,
  request: (broker: BrokerConnections) => Promise<T>,
): Promise<T | undefined> {
  // The bootstrap servers have the order of these links.
  const links = topology.links.filter(({ source }) => source === clients);
  const server = access.bootstrapServers[links.findIndex(({ destination }) => destination === node.name)];
  if (server === undefined) return undefined;
  const broker = brokerConnections({ ...access, bootstrapServers: [server] }, { clientId: 'kafka-chaos' });
  return await awaitInTime(request(broker), deadline).finally(broker.close);
}

/** Pings only the links that have a fault. Some faults, such as a small latency, still let answers pass. */
async function findBlockedLinks(
  cluster: Cluster,
  links: readonly Link[],
  deadline: AbortSignal,
): Promise<Link[]> {
  const { links: control, pings } = withAbilities(cluster, 'links', 'pings');
  const damaged = await awaitInTime(control.damaged(), deadline);
  const suspects = links.filter(({ name }) => damaged?.has(name));
  // One call for all links would ping from one source after the other.
  const blocked = [...Map.groupBy(suspects, ({ source }) => source).values()].map(async (own) => {
    const results = await awaitInTime(pings.links(own, pingTimes), deadline);
    return own.filter(
      ({ service }, index) =>
        results?.[index]?.answer !== (service === 'zookeeper-election' ? 'closed' : 'bytes'),
    );
  });
  return (await Promise.all(blocked)).flat();
}
