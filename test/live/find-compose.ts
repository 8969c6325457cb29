/**
 * Finds Docker Compose 5, or Compose 2 with KAFKA_CHAOS_TEST_COMPOSE=2. If it is not installed, a package is
 * unpacked into the cache of this user. Without buildx, Compose 5 uses the engine's classic builder.
 */
import { delimiter, dirname, isAbsolute, join } from 'node:path';
import { cacheDirectory } from '../../src/base/cache.ts';
import { findProgram, runCommand } from '../../src/base/run-command.ts';
import { canUnpackFromDebian, unpackFromDebian } from '../../src/drivers/docker/images/go.ts';
import { forbidSkipInCi } from '../missing-tools.ts';

type Command = readonly [string, ...string[]];

/** The command and its first arguments, or the reason why there is none. */
export type Compose = { command: Command } | { missing: string };

const packages = {
  5: {
    folder: 'compose-5',
    program: 'bin/docker-compose',
    canUnpack: () => findProgram('micromamba') !== undefined,
    unpack: (folder: string) =>
      runCommand('micromamba', ['create', '-y', '-p', folder, '-c', 'conda-forge', 'docker-compose=5']),
  },
  2: {
    folder: 'compose-package',
    program: 'usr/libexec/docker/cli-plugins/docker-compose',
    canUnpack: canUnpackFromDebian,
    // The first release with a new package. Its program also runs on the release before.
    unpack: (folder: string) => unpackFromDebian('trixie', ['docker-compose'], folder),
  },
};
type Major = keyof typeof packages;

/** @throws Error in CI, if there is none */
export async function findCompose(): Promise<Compose> {
  const [wanted, other]: [Major, Major] = process.env.KAFKA_CHAOS_TEST_COMPOSE === '2' ? [2, 5] : [5, 2];
  let missing = 'no Docker Compose 2.23.1 or newer';
  try {
    // kafka-chaos prefers the plugin to any other.
    const plugin = ['docker', 'compose'] as const;
    const command = (await readMajor(plugin)) ? plugin : ((await provide(wanted)) ?? (await provide(other)));
    if (command && (await readMajor(command)) !== wanted)
      console.warn(`using Compose ${other}, not ${wanted}`);
    if (command) return { command };
  } catch (error) {
    missing = `the package of Docker Compose could not be unpacked: ${(error as Error).message}`;
  }
  forbidSkipInCi(missing);
  return { missing };
}

/** @returns a PATH on which kafka-chaos finds this Compose */
export const addToPath = (command: Command): string =>
  [...command.filter(isAbsolute).map(dirname), process.env.PATH].join(delimiter);

async function provide(major: Major): Promise<Command | undefined> {
  const { folder, program, canUnpack, unpack } = packages[major];
  const unpacked = [join(cacheDirectory(), folder, program)] as const;
  for (const command of [['docker-compose'], unpacked] as const)
    if ((await readMajor(command)) === major) return command;
  if (!canUnpack()) return undefined;
  await unpack(join(cacheDirectory(), folder));
  return (await readMajor(unpacked)) && unpacked;
}

/** @returns undefined if it is missing or too old: since 2.23.1, a compose file can contain its `configs` */
async function readMajor([program, ...first]: Command): Promise<Major | undefined> {
  const said = (await runCommand(program, [...first, 'version', '--short']).catch(() => '')).trim();
  const [major, minor, patch] = said.replace(/^v/, '').split(/[.+-]/).map(Number);
  // conda-forge's build of Compose 5 has no version number.
  if (said === 'dev' || major! >= 5) return 5;
  return major === 2 && minor! * 1e3 + patch! >= 23_001 ? 2 : undefined;
}
