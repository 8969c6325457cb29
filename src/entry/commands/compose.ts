/** `compose`: writes the cluster as a Docker Compose file that works without kafka-chaos. */

import { EnvironmentError, exitStatus, UsageError } from '../../base/errors.ts';
import { addChecksum, refuseForeignFile } from '../../base/generated-file.ts';
import type { Say } from '../../base/say.ts';
import { composeFile } from '../../drivers/docker/compose-file.ts';
import { connectEngine } from '../../drivers/docker/engine/engine.ts';
import { readDocumentedSettings } from '../../drivers/docker/image-facts.ts';
import { findKafkaImage } from '../../drivers/docker/images/kafka-image.ts';
import { mergeSizes } from '../../model/cluster/mode.ts';
import {
  type DocumentedSettings,
  hasKafkaSettings,
  rejectUnknownSettings,
} from '../../model/cluster/settings.ts';
import { createTopology } from '../../model/cluster/topology.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import { writeOutputFiles } from '../../session/options/arguments.ts';
import { readFlagsOfNodes } from '../../session/options/cluster.ts';
import { chooseModes, readTeamCluster } from '../../session/team-cluster.ts';
import type { Command } from './definitions/index.ts';

/** @throws UsageError if the options do not fit, or the file cannot be written */
export const compose: Command<'compose'> = async (flags, { say }) => {
  const request = readFlagsOfNodes('compose', flags, chooseModes(readTeamCluster(flags, {})));
  const { modes, kafkaVersion, sizes, settings, image } = request;
  if (flags.out !== undefined && modes.length > 1) {
    throw new UsageError('--out writes one file, so it works with only one --mode');
  }
  if (settings.cluster !== undefined) {
    throw new UsageError(
      '--set cluster:… is not supported here, because a Compose file would expose the passwords of the cluster; use "up" instead',
    );
  }
  const topologies = modes.map((mode) => createTopology(mode, mergeSizes(sizes)));
  for (const topology of topologies) rejectUnknownSettings(topology, settings, kafkaVersion, undefined);
  if (hasKafkaSettings(settings)) {
    const known = await keysOfKafka(request, say);
    for (const topology of topologies) rejectUnknownSettings(topology, settings, kafkaVersion, known);
  }
  const images = image === undefined ? {} : { images: { kafka: image } };
  const files = topologies.map((topology) => ({
    path: flags.out ?? `compose/${topology.mode}-${kafkaVersion}.yaml`,
    content: addChecksum(composeFile({ topology, kafkaVersion, settings, ...images }), 'yaml'),
  }));
  for (const { path } of files) refuseForeignFile(path);
  writeOutputFiles(files, { createsFolders: true });
  for (const { path } of files) process.stdout.write(`${path}\n`);
  return exitStatus.passed;
};

/**
 * Asks Kafka for its settings. Without a Docker engine, the file is written unchecked and the user is warned.
 */
async function keysOfKafka(
  { kafkaVersion: version, isVersionOpen, image, settings }: WantedCluster,
  say: Say,
): Promise<DocumentedSettings | undefined> {
  try {
    const docker = await connectEngine({ install: false, say });
    const kafka = await findKafkaImage(docker, { version, isVersionOpen, image, say });
    return await readDocumentedSettings(docker, kafka);
  } catch (error) {
    if (!(error instanceof EnvironmentError)) throw error;
    const keys = [settings.broker, settings.controller].flatMap((values) => Object.keys(values ?? {}));
    say(`could not check that Kafka ${version} has the settings ${keys.join(', ')}: ${error.message}`);
    return undefined;
  }
}
