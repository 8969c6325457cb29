/** The results of a suite and their format in `suite.json`, which is written again after every run. */

import { z } from 'zod';
import { translate } from '../../base/compatibility/formats.ts';
import { version } from '../../base/version.ts';
import { storedModes } from '../../model/cluster/mode.ts';
import type { Measure } from '../numbers/measures.ts';
import { patchedFile, unpatchedPart } from './patch.ts';
import { assessmentSchema } from './risks.ts';
import { getRunSchema, type Run } from './run-json.ts';
import type { Timeline } from './timeline-json.ts';

export const suiteSchemaVersion = 'kafka-chaos/suite/5';

const experiment = z.string();

const plannedRun = z.object({
  /** The position in the plan of the whole suite. A shard keeps these positions. */
  index: z.int().nonnegative(),
  experiment,
  mode: z.enum(storedModes),
  /** The number of the repeat, from 1. */
  n: z.int().positive(),
  /** Settings of the command line or of a sweep, each `role:key=value`, on top of the experiment's own. */
  set: z.array(z.string()).readonly().optional(),
});

export type PlannedRun = z.output<typeof plannedRun>;

const listedRun = plannedRun.extend({
  kafkaVersion: z.string(),
  /** 2 if the first attempt was inconclusive and the run was retried. */
  attempt: z.int().positive(),
  outcome: z.enum(['passed', 'failed', 'inconclusive', 'not run']),
  /** Why the run did not start; missing if it did. */
  reason: z.string().optional(),
  /** The time from the start of the cluster until it was removed; 0 if the run did not start. */
  tookMs: z.number().nonnegative(),
  /** The folder of the run, relative to the folder of the results. */
  folder: z.string(),
  /** The command that repeats this run, without the name of the program; missing if it is unknown. */
  command: z.string().optional(),
  /** It was not planned: it repeats a run that looked worse, or a miss of a used service. */
  isRepetition: z.boolean().optional(),
  /** The ids of its failed checks that the gate counts without a second failure. */
  provedChecks: z.array(z.string()).optional(),
  /** It has no result, because the suite was interrupted. */
  isInterrupted: z.boolean().optional(),
  /** The run itself, if the suite is packed into one file and has no folders. */
  run: z.preprocess(translate, z.lazy(getRunSchema)).optional(),
});

/** What a sweep measures by default. */
export const usualMeasures = {
  outage: 'produce.longestMs',
  alarms: ['controllers.changes', 'replication.leaderChanges'],
} as const satisfies { outage: Measure; alarms: Measure[] };

/** A comparison of settings. */
const sweep = z.object({
  /** Each setting as `role:key`, and its values. */
  axes: z.array(z.object({ setting: z.string(), values: z.array(z.string()) })),
  /** The number of all combinations, if only some were tried. */
  gridSize: z.int().positive().optional(),
  /** Experiments with a fault, which measure the length of the outage. */
  speed: z.array(experiment),
  /** The measure of that length. */
  measure: z.string() as z.ZodType<Measure>,
  /** Experiments in which no node fails, so that every failover is a false one. */
  steadiness: z.array(experiment),
  /** The measures that count false failovers. Their sum is used. */
  alarms: z.array(z.string() as z.ZodType<Measure>),
  /** Kafka's defaults for these settings, each `role:key=value`, if they are known. */
  defaults: z.array(z.string()).optional(),
});
export type Sweep = z.output<typeof sweep>;

const suite = z.object({
  /** The name of the suite: `kill-leader`, `suite core`. */
  what: z.string(),
  /** What `run` was asked for: a suite, or else experiments by name. `--last-failed` needs it. */
  selection: z.object({ suite: z.string().optional() }).optional(),
  /** For the command that repeats what failed. */
  repetition: z
    .object({
      /** What the user typed after `run`, quoted for a shell. */
      args: z.string(),
      /** The folder of these results, unless it is in results/. */
      folder: z.string().optional(),
    })
    .optional(),
  startedAt: z.iso.datetime(),
  seed: z.int(),
  /** The number of runs at the same time. */
  parallel: z.int().positive(),
  /** The part of the plan that one of several machines executes. */
  shard: z.object({ index: z.int().positive(), of: z.int().positive() }).optional(),
  sweep: sweep.optional(),
  /** It was made with `run --since`: its folder has a baseline, and the gate decides its exit status. */
  isGated: z.boolean().optional(),
  /** Experiments whose results replace their baseline, even if they are worse. */
  accepted: z.array(experiment).optional(),
  /** Experiments of the suite that do not fit the setup or the options. */
  skipped: z.array(z.object({ experiment: z.string(), reason: z.string() })).optional(),
  /** The risks of the team's own cluster. */
  assessment: assessmentSchema.optional(),
  /** The files that changes.patch changes. */
  patched: z.array(patchedFile).optional(),
  /** The changes that changes.patch leaves out. */
  unpatched: z.array(unpatchedPart).optional(),
  /** Only in a baseline: the newest runs of each experiment that did not join it, with the reason. */
  excluded: z.array(listedRun.extend({ why: z.string() })).optional(),
  /** Only in a baseline: an error for each earlier run or night that could not be read. */
  damaged: z.array(z.string()).optional(),
  /** Only in a baseline: the folders whose suite.json could not be read. Later nights leave them out. */
  unreadFolders: z.array(z.string()).optional(),
});

export const suiteSchema = z.object({
  schema: z.literal(suiteSchemaVersion),
  /** Of kafka-chaos. It is missing up to 0.4.0. */
  version: z.string().optional(),
  ...suite.shape,
  kafkaVersion: z.string(),
  /** The runs of this machine. */
  planned: z.array(plannedRun),
  runs: z.array(listedRun),
});
type SuiteJson = z.output<typeof suiteSchema>;

/** One run of a suite, including runs that did not start. */
export interface Result extends Omit<z.output<typeof listedRun>, 'run'> {
  run?: Run | undefined;
  timeline?: Timeline | undefined;
  /** It counts as `not run`, because its files cannot be read. */
  isDamaged?: boolean;
}

/** The results of one suite, or of several that were merged. */
export interface Results extends z.output<typeof suite> {
  /** In the order of the plan. A retry follows the first attempt. */
  results: Result[];
}

/** @param head everything that is known before the first run */
export function serializeSuite(head: Omit<SuiteJson, 'schema' | 'runs'>, results: readonly Result[]): string {
  const runs = results.map(({ run: _, timeline: __, ...listed }) => listed);
  return `${JSON.stringify(suiteSchema.parse({ schema: suiteSchemaVersion, ...head, version, runs }), null, 2)}\n`;
}

/** Lists the results without the files of their folders. Planned runs that did not start are `not run`. */
export function listResults({
  schema: _,
  version: __,
  kafkaVersion,
  planned,
  runs,
  ...about
}: SuiteJson): Results {
  const started = new Set(runs.map(({ index }) => index));
  const missing = planned
    .filter(({ index }) => !started.has(index))
    .map((run) => ({
      ...run,
      kafkaVersion,
      attempt: 1,
      outcome: 'not run' as const,
      reason: 'the suite was interrupted before this run',
      isInterrupted: true,
      tookMs: 0,
      folder: '',
    }));
  const results = [...runs, ...missing].sort((a, b) => a.index - b.index || a.attempt - b.attempt);
  return { ...about, results };
}

/** Facts about an experiment that its results do not contain. Reports need them. */
export interface AboutExperiment {
  /** The folder under experiments/; missing for experiments from elsewhere. */
  subject?: string | undefined;
  /** One sentence: what the experiment does, and what it shows. */
  shows: string;
}

/** The `repetition.folder` of merged results and of CI jobs. Only their reader knows where they are. */
export const unknownFolder = 'FOLDER';
