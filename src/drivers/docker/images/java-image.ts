import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import type { Say } from '../../../base/say.ts';
import { buildOnce } from './build.ts';
import {
  definitionFolder,
  findBuiltImage,
  hashDefinition,
  type ImageDefinition,
  readDebianArchitecture,
} from './definition.ts';
import { importPackages } from './import-packages.ts';
import { findLocalCopy, pullImage } from './pull.ts';
import { tryInTurn } from './source.ts';

export const newestJava = 25;
export type JavaMajor = 17 | 21 | typeof newestJava;

/** Returns the newest Java that Debian has and that the Kafka version supports. */
export function chooseJava(kafkaVersion: string): JavaMajor {
  const [major = 0, minor = 0] = kafkaVersion.split('.').map(Number);
  if (major > 4 || (major === 4 && minor >= 2)) return newestJava;
  return major === 4 || (major === 3 && minor >= 9) ? 21 : 17;
}

export function defineJavaImage(java: JavaMajor): ImageDefinition {
  return { reference: `kafka-chaos/java:${java}`, hash: hashDefinition(definitionFolder('java'), java) };
}

export const officialJavaImage = (java: JavaMajor): string => `eclipse-temurin:${java}-jre-noble`;

/**
 * @returns the name of an image with this Java and a shell
 * @throws EnvironmentError with the reasons, if none can be pulled or built
 */
export async function findJavaImage(docker: Docker, java: JavaMajor, say: Say): Promise<string> {
  const definition = defineJavaImage(java);
  if ((await findBuiltImage(docker, definition)) !== undefined) return definition.reference;
  const copy = await findLocalCopy(docker, officialJavaImage(java));
  if (copy !== undefined) return copy.reference;
  return await tryInTurn(`Java ${java}`, {
    pull: async () => (await pullImage(docker, officialJavaImage(java), say)).reference,
    build: () => buildJavaImage(docker, java, say),
  });
}

async function buildJavaImage(docker: Docker, java: JavaMajor, say: Say): Promise<string> {
  const definition = defineJavaImage(java);
  await buildOnce(docker, definition, async () => {
    const packages = [`openjdk-${java}-jre-headless`, ...readBasicPackages()];
    const path = `/usr/lib/jvm/java-${java}-openjdk-${await readDebianArchitecture(docker)}/bin:/usr/bin:/bin`;
    const debianRelease = java === 17 ? 'bookworm' : 'trixie';
    await importPackages(docker, { definition, packages, path, debianRelease }, say);
  });
  return definition.reference;
}

function readBasicPackages(): string[] {
  const lines = readFileSync(join(definitionFolder('java'), 'packages.txt'), 'utf8').split('\n');
  return lines.map((line) => line.replace(/#.*/, '').trim()).filter((line) => line !== '');
}
