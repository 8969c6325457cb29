import { join } from 'node:path';
import { z } from 'zod';
import { EnvironmentError } from '../../base/errors.ts';
import { maskLines } from '../../base/secrets/mask-text.ts';
import { parseData } from '../../base/text/parse-data.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { listAddedOptions } from '../../session/extension.ts';
import { addProjectFile } from '../../session/project/project-options.ts';
import { defaultPlannedOutageMs, resolveSetup } from '../../session/team-setup.ts';
import { watchCommands } from './definitions.ts';
import { finishInterruptedWatches } from './finish-interrupted.ts';
import { operatorBeginsWithinMs } from './follow-operator.ts';
import { cleanMark } from './marks.ts';
import { announceWatch, planWatch } from './plan.ts';
import { reportProgress } from './report-progress.ts';
import { type Changer, type Ending, watchChange } from './watch-change.ts';

const targetSchema = z.strictObject({
  /** `host:port` of any broker. With a namespace, it can be the name of Strimzi's Kafka, or be omitted. */
  address: z.string().optional(),
  /** The Kubernetes namespace of Strimzi's Kafka resource. */
  namespace: z.string().optional(),
  /** Default: the current context of the kubeconfig. */
  context: z.string().optional(),
  /** Strimzi's KafkaUser to log in as. */
  kafkaUser: z.string().optional(),
  /** Path of a file that `attach` has written, instead of the other fields. */
  cluster: z.string().optional(),
});

/** A cluster in Strimzi's namespace or in a cluster file, as the options of `watch` specify it. */
export type WatchTarget = z.input<typeof targetSchema>;

/** The keys of a project file that describe the clients, the service and the objectives. */
const listProjectOptions = () => [
  ...listAddedOptions('watch'),
  'client',
  'clientConfig',
  'allow',
  'maxOutage',
];

const optionsSchema = z.strictObject({
  /** The path of a project file, with your limits and the section `watch`. Options override it. */
  config: z.string().optional(),
  /**
   * Whether `result` waits for Strimzi's operator even if it has no work yet. It always waits for pending
   * work.
   */
  waitForOperator: z.boolean().optional(),
  /** Path of a `client.properties` file, if clients need certificates or a login. */
  clientConfig: z.string().optional(),
  /** An existing, empty topic to use instead of creating one. It is not deleted afterwards. */
  topic: z.string().optional(),
  /** Records per second, across all partitions. Default: 30. */
  rate: z.int().positive().optional(),
  /** The longest outage that still gets the verdict Go. Default: 10 s. */
  maxOutageMs: z.number().positive().optional(),
  /**
   * Topics, groups and settings that are allowed to change or become idle: names, or patterns such as `ci-*`.
   */
  allow: z.array(z.string()).optional(),
  /** How long `result` waits for a healthy cluster. Default: 5 minutes. */
  recoverWithinMs: z.int().positive().optional(),
  /** A new folder for the results. Default: `results/TIME-watch`. */
  out: z.string().optional(),
});

/** The options of `watchCluster`. */
export type WatchClusterOptions = z.input<typeof optionsSchema> & {
  /** Receives a progress message for each event. */
  onProgress?: (line: string) => void;
};

/** The verdict on a change that `watchCluster` has measured. */
export interface ChangeResult {
  /** The verdict. It is `no change` if no change was observed in the cluster. */
  verdict: NonNullable<Run['decision']>['verdict'];
  /** The reasons for a No-go or an inconclusive verdict. */
  reasons: string[];
  /** What the verdict does not cover, such as topics that the login has no permission to describe. */
  notChecked: NonNullable<Run['decision']>['notChecked'];
  /** All measurements, as in run.json. */
  run: Run;
  /** The path of report.html. */
  report: string;
}

/** The running measurement that `watchCluster` returns. `await using` stops it at the end of the block. */
export interface WatchedChange extends AsyncDisposable {
  /** The topic that kafka-chaos writes to and reads from. */
  topic: string;
  /** Adds a labelled mark to the timeline. */
  mark(text: string): void;
  /** Call this when the change is complete. Waits until the cluster is healthy, and returns the verdict. */
  result(): Promise<ChangeResult>;
}

/**
 * Returns when the measurement has started. Disposing of the watch without calling `result` stops it
 * immediately.
 * @throws UsageError or EnvironmentError if the cluster cannot be watched
 */
export async function watchCluster(
  target: string | WatchTarget,
  { onProgress = () => {}, ...options }: WatchClusterOptions = {},
): Promise<WatchedChange> {
  const { config, allow, clientConfig, maxOutageMs, ...others } = parseData(
    optionsSchema,
    options,
    'watchCluster',
    'option',
  );
  const say = maskLines(onProgress);
  const wanted =
    typeof target === 'string'
      ? { address: target }
      : parseData(targetSchema, target, 'watchCluster', 'option');
  const given = { allow, clientConfig, maxOutage: maxOutageMs };
  const { options: flags, project } = await addProjectFile(
    watchCommands.watch,
    config,
    given,
    listProjectOptions(),
    say,
  );
  const { maxOutage = defaultPlannedOutageMs } = flags;
  const request = {
    ...wanted,
    ...others,
    allowed: flags.allow,
    clientConfig: flags.clientConfig,
    maxOutageMs: maxOutage,
    setup: await resolveSetup(watchCommands.watch.setup, { ...flags, maxOutage }, { project, say }),
  };
  await finishInterruptedWatches(say);
  const plan = await planWatch(request, say);
  for (const line of announceWatch(plan)) say(line);

  const begun = Promise.withResolvers<(text: string) => void>();
  const over = Promise.withResolvers<Ending>();
  const cutShort = new AbortController();
  const changer: Changer = {
    command: null,
    cutShort: cutShort.signal,
    async act({ mark, operator }) {
      begun.resolve(mark);
      const ending = await over.promise;
      await operator?.waitUntilFinished(operatorBeginsWithinMs, cutShort.signal);
      return ending;
    },
  };
  const begin = () => ({ ...reportProgress(say), end() {} });
  const signal = new AbortController().signal;
  const judged = watchChange(plan, request, changer, { say, signal, begin }).then(({ suite, folder }) => {
    const { run, reason } = suite.results[0]!;
    if (run?.decision === undefined)
      throw new EnvironmentError(reason ?? 'the watch stopped before it could start measuring');
    const { verdict, reasons, notChecked } = run.decision;
    return { verdict, reasons, notChecked, run, report: join(folder, 'report.html') };
  });
  judged.catch(begun.reject);
  const mark = await begun.promise;
  return {
    topic: plan.topic.name,
    mark: (text) => mark(cleanMark(text)),
    result() {
      over.resolve({ by: 'itself', exitStatus: null });
      return judged;
    },
    async [Symbol.asyncDispose]() {
      cutShort.abort(new EnvironmentError('your program stopped the watch without waiting for its result'));
      over.resolve({ by: 'signal', exitStatus: null });
      await judged.catch(() => {});
    },
  };
}
