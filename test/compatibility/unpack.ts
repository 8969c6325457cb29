import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { gunzipSync } from 'node:zlib';
import { readArchive } from '../../src/drivers/docker/tar.ts';

/** Unpacks NAME.tar.gz of this folder into `root/NAME`. */
export async function unpack(name: string, root: string): Promise<void> {
  const archive = gunzipSync(readFileSync(join(import.meta.dirname, `${name}.tar.gz`)));
  for (const { header, content } of await readArchive(Readable.from([archive]))) {
    if (header.type !== 'file') continue;
    const path = join(root, name, header.name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
}
