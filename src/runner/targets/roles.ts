/**
 * Roles of brokers. If a partition leader that dies is also the active controller, a run measures two
 * failures at once. So the leadership is moved away before the measurement, and each fault records the roles
 * of its nodes.
 */

import { waitUntil } from '../../base/promises.ts';
import type { FaultContext } from '../../faults/fault.ts';
import { electPreferred, reassign } from '../../kafka/requests/administration.ts';
import type { Partition } from '../../model/cluster/partitions.ts';
import { findBroker, findNodes, type Node } from '../../model/cluster/topology.ts';
import type { Evidence } from '../../model/history/entry.ts';
import { type CheckedUse, listNodeTargets } from '../fault-use.ts';
import type { ClusterView } from './cluster-view.ts';

const settleMs = 20_000;
/** A broken cluster may not report the roles. The fault does not wait longer for them. */
const rolesTimeoutMs = 1_000;

/** The roles of brokers at this moment, as evidence; empty for other nodes. */
export async function findRoles(
  nodes: readonly Node[],
  view: ClusterView,
  { admin, topic }: FaultContext,
): Promise<Evidence> {
  const brokers = nodes.filter(({ roles }) => roles.includes('broker'));
  if (brokers.length === 0) return {};
  const [state, controller, coordinator] = await Promise.all([
    admin.topicState(topic).catch(() => undefined),
    view.activeController(rolesTimeoutMs),
    view.coordinator('group', rolesTimeoutMs),
  ]);
  const led = state?.partitions.filter(({ leader }) => brokers.some(({ id }) => id === leader));
  return {
    ...(led !== undefined && { 'partitions led': led.length }),
    ...(state?.partitions.length && {
      'smallest ISR': Math.min(...state.partitions.map(({ isr }) => isr.length)),
    }),
    ...(controller !== undefined && { 'active controller': brokers.includes(controller) }),
    ...(coordinator !== undefined && { 'group coordinator': brokers.includes(coordinator) }),
  };
}

/** The partitions whose leaders are targets of faults. */
export function findTargetedLeaders(uses: readonly CheckedUse[]): number[] {
  const targets = uses.flatMap(listNodeTargets);
  const led = targets.flatMap((target) =>
    typeof target === 'object' && 'leaderOf' in target ? [target.leaderOf] : [],
  );
  return [...new Set(led)];
}

/**
 * Moves the leadership of a partition to a replica that is neither active controller nor group coordinator.
 * @returns what was done, as a sentence; undefined if the leader has no other role
 */
export async function separateRoles(
  partition: number,
  view: ClusterView,
  { admin, topic, cluster, signal }: FaultContext,
  serviceGroup?: string,
): Promise<string | undefined> {
  const { topology } = cluster;
  const { leader, replicas } = await view.partition(partition);
  const [controller, coordinator] = await Promise.all([view.activeController(), view.coordinator('group')]);
  const ofService = serviceGroup === undefined ? undefined : await view.coordinatorOf(serviceGroup);
  const otherRoles = (id: number) =>
    [
      ...(controller?.roles.includes('broker') && controller.id === id ? ['the active controller'] : []),
      ...(coordinator?.id === id ? ['the group coordinator'] : []),
      ...(ofService?.id === id ? ['the coordinator of the service'] : []),
    ].join(' and ');
  if (leader === null || otherRoles(leader) === '' || findNodes(topology, 'broker').length === 1)
    return undefined;
  const from = findBroker(topology, leader).name;
  // If each replica has a role, the group of the run matters least.
  const fallback = ofService && replicas.find((id) => id !== ofService.id && id !== controller?.id);
  const successor = replicas.find((id) => otherRoles(id) === '') ?? fallback;
  if (successor === undefined || successor === leader) {
    return `${from} leads partition ${partition} and is also ${otherRoles(leader)}, so a fault on this broker affects more than the partition leader; no other replica could take over as leader, because each is the active controller or the group coordinator`;
  }
  const moved = await moveLeader({ admin, signal }, { topic, index: partition, replicas }, successor);
  const to = findBroker(topology, successor).name;
  return `${moved ? 'moved' : 'could not move'} the leadership of partition ${partition} from ${from} to ${to} (${from} is also ${otherRoles(leader)}, and the fault is meant to hit only a partition leader)`;
}

/**
 * Kafka elects only the first replica on request, so this changes the order of the replicas.
 * @returns whether the broker became the leader
 */
export async function moveLeader(
  { admin, signal }: Pick<FaultContext, 'admin' | 'signal'>,
  { topic, index, replicas }: Pick<Partition, 'topic' | 'index' | 'replicas'>,
  broker: number,
): Promise<boolean> {
  await reassign(admin, topic, index, [broker, ...replicas.filter((id) => id !== broker)]);
  const leadsNow = async () => {
    const described = await admin.topicState(topic).catch(() => undefined);
    const state = described?.partitions.find(({ partition }) => partition === index);
    if (state?.leader === broker) return true;
    if (state?.replicas[0] === broker) await electPreferred(admin, topic, index).catch(() => {});
    return false;
  };
  return await waitUntil(leadsNow, { atMostMs: settleMs, signal });
}
