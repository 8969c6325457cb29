/** A test image that imitates the official one, for machines that cannot pull it. */
import { basename, join } from 'node:path';
import type Docker from 'dockerode';
import { buildImage } from '../../src/drivers/docker/images/build.ts';
import { findKafkaImage } from '../../src/drivers/docker/images/kafka-image.ts';

/** @returns the name of the image; give it as `--image` */
export const buildOfficialLike = (docker: Docker, kafkaVersion: string): Promise<string> =>
  buildLookAlike(docker, kafkaVersion, join(import.meta.dirname, 'official-like'));

/** Builds the Dockerfile in `context` on top of the usual image of a Kafka version. */
export async function buildLookAlike(
  docker: Docker,
  kafkaVersion: string,
  context: string,
  buildArguments: Record<string, string> = {},
): Promise<string> {
  const ours = await findKafkaImage(docker, { version: kafkaVersion, say: () => {} });
  const { Config } = await docker.getImage(ours.id).inspect();
  const path = Config.Env.find((each) => each.startsWith('PATH='))!.slice('PATH='.length);
  const reference = `kafka-chaos-test/${basename(context)}:${kafkaVersion}`;
  await buildImage(docker, {
    reference,
    context,
    arguments: { OURS: ours.reference, JAVA_PATH: path, ...buildArguments },
    labels: {},
  });
  return reference;
}
