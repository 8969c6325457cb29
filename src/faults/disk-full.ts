/**
 * Fills a node's disk, so that writes fail with ENOSPC. Needs a cluster with limited disks.
 *
 * A controller, or a broker with one log directory, halts at the first failed write, which may take seconds.
 * A ZooKeeper server writes only when data changes. Then it leaves the quorum and tries to join it again,
 * repeatedly. It exits if it becomes the leader, because a leader must write a snapshot.
 */
import { z } from 'zod';
import { proveServing } from '../model/cluster/process-life.ts';
import { nodeFault } from './damage.ts';

export const diskFull = nodeFault({
  kind: 'disk-full',
  summary:
    'fills the disk completely; healed by freeing the space, and by restarting the process if it has exited',
  demands: { active: 'idle', healing: 'busy' },
  needs: ['processes', 'disks'],
  parameters: z.strictObject({}),
  async damage({ cluster }, node) {
    const { processes, disks } = cluster;
    return {
      effect: `the disk of ${node.name} is full`,
      apply: () => disks.fill(node),
      async proveEffect() {
        // Fill the disk again, because the node may have deleted files.
        const { sizeBytes, freeBytes, writeError } = await disks.fill(node);
        return freeBytes === 0 && writeError !== '' ? { sizeBytes, freeBytes, writeError } : undefined;
      },
      async undo() {
        await disks.free(node);
        await processes.start(node);
      },
      async proveHealed() {
        const serving = await proveServing(cluster, node);
        if (serving === undefined) return undefined;
        return { freeBytes: (await disks.getSpace(node)).freeBytes, ...serving };
      },
    };
  },
});
