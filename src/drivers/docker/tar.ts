import { Readable } from 'node:stream';
import { extract, pack } from 'tar-stream';
import type { FileEntry } from '../../model/cluster/abilities/storage.ts';

/** A folder if its name ends with a slash. */
export interface ContainerFile {
  name: string;
  content: Buffer | string;
  isProgram?: boolean;
}

/**
 * The files are readable and writable for every user, because the image chooses the user of the process.
 * @param files by absolute path in the container
 */
export function tarOf(files: readonly ContainerFile[]): Readable {
  const archive = pack();
  for (const { name, content, isProgram } of files) {
    const path = name.replace(/^\//, '');
    if (path.endsWith('/')) archive.entry({ name: path, type: 'directory', mode: 0o777 });
    else archive.entry({ name: path, mode: isProgram ? 0o777 : 0o666 }, content);
  }
  archive.finalize();
  return Readable.from(archive);
}

export async function readArchive(archive: NodeJS.ReadableStream): Promise<FileEntry[]> {
  const unpacked = extract();
  archive.once('error', (error) => unpacked.destroy(error)).pipe(unpacked);
  const entries: FileEntry[] = [];
  for await (const entry of unpacked) {
    const content = Buffer.concat(await Array.fromAsync(entry as AsyncIterable<Buffer>));
    const { header } = entry;
    // Unlike Docker, Podman does not end the names of folders with a slash.
    if (header.type === 'directory') header.name = header.name.replace(/\/?$/, '/');
    entries.push({ header, content });
  }
  return entries;
}
