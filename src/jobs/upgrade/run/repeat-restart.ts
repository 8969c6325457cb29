/**
 * Repeats the restart of a node that a busy machine has disturbed. A second restart alone would prove little:
 * the node has its change already, and has handed over all of its roles. So it first gets both back.
 */

import { HarnessError } from '../../../base/errors.ts';
import { reassign } from '../../../kafka/requests/administration.ts';
import { fetchClusterState } from '../../../kafka/requests/partitions.ts';
import { sendWithRetries } from '../../../kafka/requests/request.ts';
import type { NodeChange } from '../../../model/cluster/abilities/processes.ts';
import type { Partition } from '../../../model/cluster/partitions.ts';
import type { Node } from '../../../model/cluster/topology.ts';
import { moveLeader } from '../../../runner/targets/roles.ts';
import { restartUntilInSync } from './await-node.ts';
import type { UpgradeContext } from './upgrade-context.ts';

interface NodeState {
  change: NodeChange;
  isActiveController: boolean;
  /** The names of the partitions that it leads. They include its groups and transactions. */
  led: ReadonlySet<string>;
}

/** Nobody can choose the next controller. With three candidates, each election is an even chance at best. */
const mostElections = 3;

/**
 * @param restart executes the step, and records its action
 * @throws HarnessError if the node cannot get its earlier state back, which says nothing about the upgrade
 */
export async function restartUntilUndisturbed(
  context: UpgradeContext,
  node: Node,
  restart: () => Promise<void>,
): Promise<void> {
  let attempt = context.observeStep();
  const before = attempt && (await describeNode(context, node));
  await restart();
  while (before && (await attempt?.needsRepetition())) {
    const hasRole = await restoreNode(context, node, before).catch((cause: Error) => {
      throw new HarnessError(`the step of ${node.name} could not be repeated: ${cause.message}`, { cause });
    });
    await attempt!.waitForCalm();
    context.recordAction({
      what: 'undo',
      node: node.name,
      detail: `the test machine was too busy, so ${node.name} was restarted as it was before, to repeat its step`,
      ...(!hasRole && { lostRole: true }),
    });
    attempt = context.observeStep();
    await restart();
  }
}

async function describeNode(context: UpgradeContext, node: Node): Promise<NodeState> {
  const partitions = node.roles.includes('broker') ? await listPartitions(context) : [];
  return {
    change: context.cluster.replacement.describe(node),
    isActiveController: (await context.activeController())?.name === node.name,
    led: new Set(partitions.filter(({ leader }) => leader === node.id).map(({ name }) => name)),
  };
}

/** @returns false if the node was the active controller, and is not now */
async function restoreNode(context: UpgradeContext, node: Node, before: NodeState): Promise<boolean> {
  await restartUntilInSync(context, node, before.change);
  const hasRole = !before.isActiveController || (await makeActiveController(context, node));
  const lost = (await listPartitions(context)).filter(
    // The rehearsal also moves replicas and deletes topics.
    ({ name, leader, isr }) =>
      before.led.has(name) && leader !== null && leader !== node.id && isr.includes(node.id),
  );
  for (const partition of lost) {
    const { name, topic, index, replicas } = partition;
    if (!(await moveLeader(context, partition, node.id))) throw new Error(`it does not lead ${name} again`);
    // The inventory compares the order of the replicas. The leader stays.
    if (replicas[0] !== node.id) await reassign(context.admin, topic, index, replicas);
  }
  return hasRole;
}

async function makeActiveController(context: UpgradeContext, node: Node): Promise<boolean> {
  for (let elections = 0; ; elections++) {
    const active = await context.activeController();
    if (active?.name === node.name) return true;
    if (active === undefined || elections === mostElections) return false;
    await restartUntilInSync(context, active, {});
  }
}

const listPartitions = ({ admin }: UpgradeContext): Promise<Partition[]> =>
  sendWithRetries(admin.connections, 'any', 'the partitions cannot be listed', async (connection) => [
    ...(await fetchClusterState(connection)).partitions.values(),
  ]);
