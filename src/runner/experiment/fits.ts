/** Whether an experiment can run on a cluster that runs already. */

import { docsPath } from '../../base/installation.ts';
import { pluralize } from '../../base/text/words.ts';
import { findFault } from '../../faults/index.ts';
import { type Cluster, explainMissing } from '../../model/cluster/cluster.ts';
import { formatSettings } from '../../model/cluster/settings.ts';
import { findNodes } from '../../model/cluster/topology.ts';
import { allSteps, findStepKind, listFaultNeeds, listFaults } from '../method.ts';
import { findRefusal, hasService, listDeclarations } from '../participants/index.ts';
import type { Experiment } from './experiment.ts';
import { describeTopic } from './topic.ts';
import { validateMode } from './validate-mode.ts';
import { listLibraries } from './workload.ts';

/** @returns why it cannot, as the end of a sentence; undefined if it can */
export function explainUnfit(experiment: Experiment, cluster: Cluster): string | undefined {
  const { topology } = cluster;
  const sizes = { brokers: countBrokers(cluster) };
  return explainIncapable(experiment, cluster) ?? validateMode(topology.mode, experiment, sizes, topology);
}

/**
 * @returns that each of the experiments needs more brokers, as the end of a sentence, and what to do;
 *   undefined if more brokers would not help
 */
export function explainFewBrokers(experiments: readonly Experiment[], cluster: Cluster): string | undefined {
  const brokers = countBrokers(cluster);
  const needed = Math.min(
    ...experiments.map(({ topic, settings }) => describeTopic(topic, settings).replicationFactor),
  );
  const wouldMoreHelp = experiments.some((each) => explainIncapable(each, cluster) === undefined);
  if (brokers >= needed || !wouldMoreHelp) return undefined;
  return `the cluster has ${pluralize(brokers, 'broker')}, but these experiments need ${needed}; write your own experiment with topic: { replicationFactor: ${brokers} } (${docsPath('guides/experiments.md')})`;
}

const countBrokers = ({ topology }: Cluster) => findNodes(topology, 'broker').length;

/** The same, whatever the number of nodes is. */
function explainIncapable(experiment: Experiment, cluster: Cluster): string | undefined {
  const { modes, settings, method, workload } = experiment;
  const { topology } = cluster;
  if (!modes.includes(topology.mode)) return `it runs only in ${modes.join(', ')} mode`;
  const refusal = findRefusal(experiment, 'attached');
  if (refusal !== undefined) return refusal;
  const [setting] = formatSettings(settings);
  if (setting !== undefined) return `it needs nodes with the setting ${setting}`;
  if (workload.requestLog) return 'it changes the logging configuration of all brokers';
  for (const { fault, target, with: parameters } of listFaults(method)) {
    if (target === 'service-coordinator')
      return 'kafka-chaos cannot tell the transactions of your service from those of your other clients';
    const harm = findFault(fault).explainHarm?.(parameters, hasService(experiment));
    if (harm !== undefined) return harm;
  }
  const needs = [
    ...allSteps(method).flatMap((step) => findStepKind(step).needs ?? []),
    ...listFaultNeeds(method),
    ...listDeclarations(experiment).flatMap(({ needs = [] }) => needs),
    ...(listLibraries(workload).some(({ javaVersion }) => javaVersion) ? ['javaClients' as const] : []),
  ];
  return explainMissing(cluster, needs);
}
