import { EnvironmentError } from '../../../base/errors.ts';
import { withLock } from '../../../base/lock.ts';
import { readIfExists } from '../../../base/read-files.ts';
import {
  captureCommand,
  findProgram,
  lastLines,
  requireSuccess,
  runCommand,
} from '../../../base/run-command.ts';
import { withProgress } from '../../../base/text/progress.ts';
import { joinWithAnd } from '../../../base/text/words.ts';

/** The environment variable that forbids kafka-chaos to install packages and to start Docker, if it is 1. */
const noInstallVariable = 'KAFKA_CHAOS_NO_INSTALL';

export interface Need {
  program: string;
  package: string;
}

export interface Machine {
  platform: NodeJS.Platform;
  isRoot: boolean;
  osRelease: string;
  installForbidden: boolean;
}

/** The missing packages conflict with installed ones. Nothing was changed. */
export class PackageConflictError extends EnvironmentError {}

export function thisMachine(): Machine {
  return {
    platform: process.platform,
    isRoot: process.getuid?.() === 0,
    osRelease: readIfExists('/etc/os-release') ?? '',
    installForbidden: ['1', 'true', 'yes'].includes(process.env[noInstallVariable] ?? ''),
  };
}

/** Returns the reason why packages cannot be installed on a machine, or undefined if they can. */
export function findInstallObstacle(machine: Machine): string | undefined {
  if (machine.platform !== 'linux' || !isDebianLike(machine.osRelease)) {
    return 'kafka-chaos can install it only on Debian and Ubuntu';
  }
  if (machine.installForbidden) return `${noInstallVariable} is set, so kafka-chaos does not install it`;
  if (!machine.isRoot) return 'kafka-chaos can install it only as root';
  return undefined;
}

/** Returns the reason why an installed Docker cannot be started on a machine, or undefined if it can. */
export function findStartObstacle(machine: Machine): string | undefined {
  if (machine.platform !== 'linux') return 'kafka-chaos can start it only on Linux';
  if (machine.installForbidden) return `${noInstallVariable} is set, so kafka-chaos does not start it`;
  return machine.isRoot ? undefined : 'kafka-chaos can start it only as root';
}

export function isDebianLike(osRelease: string): boolean {
  const values = Array.from(osRelease.matchAll(/^(?:ID|ID_LIKE)=(.*)$/gm), (match) => match[1]!);
  return values.some((value) => /\b(debian|ubuntu)\b/.test(value));
}

/**
 * Installs the missing ones of the programs, and reports it first. It never removes a package.
 * @param purpose for the error message, such as "to build images"
 * @throws EnvironmentError if the installation fails, or with the packages to install if it is not possible
 * here
 */
export async function ensurePrograms(
  needs: readonly Need[],
  purpose: string,
  say: (line: string) => void,
): Promise<void> {
  const isMissing = (need: Need) => findProgram(need.program) === undefined;
  if (!needs.some(isMissing)) return;
  await withLock('apt', async () => {
    const missing = needs.filter(isMissing);
    if (missing.length === 0) return;
    const packages = missing.map((need) => need.package);
    const reason = findInstallObstacle(thisMachine());
    if (reason !== undefined) {
      const programs = missing.map((need) => need.program).join(', ');
      throw new EnvironmentError(
        `${purpose}, install ${programs} (Debian packages: ${packages.join(', ')}); ${reason}`,
      );
    }
    await withProgress(say, `installing ${packages.join(', ')}`, () => aptInstall(packages));
  });
}

async function aptInstall(packages: readonly string[]): Promise<void> {
  // The output is parsed, so it must be English.
  const env = { ...process.env, LC_ALL: 'C', DEBIAN_FRONTEND: 'noninteractive', NEEDRESTART_SUSPEND: '1' };
  const options = ['-y', '--no-remove', '--no-install-recommends', '-o', 'DPkg::Lock::Timeout=300'];
  // A dpkg that is killed leaves the packages of the machine half configured.
  const install = () =>
    captureCommand(['apt-get', 'install', ...options, ...packages], { env, needsCleanShutdown: true });
  if ((await install()).status === 0) return;
  // The package lists may be missing or out of date. The update may fail for a source that these packages do
  // not need.
  await runCommand('apt-get', ['update'], { env }).catch(() => {});
  const result = await install();
  const conflicts = /will be REMOVED:\n((?: .*\n)+)/.exec(result.stdout)?.[1]?.trim().split(/\s+/);
  if (conflicts !== undefined)
    throw new PackageConflictError(
      `installing ${joinWithAnd(packages)} would remove ${joinWithAnd(conflicts)}, so nothing was installed`,
    );
  requireSuccess(result, 'apt-get', () => lastLines(result.output));
}
