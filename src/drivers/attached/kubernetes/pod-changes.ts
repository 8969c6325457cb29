/** Notices pods that are deleted, and pods that return. */
import { splitAddress } from '../../../model/cluster/access.ts';
import { type ClusterFile, findNode } from '../cluster-file.ts';
import { isNameOf } from './pod.ts';
import type { PodContext } from './pod-context.ts';

/**
 * An operator or an autoscaler can remove a pod at any time, and the run would blame its own fault for the
 * outage.
 */
export function failOnOutsideDeletion({ pods, places, removedUids, fail }: PodContext): void {
  pods.onChange(() => {
    for (const { name } of places.values()) {
      const { uid = '', deletionTimestamp } = pods.get(name)?.metadata ?? {};
      if (deletionTimestamp !== undefined && !removedUids.has(uid))
        fail(`pod ${name} was deleted by something other than this run`);
    }
  });
}

/** Calls the listener when a node has a new pod with an address. */
export function watchNewPods(
  { pods, places }: PodContext,
  listener: (node: string, hasNewAddress: boolean) => void,
): void {
  const known = new Map([...places].map(([node, { name }]) => [node, pods.get(name)]));
  pods.onChange(() => {
    for (const [node, { name }] of places) {
      const [before, now] = [known.get(node), pods.get(name)];
      if (now?.status.podIP === undefined) continue;
      known.set(node, now);
      const hasNewAddress = now.status.podIP !== before?.status.podIP;
      if (hasNewAddress || now.metadata.uid !== before?.metadata.uid) listener(node, hasNewAddress);
    }
  });
}

/**
 * "The clients recovered" proves nothing about new addresses unless the addresses that the clients use have
 * changed.
 */
export function remarkOnUnchangedAddresses(context: PodContext, file: ClusterFile): void {
  const { kubectl, pods, places, remark } = context;
  const waiting = new Set(file.nodes.flatMap(({ name, roles }) => (roles.includes('broker') ? name : [])));
  const isReachedDirectly = (name: string) => {
    const { host } = splitAddress(findNode(file, { name }).address!);
    return isNameOf(pods.get(places.get(name)!.name)!, kubectl.namespace, host);
  };
  watchNewPods(context, (node, hasNewAddress) => {
    if (!hasNewAddress) remark(`the new pod of ${node} has the same address as the old one`);
    if (waiting.delete(node) && waiting.size === 0 && !isReachedDirectly(node))
      remark(
        'the clients of this run do not use the DNS names of the pods, so it does not show whether they resolve names again',
      );
  });
}
