/**
 * Builds a Kafka image from packages: Java from Debian, and Kafka's jars from Maven. The image also has an
 * archive of loaded classes, which halves the start time of a node.
 */
import { copyFileSync, cpSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../../base/errors.ts';
import { allSettledOrThrow } from '../../../base/promises.ts';
import { ensurePrograms } from '../engine/install.ts';
import { buildImage, buildOnce } from './build.ts';
import { definitionFolder, definitionLabel, hashDefinition, type ImageDefinition } from './definition.ts';
import { buildJavaImage, chooseJava, defineJavaImage } from './java-image.ts';
import { runMaven } from './maven.ts';

const log4jOfKafka40 = '2.24.3';

export const kafkaVersionLabel = 'kafka-chaos.kafka-version';

export function defineKafkaImage(kafkaVersion: string): ImageDefinition {
  const java = defineJavaImage(chooseJava(kafkaVersion));
  return {
    reference: `kafka-chaos/kafka:${kafkaVersion}`,
    hash: hashDefinition(definitionFolder('kafka'), kafkaVersion, java.hash),
  };
}

/**
 * Builds the image of a Kafka version, unless it exists.
 * @throws EnvironmentError if a package is missing or the build fails
 */
export async function buildKafkaImage(
  docker: Docker,
  kafkaVersion: string,
  say: (line: string) => void,
): Promise<ImageDefinition> {
  const definition = defineKafkaImage(kafkaVersion);
  const { reference, hash } = definition;
  await buildOnce(docker, definition, async (folder) => {
    await ensurePrograms([{ program: 'mvn', package: 'maven' }], 'to build images', say);
    say(`building ${reference} (first time only, takes about a minute)`);
    const context = join(folder, 'context');
    const libs = join(context, 'libs');
    mkdirSync(libs, { recursive: true });
    const [java] = await allSettledOrThrow([
      buildJavaImage(docker, chooseJava(kafkaVersion), say),
      fetchKafkaJars(kafkaVersion, folder, libs),
    ]);
    for (const part of ['Dockerfile', 'training']) {
      cpSync(join(definitionFolder('kafka'), part), join(context, part), { recursive: true });
    }
    const labels = { [definitionLabel]: hash, [kafkaVersionLabel]: kafkaVersion };
    await buildImage(docker, { reference, context, arguments: { JAVA_IMAGE: java.reference }, labels });
  });
  return definition;
}

/**
 * Copies all jars of a Kafka version to the folder `libs`.
 * @throws EnvironmentError if the version does not exist or cannot be fetched
 */
async function fetchKafkaJars(kafkaVersion: string, folder: string, libs: string): Promise<void> {
  await copyDependencies('pom.xml', [`-Dkafka.version=${kafkaVersion}`], folder, libs);
  const jars = readdirSync(libs);
  // Kafka 3 brings its own logging. Kafka 4 lacks the binding to log4j 2, and Kafka 4.0 log4j 2 itself.
  if (findVersion(jars, 'reload4j') !== undefined) return;
  const log4j = findVersion(jars, 'log4j-core') ?? log4jOfKafka40;
  const artifacts = 'log4j-slf4j-impl,log4j-core,log4j-api';
  const options = [`-Dlog4j.version=${log4j}`, `-DincludeArtifactIds=${artifacts}`];
  await copyDependencies('pom-extras.xml', options, folder, libs);
}

export function findVersion(jars: readonly string[], artifact: string): string | undefined {
  const rest = (name: string) => name.slice(artifact.length + 1, -'.jar'.length);
  const jar = jars.find((name) => name.startsWith(`${artifact}-`) && /^\d+(\.\d+)+[^/]*$/.test(rest(name)));
  return jar === undefined ? undefined : rest(jar);
}

async function copyDependencies(
  pom: string,
  options: readonly string[],
  folder: string,
  libs: string,
): Promise<void> {
  copyFileSync(join(definitionFolder('kafka'), pom), join(folder, pom));
  const goal = ['dependency:copy-dependencies', `-DoutputDirectory=${libs}`];
  try {
    await runMaven(['--file', pom, ...goal, ...options], folder);
  } catch (error) {
    throw new EnvironmentError(`could not download the Kafka jars: ${(error as Error).message}`);
  }
}
