/**
 * Freezes a node's process, like a long garbage collection, a live migration of its virtual machine, or a
 * host that swaps. Connections stay open, and the kernel accepts new ones, but the node does not answer.
 */
import { z } from 'zod';
import { proveServing, requireRunning } from '../model/cluster/process-life.ts';
import { nodeFault } from './damage.ts';

/** The node must not answer a ping for this long. */
const silenceMs = 200;

export const pause = nodeFault({
  kind: 'pause',
  summary: 'freezes the process but leaves its connections open; healed by resuming it',
  demands: { active: 'idle', healing: 'calm' },
  needs: ['processes', 'pausing', 'pings'],
  parameters: z.strictObject({}),
  async damage({ cluster }, node) {
    const { processes, pausing, pings } = cluster;
    await requireRunning(cluster, node, 'frozen');
    return {
      effect: `${node.name} is frozen`,
      apply: () => pausing.pause(node),
      async proveEffect() {
        const { paused, pid } = await processes.state(node);
        if (!paused) return undefined;
        const { answer } = await pings.node(node, { timeoutMs: silenceMs });
        // The kernel accepts only as many connections as the backlog of the listener holds.
        return answer === 'silent' || answer === 'unreachable' ? { pid, paused, answer } : undefined;
      },
      undo: () => pausing.resume(node),
      proveHealed: () => proveServing(cluster, node),
    };
  },
});
