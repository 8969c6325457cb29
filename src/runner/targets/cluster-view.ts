import { setTimeout as sleep } from 'node:timers/promises';
import { waitUntil } from '../../base/promises.ts';
import type { Admin, PartitionState } from '../../kafka/requests/admin.ts';
import { activeController, coordinator } from '../../kafka/requests/administration.ts';
import { listForeignGroups, listForeignTransactionalIds } from '../../kafka/requests/foreign-clients.ts';
import { type Cluster, withAbilities } from '../../model/cluster/cluster.ts';
import { findElectedController } from '../../model/cluster/elections.ts';
import type { Node } from '../../model/cluster/topology.ts';
import { findZooKeeperLeader } from '../../model/cluster/zookeeper.ts';

export type ClusterView = ReturnType<typeof createClusterView>;

/** Long enough for an election to complete. */
const defaultTimeoutMs = 15_000;

/** Finds the nodes that have a role at this moment, such as the active controller, by asking the cluster. */
export function createClusterView(
  { cluster, admin, topic, signal }: { cluster: Cluster; admin: Admin; topic: string; signal: AbortSignal },
  /** The consumer group and the transactional id of the load. */
  names: Record<'group' | 'transaction', string>,
) {
  const { topology } = cluster;
  const poll = async <T>(
    ask: () => Promise<T | undefined>,
    timeoutMs = defaultTimeoutMs,
  ): Promise<T | undefined> => {
    const deadline = performance.now() + timeoutMs;
    const askInTime = () => {
      // A broker that forwards the request to a paused controller may not answer for a long time.
      const end = sleep(Math.max(0, deadline - performance.now()), undefined, { ref: false });
      return Promise.race([ask(), end]).catch(() => undefined);
    };
    return (await waitUntil(askInTime, { atMostMs: timeoutMs, signal })) || undefined;
  };
  const withId = (nodes: readonly Node[], id: number | null) => nodes.find((node) => node.id === id);
  /** Their ids are unique. ZooKeeper's are not. */
  const kafkaNodes = topology.nodes.filter(({ roles }) => !roles.includes('zookeeper'));
  const controller = async () =>
    topology.mode === 'zk-to-kraft'
      ? await findElectedController(withAbilities(cluster, 'logs'))
      : withId(kafkaNodes, await activeController(admin, topology.mode));
  return {
    isMember: (node: Node) => cluster.isMember(node),
    async partition(partition: number): Promise<PartitionState> {
      const state = await poll(async () => {
        const { partitions } = await admin.topicState(topic);
        return partitions.find((each) => each.partition === partition);
      });
      if (state === undefined) throw new Error(`no broker reports the state of partition ${partition}`);
      return state;
    },
    /** These return undefined if the cluster does not report such a node within `timeoutMs`. */
    activeController: (timeoutMs?: number) => poll(controller, timeoutMs),
    coordinator: (kind: 'group' | 'transaction', timeoutMs?: number) =>
      poll(async () => withId(kafkaNodes, await coordinator(admin, kind, names[kind])), timeoutMs),
    coordinatorOf: (group: string) =>
      poll(async () => withId(kafkaNodes, await coordinator(admin, 'group', group))),
    /** @param knownGroup the service's group; by default the largest group of others */
    serviceCoordinator: (knownGroup?: string) =>
      poll(async () => {
        const [transactionalId] = await listForeignTransactionalIds(admin);
        if (transactionalId !== undefined)
          return withId(kafkaNodes, await coordinator(admin, 'transaction', transactionalId));
        const [largest] = (await listForeignGroups(admin)).sort(
          (a, b) => b.members.length - a.members.length,
        );
        const group = knownGroup ?? largest?.id;
        return group === undefined ? undefined : withId(kafkaNodes, await coordinator(admin, 'group', group));
      }),
    zookeeperLeader: () => poll(async () => (await findZooKeeperLeader(cluster))?.node),
  };
}
