/** The facts about a run that are known before the measurement. The history begins with them. */

import { version } from '../../base/version.ts';
import { type RunFacts, rulesVersion } from '../../judge/formats/run-facts.ts';
import { findLibrary } from '../../kafka/clients/index.ts';
import { kafkajs } from '../../kafka/clients/kafkajs.ts';
import { mapToOwnNames, readTimeouts } from '../../kafka/clients/library-settings.ts';
import { openAdmin } from '../../kafka/requests/admin.ts';
import { describeConfig } from '../../kafka/requests/configuration.ts';
import { ifAvailable } from '../../kafka/requests/request.ts';
import { zoneIntervalMs } from '../../kafka/workloads/probes.ts';
import { type Cluster, isExisting } from '../../model/cluster/cluster.ts';
import { toStoredMode } from '../../model/cluster/mode.ts';
import { defaultTickMs } from '../../model/cluster/session.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import { findNodes, type Node } from '../../model/cluster/topology.ts';
import {
  type EffectiveConfig,
  type Prediction,
  predictBrokerDeath,
} from '../../model/history/measures/prediction.ts';
import { isExpected, withBound } from '../experiment/expectation.ts';
import type { Experiment } from '../experiment/experiment.ts';
import { listIntendedDamage } from '../experiment/intended-damage.ts';
import {
  type Application,
  countProbedPartitions,
  hasOwnGroup,
  isWriter,
  listLibraries,
  mergeClientSettings,
  type Workload,
} from '../experiment/workload.ts';
import { listExpectations } from '../participants/index.ts';
import type { RunPlan } from './plan.ts';

/**
 * On a busy machine, a new broker may need that long for its first answer. A retry would only make it begin
 * again.
 */
const requestTimeoutMs = 30_000;

/** Reads the configuration that each broker really uses, by its name. */
export async function readEffectiveConfig(cluster: Cluster): Promise<Record<string, EffectiveConfig>> {
  await using admin = openAdmin(cluster.access, 'kafka-chaos', { requestTimeoutMs });
  const { topology } = cluster;
  const hasZooKeeper = findNodes(topology, 'zookeeper').length > 0;
  const configs = await Promise.all(
    findNodes(topology, 'broker').map(async (node) => {
      const { id, name } = node;
      const config = (await ifAvailable(describeConfig(admin, { broker: id }))) ?? [];
      const values = Object.fromEntries(Array.from(config, ([key, { value }]) => [key, value]));
      // A broker reports the session timeout that it requested, but ZooKeeper may have granted another one.
      const grantedMs = hasZooKeeper ? await readSessionTimeoutMs(cluster, node) : undefined;
      const session = grantedMs === undefined ? {} : { 'zookeeper.session.timeout.ms': `${grantedMs}` };
      return [name, { ...values, ...session }];
    }),
  );
  return Object.fromEntries(configs);
}

/**
 * Reads the session timeout that ZooKeeper granted a broker, in ms. ZooKeeper limits the requested timeout to
 * 2 to 20 ticks, and the broker only logs the result.
 * @returns undefined if the log has no session
 */
async function readSessionTimeoutMs({ logs }: Cluster, broker: Node): Promise<number | undefined> {
  const log = (await logs?.read(broker)) ?? '';
  const granted = [...log.matchAll(/negotiated timeout = (\d+)/g)].at(-1)?.[1];
  return granted === undefined ? undefined : Number(granted);
}

/**
 * @param effectiveConfig by node name, as the nodes reported it
 * @param intervalMs how often the probe sends to each partition
 */
export function runFacts(
  cluster: Cluster,
  effectiveConfig: Record<string, EffectiveConfig>,
  intervalMs: number,
  plan: Pick<RunPlan, 'experiment' | 'settings' | 'seed' | 'facts' | 'topics' | 'objectives'>,
  { replicationFactor, minIsr }: Pick<RunFacts['workload'], 'replicationFactor' | 'minIsr'>,
): RunFacts {
  const { experiment, seed, settings, topics, objectives } = plan;
  const { topology, kafkaVersion, images, bootMs, before } = cluster;
  const { mode } = topology;
  const predicted = predict(cluster, effectiveConfig, intervalMs, plan);
  return {
    mode: toStoredMode(mode, kafkaVersion),
    kafkaVersion,
    client: '@platformatic/kafka',
    seed,
    variesByChance: experiment.variesByChance,
    breaks: listIntendedDamage(experiment),
    cluster: {
      ...(isExisting(cluster) && { isExisting: true }),
      bootMs: Math.round(bootMs),
      usedBy: [...(before?.experiments ?? [])],
      nodes: topology.nodes.map(({ roles, ...node }) => ({ ...node, roles: [...roles] })),
      images: { ...images },
      effectiveConfig: effectiveConfig as RunFacts['cluster']['effectiveConfig'],
    },
    workload: {
      ...experiment.workload,
      applications: experiment.workload.applications.map(describeApplication),
      timeouts: readAllTimeouts(experiment.workload, plan.settings),
      ...(cluster.zones !== undefined &&
        !experiment.workload.isLight && {
          zones: { names: [...cluster.zones.keys()], intervalMs: zoneIntervalMs },
        }),
      intervalMs,
      partitions: countProbedPartitions(experiment.topic.partitions, topology),
      topicPartitions: experiment.topic.partitions,
      replicationFactor,
      minIsr,
    },
    predicted: predicted ?? null,
    ...plan.facts,
    ...((topics ?? objectives) !== undefined && { setup: { settings, topics: [...(topics ?? [])] } }),
    ...(objectives !== undefined && { objectives }),
    expectations: listExpectations(experiment)
      .filter((each) => isExpected(each, { mode, kafkaVersion }))
      .map((each) => withBound(each, predicted?.atMostMs)),
    harness: { version, node: process.version, rules: rulesVersion },
  };
}

/** The group of every run is over kafkajs. */
function readAllTimeouts(workload: Workload, settings: Settings): RunFacts['workload']['timeouts'] {
  const libraries = new Set([kafkajs, ...listLibraries(workload)]);
  return Object.fromEntries(
    Array.from(libraries, (library) => [
      library.name,
      {
        writes: readTimeouts(
          library,
          'producer',
          mergeClientSettings(workload, settings, library.name).producer,
        ),
        reads: readTimeouts(
          library,
          'consumer',
          mergeClientSettings(workload, settings, library.name).consumer,
        ),
        areLogged: library.timeoutInLog !== undefined,
        names: mapToOwnNames(library),
      },
    ]),
  );
}

function describeApplication(application: Application): RunFacts['workload']['applications'][number] {
  const library = findLibrary(application)!;
  return {
    ...application,
    writes: isWriter(application),
    reads: hasOwnGroup(application),
    isOrdered: !library.sharesRecords,
  };
}

function predict(
  { topology }: Cluster,
  effectiveConfig: Record<string, EffectiveConfig>,
  intervalMs: number,
  { experiment: { prediction }, settings }: { experiment: Experiment; settings: Settings },
): Prediction | undefined {
  if (prediction === undefined) return undefined;
  const [config] = Object.values(effectiveConfig);
  // In KRaft mode, the controllers fence a dead broker, so their timeout counts.
  const decisive = topology.mode === 'zk' ? config! : { ...config, ...settings.controller };
  return predictBrokerDeath(topology.mode, decisive, {
    intervalMs,
    zookeeperTickMs: Number(settings.zookeeper?.tickTime ?? defaultTickMs),
  });
}
