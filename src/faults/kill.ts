/**
 * Kills a node's process with SIGKILL, like the kernel's out-of-memory killer: no controlled shutdown, no
 * flushed data. The host stays up and refuses connections.
 */
import { z } from 'zod';
import { EnvironmentError } from '../base/errors.ts';
import {
  explainEarlyReturn,
  proveServing,
  requireRestartable,
  sigkillExitCode,
} from '../model/cluster/process-life.ts';
import { nodeFault } from './damage.ts';

export const kill = nodeFault({
  kind: 'kill',
  summary: 'kills the process with SIGKILL; healed by starting it again',
  demands: { active: 'idle', healing: 'busy' },
  needs: ['processes', 'downtime'],
  parameters: z.strictObject({}),
  async damage({ cluster }, node) {
    const { processes } = cluster;
    const { pid, startedAt } = await requireRestartable(cluster, node, 'killed');
    return {
      effect: `${node.name} was killed`,
      apply: () => processes.signal(node, 'SIGKILL'),
      async proveEffect() {
        const { running, exitCode, finishedAt, ...now } = await processes.state(node);
        if (now.startedAt !== startedAt)
          throw new EnvironmentError(
            `${node.name} was killed, but it was started again when another fault was healed`,
          );
        const wasKilled = !running && (exitCode ?? sigkillExitCode) === sigkillExitCode;
        return wasKilled ? { pid, exitCode, finishedAt } : undefined;
      },
      explainEarlyEnd: () => explainEarlyReturn(cluster, node, startedAt),
      undo: () => processes.start(node),
      proveHealed: () => proveServing(cluster, node),
    };
  },
});
