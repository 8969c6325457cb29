/** Fits the experiments that show a loss of records to the weakest part of the team's setup. */

import { needsAllReplicas } from '../../model/cluster/min-isr.ts';
import { defaultSizes } from '../../model/cluster/mode.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import type { EquippedExperiment } from '../../runner/suite/plan.ts';
import type { RealTopic } from './real-topics.ts';
import type { RealSetup } from './rule.ts';
import { canLoseInElection, hasLowMinIsr } from './rules/durability.ts';
import { hasEphemeralBrokers } from './rules/storage.ts';

type Fit = (experiment: Experiment, setup: RealSetup) => Partial<Experiment>;

const fits = new Map<string, Fit>([
  ['leader-loses-cluster', () => ({})],
  ['lone-leader-is-lost', (experiment, setup) => copyTopic(experiment, setup, hasLowMinIsr)],
  ['in-sync-replicas-crash', (experiment, setup) => copyTopic(experiment, setup, canLoseInElection)],
  [
    'brokers-are-replaced',
    (experiment, { nodes }) => (hasEphemeralBrokers(nodes) ? wipeDisks(experiment) : {}),
  ],
]);

export const isDemonstration = ({ name }: Experiment): boolean => fits.has(name);

export function fitDemonstration(experiment: EquippedExperiment, setup: RealSetup): EquippedExperiment {
  const change = fits.get(experiment.name);
  return change === undefined ? experiment : { ...experiment, ...change(experiment, setup), isFitted: true };
}

/** The test topic gets the settings of a topic at risk, or else of any replicated topic. */
function copyTopic(
  { topic }: Experiment,
  { topics }: RealSetup,
  isAtRisk: (topic: RealTopic) => boolean,
): Partial<Experiment> {
  const model = topics.find(isAtRisk) ?? topics.find((each) => !needsAllReplicas(each));
  if (model === undefined) return {};
  const replicationFactor = Math.min(model.replicationFactor, defaultSizes.brokers);
  const config = {
    'min.insync.replicas': String(Math.min(model.minIsr, replicationFactor - 1)),
    'unclean.leader.election.enable':
      topic.config?.['unclean.leader.election.enable'] ?? String(model.allowsUncleanElection),
  };
  return { topic: { ...topic, replicationFactor, config } };
}

const wipeDisks = ({ method }: Experiment): Partial<Experiment> => ({
  method: method.map((step) =>
    step.do === 'inject' && step.fault === 'kill' ? { ...step, fault: 'wipe' } : step,
  ),
});
