/**
 * Reads, writes and fills the data directories of nodes. Docker's archives need no shell and no running
 * process in the container.
 */
import { posix } from 'node:path';
import { type Pack, pack } from 'tar-stream';
import { EnvironmentError } from '../../base/errors.ts';
import type { DiskSpace, Disks, FileEntry, Files } from '../../model/cluster/abilities/storage.ts';
import type { Node } from '../../model/cluster/topology.ts';
import { dataDirectory } from './configuration.ts';
import type { FindContainer } from './container-control.ts';
import { ignoreStatus } from './engine/docker-error.ts';
import { runHostProgram } from './host-program.ts';
import type { Host } from './hosts.ts';
import { readArchive, tarOf } from './tar.ts';

/** `clear` deletes all files. */
export async function controlDisk(
  { node, container, disk }: Host,
  command: 'fill' | 'free' | 'clear' | 'space',
): Promise<DiskSpace> {
  if (disk === undefined) throw new EnvironmentError(describeSharedDisk(node.name));
  return (await runHostProgram(container, [command, dataDirectory])) as DiskSpace;
}

export function controlDisks(hostOf: (node: Node) => Host): Disks {
  return {
    fill: async (node) => await controlDisk(hostOf(node), 'fill'),
    free: async (node) => await controlDisk(hostOf(node), 'free'),
    getSpace: async (node) => await controlDisk(hostOf(node), 'space'),
  };
}

const markFile = 'kafka-chaos-mark';

export function accessFiles(containerOf: FindContainer): Files {
  const readFolder = async (node: Node, path: string): Promise<FileEntry[]> => {
    const inside = { path: posix.join(dataDirectory, path) };
    const archive = await containerOf(node).getArchive(inside).catch(ignoreStatus(404));
    return archive === undefined ? [] : await readArchive(archive);
  };
  const writeEntries = async (node: Node, path: string, archive: Pack, entries: readonly FileEntry[]) => {
    for (const { header, content } of entries) archive.entry({ ...header, size: content.length }, content);
    archive.finalize();
    const folder = { path: posix.join(dataDirectory, posix.dirname(path)) };
    await containerOf(node).putArchive(archive as unknown as NodeJS.ReadableStream, folder);
  };
  return {
    readFolder,
    list: async (node, folder) =>
      (await readFolder(node, folder)).flatMap(({ header }) => header.name.split('/')[1] || []),
    async read(node, path) {
      const [file] = await readFolder(node, path);
      return file && { path, ...file };
    },
    write: (node, file) => writeEntries(node, file.path, pack(), [file]),
    async replaceFolder(node, path, entries) {
      const archive = pack();
      // Docker would merge the two folders. A file of the same name replaces the old folder first.
      archive.entry({ name: posix.basename(path) }, '');
      await writeEntries(node, path, archive, entries);
    },
    async has(node, path) {
      const inside = { path: posix.join(dataDirectory, path) };
      return (await containerOf(node).infoArchive(inside).catch(ignoreStatus(404))) !== undefined;
    },
    async mark(node) {
      const archive = tarOf([{ name: markFile, content: 'kafka-chaos identifies this disk by this file\n' }]);
      await containerOf(node).putArchive(archive, { path: dataDirectory });
      return markFile;
    },
  };
}

export const describeSharedDisk = (node: string): string =>
  `${node} has no disk of its own that kafka-chaos can fill or clear: it uses the host's disk, because this cluster was started without size-limited disks`;
