/** `watch` for programs: measures what clients feel while the program changes a cluster. */
import { join } from 'node:path';
import { z } from 'zod';
import { EnvironmentError } from '../base/errors.ts';
import type { Run } from '../results/run-json.ts';
import { parseData } from '../text/parse-data.ts';
import { finishInterruptedWatches } from '../watch/finish-interrupted.ts';
import { cleanMark } from '../watch/marks.ts';
import { narrate } from '../watch/narrate.ts';
import { announceWatch, planWatch, usualMaxOutageMs } from '../watch/plan.ts';
import { type Changer, type Ending, watchChange } from '../watch/watch-change.ts';

const optionsSchema = z.strictObject({
  /** The path of a `client.properties`, if clients need certificates or a login. */
  clientConfig: z.string().optional(),
  /** An empty topic that exists, instead of a new one. It stays. */
  topic: z.string().optional(),
  /** Records a second, over all partitions. Usually 30. */
  rate: z.int().positive().optional(),
  /** The longest outage that is a go. Default: 10 s. */
  maxOutageMs: z.number().positive().default(usualMaxOutageMs),
  /** Topics, groups and settings that may change or stop: names, or patterns such as `ci-*`. */
  allow: z.array(z.string()).optional(),
  /** How long `result` waits for a healthy cluster. Default: 5 minutes. */
  recoverWithinMs: z.int().positive().optional(),
  /** A new folder for the results. Default: `results/TIME-watch`. */
  out: z.string().optional(),
});

export type WatchClusterOptions = z.input<typeof optionsSchema> & {
  /** Gets a line for each thing that happens. */
  onProgress?: (line: string) => void;
};

export interface ChangeResult {
  /** `no change` if Kafka showed nothing of a change. */
  verdict: NonNullable<Run['decision']>['verdict'];
  /** Why it is a no-go, or inconclusive. */
  reasons: string[];
  /** What the verdict does not cover, such as topics that the login may not describe. */
  notChecked: NonNullable<Run['decision']>['notChecked'];
  /** All numbers, as in run.json. */
  run: Run;
  /** The path of report.html. */
  report: string;
}

export interface WatchedChange extends AsyncDisposable {
  /** The topic that is written and read. */
  topic: string;
  /** Adds a line to the time line. */
  mark(text: string): void;
  /** Says that the change is over. Waits until the cluster is healthy, and judges the change. */
  result(): Promise<ChangeResult>;
}

/**
 * Returns when all is measured. Disposing it without `result` ends it at once.
 * @throws UsageError or EnvironmentError in one sentence if the cluster cannot be watched
 */
export async function watchCluster(
  address: string,
  { onProgress: say = () => {}, ...options }: WatchClusterOptions = {},
): Promise<WatchedChange> {
  const { allow: allowed, ...others } = parseData(optionsSchema, options, 'watchCluster', 'option');
  const request = { address, allowed, ...others };
  await finishInterruptedWatches(say);
  const plan = await planWatch(request, say);
  for (const line of announceWatch(plan)) say(line);

  const begun = Promise.withResolvers<(text: string) => void>();
  const over = Promise.withResolvers<Ending>();
  const cutShort = new AbortController();
  const changer: Changer = {
    command: null,
    cutShort: cutShort.signal,
    act({ mark }) {
      begun.resolve(mark);
      return over.promise;
    },
  };
  const begin = () => ({ ...narrate(plan.experiment.workload.intervalMs!, say), end() {} });
  const signal = new AbortController().signal;
  const judged = watchChange(plan, request, changer, { say, signal, begin }).then(({ suite, folder }) => {
    const { run, reason } = suite.results[0]!;
    if (run?.decision === undefined) throw new EnvironmentError(reason ?? 'the watch ended before it began');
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
      cutShort.abort(new EnvironmentError('the program ended the watch without waiting for its result'));
      over.resolve({ by: 'signal', exitStatus: null });
      await judged.catch(() => {});
    },
  };
}
