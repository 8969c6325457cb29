/**
 * Damages a file while the node's process is dead, and starts the process again, as after a power failure or
 * on a faulty disk. The effect is the damaged file. Kafka's reaction to it is not part of the proof.
 *
 * If the node then serves, the healing changes nothing. If the node exits or does not serve in time, the
 * healing repairs the file, unless Kafka has already removed the damage, and starts the node again. The
 * evidence says whether the file was repaired and whether the damage remains, because a node can serve
 * without noticing it.
 */
import { posix } from 'node:path';
import { z } from 'zod';
import { EnvironmentError, UsageError } from '../base/errors.ts';
import type { DiskFile } from '../model/cluster/abilities/storage.ts';
import {
  type ByteRange,
  findCheckpointedOffset,
  findLastRecords,
  findLastTransaction,
  locateFolder,
  metadataFolder,
} from '../model/cluster/log-files.ts';
import {
  isServing,
  killProcess,
  proveServing,
  requireRunning,
  sigkillExitCode,
} from '../model/cluster/process-life.ts';
import type { Node } from '../model/cluster/topology.ts';
import { nodeFault } from './damage.ts';
import type { FaultContext } from './fault.ts';
import { type FileDamage, flipBytes, truncate } from './file-damage.ts';
import { waitForSessionEnd } from './session-end.ts';

const descriptions = {
  'metadata-log': 'the last segment of the metadata log, or the newest transaction log of a ZooKeeper server',
  partition:
    'the last log segment of the lowest-numbered partition of the test topic that has a replica on this broker',
  checkpoint:
    'the file replication-offset-checkpoint, from which a broker reads the high watermarks at startup',
} as const;

type File = keyof typeof descriptions;

/** How long a node may try to serve with the damaged file before the healing repairs it. */
const recoveryMs = 20_000;

/** In KRaft, a controlled shutdown may wait for the controllers. */
const exitTimeoutMs = 120_000;

export const corrupt = nodeFault({
  kind: 'corrupt',
  summary:
    "corrupts a file while the process is stopped; healed by Kafka's own recovery, or by repairing the file",
  leavesTraces: true,
  isMomentary: true,
  needs: ['processes', 'files'],
  parameters: z.strictObject({
    file: z.enum(Object.keys(descriptions) as [File, ...File[]]).describe(
      Object.entries(descriptions)
        .map(([name, description]) => `${name}: ${description}`)
        .join('; '),
    ),
    how: z
      .enum(['flip', 'truncate'])
      .default('flip')
      .describe(
        'how the newest data in the file (such as the last record batch) is corrupted: flip (inverts bytes in its middle) or truncate (removes bytes from its end)',
      ),
    bytes: z
      .int()
      .positive()
      .default(16)
      .describe(
        'number of bytes to corrupt; flip changes only the newest data in the file (such as the last record batch), even if you specify more bytes',
      ),
    after: z
      .enum(['crash', 'clean-stop'])
      .default('crash')
      .describe(
        'how the process is stopped before the file is corrupted: crash (SIGKILL) or clean-stop (SIGTERM). Kafka does not check its files after a clean shutdown',
      ),
  }),
  async damage(context, node, { file, how, bytes, after }) {
    const { cluster, signal } = context;
    const { processes, files } = cluster;
    const before = await requireRunning(cluster, node, 'stopped');
    const findNewestData = await createFinder(context, node, file);
    let damage: FileDamage | undefined;
    let healingSince: number | undefined;
    /** Undefined until the healing has decided to repair the file. */
    let wasRepaired: boolean | undefined;

    const repair = async () => {
      wasRepaired = false;
      await killProcess(cluster, node);
      const found = damage && (await files.read(node, damage.path));
      if (damage !== undefined && found !== undefined && damage.isIn(found.content)) {
        await files.write(node, { ...found, content: damage.repair(found.content) });
        wasRepaired = true;
      }
      await processes.start(node);
    };

    return {
      effect: `${node.name} was started with a corrupted ${file} file`,
      timeoutMs: 60_000,
      async apply() {
        await processes.signal(node, after === 'crash' ? 'SIGKILL' : 'SIGTERM');
        await processes.waitForExit(node, before.startedAt, { atMostMs: exitTimeoutMs, signal });
        if (after === 'crash') await waitForSessionEnd(context, node);
        const { exitCode } = await processes.state(node);
        if (after === 'clean-stop' && exitCode === sigkillExitCode) {
          throw new EnvironmentError(`${node.name} was killed during its shutdown`);
        }
        const { original, range } = await findNewestData();
        damage = how === 'flip' ? flipBytes(original, range, bytes) : truncate(original, range, bytes);
        await files.write(node, { ...original, content: damage.content });
        const written = await files.read(node, damage.path);
        if (!written?.content.equals(damage.content)) {
          throw new EnvironmentError(`could not write the corrupted file ${damage.path} on ${node.name}`);
        }
        await processes.start(node);
      },
      async proveEffect() {
        const { startedAt } = await processes.state(node);
        return startedAt === before.startedAt ? undefined : { ...damage!.evidence, after, startedAt };
      },
      async undo() {
        const { running } = await processes.state(node);
        if (!running) await repair();
      },
      async proveHealed() {
        healingSince ??= performance.now();
        const { running } = await processes.state(node);
        const isLate = performance.now() - healingSince > recoveryMs;
        const hasFailed = !running || (isLate && !(await isServing(cluster, node)));
        if (wasRepaired === undefined && hasFailed) await repair();
        const serving = await proveServing(cluster, node);
        if (serving === undefined) return undefined;
        // Reading fails while the file grows. The next attempt reads it again.
        const found = damage && (await files.read(node, damage.path).catch(() => 'growing' as const));
        if (found === 'growing') return undefined;
        const isDamaged = found !== undefined && damage!.isIn(found.content);
        return { restored: wasRepaired ?? false, 'damage left': isDamaged, ...serving };
      },
    };
  },
});

type NewestData = { original: DiskFile; range: ByteRange };

/**
 * Returns a function that finds the file and its newest data once the process is dead.
 * @throws UsageError if the node does not have the file
 */
async function createFinder(
  context: FaultContext<'files'>,
  node: Node,
  file: File,
): Promise<() => Promise<NewestData>> {
  const { cluster, topic } = context;
  const isZooKeeper = node.roles.includes('zookeeper');
  const hasIt =
    file === 'metadata-log' ? isZooKeeper || cluster.topology.mode !== 'zk' : node.roles.includes('broker');
  if (!hasIt) throw new UsageError(`${node.name} has no ${file} file to corrupt`);

  const find = async (path: string | undefined, findRange: (content: Buffer) => ByteRange | undefined) => {
    const original = path === undefined ? undefined : await cluster.files.read(node, path);
    const range = original && findRange(original.content);
    if (range === undefined)
      throw new EnvironmentError(`the ${file} file of ${node.name} contains no data to corrupt`);
    return { original: original!, range };
  };
  const findNewestFile = async (folder: string, name: RegExp) =>
    selectNewest(folder, name, await cluster.files.list(node, folder));

  if (file === 'metadata-log' && isZooKeeper) {
    return async () => find(await findNewestFile('version-2', /^log\.([0-9a-f]+)$/), findLastTransaction);
  }
  const name =
    file === 'metadata-log' ? metadataFolder : `${topic}-${await findFirstPartition(context, node)}`;
  const folder = await locateFolder(cluster, node, name);
  if (file === 'checkpoint') {
    // Each log directory has the checkpoint of its own partitions.
    const path = posix.join(posix.dirname(folder), 'replication-offset-checkpoint');
    return () => find(path, (content) => findCheckpointedOffset(content, topic));
  }
  return async () => find(await findNewestFile(folder, /^(\d{20})\.log$/), findLastRecords);
}

/**
 * Selects the file with the highest number in its name. Decimal numbers of equal length have the same order
 * as hexadecimal ones.
 */
function selectNewest(folder: string, name: RegExp, names: readonly string[]): string | undefined {
  const numbered = names.flatMap((each) => {
    const number = name.exec(each)?.[1];
    return number === undefined ? [] : [{ path: `${folder}/${each}`, number: BigInt(`0x${number}`) }];
  });
  return numbered.toSorted((a, b) => (a.number < b.number ? 1 : -1))[0]?.path;
}

/** Finds the lowest partition of the topic of which the broker has a replica. */
async function findFirstPartition({ admin, topic }: FaultContext, node: Node): Promise<number> {
  const { partitions } = await admin.topicState(topic);
  const own = partitions.filter((each) => each.replicas.includes(node.id)).map((each) => each.partition);
  if (own.length === 0) throw new EnvironmentError(`${node.name} has no replica of the topic ${topic}`);
  return Math.min(...own);
}
