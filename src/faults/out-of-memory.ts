/**
 * Makes the kernel's out-of-memory killer end a node's process. The memory limit of the container is set
 * slightly above the present use, and then another process in the container takes the rest. The kernel kills
 * the largest process in the container.
 */
import { z } from 'zod';
import { proveServing, requireRunning } from '../model/cluster/process-life.ts';
import { nodeFault } from './damage.ts';

/** The free memory below the limit. Much smaller than a JVM, so that the JVM stays the largest process. */
const marginBytes = 32 * 1024 ** 2;

export const outOfMemory = nodeFault({
  kind: 'out-of-memory',
  summary:
    "limits the node's memory and exhausts it, so that the kernel's OOM killer kills the process; healed by starting the process again without the limit",
  needs: ['processes', 'memory'],
  parameters: z.strictObject({}),
  async damage({ cluster }, node) {
    const { processes, memory } = cluster;
    const { pid } = await requireRunning(cluster, node, 'given a memory limit');
    const { usedBytes, limitBytes: limitBefore } = await memory.getUse(node);
    const limitBytes = usedBytes + marginBytes;
    return {
      effect: `the kernel killed ${node.name} because it was out of memory`,
      async apply() {
        await memory.limit(node, limitBytes);
        await memory.consume(node, limitBytes);
      },
      async proveEffect() {
        const { running, oomKilled, exitCode, finishedAt } = await processes.state(node);
        if (running || !oomKilled) return undefined;
        return { pid, usedBytes, limitBytes, oomKilled, exitCode, finishedAt };
      },
      async undo() {
        await memory.removeLimit(node, limitBefore);
        await processes.start(node);
      },
      proveHealed: () => proveServing(cluster, node),
    };
  },
});
