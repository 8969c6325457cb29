/**
 * Moves the test topics off brokers that have no other replicas. Strimzi and other tools refuse to remove a
 * broker that has any replica.
 */
import { waitUntil } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import { listLeavingNodes } from '../../drivers/attached/kubernetes/strimzi/intentions.ts';
import { sendRequest } from '../../kafka/requests/apis.ts';
import type { BrokerConnections } from '../../kafka/requests/broker-connections.ts';
import { fetchClusterState } from '../../kafka/requests/partitions.ts';
import { ifAvailable, requestTimeoutMs, sendTo } from '../../kafka/requests/request.ts';
import { pause } from '../../kafka/workloads/observers/observation.ts';
import { type ClusterState, isOwn, type Partition } from '../../model/cluster/partitions.ts';
import { nameBroker } from '../../model/cluster/watched.ts';
import type { WatchPlan } from './plan.ts';

interface Move {
  partition: Partition;
  replicas: number[];
}

const pollMs = 1_000;
const movedWithinMs = 15_000;

/** Call it before the change, because an operator checks the brokers as soon as it gets the request. */
export async function vacateEmptyBrokers(
  plan: WatchPlan,
  connections: BrokerConnections,
  say: Say,
  signal: AbortSignal,
): Promise<void> {
  const isDone = async (): Promise<boolean> => {
    const state = await connections.sendToAny(fetchClusterState);
    const moves = planMoves(plan, state, new Set(state.brokers.keys()));
    return moves.length === 0 || !(await requestMoves(connections, moves, say));
  };
  await waitUntil(() => isDone().catch(() => false), { atMostMs: movedWithinMs, pollMs, signal });
}

/** Returns when the signal aborts, or Kafka refuses a move. */
export async function vacateDrainedBrokers(
  plan: WatchPlan,
  connections: BrokerConnections,
  getState: () => ClusterState,
  say: Say,
  signal: AbortSignal,
): Promise<void> {
  // A broker that has never had replicas may be about to get some.
  let used = new Set<number>();
  for (; plan.topic.isNew && !signal.aborted; await pause(pollMs, signal)) {
    used = used.union(listUsedBrokers(getState()));
    // A partition with more replicas is being moved already, perhaps by Cruise Control.
    const moves = planMoves(plan, getState(), used).filter(
      ({ partition }) => partition.replicas.length <= plan.topic.replicationFactor,
    );
    if (moves.length === 0) continue;
    if (!(await requestMoves(connections, moves, say).catch(() => true))) return;
    await pause(movedWithinMs, signal);
  }
}

const listUsedBrokers = ({ partitions }: ClusterState): Set<number> =>
  new Set(partitions.values().flatMap(({ topic, replicas }) => (isOwn(topic) ? [] : replicas)));

/** @param candidates the brokers to leave if they are empty, although no operator has asked for that */
export function planMoves(plan: WatchPlan, state: ClusterState, candidates: ReadonlySet<number>): Move[] {
  const { name, replicationFactor, isNew } = plan.topic;
  if (!isNew) return [];
  // Brokers that join get further test topics, with a number after the name.
  const ofThisWatch = new RegExp(`^${name}(-\\d)?$`);
  const used = listUsedBrokers(state);
  const canSpareBrokers = plan.visible.allTopics && used.size >= replicationFactor;
  const leaving = listLeavingNodes(plan.operator?.latest().pools ?? []);
  // The replicas on a stopped broker stay, because the verdict depends on whether it comes back.
  const vacated = new Set([...leaving, ...(canSpareBrokers ? candidates : [])])
    .difference(used)
    .intersection(state.brokers);
  const targets = [...state.brokers.keys()].filter((id) => !vacated.has(id));
  const size = Math.min(replicationFactor, used.union(new Set(targets)).size);
  const racks = new Map(plan.cluster.brokers.map(({ id, rack }) => [id, rack]));
  return [...state.partitions.values()]
    .filter(({ topic }) => ofThisWatch.test(topic))
    .filter(({ replicas }) => replicas.some((id) => vacated.has(id)))
    .flatMap((partition) => {
      const replicas = partition.replicas.filter((id) => !vacated.has(id));
      const isInNewRack = (id: number): boolean =>
        replicas.every((other) => racks.get(other) !== racks.get(id));
      while (replicas.length < size) {
        const free = targets.filter((id) => !replicas.includes(id));
        if (free.length === 0) return [];
        replicas.push(free.find(isInNewRack) ?? free[0]!);
      }
      return size === 0 ? [] : { partition, replicas: replicas.slice(0, size) };
    });
}

/** @returns false if the login or the brokers do not allow reassignments */
async function requestMoves(
  connections: BrokerConnections,
  moves: readonly Move[],
  say: Say,
): Promise<boolean> {
  const topics = Array.from(
    Map.groupBy(moves, ({ partition }) => partition.topic),
    ([name, same]) => ({
      name,
      partitions: same.map(({ partition, replicas }) => ({ partitionIndex: partition.index, replicas })),
    }),
  );
  const response = await ifAvailable(
    sendTo(connections, 'controller', (connection) =>
      sendRequest(connection, 'AlterPartitionReassignments', requestTimeoutMs, true, topics),
    ),
  );
  if (response !== undefined) return true;
  const blocked = moves.flatMap(({ partition, replicas }) =>
    partition.replicas.filter((id) => !replicas.includes(id)),
  );
  say(
    `the test topic would block the removal of ${[...new Set(blocked)].map(nameBroker).join(', ')}, and Kafka refuses to move it; for a scale-down, grant Alter on the cluster, or use --topic with a topic on the other brokers`,
  );
  return false;
}
