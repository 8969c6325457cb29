/**
 * Replaces pods one at a time, from the last to the first, like `kubectl rollout restart` of a StatefulSet.
 * Whether that is safe depends on what the next pod waits for: a broker can pass its readiness probe long
 * before it is back in the ISR.
 */
import { z } from 'zod';
import { EnvironmentError } from '../base/errors.ts';
import { waitUntil } from '../base/promises.ts';
import { findNodes, type Node } from '../model/cluster/topology.ts';
import { applyDamage } from './damage.ts';
import { defineFault } from './fault.ts';
import { proveReturned, requirePod } from './pod-replacement.ts';

export const rollPods = defineFault({
  kind: 'roll-pods',
  summary: 'deletes the pods of the nodes one at a time, as in a rolling restart; nothing to heal',
  target: 'nodes',
  isMomentary: true,
  needs: ['podDeletion', 'pods'],
  parameters: z.strictObject({
    until: z
      .enum(['ready', 'in-sync'])
      .default('ready')
      .describe(
        'what the next pod waits for: ready (the readiness probe of the previous pod and minReadySeconds, as in a StatefulSet) or in-sync (also a full ISR for every partition)',
      ),
    withinMs: z.int().positive().default(600_000).describe('maximum time to wait for each pod, in ms'),
  }),
  async inject({ cluster, admin, signal }, nodes, { until, withinMs }) {
    const brokers = findNodes(cluster.topology, 'broker').length;
    const countOutOfSync = async () => (await admin.outOfSync(brokers).catch(() => undefined))?.length;
    const facts: Record<string, string> = {};
    const before = new Map(nodes.map((node) => [node, requirePod(cluster, node)]));
    const replace = async (node: Node) => {
      const pod = before.get(node)!;
      await cluster.podDeletion.delete(pod);
      let readySinceMs: number | undefined;
      const isBack = async () => {
        const now = cluster.pods.describe(node);
        readySinceMs = now?.isReady && now.uid !== pod.uid ? (readySinceMs ?? performance.now()) : undefined;
        if (readySinceMs === undefined || performance.now() - readySinceMs < (pod.minReadyMs ?? 0))
          return false;
        return until === 'ready' || (await countOutOfSync()) === 0;
      };
      if (!(await waitUntil(isBack, { atMostMs: withinMs, pollMs: 200, signal })))
        throw new EnvironmentError(
          `pod ${pod.name} was not ${until.replace('-', ' ')} within ${withinMs / 1_000} s`,
        );
      facts[`${node.name} pod`] = 'replaced';
    };
    return await applyDamage(signal, {
      effect: 'all pods were replaced',
      async apply() {
        for (const node of nodes.toReversed()) await replace(node);
      },
      proveEffect: async () => facts,
      async undo() {},
      async proveHealed() {
        const all = await Promise.all([...before].map(([node, pod]) => proveReturned(cluster, node, pod)));
        return all.includes(undefined) ? undefined : { serves: true };
      },
    });
  },
});
