/**
 * Resolves a team's setup: its files, its clients, its service and its objectives. Every command and the
 * library get theirs here, so that they all test and judge the same system.
 */

import type { Say } from '../base/say.ts';
import { isWeakAcks, listProducerAcks } from '../kafka/access/team-files.ts';
import { readSetup, type SetupFiles } from '../kafka/setup/read-setup.ts';
import { parseSettings } from '../model/cluster/settings.ts';
import { listClientPaths } from '../model/cluster/team-client.ts';
import { fitToTeam } from '../runner/experiment/essential.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import type { EquippedExperiment } from '../runner/suite/plan.ts';
import { type Flags, findService, listAddedRisks, sessionExtensions, type TeamService } from './installed.ts';
import type { CommandUse } from './options/setup-use.ts';
import { readWorkloadFlags } from './options/workload.ts';
import type { Project } from './project/project.ts';
import { includesNight } from './project/suite-members.ts';
import { assessRisks, type FullAssessment } from './risks/assess.ts';
import { fitDemonstration } from './risks/demonstrations.ts';
import { type ClusterOptions, readTeamCluster, type TeamCluster } from './team-cluster.ts';
import { addObjectives, type TeamObjectives } from './team-objectives.ts';
import { readTeamTraits, type TraitOptions } from './team-traits.ts';
import { listUnusedParts } from './unused-parts.ts';

/** Longer than any leader election, shorter than the retries of most clients. */
export const defaultPlannedOutageMs = 10_000;

/** With its defaults, it stands for the clients of a team that has named none. */
export const assumedClient = 'java';

/** The options of a command, with the values of the project file. */
export type SetupOptions = Flags &
  ClusterOptions &
  TraitOptions & {
    suite?: string | undefined;
    faultIn?: string[] | undefined;
    security?: string | undefined;
  };

export interface TeamSetup {
  /** The broker configuration and the topics. */
  files: SetupFiles;
  cluster: TeamCluster;
  service: TeamService | undefined;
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
  use: CommandUse,
  options: SetupOptions,
  { project, say }: { project?: Project | undefined; say: Say },
): Promise<TeamSetup> {
  const files = readSetup(options, say);
  const { suite, brokerConfig, topics } = options;
  const [clientConfig] = listClientPaths(options);
  const change = use.objectives === 'change' ? use.name : undefined;
  const isAssessed =
    use.assessesRisks &&
    options.cluster === undefined &&
    ((brokerConfig ?? topics ?? clientConfig) !== undefined ||
      listProducerAcks(options, parseSettings(project?.set ?? []).producer).some(isWeakAcks) ||
      listAddedRisks().some((each) => each.hasFiles(options)));
  const assessment = isAssessed ? assessRisks(files, options, project, change) : undefined;
  const isOfTeam =
    change !== undefined ||
    includesNight(suite) ||
    suite === 'timeout-advice' ||
    (project ?? brokerConfig ?? topics ?? clientConfig) !== undefined;
  const isWatched = use.system === 'existing';
  const { addWorkload, clients, notChecked } = await readWorkloadFlags(options, say, { isWatched });
  const service = findService(options);
  const lacksClients =
    clients.length === 0 &&
    service === undefined &&
    use.system === 'test-cluster' &&
    options.cluster === undefined &&
    (change !== undefined ||
      (use.objectives === 'failures' && (isOfTeam || options.maxOutage !== undefined)));
  const assumed = lacksClients ? await readWorkloadFlags({ ...options, client: assumedClient }) : undefined;
  // The probe is nobody's client. Only the experiments about Kafka itself keep it alone.
  const getsAssumedClient = ({ workload }: Experiment): boolean =>
    assumed !== undefined &&
    (change !== undefined || (workload.isLight === true && workload.service === undefined));
  const team: TeamObjectives = {
    project,
    clients,
    isOfTeam,
    traits: use.objectives === 'failures' ? readTeamTraits(options, files, project) : undefined,
    notChecked: [
      ...listUnusedParts(use, { ...options, ...(assumed && { client: assumedClient }) }, { project, files }),
      ...notChecked,
    ],
  };

  const prepare = (written: Experiment): Experiment => {
    const experiment = isOfTeam
      ? fitToTeam(written, { isComparison: use.objectives === 'comparison' })
      : written;
    return (getsAssumedClient(experiment) ? assumed!.addWorkload : addWorkload)(experiment);
  };
  const complete = (experiment: Experiment): EquippedExperiment => {
    const judged = getsAssumedClient(experiment) && { clients: assumed!.clients, isClientAssumed: true };
    const equipped = addObjectives(experiment, use, options, { ...team, ...judged });
    return assessment === undefined ? equipped : fitDemonstration(equipped, assessment.setup);
  };
  return {
    files,
    cluster: readTeamCluster(options, files),
    service,
    assessment,
    clients: assumed?.clients ?? clients,
    equip: (experiment) => complete(prepare(experiment)),
    equipForEachService: (experiment, only) => listVariants(prepare(experiment), only).map(complete),
  };
}

const listVariants = (experiment: Experiment, only: readonly string[]): Experiment[] =>
  sessionExtensions.reduce(
    (all, extension) => all.flatMap((each) => extension.listVariants?.(each, only) ?? each),
    [experiment],
  );
