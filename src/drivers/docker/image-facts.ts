/**
 * Facts that only the Kafka in an image knows: its settings, and the files of a formatted data directory.
 * Kafka's own programs run once for each image, and their results are cached.
 */
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { cachedForImage } from '../../base/cache.ts';
import { EnvironmentError } from '../../base/errors.ts';
import type { Login } from '../../model/cluster/access.ts';
import { addInternalSettings } from '../../model/cluster/internal-settings.ts';
import { compareVersions } from '../../model/cluster/mode.ts';
import {
  type DocumentedSettings,
  parseDocumentedSettings,
  type SettingsOwner,
} from '../../model/cluster/settings.ts';
import { configurationDirectory, dataDirectory } from './configuration.ts';
import type { KafkaImage } from './images/kafka-image.ts';
import { type Ended, runOnce } from './run-once.ts';
import { type ContainerFile, readArchive } from './tar.ts';

/**
 * Returns the files that Kafka's formatting tool writes for a KRaft node.
 * @param options.node formats for this node only. By default, the files are for any node
 * @param options.options further options of the tool
 * @param options.users exist when the first controller starts. Without any, the files for any node come from
 *   the cache
 */
export async function formatDataDirectory(
  docker: Docker,
  image: KafkaImage,
  {
    node = anyNode,
    users = [],
    options = [],
  }: {
    node?: { properties: string; clusterId: string };
    users?: readonly Login[];
    options?: readonly string[];
  } = {},
): Promise<ContainerFile[]> {
  const archive =
    node === anyNode && users.length === 0 && options.length === 0
      ? await cachedForImage(image.id, 'formatted.tar', () => runFormattingTool(docker, image, node, []))
      : await runFormattingTool(docker, image, node, [
          ...users.flatMap(({ mechanism, username, password }) => [
            '--add-scram',
            `${mechanism}=[name=${username},password=${password}]`,
          ]),
          ...options,
        ]);
  const entries = await readArchive(Readable.from([archive]));
  // The archive contains the folder itself, and all names begin with it.
  const files = entries.map(({ header, content }) => ({
    name: header.name.split('/').slice(1).join('/'),
    content,
  }));
  return files.filter(({ name }) => name !== '');
}

function runFormattingTool(
  docker: Docker,
  image: KafkaImage,
  { properties, clusterId }: { properties: string; clusterId: string },
  options: readonly string[],
): Promise<Buffer> {
  const path = `${configurationDirectory}/format.properties`;
  const command = ['kafka.tools.StorageTool', 'format', '-t', clusterId, '-c', path, ...options];
  const files = [
    { name: path, content: properties },
    // Not every image has this folder, and its user may be unable to create it.
    { name: `${dataDirectory}/`, content: '' },
  ];
  return runJava(docker, image, command, files, async ({ container }) =>
    buffer(await container.getArchive({ path: dataDirectory })),
  );
}

/** Classes of Kafka that print the documentation of all settings. */
export const documentation = {
  nodes: { command: 'kafka.server.KafkaConfig', file: 'configuration.html' },
  topics: { command: 'org.apache.kafka.storage.internals.log.LogConfig', file: 'topics.html' },
  producer: { command: 'org.apache.kafka.clients.producer.ProducerConfig', file: 'producer.html' },
  consumer: { command: 'org.apache.kafka.clients.consumer.ConsumerConfig', file: 'consumer.html' },
};

/** Reads the settings of this Kafka version: of brokers and controllers, of topics, or of the Java client. */
export async function readDocumentedSettings(
  docker: Docker,
  image: KafkaImage,
  of: SettingsOwner = 'nodes',
): Promise<DocumentedSettings> {
  const { file, ...documented } = documentation[of];
  const isOld = of === 'topics' && compareVersions(image.kafkaVersion, '3.5') < 0;
  const command = isOld ? 'kafka.log.LogConfig' : documented.command;
  const html = await cachedForImage(image.id, file, () =>
    runJava(docker, image, [command], [], async ({ lines }) => Buffer.from(lines.join('\n'))),
  );
  const settings = parseDocumentedSettings(html.toString());
  if (settings.size === 0) {
    throw new EnvironmentError(
      `could not read the list of Kafka's settings from the image ${image.reference}`,
    );
  }
  return of === 'nodes' ? addInternalSettings(settings, image.kafkaVersion) : settings;
}

/**
 * Returns what Java prints in a container without a network, whatever its exit status. Nothing is cached.
 * @param file the content of a file, whose path becomes the last argument
 */
export function readJavaOutput(
  docker: Docker,
  image: KafkaImage,
  args: readonly string[],
  file?: string,
): Promise<string> {
  const files = file === undefined ? [] : [{ name: `${configurationDirectory}/input`, content: file }];
  const java = ['java', ...image.javaArguments, '-Xmx512m', '-XX:TieredStopAtLevel=1'];
  const command = [...java, ...args, ...files.map(({ name }) => name)];
  return runOnce(docker, { image: image.reference, command, files }, ({ lines }) => lines.join('\n'));
}

/** The formatting tool needs a valid configuration, but its files do not depend on the values. */
const anyNode = {
  clusterId: 'AAAAAAAAAAAAAAAAAAAAAQ',
  properties: `process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:9301
listeners=CLIENT://localhost:9101,CONTROLLER://localhost:9301
inter.broker.listener.name=CLIENT
controller.listener.names=CONTROLLER
listener.security.protocol.map=CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT
log.dirs=${dataDirectory}
`,
};

/** @param read reads the result before the container is removed */
function runJava(
  docker: Docker,
  image: KafkaImage,
  args: readonly string[],
  files: readonly ContainerFile[],
  read: (ended: Ended) => Promise<Buffer>,
): Promise<Buffer> {
  const command = ['java', ...image.javaArguments, ...args];
  return runOnce(docker, { image: image.reference, command, files }, (ended) => {
    if (ended.status === 0) return read(ended);
    throw new EnvironmentError(
      `${args[0]} in the image ${image.reference} failed with exit code ${ended.status}: ${ended.lines.slice(-3).join(' ')}`,
    );
  });
}
