/** Builds a Kafka image from a Java image and Kafka's jars, which Maven downloads. */
import { copyFileSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../../base/errors.ts';
import { allSettledOrThrow } from '../../../base/promises.ts';
import { withProgress } from '../../../base/text/progress.ts';
import { buildImage, buildOnce } from './build.ts';
import { definitionFolder, definitionLabel, hashDefinition, type ImageDefinition } from './definition.ts';
import { chooseJava, defineJavaImage, findJavaImage } from './java-image.ts';
import { dependencyPlugin, findMaven, type Maven } from './maven.ts';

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
    const context = join(folder, 'context');
    const downloadJars = (maven: Maven): Promise<string> =>
      withProgress(say, `downloading the jars of Kafka ${kafkaVersion}`, () =>
        fetchKafkaJars(maven, kafkaVersion, folder),
      );
    const [java, libs] = await allSettledOrThrow([
      findJavaImage(docker, chooseJava(kafkaVersion), say),
      findMaven(say).then(downloadJars),
    ]);
    mkdirSync(context);
    renameSync(libs, join(context, 'libs'));
    copyFileSync(join(definitionFolder('kafka'), 'Dockerfile'), join(context, 'Dockerfile'));
    const labels = { [definitionLabel]: hash, [kafkaVersionLabel]: kafkaVersion };
    await withProgress(say, `building ${reference}`, () =>
      buildImage(docker, { reference, context, arguments: { JAVA_IMAGE: java }, labels }),
    );
  });
  return definition;
}

/**
 * @returns the folder with all jars of a Kafka version
 * @throws EnvironmentError if the version does not exist or cannot be fetched
 */
async function fetchKafkaJars(maven: Maven, kafkaVersion: string, folder: string): Promise<string> {
  const copyDependencies = async (pom: string, ...options: string[]): Promise<void> => {
    copyFileSync(join(definitionFolder('kafka'), pom), join(folder, pom));
    await maven(['--file', pom, `${dependencyPlugin}:copy-dependencies`, ...options], folder).catch(
      ({ message }: Error) => {
        throw new EnvironmentError(`could not download the Kafka jars: ${message}`);
      },
    );
  };
  await copyDependencies('pom.xml', `-Dkafka.version=${kafkaVersion}`);
  const libs = join(folder, 'target/dependency');
  const jars = readdirSync(libs);
  // Kafka 3 brings its own logging. Kafka 4 lacks the binding to log4j 2, and Kafka 4.0 log4j 2 itself.
  if (findVersion(jars, 'reload4j') !== undefined) return libs;
  const log4j = findVersion(jars, 'log4j-core') ?? log4jOfKafka40;
  const artifacts = 'log4j-slf4j-impl,log4j-core,log4j-api';
  await copyDependencies('pom-extras.xml', `-Dlog4j.version=${log4j}`, `-DincludeArtifactIds=${artifacts}`);
  return libs;
}

export function findVersion(jars: readonly string[], artifact: string): string | undefined {
  const rest = (name: string) => name.slice(artifact.length + 1, -'.jar'.length);
  const jar = jars.find((name) => name.startsWith(`${artifact}-`) && /^\d+(\.\d+)+[^/]*$/.test(rest(name)));
  return jar === undefined ? undefined : rest(jar);
}
