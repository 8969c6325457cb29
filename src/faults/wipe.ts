/**
 * Replaces a node by one with an empty disk, as after the loss of a machine: same name, id and address, but
 * no data. A broker copies its replicas from the others. A voter of a quorum has forgotten its vote.
 *
 * A KRaft controller that led and returns before the others notice exits, because they still regard it as the
 * leader. The healing starts it again.
 */
import { z } from 'zod';
import { ignoreDead, proveServing } from '../model/cluster/process-life.ts';
import { nodeFault } from './damage.ts';
import { waitForSessionEnd } from './session-end.ts';

export const wipe = nodeFault({
  kind: 'wipe',
  summary: 'replaces the node with a new one that has an empty disk; healed when the new node is ready',
  leavesTraces: true,
  isMomentary: true,
  needs: ['processes', 'files', 'replacement'],
  parameters: z.strictObject({}),
  async damage(context, node) {
    const { cluster } = context;
    const { processes, files, replacement } = cluster;
    const containerBefore = replacement.identify(node);
    const { pid: pidBefore } = await processes.state(node);
    let markFile = '';
    return {
      effect: `${node.name} was started with an empty disk`,
      async apply() {
        markFile = await files.mark(node);
        await processes.signal(node, 'SIGKILL').catch(ignoreDead);
        await waitForSessionEnd(context, node);
        await replacement.replace(node);
      },
      async proveEffect() {
        const container = replacement.identify(node);
        const { running, pid } = await processes.state(node);
        if (!running || container === containerBefore || (await files.has(node, markFile))) {
          return undefined;
        }
        return {
          'container before': containerBefore,
          container,
          'pid before': pidBefore,
          pid,
          'file that was there before': markFile,
          'file is there': false,
        };
      },
      undo: () => processes.start(node),
      proveHealed: () => proveServing(cluster, node),
    };
  },
});
