/** Lets runs use a cluster that runs already. A run finds it healthy, and leaves it as it was. */

import { programName } from '../../base/program-name.ts';
import type { Say } from '../../base/say.ts';
import { openAdmin } from '../../kafka/requests/admin.ts';
import { deleteOwnResources } from '../../kafka/requests/own-resources.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import type { Driver } from '../../model/cluster/driver.ts';
import { completeVersion } from '../../model/cluster/mode.ts';
import { nameDamaged } from '../../model/cluster/repairs.ts';
import { newClusterId } from '../docker/boot.ts';
import { cleanAfterThisProcess } from '../docker/clean-after-this-process.ts';
import { connectEngine } from '../docker/engine/engine.ts';
import { findOtherClusters, removeCluster } from '../docker/engine/leftovers.ts';
import { removeLeftovers } from '../docker/environment.ts';
import { readDocumentedSettings } from '../docker/image-facts.ts';
import { findKafkaImage } from '../docker/images/kafka-image.ts';
import { findToxiproxyImage } from '../docker/images/toxiproxy-image.ts';
import { javaProgram } from '../java/java-program.ts';
import { accessTo } from './access.ts';
import { createAttachedCluster } from './attached-cluster.ts';
import { type ClusterFile, topologyOf } from './cluster-file.ts';
import type { Engine } from './containers.ts';
import { openRepairJournal, requireRepaired } from './damage-file.ts';
import { checkContainers, requireExpectedCluster, requireHealthy, requireOwnNodes } from './entry-checks.ts';
import { checkPods } from './kubernetes/attach-pods.ts';
import { connectKubernetes } from './kubernetes/kubectl.ts';
import { findLimits } from './kubernetes/limits.ts';
import { reachPods } from './kubernetes/reach-pods.ts';
import { findLocalJava } from './local-java.ts';
import { explainDataLoss } from './temporary-data.ts';

/** Between runs, replicas have to catch up. Before the first, nothing should be wrong. */
const healthyWithinMs = { first: 5_000, later: 120_000 };

/**
 * @throws UsageError if this is not the cluster of the file, or kafka-chaos may not break it
 * @throws EnvironmentError if it is not healthy, or nodes are in containers, and no engine answers
 */
export async function attachedDriver(file: ClusterFile, say: Say): Promise<Driver> {
  await requireRepaired(file);
  const engine = await findEngine(file, say);
  const topology = topologyOf(file);
  const access = await accessTo(file, say);
  const provide = async (
    withinMs: number,
    say: Say,
    signal: AbortSignal,
    needsProxies = false,
  ): Promise<Cluster> => {
    const id = newClusterId();
    const kubectl = file.kubernetes && (await connectKubernetes(file.kubernetes));
    await using admin = openAdmin(access, 'kafka-chaos');
    // Before the journal, whose repair deletes topics: these may belong to another run.
    await requireExpectedCluster(admin, file);
    if (engine) await requireOwnNodes(() => checkContainers(engine.docker, file, access), withinMs, signal);
    if (kubectl) await requireOwnNodes(() => checkPods(kubectl, file, access), withinMs, signal);
    const limits = kubectl && (await findLimits(kubectl, file));
    const temporary = engine && (await explainDataLoss(engine.docker, file));
    const watchdog = cleanAfterThisProcess('heal', '--cluster', id);
    const journal = openRepairJournal(id, file);
    const closeJournal = (): void => {
      journal.close();
      if (journal.list().length === 0) watchdog[Symbol.dispose]();
    };
    const pods = kubectl && (await reachPods(kubectl, file, limits!, journal));
    const cluster = createAttachedCluster(id, file, access, engine, { journal, temporary, pods });
    const removeHelpers = async () => {
      await pods?.[Symbol.asyncDispose]();
      await cluster.closeProxies();
      if (engine) await removeCluster(engine.docker, id);
    };
    try {
      await requireHealthy(cluster, admin, withinMs, signal);
      await pods?.startHelpers();
      if (needsProxies) {
        // Its connections would be reset. It opens new ones when it needs them.
        await admin.close();
        await cluster.openProxies();
        await requireHealthy(cluster, admin, withinMs, signal);
      }
    } catch (error) {
      await removeHelpers();
      closeJournal();
      throw error;
    }
    return {
      ...cluster,
      async release() {
        const damaged = new Set(journal.list().map(nameDamaged));
        if (damaged.size > 0)
          say(
            `could not heal ${[...damaged].join(', ')}; run "${programName} heal --cluster ${id}" to try again`,
          );
        await using admin = openAdmin(access, 'kafka-chaos');
        try {
          // First, because clients in them could create the topics again.
          await removeHelpers();
          await deleteOwnResources(admin);
          closeJournal();
        } catch (error) {
          say(
            `the cleanup failed: ${(error as Error).message}; run "${programName} heal --cluster ${id}" to try again`,
          );
        }
      },
    };
  };
  // A cluster that is not healthy is refused at once, not run by run.
  const checked = await provide(healthyWithinMs.first, say, new AbortController().signal);
  await checked.release();
  return {
    topology,
    kafkaVersion: file.kafka,
    provide: ({ needsProxies }, { say }, signal) => provide(healthyWithinMs.later, say, signal, needsProxies),
    findOtherClusters: async () => (engine === undefined ? [] : await findOtherClusters(engine.docker)),
    provideProgram: (mainClass, say) => javaProgram(mainClass)(say),
    async addVersion(version, say) {
      if (engine === undefined) return findLocalJava()?.requireVersion(version, say);
      if (engine.kafkaImages.has(version)) return;
      const image = await findKafkaImage(engine.docker, { version: completeVersion(version), say });
      engine.kafkaImages.set(version, image);
    },
    readSettings: (version, of) =>
      engine
        ? readDocumentedSettings(engine.docker, engine.kafkaImages.get(version)!, of)
        : findLocalJava()!.readSettings(of as 'producer' | 'consumer'),
  };
}

/** @returns undefined if no node is in a container */
export async function findEngine({ nodes }: ClusterFile, say: Say): Promise<Engine | undefined> {
  if (nodes.every(({ container }) => container === undefined)) return undefined;
  const docker = await connectEngine({ install: false, say });
  await removeLeftovers(docker, say);
  return { docker, image: await findToxiproxyImage(docker, { say }), kafkaImages: new Map() };
}
