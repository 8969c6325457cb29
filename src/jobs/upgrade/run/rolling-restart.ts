import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import type { NodeChange } from '../../../model/cluster/abilities/processes.ts';
import { findDownNodes } from '../../../model/cluster/process-life.ts';
import type { Node } from '../../../model/cluster/topology.ts';
import type { StepFailure } from '../../../runner/steps/step.ts';
import {
  findOutOfSync,
  inSyncWithinMs,
  pollMs,
  restartUntilInSync,
  restartUntilServing,
} from './await-node.ts';
import { restartUntilUndisturbed } from './repeat-restart.ts';
import type { UpgradeAction, UpgradeContext } from './upgrade-context.ts';

interface RestartOptions {
  /**
   * Restart the next node after this time even if replicas are out of sync. The last node always waits in
   * full.
   */
  continueAfterMs?: number;
  /**
   * Restart nodes that are down first instead of waiting for them: the change may be what brings them back.
   */
  downNodesFirst?: boolean;
  /** Is called when all replicas are in sync again, as a part of the node's step. */
  afterEach?(node: Node): Promise<void>;
  /**
   * A broker that is the active controller comes last, so no changed controller would ever meet an unchanged
   * broker. With this function, that broker first restarts as it is, as after a crash, and then it is called.
   */
  afterHandover?: ((node: Node) => Promise<void>) | undefined;
  /** Whether a rehearsal may undo a restart that a busy machine has disturbed, and repeat it. */
  isRepeatable?: boolean;
}

/**
 * Restarts each node with the change, on its old disk. The next node follows when the previous one serves and
 * all replicas are in sync. Each restart is recorded as an action.
 * @param result what is true of a node after its restart: "runs Kafka 4.3.1"
 * @throws EnvironmentError if a node does not serve again, or replicas stay out of sync
 */
export async function restartOneByOne(
  context: UpgradeContext,
  nodes: readonly Node[],
  change: NodeChange,
  { result, ...action }: Pick<UpgradeAction, 'what' | 'kafka' | 'phase' | 'command'> & { result: string },
  { continueAfterMs, downNodesFirst = false, afterEach, afterHandover, isRepeatable }: RestartOptions = {},
): Promise<void> {
  const { cluster, signal } = context;
  const downNodes = downNodesFirst ? await findDownNodes(cluster, nodes) : [];
  const others = nodes.filter((node) => !downNodes.includes(node));
  const order = [...downNodes, ...(await putActiveControllerLast(context, others))];
  const restart = async (node: Node): Promise<void> => {
    if (!downNodes.includes(node)) await waitForPeers(context, node);
    const isLastBroker = order.length > 1 && node === order.at(-1) && node.roles.includes('broker');
    if (afterHandover && isLastBroker && (await context.activeController())?.name === node.name) {
      await restartUntilInSync(context, node, {});
      await afterHandover(node);
    }
    await cluster.replacement.exchange(node, change);
    await restartUntilServing(context, node);
    const mayContinue = continueAfterMs !== undefined && node !== order.at(-1);
    const atMostMs = mayContinue ? continueAfterMs : inSyncWithinMs;
    const outOfSync = await findOutOfSync(context, `${node.name} restarted`, atMostMs);
    if (outOfSync !== undefined && !mayContinue) throw new EnvironmentError(outOfSync);
    await afterEach?.(node);
    context.recordAction({
      ...action,
      node: node.name,
      detail: `${node.name} ${result}, and ${outOfSync ?? 'all replicas are in sync'}`,
      ...(outOfSync !== undefined && { outOfSync }),
    });
  };
  for (const node of order) {
    signal.throwIfAborted();
    const restarted = isRepeatable
      ? restartUntilUndisturbed(context, node, () => restart(node))
      : restart(node);
    await restarted.catch((error: StepFailure) => {
      signal.throwIfAborted();
      error.failedNode = node.name;
      throw error;
    });
  }
}

/** With the active controller last, the role moves once and not with every restart. */
async function putActiveControllerLast(
  { activeController }: UpgradeContext,
  nodes: readonly Node[],
): Promise<Node[]> {
  const active = await activeController();
  return nodes.toSorted((a, b) => Number(a.name === active?.name) - Number(b.name === active?.name));
}

/**
 * Waits until all nodes with the same roles serve, the node itself included: a restart must not take down a
 * second one. A ZooKeeper server is the exception: if the others have elected a new server that is not in its
 * list, it serves again only after its restart.
 */
async function waitForPeers({ cluster, signal }: UpgradeContext, node: Node): Promise<void> {
  const canBeDown = (each: Node) => each === node && node.roles.includes('zookeeper');
  const peers = cluster.topology.nodes.filter(
    (each) => cluster.isMember(each) && each.roles.join() === node.roles.join() && !canBeDown(each),
  );
  let downNodes: Node[] = [];
  const areAllServing = async () => {
    downNodes = await findDownNodes(cluster, peers);
    return downNodes.length === 0;
  };
  if (await waitUntil(areAllServing, { atMostMs: inSyncWithinMs, pollMs, signal })) return;
  const names = downNodes.map(({ name }) => name).join(', ');
  throw new EnvironmentError(`cannot restart ${node.name} while ${names} is down`);
}
