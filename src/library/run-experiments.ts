/** Runs experiments for other programs, such as a team's own tests and scripts. */

import { join } from 'node:path';
import { z } from 'zod';
import type { Say } from '../base/say.ts';
import { chooseKafkaVersion } from '../cluster/mode.ts';
import { formatSettings, type Settings } from '../cluster/settings.ts';
import { clusterOptions, wantCluster } from '../cluster/wanted-cluster.ts';
import { describeEvent } from '../reports/terminal.ts';
import { readWorkloadFlags } from '../request/workload.ts';
import { getFinalResults } from '../results/outcomes.ts';
import { explainOutcome } from '../results/reasons.ts';
import type { Result } from '../results/results.ts';
import type { Run } from '../results/run-json.ts';
import { type ExperimentInput, parseExperiment } from '../runner/experiment/experiment.ts';
import { loadExperiment, removeDuplicates } from '../runner/experiment/load.ts';
import type { RunReporter } from '../runner/run.ts';
import { plan } from '../runner/suite/plan.ts';
import { openSession } from '../session/session.ts';
import { addSetup } from '../session/test-cluster.ts';
import { readSetup } from '../setup/read-setup.ts';
import { parseData } from '../text/parse-data.ts';

const values = z.record(z.string(), z.string()).optional();
const roles = ['broker', 'controller', 'zookeeper', 'cluster', 'topic', 'producer', 'consumer'] as const;

const optionsSchema = z.strictObject({
  ...clusterOptions,
  /** Configuration by role, such as `{ controller: { 'broker.session.timeout.ms': '6000' } }`. */
  settings: z.partialRecord(z.enum(roles), values).default({}),
  /** Client libraries to measure too, as for `--client`: `java,librdkafka`. */
  client: z.string().optional(),
  /** The path of a client.properties or Spring application.yml with their settings. */
  clientConfig: z.string().optional(),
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
  const { repeat, retry, seed, out, client, clientConfig } = options;
  const load = (each: string | ExperimentInput) =>
    typeof each === 'string' ? loadExperiment(each) : parseExperiment(each, `experiment "${each.name}"`);
  const chosen = removeDuplicates(await Promise.all(experiments.map(load)));
  const cluster = wantCluster([options.mode], options, options.settings as Settings);
  // Migrations, and experiments of one mode, run in their own mode. The newest Kafka may not have it.
  const useOwnModes = rest.mode === undefined;
  if (useOwnModes && cluster.isVersionOpen) {
    const ownModes = chosen.flatMap(({ modes }) => (modes.includes(options.mode) ? [] : modes));
    cluster.kafkaVersion = chooseKafkaVersion(ownModes, cluster.image);
  }
  const set = formatSettings(cluster.settings);
  const withSetup = await addSetup(cluster, readSetup(options, onProgress), { say: onProgress, signal });
  const addClients = await readWorkloadFlags({ client, clientConfig }, onProgress);
  const planned = plan(chosen.map(addClients), withSetup, { repeat, useOwnModes, set, say: onProgress });
  const what = chosen.map(({ name }) => name).join(', ');
  await using session = await openSession({ what, out, seed }, onProgress, signal);
  const begin = (run: string) => tellProgress(run, onProgress);
  const { suite } = await session.run(planned, await session.boot(cluster), { retry, begin });
  return getFinalResults(suite.results).map((result) => ({
    experiment: result.experiment,
    outcome: result.outcome,
    reason: explainOutcome(result),
    run: result.run,
    folder: join(session.folder, result.folder),
  }));
}

function tellProgress(run: string, onProgress: Say): RunReporter & { end(): void } {
  const say = (line: string) => onProgress(`${run}: ${line}`);
  return { say, progress: say, happened: (event) => say(describeEvent(event)), show() {}, end() {} };
}
