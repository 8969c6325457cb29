import { text } from 'node:stream/consumers';
import { connectEngine } from '../../../../src/drivers/docker/engine/engine.ts';
import { findLocalKafkaImage } from '../../../../src/drivers/docker/images/kafka-image.ts';
import {
  hasToxiproxyImage,
  toxiproxyReference,
} from '../../../../src/drivers/docker/images/toxiproxy-image.ts';
import { newestKafkaVersion } from '../../../../src/model/cluster/mode.ts';
import type { StandIn } from './engines.ts';

const connectSource = () => connectEngine({ install: false, say: () => {} });

/** Gives an engine the images that `setup` has put on the ordinary engine, unless it has them. */
export async function copyImages(engine: StandIn): Promise<void> {
  if (!(await hasToxiproxyImage(engine.docker))) await copyImage(engine, toxiproxyReference);
  await copyKafkaImage(engine, newestKafkaVersion);
}

export async function copyKafkaImage(engine: StandIn, version: string): Promise<void> {
  if ((await findLocalKafkaImage(engine.docker, version)) !== undefined) return;
  await copyImage(engine, (await findLocalKafkaImage(await connectSource(), version))!.reference);
}

async function copyImage({ docker }: StandIn, name: string): Promise<void> {
  await text(await docker.loadImage(await (await connectSource()).getImage(name).get()));
}
