/**
 * Fails one of a broker's log directories, like a broken drive in a machine with several (JBOD). The broker
 * takes the directory offline at the first I/O error, and uses it again only after a restart.
 */
import { z } from 'zod';
import { UsageError } from '../base/errors.ts';
import { describeLogDirectories, type LogDirectory } from '../kafka/requests/log-dirs.ts';
import type { Cluster } from '../model/cluster/cluster.ts';
import { compareVersions, type Mode } from '../model/cluster/mode.ts';
import { proveServing, requireRunning, shutDown } from '../model/cluster/process-life.ts';
import type { Node } from '../model/cluster/topology.ts';
import { nodeFault } from './damage.ts';

/** By default, the metadata log is in the first of `log.dirs`. */
const metadataDirectory = 'log-1';

export const failLogDirectory = nodeFault({
  kind: 'fail-log-directory',
  summary:
    "causes I/O errors in one of a broker's log directories; healed by ending the errors and restarting the broker",
  needs: ['processes', 'slowDisks'],
  parameters: z.strictObject({
    folder: z
      .string()
      .regex(/^log-[1-9]$/, 'must be the name of a log directory, such as log-2')
      .default('log-2')
      .describe('the log directory that fails; in KRaft mode, not log-1, which contains the metadata log'),
  }),
  validateTopology: ({ mode }) =>
    mode === 'zk-to-kraft'
      ? 'during a migration, a broker exits if any of its log directories fails'
      : undefined,
  validateVersion,
  async damage({ cluster, admin, topic }, node, { folder }) {
    const refuse = (reason: string): Error =>
      new UsageError(`${folder} of ${node.name} cannot fail: ${reason}`);
    const reason = explainUnsupported(cluster, node, folder);
    if (reason !== undefined) throw refuse(reason);
    await requireRunning(cluster, node, 'given I/O errors');
    const listOnline = async (): Promise<LogDirectory[]> =>
      (await describeLogDirectories(admin, node.id, topic)).filter(({ isOnline }) => isOnline);
    const isTarget = ({ name }: LogDirectory): boolean => name === folder;
    const before = await listOnline();
    const target = before.find(isTarget);
    if (target === undefined || before.length < 2) {
      const count = Math.max(2, Number(folder.at(-1)));
      throw refuse(
        `the broker needs this log directory and another one online; use --set cluster:logDirectories=${count}`,
      );
    }
    const errors = cluster.slowDisks.fail(node, folder);
    return {
      effect: `${node.name} reports that ${folder} is offline`,
      apply: () => errors.on(),
      async proveEffect() {
        const online = await listOnline();
        if (online.length === 0 || online.some(isTarget)) return undefined;
        return {
          'offline directory': folder,
          'offline replicas': target.partitions.join(','),
          'online replicas': online.flatMap(({ partitions }) => partitions).join(','),
        };
      },
      async undo() {
        await errors.off();
        // A kill would cause a longer outage than the fault, also for the healthy directories.
        await shutDown(cluster, node);
        await cluster.processes.start(node);
      },
      async proveHealed() {
        const serving = await proveServing(cluster, node);
        if (serving === undefined || !(await listOnline()).some(isTarget)) return undefined;
        return { ...serving, 'online directory': folder };
      },
    };
  },
});

function explainUnsupported(
  { topology, kafkaVersion }: Cluster,
  node: Node,
  folder: string,
): string | undefined {
  if (!node.roles.includes('broker'))
    return 'only brokers have log directories; choose a broker as the target';
  if (topology.mode === 'zk') return undefined;
  if (folder === metadataDirectory)
    return 'it contains the metadata log, so the whole broker would exit; choose another folder';
  // The plan does not know the version of the user's own image.
  return validateVersion(kafkaVersion, topology.mode);
}

function validateVersion(kafkaVersion: string, mode: Mode): string | undefined {
  return mode !== 'zk' && compareVersions(kafkaVersion, '3.7') < 0
    ? 'KRaft handles failed log directories only since Kafka 3.7; use a newer version, or --mode zk'
    : undefined;
}
