import { existsSync, globSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { cacheDirectory } from '../../../../src/base/cache.ts';
import { runCommand } from '../../../../src/base/run-command.ts';

export const cacheFolder = join(cacheDirectory(), 'kubernetes-tests');

/**
 * Unpacks a package of Debian or Ubuntu into the cache, without installing it.
 * @returns the folder with its files
 */
export async function unpackPackage(name: string): Promise<string> {
  const folder = join(cacheFolder, 'debian', name);
  if (existsSync(folder)) return folder;
  const cwd = `${folder}.download`;
  rmSync(cwd, { recursive: true, force: true });
  mkdirSync(cwd, { recursive: true });
  await runCommand('apt-get', ['download', name], { cwd });
  await runCommand('dpkg', ['--extract', ...globSync('*.deb', { cwd }), 'files'], { cwd });
  renameSync(join(cwd, 'files'), folder);
  rmSync(cwd, { recursive: true });
  return folder;
}
