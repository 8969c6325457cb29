import { lstat, readFile, readlink } from 'node:fs/promises';
import { Readable } from 'node:stream';
import type Docker from 'dockerode';
import { type Header, pack } from 'tar-stream';
import { ownerLabels } from '../../../../drivers/docker/engine/ownership.ts';
import { hostProgram } from '../../../../drivers/docker/links.ts';
import { nameFolderVolume } from '../../compose/isolate.ts';
import { unescapeDollars } from '../../compose/model.ts';
import type { Folders } from '../../compose/mounts.ts';
import type { GatewayTarget } from './gateway.ts';

/** Fills the volumes that take the place of the team's mounted folders. */
export async function copyFolders(
  docker: Docker,
  { id, toxiproxyImage }: Pick<GatewayTarget, 'id' | 'toxiproxyImage'>,
  project: string,
  folders: Folders,
): Promise<void> {
  for (const [source, { entries }] of folders) {
    if (entries === undefined) continue;
    // A service may have the volume read-only. This container can write to it, and is never started.
    const container = await docker.createContainer({
      Image: toxiproxyImage,
      Entrypoint: [hostProgram],
      Labels: ownerLabels(id),
      HostConfig: { NetworkMode: 'none', Binds: [`${project}_${nameFolderVolume(source)}:/copy`] },
    });
    try {
      const archive = pack();
      const fill = async (): Promise<void> => {
        for (const name of entries) {
          const entry = await readEntry(`${unescapeDollars(source)}/${name}`, name);
          // Waits for the engine, so that the folder is never in memory as a whole.
          if (entry) await new Promise((resolve) => archive.entry(entry.header, entry.content, resolve));
        }
      };
      // Also after an error, because the engine holds the container until the archive ends.
      const filled = fill().finally(() => archive.finalize());
      await Promise.all([container.putArchive(Readable.from(archive), { path: '/copy' }), filled]);
    } finally {
      await container.remove();
    }
  }
}

async function readEntry(
  path: string,
  name: string,
): Promise<{ header: Partial<Header> & { name: string }; content: Buffer } | undefined> {
  try {
    const stats = await lstat(path);
    const { uid, gid, mtime } = stats;
    // In the virtual machine of a Mac or of Windows, every user of a container can read a mounted file.
    const forOthers = process.platform === 'linux' ? 0 : (stats.mode & 0o500) >> 6;
    const header = { name, uid, gid, mtime, mode: stats.mode | forOthers };
    const content = Buffer.alloc(0);
    if (stats.isFile()) return { header, content: await readFile(path) };
    if (stats.isDirectory()) return { header: { ...header, type: 'directory' }, content };
    if (stats.isSymbolicLink())
      return { header: { ...header, type: 'symlink', linkname: await readlink(path) }, content };
  } catch (error) {
    // Editors and builds delete files at any time.
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
  return undefined;
}
