import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import type { NodeChange } from '../../../model/cluster/abilities/processes.ts';
import { waitUntilServing } from '../../../model/cluster/node-start.ts';
import { findDownNodes } from '../../../model/cluster/process-life.ts';
import { findNodes, type Node } from '../../../model/cluster/topology.ts';
import type { StepFailure } from '../../../runner/steps/step.ts';
import type { UpgradeAction, UpgradeContext } from './upgrade-context.ts';

const pollMs = 100;
/** How long replicas may take to get back in sync. Brokers have little to catch up on here. */
const inSyncWithinMs = 120_000;
/**
 * How long all replicas must stay in sync before the next restart, so that the metadata observer sees it too.
 */
const inSyncForMs = 1_000;
const restartDelayMs = 1_000;
/** Longer than a ZooKeeper session survives its broker. */
const brokerIdTakenForMs = 60_000;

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
  { continueAfterMs, downNodesFirst = false, afterEach, afterHandover }: RestartOptions = {},
): Promise<void> {
  const { cluster, signal } = context;
  const downNodes = downNodesFirst ? await findDownNodes(cluster, nodes) : [];
  const others = nodes.filter((node) => !downNodes.includes(node));
  const order = [...downNodes, ...(await putActiveControllerLast(context, others))];
  const restart = async (node: Node): Promise<void> => {
    if (!downNodes.includes(node)) await waitForPeers(context, node);
    const isLastBroker = order.length > 1 && node === order.at(-1) && node.roles.includes('broker');
    if (afterHandover && isLastBroker && (await context.activeController())?.name === node.name) {
      await cluster.replacement.exchange(node, {});
      await restartUntilServing(context, node);
      await waitUntilInSync(context, `${node.name} restarted`);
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
    await restart(node).catch((error: StepFailure) => {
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

/**
 * Starts a broker again if it exits because ZooKeeper still has the session of its killed predecessor, as a
 * supervisor such as systemd would.
 */
async function restartUntilServing({ cluster, pauseWork, signal }: UpgradeContext, node: Node): Promise<void> {
  // The work goes on during the shutdown and the return to the ISR, because leaders change then.
  using _ = pauseWork();
  const canBeTaken = node.roles.includes('broker') && cluster.coordinatedBy(node) !== 'quorum';
  const until = performance.now() + brokerIdTakenForMs;
  for (;;) {
    try {
      return await waitUntilServing(node, (end) => cluster.logs.follow(node, end), { signal });
    } catch (error) {
      signal.throwIfAborted();
      if (!canBeTaken || performance.now() >= until) throw error;
      await sleep(restartDelayMs, undefined, { signal });
      await cluster.processes.start(node);
    }
  }
}

/**
 * @param event what happened before, for the error: "broker-1 restarted"
 * @throws EnvironmentError if replicas are still out of sync after two minutes
 */
export async function waitUntilInSync(context: UpgradeContext, event: string): Promise<void> {
  const outOfSync = await findOutOfSync(context, event, inSyncWithinMs);
  if (outOfSync !== undefined) throw new EnvironmentError(outOfSync);
}

/**
 * Waits until all replicas are in sync.
 * @returns an error message with the first out-of-sync partitions after `atMostMs`
 */
async function findOutOfSync(
  { admin, cluster, signal }: UpgradeContext,
  event: string,
  atMostMs: number,
): Promise<string | undefined> {
  const brokers = findNodes(cluster.topology, 'broker').length;
  let outOfSync: string[] | undefined;
  const isInSync = async () => {
    outOfSync = await admin.outOfSync(brokers).catch(() => undefined);
    return outOfSync?.length === 0;
  };
  if (await waitUntil(isInSync, { atMostMs, forMs: inSyncForMs, pollMs, signal })) return undefined;
  const partitions = outOfSync?.slice(0, 3).join(', ') ?? 'no broker responds to metadata requests';
  return `replicas still out of sync ${atMostMs / 1_000} s after ${event}: ${partitions}`;
}
