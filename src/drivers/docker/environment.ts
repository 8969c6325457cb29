/**
 * Prepares the machine for clusters: connects to a Docker engine, removes the leftovers of interrupted runs,
 * and provides the images.
 */
import type Docker from 'dockerode';
import { EnvironmentError, UsageError } from '../../base/errors.ts';
import { allSettledOrThrow, unlessAborted } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import { explainUnsupported, type Mode } from '../../model/cluster/mode.ts';
import type { DockerDriver } from './driver.ts';
import { connectEngine } from './engine/engine.ts';
import { type ClusterResources, findLeftovers, removeClusterResources } from './engine/leftovers.ts';
import { addClassArchive, fewestRunsForArchive } from './images/class-archive.ts';
import { readAuthVariable } from './images/docker-config.ts';
import { findKafkaImage, type KafkaImage } from './images/kafka-image.ts';
import { compileInAdvance, findToxiproxyImage } from './images/toxiproxy-image.ts';

interface EnvironmentRequest {
  kafkaVersion: string;
  /** No version was requested, so the image may have another one. */
  isVersionOpen?: boolean;
  /** The option that sets the version, for messages. */
  versionOption?: string;
  /** The image that the user names. */
  image: string | undefined;
  modes?: readonly Mode[];
  /** How many runs the command has planned. */
  runCount?: number | undefined;
}

/** @throws EnvironmentError that says what is missing */
export async function prepareEnvironment(
  {
    kafkaVersion: version,
    image: given,
    isVersionOpen,
    versionOption,
    modes = [],
    runCount = 1,
  }: EnvironmentRequest,
  say: Say,
  signal: AbortSignal,
): Promise<DockerDriver> {
  // Testcontainers would crash on an invalid value during the boot, and quote it.
  readAuthVariable();
  const docker = await unlessAborted(
    connectEngine({ install: true, say, onInstall: compileInAdvance }),
    signal,
  );
  signal.throwIfAborted();
  await removeLeftovers(docker, say);
  signal.throwIfAborted();
  const prepareKafka = async (): Promise<KafkaImage> => {
    const found = await findKafkaImage(docker, { version, image: given, isVersionOpen, versionOption, say });
    return runCount < fewestRunsForArchive ? found : await addClassArchive(docker, found, say);
  };
  const images = allSettledOrThrow([prepareKafka(), findToxiproxyImage(docker, { say })] as const);
  const [image, toxiproxyImage] = await unlessAborted(images, signal);
  for (const mode of modes) {
    const reason = explainUnsupported(mode, image.kafkaVersion);
    if (reason !== undefined) throw new UsageError(reason);
  }
  // A dry run imports this file too, and boots nothing.
  const { dockerDriver } = await import('./driver.ts');
  return dockerDriver(docker, image, toxiproxyImage);
}

/** Numbers of clusters. */
export interface Removal {
  removed: number;
  /** Docker could not remove them. */
  stuck: number;
}

/** Removes the clusters of processes that no longer run. */
export async function removeLeftovers(docker: Docker, say: Say): Promise<Removal> {
  return await removeClusters(docker, await findLeftovers(docker), say, ' left by an interrupted run');
}

/**
 * Removes clusters and reports each. If one cannot be removed, the others still are.
 * @param origin follows the description of each cluster
 */
export async function removeClusters(
  docker: Docker,
  clusters: readonly ClusterResources[],
  say: Say,
  origin = '',
): Promise<Removal> {
  const removal: Removal = { removed: 0, stuck: 0 };
  for (const each of clusters) {
    try {
      await removeClusterResources(docker, each);
      say(`removed ${describeCluster(each)}${origin}`);
      removal.removed++;
    } catch (error) {
      if (!(error instanceof EnvironmentError)) throw error;
      say(`could not remove ${describeCluster(each)}${origin}: ${error.message}`);
      removal.stuck++;
    }
  }
  return removal;
}

export function describeCluster({ cluster, containers, networks, volumes }: ClusterResources): string {
  return `cluster ${cluster} (${containers.length} containers, ${networks.length} networks, ${volumes.length} volumes)`;
}
