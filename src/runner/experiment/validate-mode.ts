import { UsageError } from '../../base/errors.ts';
import { type Mode, mergeSizes, type RequestedSizes, type Sizes } from '../../model/cluster/mode.ts';
import { createTopology, listZones, type Topology } from '../../model/cluster/topology.ts';
import { type CheckedUse, hasTarget } from '../fault-use.ts';
import { listFaults, validateMethod } from '../method.ts';
import { listDeclarations, participantKinds } from '../participants/index.ts';
import { type Experiment, parseExperiment } from './experiment.ts';
import { describeTopic } from './topic.ts';

/** Parses an experiment that must run without any option, in at least one of its modes. */
export function checkExperiment(data: unknown, source: string): Experiment {
  const experiment = parseExperiment(data, source);
  const problems = experiment.modes.map((mode) => validateMode(mode, experiment, {}));
  if (!problems.includes(undefined)) throw new UsageError(`${source}: ${problems[0]}`);
  return experiment;
}

const hitsFollowers = (use: CheckedUse): boolean => hasTarget(use, ['followerOf', 'followersOf']);

/** @param requested overrides the sizes of the experiment */
export const chooseSizes = (experiment: Experiment, requested: RequestedSizes): Sizes =>
  mergeSizes(
    experiment.sizes,
    requested,
    ...listDeclarations(experiment).flatMap(({ sizes }) => sizes ?? []),
  );

/**
 * @param requested sizes that override those of the experiment
 * @param running the topology of a cluster that runs already
 * @returns why the experiment cannot run in a mode, as a sentence; undefined if it can
 */
export function validateMode(
  mode: Mode,
  experiment: Experiment,
  requested: RequestedSizes,
  running?: Topology,
): string | undefined {
  const { method, topic, workload, settings } = experiment;
  const sizes = chooseSizes(experiment, requested);
  const { replicationFactor } = describeTopic(topic, settings);
  if (replicationFactor > sizes.brokers) {
    const advice = running === undefined ? `; use --brokers ${replicationFactor}` : '';
    return `it needs ${replicationFactor} brokers for its replicas, but the cluster has ${sizes.brokers}${advice}`;
  }
  if (replicationFactor === 1 && listFaults(method).some(hitsFollowers))
    return 'it breaks the followers of a partition, but the test topic has only one replica';
  const topology = running ?? createTopology(mode, sizes);
  const lost = workload.applications.find(
    ({ zone }) => zone !== undefined && !listZones(topology).includes(zone),
  );
  if (lost !== undefined) {
    return `the client ${lost.client} runs in zone ${lost.zone}, which the cluster does not have; use --zones 3`;
  }
  const problems = [
    ...listDeclarations(experiment).map(({ explainUnfit }) =>
      explainUnfit?.(sizes.brokers, replicationFactor),
    ),
    ...participantKinds.map(({ validate }) => validate?.(experiment)),
  ];
  return problems.find(Boolean) ?? validateMethod(method, topology, topic.partitions);
}
