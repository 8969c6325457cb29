/** The plan of a suite: its runs in order, and how they are split into shards. */

import { UsageError } from '../../base/errors.ts';
import { type Mode, mergeSizes, type RequestedSizes } from '../../cluster/mode.ts';
import { mergeSettings, parseSettings, type Settings } from '../../cluster/settings.ts';
import type { Topology } from '../../cluster/topology.ts';
import { type Experiment, validateMode } from '../experiment.ts';
import { listSeededTopics } from '../method.ts';
import { rejectUnusedDefaults } from '../topic.ts';

export interface Planned {
  /** Position in the whole plan, from 0, also in a shard: so the results of all shards can be combined. */
  index: number;
  experiment: Experiment;
  mode: Mode;
  /** Number of the repetition, from 1. */
  n: number;
  /** Settings in addition to those of the experiment, each `role:key=value`. */
  set?: readonly string[];
}

interface PlanOptions {
  modes: readonly Mode[];
  /** Run an experiment that has none of these modes in all modes of its own. */
  useOwnModes?: boolean;
  /** Sizes that override those of the experiments. */
  sizes: RequestedSizes;
  repeat: number;
  /** Those that are not in `set`. */
  settings?: Settings;
  set?: readonly string[];
  /** The topology of a cluster that runs already. */
  running?: Topology | undefined;
  /** Skip an experiment that has none of the modes, instead of throwing an error. */
  skipUnfit: boolean;
}

/**
 * Plans every experiment in every mode that it supports. The modes of one repetition follow each other.
 * @throws UsageError if an experiment cannot run as requested
 */
export function plan(
  experiments: readonly Experiment[],
  { modes, useOwnModes = false, sizes, repeat, settings = {}, set = [], running, skipUnfit }: PlanOptions,
): Planned[] {
  const requested = mergeSettings(settings, parseSettings(set));
  const planned = experiments.flatMap((experiment) => {
    const common = modes.filter((mode) => experiment.modes.includes(mode));
    const supported = common.length === 0 && useOwnModes ? experiment.modes : common;
    if (supported.length === 0 && !skipUnfit) {
      throw new UsageError(
        `${experiment.name} runs only in ${experiment.modes.join(', ')}, not in ${modes.join(', ')}`,
      );
    }
    if (!hasOtherTopics(experiment)) rejectUnusedDefaults(experiment.topic, requested);
    const changed = { ...experiment, settings: mergeSettings(experiment.settings, requested) };
    for (const mode of supported) {
      const reason = validateMode(mode, changed, sizes, running);
      if (reason !== undefined) throw new UsageError(`${experiment.name} in ${mode}: ${reason}`);
    }
    return Array.from({ length: repeat }, (_, i) =>
      supported.map((mode) => ({ experiment, mode, n: i + 1, ...(set.length > 0 && { set }) })),
    ).flat();
  });
  return planned.map((each, index) => ({ index, ...each }));
}

/** The user's application may create topics, and some methods create those of the user. They have the defaults of the brokers. */
const hasOtherTopics = ({ workload, method }: Experiment) =>
  (workload.app ?? workload.pipeline) !== undefined || listSeededTopics(method).length > 0;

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

/** Sizes and settings that override those of the experiments. */
export interface ClusterChanges {
  sizes: RequestedSizes;
  settings: Settings;
}

/** The sizes and settings of the cluster on which a run takes place. */
export function chooseCluster({ experiment, set = [] }: Planned, { sizes, settings }: ClusterChanges) {
  const requested = mergeSettings(settings, parseSettings(set));
  return {
    sizes: mergeSizes(experiment.sizes, sizes),
    settings: mergeSettings(experiment.settings, requested),
  };
}
