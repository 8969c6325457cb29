/**
 * Shuts a node down with SIGTERM, as in planned maintenance: a broker moves the leadership of its partitions
 * to other brokers first. The controlled shutdown may take minutes.
 */
import { z } from 'zod';
import { EnvironmentError } from '../base/errors.ts';
import { RefusedError } from '../model/cluster/abilities/processes.ts';
import {
  explainEarlyReturn,
  forceRestart,
  proveServing,
  requireRestartable,
  sigkillExitCode,
} from '../model/cluster/process-life.ts';
import { nodeFault } from './damage.ts';

export const stop = nodeFault({
  kind: 'stop',
  summary: 'shuts the process down cleanly with SIGTERM; healed by starting it again',
  demands: { active: 'idle', healing: 'busy' },
  needs: ['processes', 'downtime'],
  parameters: z.strictObject({
    withinMs: z.int().positive().default(180_000).describe('maximum duration of the shutdown, in ms'),
  }),
  async damage({ cluster }, node, { withinMs }) {
    const { pid, startedAt } = await requireRestartable(cluster, node, 'stopped');
    const startMs = performance.now();
    let wasSignalled = false;
    return {
      effect: `${node.name} shut down cleanly`,
      timeoutMs: withinMs,
      async apply() {
        wasSignalled = true;
        await cluster.processes.signal(node, 'SIGTERM').catch((error) => {
          wasSignalled = !(error instanceof RefusedError);
          throw error;
        });
      },
      async proveEffect() {
        const { running, exitCode, finishedAt } = await cluster.processes.state(node);
        if (running) return undefined;
        if (exitCode === sigkillExitCode)
          throw new EnvironmentError(`${node.name} was killed before it could shut down cleanly`);
        return { pid, exitCode, finishedAt, shutdownMs: Math.round(performance.now() - startMs) };
      },
      explainEarlyEnd: () => explainEarlyReturn(cluster, node, startedAt),
      // The process may still be shutting down.
      undo: async () => wasSignalled && forceRestart(cluster, node),
      proveHealed: () => proveServing(cluster, node),
    };
  },
});
