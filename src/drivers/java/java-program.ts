/**
 * Builds the pipelines of compose/pipelines/ and downloads MirrorMaker, each once. They run on this machine,
 * so that faults can send them signals.
 */
import { cpSync, existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { cacheDirectory } from '../../base/cache.ts';
import { EnvironmentError, StartError } from '../../base/errors.ts';
import { withLock } from '../../base/lock.ts';
import type { Say } from '../../base/say.ts';
import { ensurePrograms } from '../docker/engine/install.ts';
import { definitionFolder, hashDefinition } from '../docker/images/definition.ts';
import { runMaven } from '../docker/images/maven.ts';

const needs = [
  { program: 'javac', package: 'default-jdk-headless' },
  { program: 'mvn', package: 'maven' },
];
/** They share the machine with the cluster: little memory, and little work for the compiler. */
const jvmOptions = ['-Xmx512m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];

/** Its result throws EnvironmentError if Java or Maven is missing, or the build fails. */
export const javaProgram =
  (mainClass: string, ...args: string[]) =>
  async (say: Say): Promise<string[]> => {
    const classPath = await buildOnce('pipelines', [], async (folder) => {
      await ensurePrograms(needs, 'to build the Java pipelines', say);
      say('building the Java pipelines (first time only, takes about a minute)');
      await runMaven(['compile', 'dependency:copy-dependencies'], folder).catch(({ message }: Error) => {
        throw new EnvironmentError(
          `could not build the Java pipelines (the build needs Java 17 or newer): ${message}`,
        );
      });
    });
    return ['java', ...jvmOptions, '-cp', classPath, mainClass, ...args];
  };

/** Like the logs of Kafka's nodes. Each client would print its whole configuration. */
const mirrorLogging = [
  'showDateTime=true',
  "dateTimeFormat='['yyyy-MM-dd'T'HH:mm:ss,SSS']'",
  'showThreadName=false',
  'showShortLogName=true',
  'log.org.apache.kafka.clients=warn',
  'log.org.apache.kafka.common=warn',
  'log.org.reflections=error',
].map((setting) => `-Dorg.slf4j.simpleLogger.${setting}`);

/**
 * @returns the command that starts MirrorMaker 2, without its arguments
 * @throws EnvironmentError if Java or Maven is missing, or the version cannot be downloaded
 */
export async function findMirrorMaker(version: string, say: Say): Promise<string[]> {
  const classPath = await buildOnce('mirror-maker', [version], async (folder) => {
    await ensurePrograms(needs, 'to run MirrorMaker', say);
    say(`downloading MirrorMaker ${version} (first time only)`);
    const args = [`-Dkafka.version=${version}`, 'dependency:copy-dependencies'];
    await runMaven(args, folder).catch(({ message }: Error) => {
      throw new StartError(
        `could not download MirrorMaker ${version}; choose another version with --mirror-version (${message})`,
      );
    });
  });
  const options = [...jvmOptions, ...mirrorLogging, '-Duser.timezone=UTC'];
  return ['java', ...options, '-cp', classPath, 'org.apache.kafka.connect.mirror.MirrorMaker'];
}

/** Builds a copy of a folder of compose/ in the cache. @returns the class path */
async function buildOnce(
  name: 'pipelines' | 'mirror-maker',
  parameters: readonly string[],
  build: (folder: string) => Promise<void>,
): Promise<string> {
  const source = definitionFolder(name);
  const built = join(cacheDirectory(), `${name}-${hashDefinition(source, ...parameters)}`);
  await withLock(name, async () => {
    if (existsSync(built)) return;
    const folder = `${built}.part`;
    rmSync(folder, { recursive: true, force: true });
    cpSync(source, folder, { recursive: true });
    await build(folder);
    renameSync(folder, built);
  });
  return `${join(built, 'target/classes')}:${join(built, 'target/dependency/*')}`;
}
