/**
 * Makes one broker the coordinator of all groups. Otherwise it depends on chance whether a fault hits the
 * coordinator of a group, and an unchanged setup meets its objectives on one night but not on the next.
 */
import { EnvironmentError } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import type { FaultContext } from '../../faults/fault.ts';
import { electPreferred, reassign } from '../../kafka/requests/administration.ts';
import type { NodeTarget } from '../../model/cluster/targets.ts';
import { findBroker, findNodes, type Node, type Topology } from '../../model/cluster/topology.ts';
import type { CheckedUse } from '../fault-use.ts';
import type { ClusterView } from './cluster-view.ts';
import { resolveZone } from './resolve.ts';

const offsetsTopic = '__consumer_offsets';
const movedWithinMs = 30_000;

/** @throws EnvironmentError if the coordinators do not move */
export async function gatherCoordinators(
  faults: readonly CheckedUse[],
  view: ClusterView,
  { admin, cluster: { topology }, signal }: FaultContext,
): Promise<void> {
  // The first request for a coordinator creates the topic.
  if ((await view.coordinator('group')) === undefined) return;
  const broker = await chooseBroker(faults, view, topology);
  const move = async (): Promise<boolean> => {
    const { partitions } = await admin.topicState(offsetsTopic);
    const elsewhere = partitions.filter(({ leader }) => leader !== broker.id);
    for (const { partition, replicas } of elsewhere) {
      if (replicas[0] === broker.id) await electPreferred(admin, offsetsTopic, partition).catch(() => {});
      else await reassign(admin, offsetsTopic, partition, preferBroker(broker, replicas, topology));
    }
    return partitions.length > 0 && elsewhere.length === 0;
  };
  if (!(await waitUntil(move, { atMostMs: movedWithinMs, signal })))
    throw new EnvironmentError(`the group coordinators could not be moved to ${broker.name}`);
}

/** The loss of a zone is meant to hit all roles at once, and other faults only one role. */
async function chooseBroker(
  faults: readonly CheckedUse[],
  view: ClusterView,
  topology: Topology,
): Promise<Node> {
  const brokers = findNodes(topology, 'broker');
  const target = faults[0]?.target as NodeTarget | undefined;
  const zone =
    target instanceof Object && 'zone' in target ? await resolveZone(target.zone, topology, view) : [];
  const controller = await view.activeController();
  return (
    brokers.find((each) => zone.includes(each)) ?? brokers.find((each) => each !== controller) ?? brokers[0]!
  );
}

/** Keeps the number of replicas, and the number of zones that they are in. */
export function preferBroker({ id, rack }: Node, replicas: readonly number[], topology: Topology): number[] {
  const neighbour = replicas.find((each) => findBroker(topology, each).rack === rack);
  const replaced = replicas.includes(id) ? id : (neighbour ?? replicas[0]);
  return [id, ...replicas.filter((each) => each !== replaced)];
}
