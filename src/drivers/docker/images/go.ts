import { existsSync, globSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheDirectory } from '../../../base/cache.ts';
import { EnvironmentError } from '../../../base/errors.ts';
import { withLock } from '../../../base/lock.ts';
import { runCommand } from '../../../base/run-command.ts';
import type { Say } from '../../../base/say.ts';
import { withProgress } from '../../../base/text/progress.ts';
import { ensurePrograms, thisMachine } from '../engine/install.ts';
import { definitionFolder } from './definition.ts';

/** As in compose/fault-tools/go.mod. */
export const goRelease = '1.27';

export const goImage = `golang:${goRelease}-alpine`;

const unpackedFolder = (): string => join(cacheDirectory(), `go-${goRelease}`);
const unpackedGo = (): string => join(unpackedFolder(), `usr/lib/go-${goRelease}/bin/go`);

/** @returns the program, or undefined if this machine has no Go, or one that is too old */
export async function findGo(): Promise<string | undefined> {
  for (const go of ['go', unpackedGo()]) if (await isRecentEnough(go)) return go;
  return undefined;
}

/** In the folder of the module, an older Go switches to a newer one if its settings allow that. */
async function isRecentEnough(go: string): Promise<boolean> {
  const printed = await runCommand(go, ['version'], { cwd: definitionFolder('fault-tools') }).catch(() => '');
  const [, release = '0'] = /\bgo(\d+\.\d+)/.exec(printed) ?? [];
  return release.localeCompare(goRelease, 'en', { numeric: true }) >= 0;
}

/** @returns the proxy that the user has chosen for the Go of this machine, also with `go env -w` */
export async function readGoProxy(): Promise<string | undefined> {
  const read = (env: NodeJS.ProcessEnv): Promise<string> =>
    runCommand('go', ['env', 'GOPROXY'], { env: { ...env, GOTOOLCHAIN: 'local' } }).catch(() => '');
  const [chosen, byDefault] = await Promise.all([read(process.env), read({ ...process.env, GOENV: 'off' })]);
  return chosen === byDefault ? process.env.GOPROXY : chosen.trim();
}

/**
 * On Debian, unpacks a recent Go into the cache, which leaves the machine's own Go as it is. On Ubuntu,
 * installs the Go of the distribution, which then downloads a recent one.
 * @returns the program
 * @throws EnvironmentError if neither is possible
 */
export async function findOrInstallGo(say: Say): Promise<string> {
  const present = await findGo();
  if (present !== undefined) return present;
  if (canUnpackFromDebian()) {
    const packages = [`golang-${goRelease}-go`, `golang-${goRelease}-src`];
    await withProgress(say, `downloading Go ${goRelease}`, () =>
      withLock('go', () => unpackFromDebian('trixie-backports', packages, unpackedFolder())),
    );
  } else {
    await ensurePrograms([{ program: 'go', package: 'golang-go' }], 'to compile the helper programs', say);
  }
  const installed = await findGo();
  if (installed !== undefined) return installed;
  throw new EnvironmentError(`the Go of this machine is too old; install Go ${goRelease} or newer`);
}

const debianKeys = '/usr/share/keyrings/debian-archive-keyring.gpg';

export const canUnpackFromDebian = (): boolean =>
  existsSync(debianKeys) && /^ID=debian$/m.test(thisMachine().osRelease);

/**
 * Unpacks packages of a newer Debian release into the folder `target`, unless it exists. Uses its own lists
 * and cache, and leaves those of apt unchanged.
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
