/** Before the tests of engines: installs the tarball and Node in a folder that every user can read. */
import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { installTarball } from '../../install-tarball.ts';
import { stateFolder } from './engines.ts';

const folder = join(stateFolder, 'installed');
export const programFolder = join(folder, 'node_modules/.bin');

export default async function installPackage(): Promise<void> {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  await installTarball(folder);
  copyFileSync(process.execPath, join(programFolder, 'node'));
}
