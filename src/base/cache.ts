/** Keeps results on disk that take seconds to compute and never change. */
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';

export function cacheDirectory(): string {
  return join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'kafka-chaos');
}

/**
 * Returns the cached content of that name, or computes it with `make` and caches it. An unwritable cache is
 * no error.
 */
export async function cached(name: string, make: () => Promise<Buffer>): Promise<Buffer> {
  const path = join(cacheDirectory(), name);
  try {
    return readFileSync(path);
  } catch {
    const made = await make();
    try {
      mkdirSync(dirname(path), { recursive: true });
      // A rename is atomic, so readers never see half of the file.
      writeFileSync(`${path}.${process.pid}`, made);
      renameSync(`${path}.${process.pid}`, path);
    } catch {
      // The next run computes it again.
    }
    return made;
  }
}

/** Like `cached`, for a fact about the image with this id. */
export const cachedForImage = (id: string, name: string, make: () => Promise<Buffer>): Promise<Buffer> =>
  cached(`images/${id.replace('sha256:', '').slice(0, 24)}/${name}`, make);
