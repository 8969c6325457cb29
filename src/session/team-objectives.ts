import type { Gap } from '../base/gap.ts';
import { splitAttackName } from '../judge/formats/attack-name.ts';
import type { Objectives } from '../judge/formats/objectives.ts';
import type { TeamTraits } from '../judge/formats/team-traits.ts';
import { isDuration } from '../judge/numbers/measures.ts';
import { recoversByItself } from '../runner/experiment/essential.ts';
import { healthOutage } from '../runner/experiment/expectation.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import { selectLimits } from '../runner/experiment/tolerance.ts';
import { listDeclarations } from '../runner/participants/index.ts';
import type { EquippedExperiment } from '../runner/suite/plan.ts';
import type { CommandUse } from './options/setup-use.ts';
import type { Acceptance, Project } from './project/project.ts';

export interface TeamObjectives {
  project: Project | undefined;
  clients: string[];
  /** The team has named no client, so the Java client stands for its clients. */
  isClientAssumed?: boolean;
  /** Whether the runs test a team's own setup, and not Kafka's defaults. */
  isOfTeam: boolean;
  traits: TeamTraits | undefined;
  notChecked: Gap[];
}

/** Which of a team's objectives and accepted weaknesses apply to an experiment. */
export function addObjectives(
  experiment: Experiment,
  use: CommandUse,
  options: { maxOutage?: number | undefined; faultIn?: string[] | undefined; cluster?: string | undefined },
  { project, clients, isClientAssumed, isOfTeam, traits, notChecked }: TeamObjectives,
): EquippedExperiment {
  const { name, expectations, outlastsTimeouts, workload } = experiment;
  const plannedMs = isRollingRestart(experiment) ? project?.maxPlannedOutageMs : undefined;
  const maxOutageMs = plannedMs ?? options.maxOutage;
  const isPlanned = use.objectives === 'change' ? options.faultIn === undefined : plannedMs !== undefined;
  const accepted = listAccepted(experiment, use, project?.accept ?? {}, isPlanned);
  if (use.objectives === 'comparison') return { ...experiment, ...acceptInComparison(accepted) };
  if (!isOfTeam && maxOutageMs === undefined) return experiment;
  // Scripts rely on --max-outage with a health check to limit only the application.
  if (!isOfTeam && listDeclarations(experiment).some(({ hasHealthCheck }) => hasHealthCheck))
    return { ...experiment, expectations: [...expectations, { ...healthOutage, atMost: maxOutageMs }] };
  const limits = selectLimits(project?.limits ?? {}, experiment);
  // Such an outage is normal for Kafka, so it counts only against a limit for the team's own cluster.
  const isEndlessOutageJudged = outlastsTimeouts && maxOutageMs !== undefined && !traits?.hasDefaultCluster;
  const forcesOutage = experiment.forcesOutage || (outlastsTimeouts && !isEndlessOutageJudged);
  // It would exceed any limit if the fault lasted longer.
  const mustRecover = isEndlessOutageJudged && !Object.hasOwn(project?.accept ?? {}, name);
  // The timeouts of an existing cluster are unknown.
  const isLimitedByTimeouts =
    use.objectives === 'failures' && maxOutageMs === undefined && workload.isLight && !options.cluster;
  const objectives = { maxOutageMs, limits, clients, forcesOutage, accepted };
  return {
    ...experiment,
    ...(mustRecover && { expectations: [recoversByItself, ...expectations] }),
    objectives: {
      ...objectives,
      ...(isClientAssumed && { isClientAssumed }),
      ...(isLimitedByTimeouts && { isLimitedByTimeouts }),
      ...(traits && { traits }),
      ...(isPlanned && { isPlanned }),
      ...(notChecked.length > 0 && { notChecked }),
    },
  };
}

/** From the most general entry of `accept` to the most specific one. */
function listAccepted(
  experiment: Experiment,
  use: CommandUse,
  accept: Project['accept'],
  isPlanned: boolean,
): Acceptance[] {
  const { name } = experiment;
  const find = (key: string): Acceptance[] => (Object.hasOwn(accept, key) ? [accept[key]!] : []);
  const general = find('all')
    .map((each) => ({ ...each, limits: selectLimits(each.limits, experiment) }))
    .map((each) => (isPlanned ? { ...each, isGeneral: true } : each));
  // A night reports these topics once, as an accepted risk.
  const ofReplicas = use.objectives === 'failures' ? [] : find('too-few-replicas');
  const keys = use.objectives === 'change' ? [use.name] : [splitAttackName(name).experiment, name];
  return [...general, ...ofReplicas, ...[...new Set(keys)].flatMap(find)];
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
