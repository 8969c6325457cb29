import { writeFileSync } from 'node:fs';
import { machine } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { runCommand } from '../../../src/base/run-command.ts';
import { connectEngine } from '../../../src/drivers/docker/engine/engine.ts';
import { findJavaImage, newestJava } from '../../../src/drivers/docker/images/java-image.ts';
import { root } from '../../suites/suites.ts';
import { addToPath, findCompose } from '../find-compose.ts';
import { areImagesBuilt, images } from './images.ts';

const shop = join(root, 'docs/examples/compose-shop');
/** Node needs this library, which the Python image lacks. */
const node = [process.execPath, `/usr/lib/${machine()}-linux-gnu/libatomic.so.1`];

/**
 * Runs a service in a container, where the brokers have DNS names.
 * @param hasStore adds the service `store`, which is the same program with the argument "store"
 * @returns the keys of the project file
 */
export async function writeComposeFile(
  folder: string,
  command: string,
  neighbours: Record<string, object> | undefined,
  hasStore: boolean,
): Promise<Record<string, string>> {
  const compose = await findCompose();
  if ('missing' in compose) throw new Error(compose.missing);
  process.env.PATH = addToPath(compose.command);
  const docker = await connectEngine({ install: true, say: console.log });
  const image = await findJavaImage(docker, newestJava, console.log);
  const [installed] = /\/[^ ':]*\/test-libraries\/[^/]+/.exec(command)!;
  const isScript = /billing\.(py|mjs)/.test(command);
  if (isScript && areImagesBuilt) await runCommand(join(shop, 'without-registry.sh'), ['true']);
  const build = { context: shop, args: { PYTHON_IMAGE: images.python } };
  // The virtual environment fits only this machine's Python, so the image brings its own packages.
  const [python] = /[^ ]+\/\.venv\/bin\/python/.exec(command) ?? [];
  const mounted = python ? [`${installed}/billing.py`] : [installed, ...(isScript ? node : [])];
  const volumes = mounted.map((path) => `${path}:${path}:ro`);
  const container = { ...(isScript ? { build } : { image }), volumes };
  const billing = {
    ...container,
    entrypoint: ['sh', '-c', python ? command.replace(python, 'python3') : command],
    environment: { KAFKA_BOOTSTRAP_SERVERS: 'kafka:9092' },
  };
  const store = { ...container, entrypoint: ['sh', '-c', `${command} store`] };
  const kafka = {
    image: 'apache/kafka',
    environment: { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://kafka:9092' },
  };
  writeFileSync(
    join(folder, 'compose.yaml'),
    stringify({ services: { billing, kafka, ...neighbours, ...(hasStore && { store }) } }),
  );
  return { compose: 'compose.yaml', service: 'billing' };
}
