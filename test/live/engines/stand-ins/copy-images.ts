import { text } from 'node:stream/consumers';
import { connectEngine } from '../../../../src/drivers/docker/engine/engine.ts';
import { findLocalKafkaImage } from '../../../../src/drivers/docker/images/kafka-image.ts';
import {
  hasToxiproxyImage,
  toxiproxyReference,
} from '../../../../src/drivers/docker/images/toxiproxy-image.ts';
import { newestKafkaVersion } from '../../../../src/model/cluster/mode.ts';
import type { StandIn } from './engines.ts';

/** Gives an engine the images that `setup` has put on the ordinary engine, unless it has them. */
export async function copyImages({ docker }: StandIn): Promise<void> {
  const source = await connectEngine({ install: false, say: () => {} });
  const copy = async (name: string) => await text(await docker.loadImage(await source.getImage(name).get()));
  if (!(await hasToxiproxyImage(docker))) await copy(toxiproxyReference);
  if ((await findLocalKafkaImage(docker, newestKafkaVersion)) === undefined)
    await copy((await findLocalKafkaImage(source, newestKafkaVersion))!.reference);
}
