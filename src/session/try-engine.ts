/** Tries whether the engine can cause the faults of a plan, before any cluster boots. */
import { EnvironmentError } from '../base/errors.ts';
import { connectEngine, type EngineConnection, reachEngine } from '../drivers/docker/engine/engine.ts';
import { prepareEnvironment } from '../drivers/docker/environment.ts';
import {
  findToxiproxyImage,
  hasToxiproxyImage,
  toxiproxyReference,
} from '../drivers/docker/images/toxiproxy-image.ts';
import {
  featuresOfAttachedContainers,
  featuresOfBootedClusters,
  findUnmetNeeds,
} from '../drivers/docker/try-kernel.ts';
import type { MissingAbilities } from '../model/cluster/abilities/index.ts';
import type { WantedCluster } from '../model/cluster/wanted-cluster.ts';
import { listClusterNeeds } from '../runner/participants/index.ts';
import { type EquippedExperiment, type Planned, type PlanOptions, plan } from '../runner/suite/plan.ts';
import { askEngineForLimits, type Surroundings } from './ask-engine.ts';

/**
 * Plans as `plan` does, and also skips or refuses the experiments whose faults the engine cannot cause.
 * @throws EnvironmentError if the engine does not work
 */
export async function planForEngine(
  experiments: readonly EquippedExperiment[],
  cluster: WantedCluster,
  options: PlanOptions,
  surroundings: Surroundings,
): Promise<Planned[]> {
  let draft: Planned[] = [];
  try {
    draft = plan(experiments, cluster, { ...options, say: undefined, onSkip() {} });
  } catch {
    // The second plan throws the same error, after it has said what it skips.
  }
  const ofKernel = await tryFaults(draft, cluster, surroundings);
  const missingOnEngine = { ...(await askEngineForLimits(draft, cluster)), ...ofKernel };
  return plan(experiments, { ...cluster, missingOnEngine }, options);
}

/**
 * @returns why the engine's kernel lacks needs of these runs; undefined if a dry run cannot tell
 * @throws EnvironmentError if the engine does not work
 */
export async function tryFaults(
  planned: readonly Pick<Planned, 'experiment'>[],
  cluster: WantedCluster,
  { say, signal, dryRun }: Surroundings,
): Promise<MissingAbilities | undefined> {
  const { running } = cluster;
  // Pods and machines do not use the kernel of an engine.
  if (running !== undefined && running.engine === undefined) return {};
  const features = running ? featuresOfAttachedContainers : featuresOfBootedClusters;
  const needs = planned.flatMap(({ experiment }) => listClusterNeeds(experiment));
  if (!needs.some((need) => need in features)) return {};
  let docker: EngineConnection['docker'] | undefined;
  try {
    docker = (await reachEngine())?.docker;
  } catch (error) {
    if (!(error instanceof EnvironmentError)) throw error;
    // The session reports an engine that does not answer, after the mistakes in the request.
    return dryRun ? undefined : {};
  }
  if (docker === undefined || !(await hasToxiproxyImage(docker))) {
    if (dryRun) return undefined;
    // A boot needs all images, and they arrive sooner together.
    if (running === undefined) await prepareEnvironment(cluster, say, signal);
    docker = await connectEngine({ install: false, say });
    await findToxiproxyImage(docker, { say });
  }
  return await findUnmetNeeds({ docker, image: toxiproxyReference }, features, needs);
}
