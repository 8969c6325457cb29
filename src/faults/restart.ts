/**
 * Restarts a node's process, like a supervisor does. The fault ends when the node serves again, so there is
 * nothing to heal.
 */
import { z } from 'zod';
import { RefusedError } from '../model/cluster/abilities/processes.ts';
import { forceRestart, proveServing, requireRestartable } from '../model/cluster/process-life.ts';
import { nodeFault } from './damage.ts';

export const restart = nodeFault({
  kind: 'restart',
  summary: 'stops the process and starts it again immediately; nothing to heal',
  isMomentary: true,
  needs: ['processes'],
  parameters: z.strictObject({
    by: z.enum(['SIGTERM', 'SIGKILL']).default('SIGTERM').describe('the signal that stops the process'),
    withinMs: z
      .int()
      .positive()
      .default(180_000)
      .describe('maximum time to wait until the node is ready again, in ms'),
  }),
  async damage({ cluster, signal }, node, { by, withinMs }) {
    const { processes } = cluster;
    const before = await requireRestartable(cluster, node, 'restarted');
    let wasSignalled = false;
    return {
      effect: `${node.name} is ready again after its restart`,
      timeoutMs: withinMs,
      async apply() {
        wasSignalled = true;
        await processes.signal(node, by).catch((error) => {
          wasSignalled = !(error instanceof RefusedError);
          throw error;
        });
        await processes.waitForExit(node, before.startedAt, { atMostMs: withinMs, signal });
        await processes.start(node);
      },
      async proveEffect() {
        const serving = await proveServing(cluster, node);
        if (serving === undefined || serving.startedAt === before.startedAt) return undefined;
        return { 'pid before': before.pid, ...serving };
      },
      async undo() {
        if (!wasSignalled) return;
        const { startedAt } = await processes.state(node);
        // The old process may still be shutting down.
        if (startedAt === before.startedAt) await forceRestart(cluster, node);
        else await processes.start(node);
      },
      proveHealed: () => proveServing(cluster, node),
    };
  },
});
