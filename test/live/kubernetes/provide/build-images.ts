/** Builds the images of the tests with Docker, on top of the images of `kafka-chaos setup`. */
import { copyFileSync, globSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { EnvironmentError } from '../../../../src/base/errors.ts';
import { connectEngine } from '../../../../src/drivers/docker/engine/engine.ts';
import { buildImage } from '../../../../src/drivers/docker/images/build.ts';
import { findLocalKafkaImage } from '../../../../src/drivers/docker/images/kafka-image.ts';
import { helperImage, jobImage, kafkaImage, kafkaVersion } from '../images.ts';
import { cacheFolder, unpackPackage } from './debian-packages.ts';
import { buildJobImage } from './job-image.ts';

export const sandboxImage = 'kafka-chaos-test/sandbox:1';

/** @returns the images that every node needs */
export async function buildImages(): Promise<string[]> {
  const docker = await connectEngine({ install: false, say: console.log });
  const base = await findLocalKafkaImage(docker, kafkaVersion);
  if (base === undefined)
    throw new EnvironmentError(
      `Kafka ${kafkaVersion} is missing; run kafka-chaos setup --kafka ${kafkaVersion}`,
    );

  const context = join(cacheFolder, 'image');
  mkdirSync(context, { recursive: true });
  for (const [program, name] of Object.entries({ tini: 'tini', bash: 'bash-static' })) {
    const [path] = globSync(join(await unpackPackage(name), `**/bin/${program}-static`));
    copyFileSync(path!, join(context, program));
  }
  const build = (reference: string, dockerfile: string, BASE: string) => {
    copyFileSync(join(import.meta.dirname, dockerfile), join(context, 'Dockerfile'));
    return buildImage(docker, { reference, context, arguments: { BASE }, labels: {} });
  };
  await build(kafkaImage, 'kafka.Dockerfile', base.reference);
  await build(sandboxImage, 'sandbox.Dockerfile', kafkaImage);
  await buildJobImage();
  return [kafkaImage, sandboxImage, helperImage, jobImage];
}
