/**
 * Deletes the pod of a node, like `kubectl delete pod`: Kafka shuts down within the pod's grace period, and a new pod gets its name
 * and its disk, but usually not its address. A deletion ignores the disruption budget.
 */
import { z } from 'zod';
import { nodeFault } from './damage.ts';
import { proveGone, proveReturned, requirePod, withinMs } from './pod-replacement.ts';

export const deletePod = nodeFault({
  kind: 'delete-pod',
  summary: 'deletes the pod of a node; healed when Kubernetes has replaced the pod',
  needs: ['podDeletion', 'pods'],
  parameters: z.strictObject({ withinMs }),
  async damage({ cluster }, node, { withinMs }) {
    const pod = requirePod(cluster, node);
    return {
      effect: `pod ${pod.name} is gone`,
      timeoutMs: withinMs,
      apply: () => cluster.podDeletion.delete(pod),
      proveEffect: async () => proveGone(cluster, node, pod),
      async undo() {},
      proveHealed: () => proveReturned(cluster, node, pod),
    };
  },
});
