/**
 * Kills a KRaft node and deletes its metadata log. If a majority of the controllers loses its log, the quorum
 * is lost too. The disk stays formatted.
 *
 * The log is restored from another controller or from a backup. Both are copies of the whole folder, as an
 * operator makes them, so they include the vote of the copied controller, which binds the restored node too.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { UsageError } from '../base/errors.ts';
import { allSettledOrThrow } from '../base/promises.ts';
import type { FileEntry } from '../model/cluster/abilities/storage.ts';
import {
  getMetadataEndOffset,
  locateFolder,
  metadataFolder,
  readMetadataLog,
} from '../model/cluster/log-files.ts';
import { killProcess, proveServing, requireRunning } from '../model/cluster/process-life.ts';
import { findNodes, type Node } from '../model/cluster/topology.ts';
import { applyDamage, injectEach } from './damage.ts';
import { defineFault, type FaultContext } from './fault.ts';

export const loseMetadata = defineFault({
  kind: 'lose-metadata',
  summary:
    'kills the process and deletes its metadata log; healed by restoring the log and starting the process again',
  leavesTraces: true,
  target: 'nodes',
  needs: ['processes', 'files'],
  parameters: z.strictObject({
    healedBy: z
      .enum(['copy', 'backup'])
      .default('copy')
      .describe(
        "where the restored log comes from: copy (the most recent log among the other controllers) or backup (an earlier copy of the node's own log)",
      ),
    backupAgeMs: z
      .int()
      .nonnegative()
      .default(5_000)
      .describe(
        'how long before the deletion of the metadata log the backup is taken, in ms; only for healedBy: backup',
      ),
  }),
  validateTopology: ({ mode }) => (mode === 'zk' ? 'metadata logs exist only in KRaft mode' : undefined),
  async inject(context, nodes, { healedBy, backupAgeMs }) {
    const others = findNodes(context.cluster.topology, 'controller').filter((each) => !nodes.includes(each));
    if (healedBy === 'copy' && others.length === 0) {
      throw new UsageError(
        'lose-metadata: there is no other controller from which the metadata log could be copied to heal the fault; use healedBy: backup',
      );
    }
    return await injectEach(nodes, async (node) => {
      const { cluster, signal } = context;
      const { processes, files } = cluster;
      await requireRunning(cluster, node, 'killed');
      const folder = await locateFolder(cluster, node, metadataFolder);
      const backup = healedBy === 'backup' ? await readMetadataLog(cluster, node) : undefined;
      let endOffset: number | undefined;
      let restored: { from: string; log: readonly FileEntry[] } | undefined;
      return applyDamage(signal, {
        effect: `${node.name} is down and has no metadata log`,
        async apply() {
          if (backup !== undefined) await sleep(backupAgeMs, undefined, { signal });
          await killProcess(cluster, node);
          const log = await readMetadataLog(cluster, node);
          endOffset = getMetadataEndOffset(log);
          const [emptyFolder] = log;
          await files.replaceFolder(node, folder, [emptyFolder!]);
        },
        async proveEffect() {
          const { running, exitCode, finishedAt } = await processes.state(node);
          const left = (await files.list(node, folder)).length;
          if (running || left > 0) return undefined;
          return { exitCode, finishedAt, 'log ended before at': endOffset!, files: left };
        },
        async undo() {
          if (endOffset !== undefined && (await files.list(node, folder)).length === 0) {
            restored =
              backup === undefined ? await readNewestLog(context, others) : { from: 'a backup', log: backup };
            await files.replaceFolder(node, folder, restored.log);
          }
          await processes.start(node);
        },
        async proveHealed() {
          const serving = await proveServing(cluster, node);
          if (serving === undefined || restored === undefined) return serving;
          const endOffset = getMetadataEndOffset(restored.log);
          return { 'log from': restored.from, 'log ends at': endOffset, ...serving };
        },
      });
    });
  },
});

async function readNewestLog({ cluster }: FaultContext<'files'>, controllers: readonly Node[]) {
  const logs = await allSettledOrThrow(
    controllers.map(async (node) => ({ from: node.name, log: await readMetadataLog(cluster, node) })),
  );
  return logs.reduce((a, b) => (getMetadataEndOffset(b.log) > getMetadataEndOffset(a.log) ? b : a));
}
