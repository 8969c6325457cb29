/**
 * Installs missing programs from the packages of Debian or Ubuntu: the Docker engine, and the tools that
 * build images.
 */
import { EnvironmentError } from '../../../base/errors.ts';
import { withLock } from '../../../base/lock.ts';
import { readIfExists } from '../../../base/read-files.ts';
import { findProgram, runCommand } from '../../../base/run-command.ts';
import { withProgress } from '../../../base/text/progress.ts';

/** The environment variable that forbids kafka-chaos to install packages, if it is 1. */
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

export function isDebianLike(osRelease: string): boolean {
  const values = Array.from(osRelease.matchAll(/^(?:ID|ID_LIKE)=(.*)$/gm), (match) => match[1]!);
  return values.some((value) => /\b(debian|ubuntu)\b/.test(value));
}

/**
 * Installs the missing ones of the programs, and reports it first.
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
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive', NEEDRESTART_SUSPEND: '1' };
  const options = ['-y', '--no-install-recommends', '-o', 'DPkg::Lock::Timeout=300'];
  // A dpkg that is killed leaves the packages of the machine half configured.
  const install = () =>
    runCommand('apt-get', ['install', ...options, ...packages], { env, needsCleanShutdown: true });
  try {
    await install();
  } catch {
    // The package lists may be missing or out of date. The update may fail for a source that these packages
    // do not need.
    await runCommand('apt-get', ['update'], { env }).catch(() => {});
    await install();
  }
}
