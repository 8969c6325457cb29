/** Waits until a restarted node serves, and until its replicas are in sync. */

import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import type { NodeChange } from '../../../model/cluster/abilities/processes.ts';
import { waitUntilServing } from '../../../model/cluster/node-start.ts';
import { findNodes, type Node } from '../../../model/cluster/topology.ts';
import type { UpgradeContext } from './upgrade-context.ts';

export const pollMs = 100;
/** How long replicas may take to get back in sync. Brokers have little to catch up on here. */
export const inSyncWithinMs = 120_000;
/**
 * How long all replicas must stay in sync before the next restart, so that the metadata observer sees it too.
 */
const inSyncForMs = 1_000;
const restartDelayMs = 1_000;
/** Longer than a ZooKeeper session survives its broker. */
const brokerIdTakenForMs = 60_000;

/** Restarts a node besides the steps of the upgrade. */
export async function restartUntilInSync(
  context: UpgradeContext,
  node: Node,
  change: NodeChange,
): Promise<void> {
  await context.cluster.replacement.exchange(node, change);
  await restartUntilServing(context, node);
  await waitUntilInSync(context, `${node.name} restarted`);
}

/**
 * Starts a broker again if it exits because ZooKeeper still has the session of its killed predecessor, as a
 * supervisor such as systemd would.
 */
export async function restartUntilServing(
  { cluster, pauseWork, signal }: UpgradeContext,
  node: Node,
): Promise<void> {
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
export async function findOutOfSync(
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
