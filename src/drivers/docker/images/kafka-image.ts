/**
 * Finds the image of a Kafka version: the one that the user names, one on this machine, the official one, or
 * one that is built now.
 */

import type Docker from 'dockerode';
import { EnvironmentError, UsageError } from '../../../base/errors.ts';
import type { Say } from '../../../base/say.ts';
import { compareVersions, getRelease } from '../../../model/cluster/mode.ts';
import { buildKafkaImage, defineKafkaImage, kafkaVersionLabel } from './build-kafka.ts';
import { findBuiltImage } from './definition.ts';
import { defaultJarFolder, findKafkaJars } from './kafka-jars.ts';
import { findLocalCopy, type NamedImage, pullImage } from './pull.ts';
import {
  type ImageSource,
  imageSourceVariable,
  listMirrorNames,
  readImageSources,
  tryInTurn,
} from './source.ts';

/** Apache has published no images of earlier versions. */
const firstOfficialVersion = '3.7.0';

/** Its value replaces the class path, in an image with a class archive. */
export const javaArgumentsLabel = 'kafka-chaos.java-arguments';

/** As in Kafka's own kafka-run-class.sh, which kafka-chaos does not call. */
export const kafkaJvmOptions: readonly string[] = [
  '-server',
  '-XX:+UseG1GC',
  '-XX:MaxGCPauseMillis=20',
  '-XX:InitiatingHeapOccupancyPercent=35',
  '-XX:+ExplicitGCInvokesConcurrent',
  '-Djava.awt.headless=true',
];

export interface KafkaImage {
  reference: string;
  id: string;
  kafkaVersion: string;
  source: 'given' | 'local' | 'pulled' | 'built';
  /** The arguments between `java` and the main class: where the classes are, and Kafka's JVM options. */
  javaArguments: readonly string[];
}

interface KafkaImageRequest {
  version: string;
  /** The image that the user names. No other image is used then. */
  image?: string | undefined;
  /** Whether this image may have another version. */
  isVersionOpen?: boolean | undefined;
  /** The option that sets the version, for messages. Default: `--kafka`. */
  versionOption?: string | undefined;
  say: Say;
}

/**
 * @throws UsageError if the image that the user names has a different Kafka version
 * @throws EnvironmentError with the reasons if there is no image
 */
export async function findKafkaImage(docker: Docker, request: KafkaImageRequest): Promise<KafkaImage> {
  const { version, say } = request;
  const sources = readImageSources();
  if (request.image !== undefined) return findGivenImage(docker, request.image, request, sources);

  const local = await findLocalKafkaImage(docker, version, sources);
  if (local !== undefined) return local;
  const pull = async () =>
    describeImage(await pullImage(docker, officialReference(version), say), version, 'pulled');
  const build = async () => {
    const { reference } = await buildKafkaImage(docker, version, say);
    return describeImage(
      { reference, details: await docker.getImage(reference).inspect() },
      version,
      'built',
    );
  };
  // A team may have pushed an older version to its mirror under the official name.
  const mayExist =
    compareVersions(version, firstOfficialVersion) >= 0 ||
    listMirrorNames(officialReference(version)).length > 0;
  return await tryInTurn(`Kafka ${version}`, mayExist ? { pull, build } : { build, pull });
}

/** Finds an image that was built from the present definition, or pulled before. Changes nothing. */
export async function findLocalKafkaImage(
  docker: Docker,
  version: string,
  sources = readImageSources(),
): Promise<KafkaImage | undefined> {
  const allows = (source: ImageSource) => sources.includes('local') || sources.includes(source);
  if (allows('build')) {
    const definition = defineKafkaImage(version);
    const details = await findBuiltImage(docker, definition);
    if (details) return describeImage({ reference: definition.reference, details }, version, 'local');
  }
  if (!allows('pull')) return undefined;
  const pulled = await findLocalCopy(docker, officialReference(version));
  return pulled && describeImage(pulled, version, 'pulled');
}

/** Like `findKafkaImage`, but pulls and builds nothing. @returns undefined if the image is not there */
export async function findPresentImage(
  docker: Docker,
  request: KafkaImageRequest,
): Promise<KafkaImage | undefined> {
  const { image, version } = request;
  if (image === undefined) return await findLocalKafkaImage(docker, version);
  return (await findLocalCopy(docker, image)) && (await findGivenImage(docker, image, request, ['local']));
}

function officialReference(version: string): string {
  return `apache/kafka:${version}`;
}

async function findGivenImage(
  docker: Docker,
  reference: string,
  { version, isVersionOpen, versionOption = '--kafka', say }: KafkaImageRequest,
  sources: readonly ImageSource[],
): Promise<KafkaImage> {
  let image = await findLocalCopy(docker, reference);
  if (image === undefined) {
    if (sources.join() === 'local') {
      throw new EnvironmentError(
        `the image ${reference} is not on this machine, and ${imageSourceVariable}=local does not allow pulling it`,
      );
    }
    image = await pullImage(docker, reference, say).catch((error: Error) => {
      throw new EnvironmentError(`could not get the image ${reference}: ${error.message}`);
    });
  }
  const label = image.details.Config?.Labels?.[kafkaVersionLabel];
  const jars =
    label === undefined
      ? await findKafkaJars(docker, image)
      : { folder: defaultJarFolder, kafkaVersion: label, isPatchKnown: true };
  const found = jars.kafkaVersion;
  const fits = jars.isPatchKnown ? found === version : getRelease(found) === getRelease(version);
  if (!fits) {
    const content = `the image ${reference} contains Kafka ${found}`;
    if (!isVersionOpen) throw new UsageError(`${content}, not ${version}; use ${versionOption} ${found}`);
    say(content);
  }
  return describeImage(image, isVersionOpen ? found : version, 'given', jars.folder);
}

/** Images without the label are started like the official image. */
export function describeImage(
  { reference, details }: NamedImage,
  kafkaVersion: string,
  source: KafkaImage['source'],
  jarFolder = defaultJarFolder,
): KafkaImage {
  const label = details.Config?.Labels?.[javaArgumentsLabel];
  const classes = label === undefined ? ['-cp', `${jarFolder}/*`] : label.split(' ');
  const javaArguments = [...classes, ...kafkaJvmOptions];
  return { reference, id: details.Id, kafkaVersion, source, javaArguments };
}
