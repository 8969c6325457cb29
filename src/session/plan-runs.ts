/** Makes the plan of a request, for the command line and for the library. */

import { UsageError } from '../base/errors.ts';
import type { Say } from '../base/say.ts';
import { shortenList } from '../base/text/words.ts';
import { splitAttackName } from '../judge/formats/attack-name.ts';
import { findFaultDurationMs, formatDurationSetting } from '../judge/formats/fault-duration.ts';
import type { Results } from '../judge/formats/suite-json.ts';
import { modeNames } from '../model/cluster/mode.ts';
import { parseSettings } from '../model/cluster/settings.ts';
import type { WantedCluster } from '../model/cluster/wanted-cluster.ts';
import { recoversByItself } from '../runner/experiment/essential.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import { changePauses } from '../runner/experiment/fault-duration.ts';
import { explainUnfit } from '../runner/experiment/fits.ts';
import { loadExperiment } from '../runner/experiment/load.ts';
import { suitePurposes } from '../runner/experiment/suites.ts';
import { listDeclarations } from '../runner/participants/index.ts';
import { type Planned, type PlanOptions, plan, readShard, selectShard } from '../runner/suite/plan.ts';
import type { Execution } from './execute.ts';
import { keepInputRates, readGate } from './gate-options.ts';
import { sessionExtensions } from './installed.ts';
import { wrapForTerminal } from './layout.ts';
import type { Terminal } from './options/command.ts';
import { type RunRequest, runCommand } from './options/run-command.ts';
import type { CommandUse } from './options/setup-use.ts';
import { chooseSeed } from './options/values.ts';
import { checkAcceptedNames } from './project/known-experiments.ts';
import { includesNight, listMembers } from './project/suite-members.ts';
import { addUntested, assignRisks } from './risks/assign-risks.ts';
import { addOutageRisks, findPlannedOutageRisks } from './risks/outage-risks.ts';
import { addRequestRisks, listServiceClients } from './risks/request-risks.ts';
import { type ChosenCluster, readRunningCluster, selectFit } from './running-cluster.ts';
import { explainUnsuitable, selectExperiments } from './select-experiments.ts';
import { resolveSetup, type TeamSetup } from './team-setup.ts';
import { chooseTestCluster, listNamingSettings } from './test-cluster.ts';
import { planForEngine } from './try-engine.ts';

/** Without `--mode`. An experiment that fits neither runs in its own modes. */
export const defaultModes = ['zk', 'kraft'] as const;

export interface PlanVariation {
  /** What the command takes from the team's setup; by default the same as `run`. */
  use?: CommandUse;
  /** Instead of the experiments that the request names. */
  experiments?: Experiment[];
  /** Instead of the modes that follow from the experiments. */
  chooseCluster?(setup: TeamSetup): Promise<WantedCluster>;
  /** Selects runs of the plan. Experiments that fit no mode are then left out instead of refused. */
  only?: ((planned: Planned) => boolean) | undefined;
  /** The same for whole experiments. The others are not planned, and not reported as skipped. */
  names?: readonly string[] | undefined;
  change?: ((experiment: Experiment) => Experiment) | undefined;
}

type Skipped = NonNullable<Results['skipped']>;

export interface RunsPlan extends Execution {
  wholePlan: readonly Planned[];
}

type Context = Pick<Terminal, 'say' | 'project' | 'typed'> & { signal: AbortSignal };

/** @throws UsageError if options contradict each other, or leave no run */
export async function planRuns(
  flags: RunRequest,
  context: Context,
  variation: PlanVariation = {},
): Promise<RunsPlan> {
  const { say, project } = context;
  const request = addFaultDuration(flags);
  const { out, yes, parallel, retry = true, keep = false } = request;
  const attached =
    request.cluster === undefined ? undefined : await readRunningCluster(request.cluster, request);
  const setup = await resolveSetup(variation.use ?? runCommand.setup, request, context);
  const experiments = variation.experiments ?? (await selectExperiments(request, project, setup.service));
  const what =
    request.suite === undefined ? experiments.map(({ name }) => name).join(', ') : `suite ${request.suite}`;
  await checkAcceptedNames(project, experiments);
  const cluster =
    attached ??
    (await (variation.chooseCluster?.(setup) ?? chooseCluster(request, setup, experiments, context)));
  const runs = await listRuns(request, { what, experiments, cluster, setup }, context, variation);
  const { wholePlan } = runs;
  const ofFiles = setup.assessment && addUntested(setup.assessment, wholePlan, cluster);
  const assessment = addOutageRisks(ofFiles, findPlannedOutageRisks(wholePlan, request, setup.files));
  const addOns = sessionExtensions.map(({ addOn }) => addOn?.read(request));
  const gate = readGate(request, wholePlan, say);
  return {
    ...runs,
    planned: keepInputRates(runs.planned, gate),
    what,
    out,
    cluster,
    yes,
    parallel,
    keep,
    assessment,
    addOns,
    gate,
    seed: chooseSeed(request.seed),
    retry: retry && !keep,
    isShared: request.clusters !== 'fresh' && !addOns.some(Boolean),
    risksOfFiles: ofFiles,
    addRisksOfRuns: (ofPlan, results) =>
      addRequestRisks(ofPlan, listServiceClients(results), request, project),
    patchSetup: {
      ...setup,
      paths: request,
      overrides: parseSettings(request.set ?? []),
      risks: ofFiles?.risks ?? [],
    },
  };
}

interface Chosen {
  what: string;
  experiments: readonly Experiment[];
  cluster: ChosenCluster;
  setup: TeamSetup;
}

/** A suite skips the experiments that do not fit, so that the others can run. */
async function listRuns(
  request: RunRequest,
  { what, experiments: selected, cluster, setup }: Chosen,
  context: Context,
  { only, names, change = (experiment) => experiment }: PlanVariation,
): Promise<Pick<RunsPlan, 'planned' | 'wholePlan' | 'shard' | 'skipped'>> {
  const { suite, repeat, longestPause, dryRun } = request;
  const { say, project, signal } = context;
  const { running, modes } = cluster;
  const attacks = names?.map(splitAttackName) ?? (await listTypedAttacks(request.experiment));
  const listServices = ({ name }: Experiment): string[] =>
    attacks.flatMap(({ experiment, service }) => (experiment === name && service) || []);
  const wanted = selected.filter(
    ({ name }) => !names || attacks.some(({ experiment }) => experiment === name),
  );
  const skipped =
    suite === undefined
      ? []
      : listSkipped(wanted, (each) => explainUnsuitable(each, request, setup, project));
  const changed = wanted
    .filter(({ name }) => skipped.every(({ experiment }) => experiment !== name))
    .map((each) => (longestPause ? { ...each, method: changePauses(each.method, longestPause) } : each))
    .flatMap((each) => setup.equipForEachService(each, listServices(each)))
    .map((each) => change(each));
  const checked = {
    flags: request,
    selected: names === undefined ? changed : selected,
    wanted: changed,
    setup: setup.assessment?.setup,
  };
  for (const each of sessionExtensions) each.checkSelection?.(checked, context);
  const isAttached = running !== undefined && changed.length > 0;
  const hasFixedModes =
    (request.mode ?? (suite && request.brokerConfig)) !== undefined || includesNight(suite, project);
  const fit = isAttached ? selectFit(changed, running, { suite, say }) : changed;
  const { builtIn } = listMembers(suite, project);
  const options: PlanOptions = {
    useOwnModes: !hasFixedModes,
    repeat,
    set: listNamingSettings(cluster, project),
    skipUnfit: (suite ?? only ?? names) !== undefined,
    suitesThatKeepSetup: builtIn.filter((name) => name in suitePurposes),
    onSkip: (experiment, reason) => skipped.push({ experiment, reason }),
    say,
  };
  // The check before the session refuses an experiment that was named.
  const planned = options.skipUnfit
    ? await planForEngine(fit, cluster, options, { say, signal, dryRun })
    : plan(fit, cluster, options);
  const whole = assignRisks(planned.filter(only ?? (() => true)), setup.assessment);
  // A built-in suite has experiments for each mode. Only those that the user has chosen would be missed.
  const chosen = fit.filter(({ suites }) => !suites.some((name) => builtIn.includes(name)));
  const handled = [...planned.map((run) => run.experiment.name), ...skipped.map((each) => each.experiment)];
  skipped.push(
    ...listSkipped(chosen, ({ name, modes }) =>
      handled.includes(name) ? undefined : `it runs only in ${modes.join(', ')} mode`,
    ),
  );
  reportSkipped(skipped, say, request.verbose);
  if (whole.length === 0) {
    throw new UsageError(
      skipped.length > 0
        ? `no experiment of the ${what} can run with these options`
        : `none of these experiments can run in mode ${modes.join(', ')}`,
    );
  }
  if (isAttached) skipped.push(...listSkipped(changed, (each) => explainUnfit(each, running)));

  const shard = request.shard === undefined ? undefined : readShard(request.shard);
  const runs = shard === undefined ? whole : selectShard(whole, shard);
  if (runs.length === 0)
    throw new UsageError(
      `this shard is empty: there are more shards than runs (${whole.length} for ${what})`,
    );
  for (const { name } of new Set(runs.map(({ experiment }) => experiment).filter(cannotPass)))
    say(
      wrapForTerminal(
        `${name} fails with any max-outage until you add it to "accept", because no timeout ends its outage`,
      ),
    );
  if (request.keep && runs.length > 1) {
    say(
      `there are ${runs.length} runs, and --keep keeps only the cluster of the last run; use --mode to select a single run`,
    );
  }
  return {
    planned: suite === undefined ? runs : runs.toSorted(byPriority),
    wholePlan: whole,
    shard,
    skipped,
  };
}

/** The experiments that the user has typed with a service, by their names instead of their paths. */
const listTypedAttacks = (typed: readonly string[]): Promise<ReturnType<typeof splitAttackName>[]> =>
  Array.fromAsync(
    typed.map(splitAttackName).filter(({ service }) => service !== undefined),
    async ({ experiment, service }) => ({ experiment: (await loadExperiment(experiment)).name, service }),
  );

const cannotPass = ({ outlastsTimeouts, expectations }: Experiment): boolean =>
  outlastsTimeouts && expectations.some(({ measure }) => measure === recoversByItself.measure);

const byPriority = (a: Planned, b: Planned): number =>
  (b.experiment.priority ?? 0) - (a.experiment.priority ?? 0);

const listSkipped = (
  experiments: readonly Experiment[],
  explain: (experiment: Experiment) => string | undefined,
): Skipped =>
  experiments.flatMap((each) => {
    const reason = explain(each);
    return reason === undefined ? [] : { experiment: each.name, reason };
  });

function reportSkipped(skipped: Skipped, say: Say, isVerbose = false): void {
  for (const [reason, same] of Map.groupBy(skipped, (each) => each.reason)) {
    const names = same.map(({ experiment }) => experiment).join(', ');
    say(wrapForTerminal(`skipped ${isVerbose ? names : shortenList(names)}, because ${reason}`));
  }
}

/** `--fault-for` is the short form of a setting, which the results record. */
function addFaultDuration(request: RunRequest): RunRequest {
  const { faultFor, set = [] } = request;
  if (faultFor === undefined) return request;
  if (findFaultDurationMs(request) !== undefined)
    throw new UsageError('--fault-for and --set fault:forMs both set the fault duration; remove one of them');
  return { ...request, set: [...set, formatDurationSetting(faultFor)] };
}

async function chooseCluster(
  request: RunRequest,
  setup: TeamSetup,
  experiments: readonly Experiment[],
  { say, signal, project }: Context,
): Promise<ChosenCluster> {
  // The night tests the team's cluster, whatever one of its experiments needs.
  const deciding = includesNight(request.suite, project) ? [] : experiments;
  const hasBothModes = deciding.some(needsZooKeeper);
  const cluster = await chooseTestCluster(request, setup, hasBothModes ? defaultModes : ['kraft'], {
    say,
    signal,
    experiments: deciding,
    reportsDifferences: setup.assessment !== undefined,
  });
  if (hasBothModes && setup.cluster.modes === undefined && !cluster.modes.includes('zk'))
    say(
      `Kafka ${cluster.kafkaVersion} has no ZooKeeper mode, so the experiments run only in ${modeNames.kraft} mode`,
    );
  return cluster;
}

/** Whether the experiment has a run with ZooKeeper if no mode is requested. */
function needsZooKeeper(experiment: Experiment): boolean {
  const { modes } = experiment;
  if (modes.includes('zk-to-kraft') && !modes.includes('kraft')) return true;
  return modes.includes('zk') && !listDeclarations(experiment).some(({ ignoresMode }) => ignoresMode);
}
