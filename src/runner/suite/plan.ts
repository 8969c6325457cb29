/** The plan of a suite: its runs in order, and how they are split into shards. */

import { UsageError } from '../../base/errors.ts';
import type { AddedFacts } from '../../base/extension-types.ts';
import type { Say } from '../../base/say.ts';
import { maskData, rememberSecrets } from '../../base/secrets/mask-data.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { findFault } from '../../faults/index.ts';
import { explainUnmet, isAbility } from '../../model/cluster/abilities/index.ts';
import { rejectUnsupportedCluster } from '../../model/cluster/cluster-settings.ts';
import { explainUnsupported, type Mode, type Sizes } from '../../model/cluster/mode.ts';
import {
  mergeSettings,
  parseSettings,
  rejectUnreadSettings,
  type Settings,
} from '../../model/cluster/settings.ts';
import { explainUnbootable, type WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import type { Experiment } from '../experiment/experiment.ts';
import { changeFaultDuration } from '../experiment/fault-duration.ts';
import { rejectUnusedDefaults } from '../experiment/topic.ts';
import { listDoubtfulNames, refuseUnmeasuredExpectations } from '../experiment/unmeasured.ts';
import { chooseSizes, validateMode } from '../experiment/validate-mode.ts';
import type { RunPlan } from '../loop/plan.ts';
import { allSteps, findStepKind, listFaults, listSeededTopics } from '../method.ts';
import {
  findRefusal,
  hasService,
  listClusterNeeds,
  listDeclarations,
  participantKinds,
} from '../participants/index.ts';
import { applySetup, listOverrides } from './apply-setup.ts';
import { explainMissingTransactions, refuseMissingGroupProtocol } from './client-protocols.ts';
import { listUngrantedSessions } from './session-limits.ts';
import { leaveOutUnfitClients } from './unfit-clients.ts';

/** An experiment with the team's clients and objectives. */
export interface EquippedExperiment extends Experiment, Pick<RunPlan, 'objectives'> {
  /** Its settings were taken from the team's setup, so they override nothing. */
  isFitted?: boolean;
}

export interface Planned extends Pick<RunPlan, 'topics' | 'objectives' | 'disks'> {
  /** Position in the whole plan, from 0, also in a shard: so the results of all shards can be combined. */
  index: number;
  experiment: Experiment;
  mode: Mode;
  /** Number of the repetition, from 1. */
  n: number;
  /** It repeats a run that looked worse than its baseline. */
  isRepetition?: boolean;
  /** The settings that name the run, each `role:key=value`. Only `settings` has the hidden values. */
  set?: readonly string[];
  /** Those of the setup, of the experiment and of the request, each on top of the one before. */
  sizes: Sizes;
  settings: Settings;
  /** What its job stores in the history and in run.json, such as the limits by which it is judged. */
  facts?: Partial<AddedFacts> | undefined;
  /** The command that repeats this run, for the report. */
  command?: string | undefined;
  /** Why it cannot start, if the check before a session has found that. */
  refusal?: string;
}

export interface PlanOptions {
  /** Run an experiment that has none of the wanted modes in all modes of its own. */
  useOwnModes?: boolean;
  repeat?: number | undefined;
  /** Settings that name the runs, on top of those of the cluster. */
  set?: readonly string[];
  /** Skip an experiment that does not fit the cluster or the load, instead of throwing an error. */
  skipUnfit?: boolean;
  /** Skip an experiment of these suites if it would override the team's settings. */
  suitesThatKeepSetup?: readonly string[];
  /** Gets the experiments that are skipped, except those for other modes. By default, `say` names them. */
  onSkip?(experiment: string, reason: string): void;
  /** Reports the clients that are skipped, and the team's settings that are overridden. */
  say?: Say | undefined;
}

/**
 * Plans every experiment in every mode that it supports. The modes of one repetition follow each other.
 * All commands plan here, also for a dry run, so this is the place to refuse a run that cannot work.
 * @throws UsageError if an experiment cannot run as requested
 */
export function plan(
  experiments: readonly EquippedExperiment[],
  cluster: WantedCluster,
  { repeat = 1, set = [], say = () => {}, ...options }: PlanOptions = {},
): Planned[] {
  const requested = mergeSettings(cluster.settings, parseSettings(set));
  rememberSecrets({ experiments, settings: requested });
  for (const { refuseUnused } of participantKinds) refuseUnused?.(set, experiments);
  const name = set.length > 0 && maskData({ set });
  const { onSkip = (experiment, reason) => say(`skipping ${experiment}, because ${reason}`) } = options;
  const refusals: string[] = [];
  const planned = experiments.flatMap(({ objectives, isFitted, ...written }) => {
    const experiment = fitToSettings(written, requested, say);
    const modes = chooseModes(experiment, cluster, options);
    if (!hasOtherTopics(experiment) && !cluster.setup) rejectUnusedDefaults(experiment.topic, requested);
    const overrides = cluster.setup ? listOverrides(experiment, cluster.setup, requested).join(', ') : '';
    if (overrides !== '' && !isFitted && modes.length > 0) {
      if (experiment.suites.some((suite) => options.suitesThatKeepSetup?.includes(suite))) {
        onSkip(experiment.name, `your setup does not have ${maskText(overrides)}`);
        return [];
      }
      say(`${experiment.name} overrides your setup with ${overrides}`);
    }
    const settings = mergeSettings(experiment.settings, requested);
    const common = {
      experiment,
      ...(objectives && { objectives }),
      sizes: chooseSizes(experiment, cluster.sizes),
      settings,
    };
    const runs = modes.map((mode) => addLinks(applySetup({ ...common, mode }, cluster.setup)));
    const [obstacle] = runs.flatMap((run) => findObstacle(run, cluster) ?? []);
    if (obstacle !== undefined) {
      if (!options.skipUnfit) throw new UsageError(obstacle.refusal);
      refusals.push(obstacle.refusal);
      onSkip(experiment.name, obstacle.reason);
      return [];
    }
    for (const run of runs) {
      const { mode, settings } = run;
      refuseUnmeasuredExpectations(run, cluster);
      if (!isFitted) rejectUnreadSettings(mode, mergeSettings(experiment.settings, requested));
      if (!cluster.running) rejectUnsupportedCluster(mode, cluster.kafkaVersion, requested);
      refuseMissingGroupProtocol(experiment.workload, settings, mode, cluster);
      for (const { checkSettings } of listDeclarations(experiment)) checkSettings?.(settings);
      // Throws if the duration of the fault is fixed.
      changeFaultDuration(experiment, settings);
    }
    return Array.from({ length: repeat }, (_, i) =>
      runs.map((run) => ({ ...run, n: i + 1, ...name })),
    ).flat();
  });
  if (planned.length === 0 && refusals.length > 0) throw new UsageError(refusals[0]!);
  const ungranted = new Set(cluster.running ? [] : planned.flatMap(listUngrantedSessions));
  for (const warning of [...listDoubtfulNames(planned, cluster), ...ungranted]) say(warning);
  return leaveOutUnfitClients(planned, cluster.kafkaVersion, say).map((each, index) => ({ index, ...each }));
}

export function addLinks<Run extends Pick<Planned, 'experiment' | 'settings' | 'sizes'>>(run: Run): Run {
  const wanted = listDeclarations(run.experiment).map(({ chooseLinks }) => chooseLinks?.(run.settings));
  const serviceLinks = run.sizes.serviceLinks ?? wanted.find(Boolean);
  return serviceLinks === undefined ? run : { ...run, sizes: { ...run.sizes, serviceLinks } };
}

/** Leaves out the expectations that follow from the default settings, if the user has changed any. */
function fitToSettings(experiment: Experiment, requested: Settings, say: Say): Experiment {
  const { name, workload, expectations } = experiment;
  const { broker, controller, zookeeper, topic } = requested;
  const isChanged =
    workload.acks !== 'all' || Object.keys({ ...broker, ...controller, ...zookeeper, ...topic }).length > 0;
  const unchecked = expectations.filter(({ onlyWithDefaults }) => isChanged && onlyWithDefaults);
  if (unchecked.length === 0) return experiment;
  const names = unchecked.map((each) => `"${each.name}"`).join(', ');
  say(`${name}: with your settings, these checks are skipped: ${names}`);
  return { ...experiment, expectations: expectations.filter((each) => !unchecked.includes(each)) };
}

/** @returns why the run cannot work: as a phrase for a suite that skips it, and as an error message */
function findObstacle(
  {
    experiment,
    mode,
    sizes,
    settings,
    topics = [],
  }: Pick<Planned, 'experiment' | 'mode' | 'sizes' | 'settings' | 'topics'>,
  { kafkaVersion, running, missingOnEngine }: WantedCluster,
): { reason: string; refusal: string } | undefined {
  const { name, workload, kafka = kafkaVersion } = experiment;
  const refusal = findRefusal(experiment, 'any');
  if (refusal !== undefined) return { reason: refusal, refusal: `${name} cannot run: ${refusal}` };
  const needs = listClusterNeeds(experiment);
  const missing =
    (kafka === kafkaVersion
      ? undefined
      : `it begins with Kafka ${kafka}, not ${kafkaVersion} (see --kafka)`) ??
    explainMissingTransactions(workload, kafkaVersion) ??
    listFaults(experiment.method)
      .map(({ fault }) => findFault(fault).validateVersion?.(kafkaVersion, mode))
      .find(Boolean) ??
    (running ? undefined : explainUnbootable(settings, needs.filter(isAbility))) ??
    explainUnmet(needs, missingOnEngine);
  if (missing !== undefined)
    return { reason: missing, refusal: `${name} cannot run on this cluster: ${missing}` };
  const losesBroker =
    sizes.spares?.includes('broker') &&
    allSteps(experiment.method).some((step) => findStepKind(step).abandonsNode);
  const doomed = losesBroker ? topics.find(({ replicationFactor }) => replicationFactor === 1) : undefined;
  const reason =
    validateMode(mode, { ...experiment, settings }, sizes, running?.topology) ??
    (doomed && `your topic ${doomed.name} has one replica, so no new broker can restore it`);
  return reason === undefined ? undefined : { reason, refusal: `${name} in ${mode}: ${reason}` };
}

function chooseModes(
  { name, modes: own }: Experiment,
  { modes, kafkaVersion }: WantedCluster,
  { useOwnModes, skipUnfit }: PlanOptions,
): Mode[] {
  const common = modes.filter((mode) => own.includes(mode));
  const possible = own.filter((mode) => explainUnsupported(mode, kafkaVersion) === undefined);
  const chosen = common.length === 0 && useOwnModes ? possible : common;
  if (chosen.length > 0 || skipUnfit) return chosen;
  const reason = useOwnModes ? `which Kafka ${kafkaVersion} does not support` : `not in ${modes.join(', ')}`;
  throw new UsageError(`${name} runs only in ${own.join(', ')}, ${reason}`);
}

/**
 * The user's application may create topics, and some methods create those of the user. They have the defaults
 * of the brokers.
 */
const hasOtherTopics = (experiment: Experiment): boolean =>
  hasService(experiment) || listSeededTopics(experiment.method).length > 0;

type Named = { set?: readonly string[] | undefined };

export const hasSameSettings = ({ set: first = [] }: Named, { set: second = [] }: Named): boolean =>
  first.join(' ') === second.join(' ');

/** Part `index` of `of` parts, counted from 1. */
interface Shard {
  index: number;
  of: number;
}

/** @throws UsageError if the text is not `i/n` with 1 ≤ i ≤ n */
export function readShard(text: string): Shard {
  const [, index, of] = /^(\d+)\/(\d+)$/.exec(text) ?? [];
  if (index === undefined || Number(index) < 1 || Number(index) > Number(of)) {
    throw new UsageError(`--shard ${text} is not valid: use 1/2 for the first of two shards`);
  }
  return { index: Number(index), of: Number(of) };
}

/** Takes every `of`-th run, so that the runs of a long experiment are spread over the shards. */
export function selectShard(planned: readonly Planned[], { index, of }: Shard): Planned[] {
  return planned.filter((each) => each.index % of === index - 1);
}
