/**
 * Adds an archive of loaded classes to a Kafka image that kafka-chaos has built. It halves the processor time
 * that a node needs to start, but making it takes longer than a few runs gain.
 */
import { join } from 'node:path';
import type Docker from 'dockerode';
import { withLock } from '../../../base/lock.ts';
import type { Say } from '../../../base/say.ts';
import { withProgress } from '../../../base/text/progress.ts';
import { buildImage } from './build.ts';
import { defineKafkaImage } from './build-kafka.ts';
import { definitionFolder, findBuiltImage } from './definition.ts';
import { describeImage, javaArgumentsLabel, type KafkaImage, kafkaJvmOptions } from './kafka-image.ts';

/** From this number of runs on, a command gains more than the archive costs. */
export const fewestRunsForArchive = 8;

/**
 * Does nothing if the image has the archive, or if it was pulled or named by the user.
 * @returns the image with the archive
 * @throws EnvironmentError if the build fails
 */
export async function addClassArchive(docker: Docker, image: KafkaImage, say: Say): Promise<KafkaImage> {
  const { reference, hash } = defineKafkaImage(image.kafkaVersion);
  if (image.reference !== reference || image.source === 'given') return image;
  await withLock(`class-archive-${image.kafkaVersion}`, async () => {
    const built = await findBuiltImage(docker, { reference, hash });
    if (built === undefined || javaArgumentsLabel in built.Config.Labels) return;
    await withProgress(say, `adding a class archive to ${reference}`, () =>
      buildImage(docker, {
        reference,
        context: join(definitionFolder('kafka'), 'training'),
        arguments: { KAFKA_IMAGE: reference, JVM_OPTIONS: kafkaJvmOptions.join(' ') },
        labels: { [javaArgumentsLabel]: '@/opt/kafka/jvm.args' },
      }),
    );
  });
  const details = await docker.getImage(reference).inspect();
  return describeImage({ reference, details }, image.kafkaVersion, image.source);
}
