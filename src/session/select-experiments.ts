/** The experiments of `run`: those that the user names, or those of a suite that fit the request. */

import { UsageError } from '../base/errors.ts';
import { programName } from '../base/program-name.ts';
import { splitAttackName } from '../judge/formats/attack-name.ts';
import { findFaultDurationMs } from '../judge/formats/fault-duration.ts';
import { slowFollower } from '../judge/timeouts/failures.ts';
import { isOtherService } from '../model/cluster/provider.ts';
import { hasRole, parseClients } from '../model/cluster/team-client.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import { explainFixedDuration } from '../runner/experiment/fault-duration.ts';
import { removeDuplicates } from '../runner/experiment/load.ts';
import { missedService, missesService } from '../runner/experiment/service-reach.ts';
import { suites } from '../runner/experiment/suites.ts';
import { dropsQuorum, exceedsTolerance, needsFailover } from '../runner/experiment/tolerance.ts';
import { listFaults } from '../runner/method.ts';
import { hasService } from '../runner/participants/index.ts';
import { sessionExtensions, type TeamService } from './installed.ts';
import { loadExperiments } from './options/arguments.ts';
import type { RunRequest } from './options/run-command.ts';
import { oneOf } from './options/values.ts';
import { loadKnownExperiments } from './project/known-experiments.ts';
import type { Project } from './project/project.ts';
import { includesNight, listMembers } from './project/suite-members.ts';
import type { TeamSetup } from './team-setup.ts';
import { readTeamTraits } from './team-traits.ts';

export async function selectExperiments(
  request: RunRequest,
  project: Project | undefined,
  service: TeamService | undefined,
): Promise<Experiment[]> {
  const { experiment: names, suite } = request;
  if (suite !== undefined) {
    const typed = await loadExperiments(names.map((name) => splitAttackName(name).experiment));
    return await loadSuite(suite, typed, service, project);
  }
  if (names.length === 0) {
    throw new UsageError(
      `specify an experiment, such as "${programName} run kill-leader"; "${programName} list" shows more`,
    );
  }
  const named = [...suites, ...Object.keys(project?.suites ?? {})].find((each) => names.includes(each));
  if (named !== undefined) throw new UsageError(`${named} is a suite; use --suite ${named}`);
  return await loadExperiments(names.map((name) => splitAttackName(name).experiment));
}

/** @param typed the experiments that the command names besides the suite */
async function loadSuite(
  suite: string,
  typed: readonly Experiment[],
  service: TeamService | undefined,
  project: Project | undefined,
): Promise<Experiment[]> {
  const members = listMembers(suite, project);
  // The most common suites do not wait for hundreds of other files.
  const isMain = members.builtIn.every((each) => mainSuites.includes(each));
  const known = await loadKnownExperiments(project, isMain ? mainSuites : undefined);
  const declared = known.own.flatMap((each) => each.suites);
  const check = oneOf([...new Set([...suites, ...Object.keys(project?.suites ?? {}), ...declared])]);
  for (const name of members.suites.length > 0 ? members.suites : [suite]) check(name, '--suite');
  // A regular test with the user's service has to break that service, too.
  const hasOwnService = Boolean(service?.isOwn && service.hasRecords);
  const select = (experiments: readonly Experiment[], names: readonly string[]): Experiment[] =>
    experiments.filter(
      (each) =>
        each.suites.some((name) => names.includes(name)) ||
        (names.includes('extended') && hasOwnService && breaksService(each)),
    );
  // A project's suites and experiments may be older than the built-in ones of the same name.
  const named = [...(await loadExperiments(members.experiments)), ...typed];
  const own = removeDuplicates([...named, ...select(known.own, members.suites)]);
  const builtIn = select(known.builtIn, members.builtIn);
  return [...builtIn.filter(({ name }) => own.every((each) => each.name !== name)), ...own];
}

/** Their experiments are in the folders of the same names. */
const mainSuites = ['core', 'essentials'];

const breaksService = (experiment: Experiment): boolean =>
  experiment.suites.includes('essentials') && hasService(experiment);

/** @returns why a suite skips the experiment with these options; undefined if it can run */
export function explainUnsuitable(
  experiment: Experiment,
  request: RunRequest,
  { clients, service, files }: TeamSetup,
  project?: Project,
): string | undefined {
  const { workload, method } = experiment;
  const unsuitable = sessionExtensions
    .map((each) => each.explainUnsuitable?.(experiment, request))
    .find(Boolean);
  if (unsuitable !== undefined) return unsuitable;
  const isNight = includesNight(request.suite, project) || breaksService(experiment);
  if (request.cluster !== undefined && (isNight || workload.isLight) && exceedsTolerance(experiment))
    return 'it stops more nodes than your cluster can tolerate (to run it anyway, name it)';
  const isOneNode = request.brokers === 1 && `${request.mode}` === 'kraft-combined';
  if (
    isNight &&
    ((request.brokers === 1 && needsFailover(experiment)) || (isOneNode && dropsQuorum(experiment)))
  )
    return 'a single broker has no failover';
  if (isNight && slowFollower.essentials.includes(experiment.name) && isOtherService(files.provider))
    return `${files.provider} may not replicate as Apache Kafka does`;
  const hasConsumer = parseClients(request.client ?? clients[0]).some((each) => hasRole(each, 'consumer'));
  const hasGroup =
    workload.consumer !== false || service?.hasRecords || hasService(experiment) || hasConsumer;
  if (!hasGroup && listFaults(method).some(({ target }) => target === 'group-coordinator'))
    return 'kafka-chaos knows no consumer group of yours without --client or --input';
  if (listFaults(method).some(({ fault }) => fault === 'kill-consumer')) {
    if (!hasConsumer) return 'there is no --client that consumes';
    if (readTeamTraits(request, files, project).isStaticMember)
      return 'your consumers are static members, which the test consumers are not';
  }
  if (
    experiment.suites.includes('essentials') &&
    experiment.sizes.zones &&
    (request.zones ?? request.cluster) === undefined
  )
    return 'the cluster has no zones (--zones)';
  if (service !== undefined && missesService(method)) return missedService;
  const reason = findFaultDurationMs(request) === undefined ? undefined : explainFixedDuration(experiment);
  return reason && `--fault-for does not apply (${reason})`;
}
