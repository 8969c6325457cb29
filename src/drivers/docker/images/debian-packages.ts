/** Gets packages of a newer Debian release, without installing them. */
import { existsSync, globSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { EnvironmentError } from '../../../base/errors.ts';
import { runCommand } from '../../../base/run-command.ts';
import { thisMachine } from '../engine/install.ts';

const debianKeys = '/usr/share/keyrings/debian-archive-keyring.gpg';

export const canUnpackFromDebian = (): boolean =>
  existsSync(debianKeys) && /^ID=debian$/m.test(thisMachine().osRelease);

/**
 * Unpacks packages into the folder `target`, unless it exists. Uses its own lists and cache, and leaves those
 * of apt unchanged.
 */
export async function unpackFromDebian(release: string, packages: string[], target: string): Promise<void> {
  if (existsSync(target)) return;
  const cwd = `${target}-unpacking`;
  // A killed process may have left it.
  rmSync(cwd, { recursive: true, force: true });
  mkdirSync(cwd, { recursive: true });
  try {
    const sources = join(cwd, 'sources.list');
    writeFileSync(sources, `deb [signed-by=${debianKeys}] ${await findMirror()} ${release} main\n`);
    mkdirSync(join(cwd, 'lists/partial'), { recursive: true });
    const settings = {
      'Dir::Etc::sourcelist': sources,
      'Dir::Etc::sourceparts': '/dev/null',
      'Dir::State::lists': join(cwd, 'lists'),
      'Dir::Cache': cwd,
      'APT::Sandbox::User': 'root',
    };
    const options = Object.entries(settings).flatMap(([key, value]) => ['-o', `${key}=${value}`]);
    const apt = (...command: string[]) => runCommand('apt-get', ['-qq', ...options, ...command], { cwd });
    await apt('update');
    await apt('download', ...packages);
    for (const archive of globSync('*.deb', { cwd }))
      await runCommand('dpkg', ['-x', archive, 'files'], { cwd });
    renameSync(join(cwd, 'files'), target);
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

/** The package source of this machine. Its lists may be missing, as in a container. */
async function findMirror(): Promise<string> {
  const options = ['--no-release-info', '--format', '$(RELEASE) $(REPO_URI)', 'Created-By: Packages'];
  const [, codename] = /^VERSION_CODENAME=(.*)$/m.exec(thisMachine().osRelease) ?? [];
  const targets = await runCommand('apt-get', ['indextargets', ...options, 'Component: main']);
  const [, mirror] = new RegExp(`^(?:${codename}|(?:old)*stable) (.+)$`, 'm').exec(targets) ?? [];
  if (mirror !== undefined) return mirror;
  throw new EnvironmentError(`the apt sources of this machine do not contain the release "${codename}"`);
}
