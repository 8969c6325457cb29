import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { connectEngine } from '../../../src/drivers/docker/engine/engine.ts';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { addToPath, findCompose } from '../find-compose.ts';

/**
 * Runs a service in Java or Go in a container, where the brokers have DNS names.
 * @param hasStore adds the service `store`, which is the same program with the argument "store"
 * @returns the keys of the project file
 */
export async function writeComposeFile(
  folder: string,
  command: string,
  hasStore: boolean,
): Promise<Record<string, string>> {
  const compose = await findCompose();
  if ('missing' in compose) throw new Error(compose.missing);
  process.env.PATH = addToPath(compose.command);
  const docker = await connectEngine({ install: true, say: console.log });
  const { reference: image } = await findKafkaImage(docker, { version: '3.9.2', say: console.log });
  const [installed] = /\/[^ ':]*\/test-libraries\/[^/]+/.exec(command)!;
  const container = { image, user: 'root', volumes: [`${installed}:${installed}:ro`] };
  const billing = {
    ...container,
    entrypoint: ['sh', '-c', command],
    environment: { KAFKA_BOOTSTRAP_SERVERS: 'kafka:9092' },
  };
  const store = { ...container, entrypoint: ['sh', '-c', `${command} store`] };
  const kafka = {
    image: 'apache/kafka',
    environment: { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://kafka:9092' },
  };
  writeFileSync(
    join(folder, 'compose.yaml'),
    stringify({ services: { billing, kafka, ...(hasStore && { store }) } }),
  );
  return { compose: 'compose.yaml', service: 'billing' };
}
