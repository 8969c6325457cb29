/** Runs experiments for other programs, such as a team's own tests and scripts. */

import { join } from 'node:path';
import { z } from 'zod';
import type { Say } from '../../base/say.ts';
import { parseData } from '../../base/text/parse-data.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { getFinalResults } from '../../judge/verdicts/outcomes.ts';
import { explainOutcome } from '../../judge/verdicts/reasons.ts';
import { formatSettings, type Settings } from '../../model/cluster/settings.ts';
import { clusterOptions } from '../../model/cluster/wanted-cluster.ts';
import type { Zones } from '../../model/cluster/zones.ts';
import { formatRisks } from '../../reports/risks.ts';
import { describeEvent } from '../../reports/terminal.ts';
import { type ExperimentInput, parseExperiment } from '../../runner/experiment/experiment.ts';
import { loadExperiment, removeDuplicates } from '../../runner/experiment/load.ts';
import type { RunReporter } from '../../runner/run.ts';
import { type Execution, execute } from '../../session/execute.ts';
import { listOptions } from '../../session/options/option.ts';
import { type RunRequest, runCommand } from '../../session/options/run-command.ts';
import * as shared from '../../session/options/shared-options.ts';
import { planRuns } from '../../session/plan-runs.ts';
import { addProjectFile } from '../../session/project/project-options.ts';
import type { TeamSetup } from '../../session/team-setup.ts';
import { chooseTestCluster } from '../../session/test-cluster.ts';
import { extensions } from '../extensions.ts';
import type { Run } from './run-schema.ts';

const values = z.record(z.string(), z.string()).optional();
const roles = ['broker', 'controller', 'zookeeper', 'cluster', 'topic', 'producer', 'consumer'] as const;

/** The keys of a project file that describe the system and its objectives. */
const projectOptions = [
  ...[shared.bothModes, shared.testCluster, shared.clusterSetup, shared.clients].flatMap(Object.keys),
  'clientConfig',
  ...extensions.flatMap(({ options }) => listOptions(options?.library ?? {})).map(([name]) => name),
  'maxOutage',
];

const optionsSchema = z.strictObject({
  /** The path of a project file, with your setup, your service and your limits. Options override it. */
  config: z.string().optional(),
  ...clusterOptions,
  /** Configuration by role, such as `{ controller: { 'broker.session.timeout.ms': '6000' } }`. */
  settings: z.partialRecord(z.enum(roles), values).default({}),
  /** Client libraries to measure too, as for `--client`: `java,librdkafka`. */
  client: z.string().optional(),
  /** The path of a client.properties or Spring application.yml with their settings. */
  clientConfig: z.string().optional(),
  /** The longest outage that passes, as for `--max-outage`. */
  maxOutageMs: z.number().positive().optional(),
  /** How many times each experiment runs. */
  repeat: z.int().min(1).max(99).default(1),
  /** Whether an inconclusive run is retried once. */
  retry: z.boolean().default(true),
  /** Seed for random choices, such as which follower gets a fault. */
  seed: z.int().nonnegative().default(1),
  /** A new folder for the results. Default: `results/TIME-NAME`. */
  out: z.string().optional(),
});

/** The options of `runExperiments`. */
export type RunOptions = z.input<typeof optionsSchema> & {
  /** Receives a progress message for each step of a run, such as an injected fault. */
  onProgress?: (line: string) => void;
  /** Cancels the runs. Clusters are removed, and the remaining experiments get the outcome `not run`. */
  signal?: AbortSignal;
};

/** The result of one run of `runExperiments`. */
export interface ExperimentResult {
  experiment: string;
  /** `not run` if the cluster did not start, or if the runs were cancelled through `signal`. */
  outcome: Result['outcome'];
  /** Why the run did not pass. Empty if it passed. */
  reason: string;
  /** All measurements, as in run.json. Undefined if the experiment was not run. */
  run: Run | undefined;
  /** The folder with run.json, the history and the logs. */
  folder: string;
}

/**
 * @param experiments experiment names, file paths, or objects returned by `defineExperiment`
 * @returns a result for each run, including failed runs; for a retried run, the result of the last attempt
 * @throws UsageError if an experiment or an option is invalid
 * @throws EnvironmentError if the machine is not ready
 */
export async function runExperiments(
  experiments: readonly (string | ExperimentInput)[],
  { onProgress = () => {}, signal = new AbortController().signal, ...rest }: RunOptions = {},
): Promise<ExperimentResult[]> {
  const options = parseData(optionsSchema, rest, 'runExperiments', 'option');
  const { config, repeat, retry, seed, out, mode, zones, settings, maxOutageMs, ...others } = options;
  const say = onProgress;
  const set = formatSettings(settings as Settings);
  const given = {
    ...others,
    set,
    maxOutage: maxOutageMs,
    mode: rest.mode && [mode],
    zones: formatZones(zones),
  };
  const { options: flags, project } = await addProjectFile(runCommand, config, given, projectOptions, say);
  const load = (each: string | ExperimentInput) =>
    typeof each === 'string' ? loadExperiment(each) : parseExperiment(each, `experiment "${each.name}"`);
  const chosen = removeDuplicates(await Promise.all(experiments.map(load)));
  // Migrations, and experiments of one mode, run in their own mode. The newest Kafka may not have it.
  const otherModes = flags.mode ? [] : chosen.flatMap(({ modes }) => (modes.includes(mode) ? [] : modes));
  const chooseCluster = (setup: TeamSetup) =>
    chooseTestCluster(flags, setup, [mode], {
      say,
      signal,
      otherModes,
      experiments: chosen,
      reportsDifferences: true,
    });
  const request: RunRequest = { ...flags, experiment: [], repeat, retry, seed, out, clusters: 'fresh' };
  const plan = await planRuns(request, { project, say, signal }, { experiments: chosen, chooseCluster });
  const execution: Execution = {
    ...plan,
    // A program gets exactly the runs that it has asked for, and no patch.
    wholePlan: undefined,
    // Its test runner decides what else runs on the machine.
    parallel: 1,
    patchSetup: undefined,
    begin: (run) => tellProgress(run, say),
    onOpen: (_, riskFiles) => plan.assessment && say(formatRisks(plan.assessment, riskFiles).trim()),
  };
  const { suite, folder } = await execute(execution, say, signal);
  return getFinalResults(suite.results).map((result) => ({
    experiment: result.experiment,
    outcome: result.outcome,
    reason: explainOutcome(result),
    run: result.run,
    folder: join(folder, result.folder),
  }));
}

const formatZones = (zones: Zones | undefined): string | undefined =>
  typeof zones === 'object'
    ? Object.entries(zones)
        .map((pair) => pair.join('='))
        .join()
    : zones?.toString();

function tellProgress(run: string, onProgress: Say): RunReporter & { end(): void } {
  const say = (line: string) => onProgress(`${run}: ${line}`);
  return { say, progress: say, happened: (event) => say(describeEvent(event)), show() {}, end() {} };
}
