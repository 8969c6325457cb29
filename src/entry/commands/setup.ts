/** `setup`: installs what runs need: the Docker engine and the images. */

import { exitStatus, UsageError } from '../../base/errors.ts';
import { allSettledOrThrow } from '../../base/promises.ts';
import { connectEngine } from '../../drivers/docker/engine/engine.ts';
import { addClassArchive } from '../../drivers/docker/images/class-archive.ts';
import { findKafkaImage } from '../../drivers/docker/images/kafka-image.ts';
import { findToxiproxyImage } from '../../drivers/docker/images/toxiproxy-image.ts';
import {
  chooseKafkaVersion,
  defaultKafkaVersion,
  explainUnsupported,
  newestKafkaVersion,
} from '../../model/cluster/mode.ts';
import type { Command } from './definitions/index.ts';

export const usualKafkaVersions = [defaultKafkaVersion, newestKafkaVersion] as const;

/**
 * @throws UsageError for an unsupported version
 * @throws EnvironmentError if something cannot be installed
 */
export const setup: Command<'setup'> = async ({ kafka, image }, { say }) => {
  const defaults = image === undefined ? usualKafkaVersions : [chooseKafkaVersion(['kraft'], image)];
  const versions = kafka?.split(',').map((version) => version.trim()) ?? defaults;
  if (image !== undefined && versions.length > 1) {
    throw new UsageError('an image contains one Kafka version; with --image, specify at most one in --kafka');
  }
  const reason = versions
    .map((version) => explainUnsupported('kraft', version))
    .find((each) => each !== undefined);
  if (reason !== undefined) throw new UsageError(reason);
  const docker = await connectEngine({ install: true, say });
  const { Version: engineVersion } = await docker.version();
  say(`engine: Docker ${engineVersion}`);
  const isVersionOpen = kafka === undefined;
  const prepareKafka = async (): Promise<string[]> => {
    const images: string[] = [];
    // One after the other, because a class archive is trained on running brokers.
    for (const version of versions) {
      const found = await findKafkaImage(docker, { version, image, isVersionOpen, say });
      await addClassArchive(docker, found, say);
      images.push(`${found.reference} (${found.source})`);
    }
    return images;
  };
  const images = await allSettledOrThrow([findToxiproxyImage(docker, { say }), prepareKafka()] as const);
  for (const each of images.flat()) say(`image:  ${each}`);
  return exitStatus.passed;
};
