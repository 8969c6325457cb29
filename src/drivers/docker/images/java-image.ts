/** Builds the base of the Kafka images from Debian packages: a Java runtime and a few tools. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { readDebianArchitecture } from './architecture.ts';
import { buildOnce } from './build.ts';
import { definitionFolder, hashDefinition, type ImageDefinition } from './definition.ts';
import { importPackages } from './import-packages.ts';

type JavaMajor = 17 | 21 | 25;

/** Returns the newest Java that Debian has and that the Kafka version supports. */
export function chooseJava(kafkaVersion: string): JavaMajor {
  const [major = 0, minor = 0] = kafkaVersion.split('.').map(Number);
  if (major > 4 || (major === 4 && minor >= 2)) return 25;
  return major === 4 || (major === 3 && minor >= 9) ? 21 : 17;
}

export function defineJavaImage(java: JavaMajor): ImageDefinition {
  return { reference: `kafka-chaos/java:${java}`, hash: hashDefinition(definitionFolder('java'), java) };
}

/**
 * Builds the image with this Java, unless it exists.
 * @throws EnvironmentError if this machine cannot build it
 */
export async function buildJavaImage(
  docker: Docker,
  java: JavaMajor,
  say: (line: string) => void,
): Promise<ImageDefinition> {
  const definition = defineJavaImage(java);
  await buildOnce(docker, definition, async () => {
    const packages = [`openjdk-${java}-jre-headless`, ...readBasicPackages()];
    const path = `/usr/lib/jvm/java-${java}-openjdk-${await readDebianArchitecture(docker)}/bin:/usr/bin:/bin`;
    const debianRelease = java === 17 ? 'bookworm' : 'trixie';
    await importPackages(docker, { definition, packages, path, debianRelease }, say);
  });
  return definition;
}

function readBasicPackages(): string[] {
  const lines = readFileSync(join(definitionFolder('java'), 'packages.txt'), 'utf8').split('\n');
  return lines.map((line) => line.replace(/#.*/, '').trim()).filter((line) => line !== '');
}
