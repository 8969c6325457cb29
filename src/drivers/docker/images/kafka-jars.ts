/** Finds Kafka's jars in an image that somebody else has built. */
import type { Readable } from 'node:stream';
import type Docker from 'dockerode';
import { extract } from 'tar-stream';
import { cachedForImage } from '../../../base/cache.ts';
import { EnvironmentError } from '../../../base/errors.ts';
import { translateConfluentVersion } from '../../../model/cluster/mode.ts';
import { ignoreStatus } from '../engine/docker-error.ts';
import { ownerLabels } from '../engine/ownership.ts';
import type { NamedImage } from './pull.ts';

/** In the images of Apache, Strimzi and kafka-chaos. */
export const defaultJarFolder = '/opt/kafka/libs';
/** The others are those of Confluent and Bitnami. */
export const jarFolders = [defaultJarFolder, '/usr/share/java/kafka', '/opt/bitnami/kafka/libs'];

export interface KafkaJars {
  folder: string;
  kafkaVersion: string;
  /** Confluent's jars tell only the release of Kafka, such as 3.9. */
  isPatchKnown: boolean;
}

const serverJar = /(?:^|\/)kafka_2\.\d+-(\d+\.\d+\.\d+)([^/]*)\.jar$/;

/** @throws EnvironmentError if none of the known folders has Kafka */
export async function findKafkaJars(docker: Docker, image: NamedImage): Promise<KafkaJars> {
  const search = async () => Buffer.from(JSON.stringify(await searchImage(docker, image)));
  return JSON.parse(String(await cachedForImage(image.details.Id, 'jars.json', search)));
}

/** The container is never started, because the image may have no program that lists files. */
async function searchImage(docker: Docker, { reference, details }: NamedImage): Promise<KafkaJars> {
  const container = await docker.createContainer({
    Image: details.Id,
    Entrypoint: ['java'],
    Labels: ownerLabels(),
    HostConfig: { NetworkMode: 'none' },
  });
  try {
    for (const folder of jarFolders) {
      const jars = await searchFolder(container, folder);
      if (jars !== undefined) return jars;
    }
  } finally {
    await container.remove({ force: true, v: true });
  }
  throw new EnvironmentError(
    `the image ${reference} is not a Kafka image: it has no Kafka jar in ${jarFolders.join(' or ')}; if Kafka is in another folder, make /opt/kafka a link to it`,
  );
}

async function searchFolder(container: Docker.Container, folder: string): Promise<KafkaJars | undefined> {
  const archive = await container.getArchive({ path: folder }).catch(ignoreStatus(404));
  if (archive === undefined) return undefined;
  const entries = extract();
  archive.once('error', (error) => entries.destroy(error)).pipe(entries);
  for await (const entry of entries) {
    entry.resume();
    const [, version, suffix = ''] = serverJar.exec(entry.header.name) ?? [];
    if (version === undefined) continue;
    (archive as Readable).destroy();
    return /-(ccs|ce)\b/.test(suffix)
      ? { folder, kafkaVersion: translateConfluentVersion(version), isPatchKnown: false }
      : { folder, kafkaVersion: version, isPatchKnown: true };
  }
  return undefined;
}
