/**
 * Connects the risks with the runs. A risk fails the first experiment that tests its failure, although the
 * test cluster may survive it. The other experiments leave it out, so that it is reported once.
 */

import { isMap } from '../../base/text/parse-yaml.ts';
import { isOpenRisk, listMissedRisks, type Risk } from '../../judge/formats/risks.ts';
import { findCandidates, nodeTarget } from '../../model/cluster/targets.ts';
import { createTopology } from '../../model/cluster/topology.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import { exceedsTolerance } from '../../runner/experiment/tolerance.ts';
import { listFaults } from '../../runner/method.ts';
import { listDeclarations } from '../../runner/participants/index.ts';
import type { Planned } from '../../runner/suite/plan.ts';
import { listAddedRisks } from '../installed.ts';
import type { FullAssessment } from './assess.ts';
import { isDemonstration } from './demonstrations.ts';
import { getNames } from './rule.ts';

export function assignRisks(planned: readonly Planned[], assessment: FullAssessment | undefined): Planned[] {
  if (!assessment?.isJudged) return [...planned];
  const byExperiment = Map.groupBy(
    listMissedRisks(assessment),
    ({ failure }) => planned.find((run) => listTestedFailures(run).includes(failure))?.experiment.name,
  );
  const reported = new Set(listReportedTopics(assessment));
  return planned.map((run) => {
    const { experiment, objectives } = run;
    const triggered = [...new Set(getNames(byExperiment.get(experiment.name) ?? []))];
    const topics = [...getNames(run.topics ?? []), '__consumer_offsets', '__transaction_state'].filter(
      (name) => reported.has(name),
    );
    if (objectives === undefined || triggered.length + topics.length === 0) return run;
    return { ...run, objectives: { ...objectives, risks: { triggered, topics } } };
  });
}

/** Adds what neither the risks nor these runs cover. */
export function addUntested(
  assessment: FullAssessment,
  planned: readonly Planned[],
  { setup }: WantedCluster,
): FullAssessment {
  const experiments = planned.map(({ experiment }) => experiment);
  const untested = [
    ...(setup?.differences ?? []),
    ...listAddedRisks().flatMap((each) => each.listUntested(assessment.setup, experiments)),
  ];
  return { ...assessment, notChecked: [...assessment.notChecked, ...untested] };
}

/** Topics that are accepted under another key than the name of the risk are judged by the runs. */
const listReportedTopics = ({ risks }: FullAssessment): string[] =>
  risks
    .filter((risk) => isOpenRisk(risk) || risk.accepted?.key === risk.name)
    .flatMap(({ fragileTopics = [] }) => fragileTopics);

const outageFaults = ['kill', 'stop', 'restart', 'pause', 'wipe', 'disk-full', 'partition'];

function listTestedFailures({ experiment, mode, sizes }: Planned): Risk['failure'][] {
  const { method } = experiment;
  if (isDemonstration(experiment) || exceedsTolerance(experiment)) return [];
  const declared = listDeclarations(experiment).flatMap(({ tests }) => tests ?? []);
  if (declared.length > 0) return declared;
  if (method.some((step) => step.do === 'restart-brokers')) return ['broker'];
  return listFaults(method).flatMap(({ fault, target }): Risk['failure'][] => {
    const lost = nodeTarget.safeParse(isMap(target) && 'isolate' in target ? target.isolate : target).data;
    if (lost === undefined || !outageFaults.includes(fault)) return [];
    if (typeof lost === 'object' && 'zone' in lost) return ['rack', 'broker', 'voter'];
    const roles = findCandidates(lost, createTopology(mode, sizes)).flatMap((node) => node.roles);
    return roles.map((role) => (role === 'broker' ? 'broker' : 'voter'));
  });
}
