/**
 * Builds the Java programs of compose/, each once. They run on this machine if it has Java, and otherwise in
 * containers.
 */

import { cpSync, existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { cacheDirectory } from '../../base/cache.ts';
import { EnvironmentError } from '../../base/errors.ts';
import { withLock } from '../../base/lock.ts';
import type { Say } from '../../base/say.ts';
import type { BuiltProgram } from '../../model/cluster/built-program.ts';
import { definitionFolder, hashDefinition } from '../docker/images/definition.ts';
import { newestJava } from '../docker/images/java-image.ts';
import { dependencyPlugin, findMaven } from '../docker/images/maven.ts';
import { findJava } from './find-java.ts';

/** They share the machine with the cluster: little memory, and little work for the compiler. */
export const jvmOptions = ['-Xmx512m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];

/** Its result throws EnvironmentError if Java or Maven cannot be had, or the build fails. */
export const javaProgram =
  (mainClass: string, ...args: string[]) =>
  async (say: Say): Promise<BuiltProgram> => {
    const built = await buildInCache('services', [], async (folder) => {
      const maven = await findMaven(say, newestJava);
      say('building the built-in services (first time only, takes about a minute)');
      await maven(['compile', `${dependencyPlugin}:copy-dependencies`], folder).catch(
        ({ message }: Error) => {
          throw new EnvironmentError(
            `could not build the built-in services (the build needs Java ${newestJava} or newer): ${message}`,
          );
        },
      );
    });
    const { classPath, containers } = await findJava(built, newestJava, say);
    return { command: ['java', ...jvmOptions, '-cp', classPath, mainClass, ...args], containers };
  };

/** Builds a copy of a folder of compose/ in the cache. @returns the path of the copy */
export async function buildInCache(
  name: string,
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
  return built;
}
