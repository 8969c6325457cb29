/**
 * Waits for the end of a dead broker's ZooKeeper session. A broker that starts earlier exits
 * (NodeExistsException at /brokers/ids), which would look like an effect of the fault.
 */

import { waitUntil } from '../base/promises.ts';
import type { Node } from '../model/cluster/topology.ts';
import type { FaultContext } from './fault.ts';

/** Kafka's default session timeout is 18 s, but the settings can change it. */
const timeoutMs = 60_000;

/** Returns when the broker is no longer registered, or at once for a node without a ZooKeeper session. */
export async function waitForSessionEnd(
  { cluster, admin, topic, signal }: FaultContext,
  node: Node,
): Promise<void> {
  if (!node.roles.includes('broker') || cluster.coordinatedBy(node) === 'quorum') return;
  const hasSessionEnded = async () => {
    // If no broker answers, wait for the whole time.
    const state = await admin.topicState(topic).catch(() => undefined);
    return state !== undefined && !state.brokers.some((each) => each.id === node.id);
  };
  await waitUntil(hasSessionEnded, { atMostMs: timeoutMs, signal });
}
