/**
 * Resolves a team's setup: its files, its clients, its service and its objectives. Every command and the
 * library get theirs here, so that they all test and judge the same system.
 */

import { findSuccessor } from '../../base/compatibility/names.ts';
import type { Say } from '../../base/say.ts';
import { splitAttackName } from '../../judge/formats/attack-name.ts';
import type { Objectives } from '../../judge/formats/objectives.ts';
import { isDuration } from '../../judge/numbers/measures.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import { readSetup } from '../../kafka/setup/read-setup.ts';
import { attackEachService } from '../../runner/experiment/each-service.ts';
import { fitToTeam } from '../../runner/experiment/essential.ts';
import { healthOutage } from '../../runner/experiment/expectation.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { selectLimits } from '../../runner/experiment/tolerance.ts';
import type { EquippedExperiment } from '../../runner/suite/plan.ts';
import type { WorkloadOptions } from '../config/options/workload.ts';
import { readWorkloadFlags } from '../config/options/workload.ts';
import type { Acceptance, Project } from '../config/project/project.ts';
import { comparisons, plannedChanges } from '../config/project/project.ts';
import type { FullAssessment } from '../risks/assess.ts';
import { assessRisks } from '../risks/assess.ts';
import { fitDemonstration } from '../risks/demonstrations.ts';
import type { TraitOptions } from './team-traits.ts';
import { readTeamTraits } from './team-traits.ts';
import { listUnusedParts } from './unused-parts.ts';

/** Longer than any leader election, shorter than the retries of most clients. */
export const defaultPlannedOutageMs = 10_000;

/** The options of a command, with the values of the project file. */
export type SetupOptions = WorkloadOptions &
  TraitOptions & {
    suite?: string | undefined;
    faultIn?: string[] | undefined;
    security?: string | undefined;
  };

export interface TeamSetup {
  /** The broker configuration and the topics. */
  files: SetupFiles;
  /** The risks of the team's own cluster; missing without files, and for an existing cluster. */
  assessment: FullAssessment | undefined;
  /** The names of its client libraries. */
  clients: readonly string[];
  /** Gives an experiment the team's clients, service, load, mirror and objectives. */
  equip(experiment: Experiment): EquippedExperiment;
  /** The same for each of its services that the experiment can hit, or `only` for some. */
  equipForEachService(experiment: Experiment, only: readonly string[]): EquippedExperiment[];
}

/** @throws UsageError if a file cannot be read, or options contradict each other */
export async function resolveSetup(
  command: string,
  options: SetupOptions,
  { project, say }: { project?: Project | undefined; say: Say },
): Promise<TeamSetup> {
  const files = readSetup(options, say);
  const { addWorkload, clients, notChecked } = await readWorkloadFlags(options, say, {
    isWatched: command === 'watch',
  });
  const { suite, brokerConfig, topics, clientConfig, mirrorConfig, cluster } = options;
  const isAssessed =
    ['run', 'upgrade'].includes(command) &&
    cluster === undefined &&
    (brokerConfig ?? topics ?? (project && (clientConfig ?? mirrorConfig))) !== undefined;
  const assessment = isAssessed ? assessRisks(command, files, options, project) : undefined;
  const isChange = plannedChanges.includes(command);
  const isComparison = comparisons.includes(command);
  const isOfTeam =
    isChange ||
    suite === 'essentials' ||
    suite === 'timeout-advice' ||
    (project ?? brokerConfig ?? topics ?? clientConfig) !== undefined;
  const accept = new Map(Object.entries(project?.accept ?? {}));
  // `run` reports these topics once, as an accepted risk.
  const ofReplicas = command === 'run' ? [] : (accept.get('too-few-replicas') ?? []);
  const gaps = [...listUnusedParts(command, options, { project, files }), ...notChecked];
  const traits = command === 'run' && readTeamTraits(options, files, project);

  const addObjectives = (experiment: Experiment): EquippedExperiment => {
    const { name, workload, expectations, forcesOutage } = experiment;
    const plannedMs = isRollingRestart(experiment) ? project?.maxPlannedOutageMs : undefined;
    const maxOutageMs = plannedMs ?? options.maxOutage;
    const isPlanned = isChange ? options.faultIn === undefined : plannedMs !== undefined;
    const general = [accept.get('all') ?? []]
      .flat()
      .map((each) => ({ ...each, limits: selectLimits(each.limits, experiment) }))
      .map((each) => (isPlanned ? { ...each, isGeneral: true } : each));
    const earlierNames = [...accept.keys()].filter((each) => findSuccessor(each) === name);
    const names = new Set(isChange ? [command] : [splitAttackName(name).experiment, ...earlierNames, name]);
    const accepted = [...general, ofReplicas, ...names.values().map((each) => accept.get(each) ?? [])].flat();
    if (isComparison) return { ...experiment, ...acceptInComparison(accepted) };
    if (!isOfTeam && maxOutageMs === undefined) return experiment;
    // Scripts rely on --max-outage with a health check to limit only the application.
    if (!isOfTeam && workload.serviceHealth !== undefined)
      return { ...experiment, expectations: [...expectations, { ...healthOutage, atMost: maxOutageMs }] };
    const limits = selectLimits(project?.limits ?? {}, experiment);
    const objectives = { maxOutageMs, limits, clients, forcesOutage, accepted };
    return {
      ...experiment,
      objectives: {
        ...objectives,
        ...(traits && { traits }),
        ...(isPlanned && { isPlanned }),
        ...(gaps.length > 0 && { notChecked: gaps }),
      },
    };
  };
  const prepare = (experiment: Experiment): Experiment =>
    addWorkload(isOfTeam ? fitToTeam(experiment, { isComparison }) : experiment);
  const complete = (experiment: Experiment): EquippedExperiment => {
    const equipped = addObjectives(experiment);
    return assessment === undefined ? equipped : fitDemonstration(equipped, assessment.setup);
  };
  return {
    files,
    assessment,
    clients,
    equip: (experiment) => complete(prepare(experiment)),
    equipForEachService: (experiment, only) => attackEachService(prepare(experiment), only).map(complete),
  };
}

const isRollingRestart = ({ method }: Experiment): boolean =>
  method.length > 0 && method.every((step) => step.do === 'restart-brokers');

/** A comparison limits no duration, so an accepted duration must not become a limit either. */
function acceptInComparison(all: readonly Acceptance[]): { objectives?: Objectives } {
  const accepted = all
    .map(({ why, topics, limits }) => ({
      why,
      topics,
      limits: Object.fromEntries(Object.entries(limits).filter(([measure]) => !isDuration(measure))),
    }))
    .filter(({ topics, limits }) => topics.length + Object.keys(limits).length > 0);
  if (accepted.length === 0) return {};
  return { objectives: { limits: {}, clients: [], forcesOutage: false, accepted, isComparison: true } };
}
