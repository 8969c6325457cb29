import { EnvironmentError } from '../base/errors.ts';
import type { Say } from '../base/say.ts';
import type { DockerDriver } from '../drivers/docker/driver.ts';
import { reachEngine } from '../drivers/docker/engine/engine.ts';
import { dependsOnCgroups, findMissingAbilities } from '../drivers/docker/engine/traits.ts';
import { prepareEnvironment } from '../drivers/docker/environment.ts';
import { readDocumentedSettings } from '../drivers/docker/image-facts.ts';
import { findPresentImage } from '../drivers/docker/images/kafka-image.ts';
import type { MissingAbilities } from '../model/cluster/abilities/index.ts';
import type { DocumentedSettings, SettingsOwner } from '../model/cluster/settings.ts';
import type { WantedCluster } from '../model/cluster/wanted-cluster.ts';
import { listClusterNeeds } from '../runner/participants/index.ts';
import type { Planned } from '../runner/suite/plan.ts';

export interface Surroundings {
  say: Say;
  signal: AbortSignal;
  /** A dry run uses the engine and the images that are there, and neither installs nor downloads anything. */
  dryRun?: boolean | undefined;
}

/** @returns undefined if the image is not on this machine, and is not needed for a cluster yet */
export async function readKafkaSettings(
  cluster: WantedCluster,
  of: SettingsOwner,
  { say, signal, dryRun }: Surroundings,
  version = cluster.kafkaVersion,
): Promise<DocumentedSettings | undefined> {
  const isOfNodes = version === cluster.kafkaVersion && cluster.running === undefined;
  if (isOfNodes && !dryRun) {
    const driver = await prepareEnvironment(cluster, say, signal);
    return await driver.readSettings(driver.kafkaVersion, of);
  }
  const docker = await findEngine();
  const image = docker && (await findPresentImage(docker, { ...(isOfNodes && cluster), version, say() {} }));
  return image && (await readDocumentedSettings(docker, image, of));
}

/** What the engine cannot do to the containers that it boots. It is asked only if a run depends on that. */
export async function askEngineForLimits(
  planned: readonly Pick<Planned, 'experiment'>[],
  { running }: WantedCluster,
): Promise<MissingAbilities | undefined> {
  const needs = planned.flatMap(({ experiment }) => listClusterNeeds(experiment));
  if (running !== undefined || !needs.some((need) => dependsOnCgroups.includes(need))) return undefined;
  const docker = await findEngine();
  return await (docker && findMissingAbilities(docker).catch(() => undefined));
}

/** Starts no engine. A session reports one that does not work, after the mistakes in the request. */
export async function findEngine(): Promise<DockerDriver['docker'] | undefined> {
  try {
    return (await reachEngine())?.docker;
  } catch (error) {
    if (error instanceof EnvironmentError) return undefined;
    throw error;
  }
}
