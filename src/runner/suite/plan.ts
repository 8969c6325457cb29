/** The plan of a suite: its runs in order, and how they are split into shards. */

import { UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { rejectUnsupportedCluster } from '../../cluster/cluster-settings.ts';
import { explainUnsupported, type Mode, mergeSizes, type Sizes } from '../../cluster/mode.ts';
import { mergeSettings, parseSettings, type Settings } from '../../cluster/settings.ts';
import { explainUnbootable, type WantedCluster } from '../../cluster/wanted-cluster.ts';
import type { UpgradeRequest } from '../../results/upgrade/request.ts';
import { maskData, rememberSecrets } from '../../secrets/mask-data.ts';
import { type Experiment, validateMode } from '../experiment/experiment.ts';
import { changeFaultDuration } from '../experiment/fault-duration.ts';
import { rejectUnusedDefaults } from '../experiment/topic.ts';
import { listFaultNeeds, listSeededTopics } from '../method.ts';
import { explainMissingTransactions, refuseMissingGroupProtocol } from './client-protocols.ts';
import { leaveOutUnfitClients } from './unfit-clients.ts';

export interface Planned {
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
  /** Those of the experiment, and on top of them those of the request. */
  sizes: Sizes;
  settings: Settings;
  /** The upgrade that the run rehearses, with the limits by which it is judged. */
  upgrade?: UpgradeRequest | undefined;
  /** The command that repeats this run, for the report. */
  command?: string | undefined;
}

interface PlanOptions {
  /** Run an experiment that has none of the wanted modes in all modes of its own. */
  useOwnModes?: boolean;
  repeat?: number | undefined;
  /** Settings that name the runs, on top of those of the cluster. */
  set?: readonly string[];
  /** Skip an experiment that has none of the modes, or needs another security, instead of throwing an error. */
  skipUnfit?: boolean;
  /** Reports the experiments and clients that are skipped. */
  say?: Say | undefined;
}

/**
 * Plans every experiment in every mode that it supports. The modes of one repetition follow each other.
 * All commands plan here, also for a dry run, so this is the place to refuse a run that cannot work.
 * @throws UsageError if an experiment cannot run as requested
 */
export function plan(
  experiments: readonly Experiment[],
  cluster: WantedCluster,
  { repeat = 1, set = [], say = () => {}, ...options }: PlanOptions = {},
): Planned[] {
  const requested = mergeSettings(cluster.settings, parseSettings(set));
  rememberSecrets({ experiments, settings: requested });
  const name = set.length > 0 && maskData({ set });
  const planned = experiments.flatMap((experiment) => {
    const modes = chooseModes(experiment, cluster, options);
    if (!hasOtherTopics(experiment)) rejectUnusedDefaults(experiment.topic, requested);
    const sizes = mergeSizes(experiment.sizes, cluster.sizes);
    const settings = mergeSettings(experiment.settings, requested);
    const obstacle =
      explainMissingTransactions(experiment.workload, cluster.kafkaVersion) ??
      (cluster.running ? undefined : explainUnbootable(settings, listFaultNeeds(experiment.method)));
    if (obstacle !== undefined && modes.length > 0) {
      if (!options.skipUnfit)
        throw new UsageError(`${experiment.name} cannot run on this cluster: ${obstacle}`);
      say(`skipping ${experiment.name}, because ${obstacle}`);
      return [];
    }
    for (const mode of modes) {
      const reason = validateMode(mode, { ...experiment, settings }, sizes, cluster.running?.topology);
      if (reason !== undefined) throw new UsageError(`${experiment.name} in ${mode}: ${reason}`);
      if (!cluster.running) rejectUnsupportedCluster(mode, cluster.kafkaVersion, requested);
      refuseMissingGroupProtocol(experiment.workload, settings, mode, cluster);
      // Throws if the duration of the fault is fixed.
      changeFaultDuration(experiment, settings);
    }
    return Array.from({ length: repeat }, (_, i) =>
      modes.map((mode) => ({ experiment, mode, n: i + 1, ...name, sizes, settings })),
    ).flat();
  });
  return leaveOutUnfitClients(planned, cluster.kafkaVersion, say).map((each, index) => ({ index, ...each }));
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

/** The user's application may create topics, and some methods create those of the user. They have the defaults of the brokers. */
const hasOtherTopics = ({ workload, method }: Experiment) =>
  (workload.app ?? workload.pipeline) !== undefined || listSeededTopics(method).length > 0;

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
