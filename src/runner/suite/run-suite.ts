/**
 * Executes the runs of a plan, and stores the results after each. The suite goes on after runs that failed or
 * could not start.
 */

import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { explainError } from '../../base/defect.ts';
import { causes, isDiskFull, StartError, UsageError } from '../../base/errors.ts';
import { maskLines, maskText } from '../../base/secrets/mask-text.ts';
import { removeFiles, writeWholeFile } from '../../base/write-files.ts';
import { runFolder } from '../../judge/formats/run-folder.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { type Result, type Results, serializeSuite } from '../../judge/formats/suite-json.ts';
import { shortenSettings } from '../../judge/verdicts/outcomes.ts';
import type { Driver } from '../../model/cluster/driver.ts';
import { toStoredMode } from '../../model/cluster/mode.ts';
import { listDeclarations } from '../participants/index.ts';
import { type RunPlan, type RunReporter, runExperiment } from '../run.ts';
import { divideQueue } from './divide-queue.ts';
import type { Planned } from './plan.ts';

export interface Suite extends Pick<RunPlan, 'keep' | 'change'> {
  driver: Driver;
  planned: readonly Planned[];
  /** The facts about the suite for suite.json. */
  about: Omit<Results, 'results'>;
  /** The folder for the results. */
  folder: string;
  /** Whether an inconclusive run is retried once. A run that was wrongly requested is not. */
  retry: boolean;
  /** Whether the caller prints a summary with the reason of each run that could not start. */
  hasSummary?: boolean | undefined;
  /** Results of the same plan from an interrupted suite. These runs are not executed again. */
  completed?: readonly Result[] | undefined;
  /** @returns why a run should be skipped, considering the results so far; undefined if it should not */
  findSkipReason?: (planned: Planned, results: readonly Result[]) => string | undefined;
  /** A run waits while this is false. If it stays false, the run is left out and has no result. */
  isNeeded?: (planned: Planned, results: readonly Result[]) => boolean;
  /** @returns a further run that has to follow this one at once */
  findRepetition?: (planned: Planned, newest: Result, results: readonly Result[]) => Planned | undefined;
  /** Is called `about.parallel` times. Without it, this process executes the runs, with `driver`. */
  openExecutor?: (() => Executor) | undefined;
  /** Such runs come last. This process executes them, one at a time. */
  isAlone?: ((planned: Planned) => boolean) | undefined;
  /** Whether runs that leave no traces use the same clusters. */
  isShared?: boolean | undefined;
}

/** Executes one run at a time in another process, like `runExperiment`. */
export interface Executor extends AsyncDisposable {
  run(plan: RunPlan, reporter: RunReporter, signal: AbortSignal): Promise<Run>;
}

/** Follows the progress of a suite. */
export interface SuiteReporter {
  /** @returns the reporter of the run that begins */
  begin(run: string, planned: Planned): RunReporter & { end(): void };
  /** The results were stored, with a new one among them. */
  stored(newest: Result, results: readonly Result[]): void;
  revised?(result: Result, results: readonly Result[]): void;
}

const maxAttempts = 2;

export const interruptionReason = 'kafka-chaos was interrupted during this run';
export const fullDiskReason = 'the disk that holds the results is full';

/**
 * @returns a result for every planned run that was needed, in the order of the plan
 * @throws UsageError if no run could start because what was requested is invalid
 */
export async function runSuite(
  suite: Suite,
  reporter: SuiteReporter,
  signal: AbortSignal,
): Promise<Result[]> {
  const { planned, about, folder, driver, retry, completed = [] } = suite;
  const { kafkaVersion } = driver;
  const results = completed.filter(({ outcome }) => outcome !== 'not run');
  const queue = planned.filter((each) => !isComplete(each, results, retry));
  /** Runs that are not needed, unless a later result changes that. */
  const postponed: Planned[] = [];
  /** Why no further run can start; undefined while runs can. */
  let stopReason: string | undefined;
  let usageError: UsageError | undefined;
  /** Runs that a retry cannot help. */
  const invalid = new Set<Planned>();
  const failedStarts = trackFailedStarts();

  const describe = (each: Planned, attempt: number) => ({
    ...toStoredPlan(each, kafkaVersion),
    ...(each.command !== undefined && { command: each.command }),
    ...(each.isRepetition && { isRepetition: true }),
    kafkaVersion,
    attempt,
    folder: runFolder(toStoredPlan(each, kafkaVersion), kafkaVersion, attempt),
  });
  const notRun = (each: Planned, reason: string): Result => ({
    ...describe(each, 1),
    outcome: 'not run',
    reason,
    tookMs: 0,
  });

  const attemptOne = async (each: Planned, attempt: number, executor?: Executor): Promise<Result> => {
    const description = describe(each, attempt);
    const { experiment, mode, set = [] } = description;
    const at = set.length > 0 ? ` with ${shortenSettings(set).join(' ')}` : '';
    const nth = about.parallel > 1 && each.n > 1 ? `, run ${each.n}` : '';
    const shown = reporter.begin(`${experiment} ${mode} ${kafkaVersion}${at}${nth}`, each);
    const display = { ...shown, say: maskLines(shown.say), progress: maskLines(shown.progress) };
    if (attempt > 1) display.say('the run was inconclusive, so it is repeated');
    else if (each.isRepetition) display.say('repeating the run, to confirm its result');
    const ownFolder = join(folder, description.folder);
    const began = performance.now();
    const getTookMs = () => Math.round(performance.now() - began);
    try {
      const plan = prepareRun(each, suite, ownFolder);
      let revision: Run | undefined;
      const revised = (run: Run): void => {
        revision = run;
        revise(each, attempt, run);
      };
      const first = await (executor?.run(plan, { ...display, revised }, signal) ??
        runExperiment(driver, plan, { ...display, revised }, signal));
      const run = revision ?? first;
      failedStarts.add(each, true);
      return { ...description, outcome: run.outcome, tookMs: getTookMs(), run };
    } catch (error) {
      const [cause, ...further] = causes(error);
      // The usage error of a single run is thrown below.
      const isPrintedLater =
        cause instanceof UsageError ? planned.length === 1 : cause instanceof StartError && suite.hasSummary;
      if (!isPrintedLater || further.length > 0 || signal.aborted)
        reportFailure(error, ownFolder, display, signal);
      if (cause instanceof StartError) {
        invalid.add(each);
        failedStarts.add(each, false);
      }
      if (cause instanceof UsageError) {
        usageError ??= cause;
        invalid.add(each);
      }
      if (isDiskFull(cause)) stopReason = `${fullDiskReason} (${description.folder})`;
      const reason = signal.aborted ? interruptionReason : maskText(cause.message);
      return { ...description, outcome: 'not run', reason, tookMs: getTookMs() };
    } finally {
      display.end();
    }
  };

  const publish = (announce: () => void): void => {
    try {
      storeResults(suite, results);
      announce();
    } catch (error) {
      stopReason ??= `the results could not be written: ${(error as Error).message}`;
    }
  };
  const store = (newest: Result): void => {
    results.push(newest);
    results.sort(byPlan);
    queue.unshift(...postponed.splice(0));
    publish(() => reporter.stored(newest, results));
  };
  const revise = (each: Planned, attempt: number, run: Run): void => {
    const index = results.findIndex((result) => result.index === each.index && result.attempt === attempt);
    if (index < 0) return;
    const result = { ...results[index]!, outcome: run.outcome, run };
    results[index] = result;
    publish(() => reporter.revised?.(result, results));
    // A retry could hide what the service did after the run, so only a disturbed run gets one.
    const isDisturbed = run.harness.troubles.some(({ task }) => task === 'environment');
    if (isDisturbed && !isComplete(each, results, retry) && !queue.includes(each)) queue.push(each);
  };

  const executeQueue = async (takeNext: () => Planned | undefined, executor?: Executor): Promise<void> => {
    for (let next = takeNext(); next !== undefined; next = takeNext()) {
      if (signal.aborted) stopReason ??= 'kafka-chaos was interrupted before this run began';
      const reason = failedStarts.findSkipReason(next) ?? suite.findSkipReason?.(next, results);
      if (reason !== undefined && stopReason === undefined) {
        store(notRun(next, reason));
        continue;
      }
      const before = results.filter(({ index }) => index === next.index).map(({ attempt }) => attempt);
      if (before.length === 0 && suite.isNeeded?.(next, results) === false) {
        postponed.push(next);
        continue;
      }
      for (let attempt = Math.max(0, ...before) + 1; stopReason === undefined; attempt++) {
        const result = await attemptOne(next, attempt, executor);
        store(result);
        const isPlannedAgain = queue.some((each) => areRepeats(each, next));
        const repetition = isPlannedAgain ? undefined : suite.findRepetition?.(next, result, results);
        if (repetition !== undefined) queue.unshift(repetition);
        const isLast = attempt >= maxAttempts || invalid.has(next) || signal.aborted;
        if (!retry || isConclusive(result) || isLast) break;
      }
    }
  };
  const openLane = divideQueue(queue, suite);
  await Promise.all(
    Array.from({ length: suite.openExecutor ? about.parallel : 0 }, async () => {
      await using executor = suite.openExecutor!();
      await executeQueue(openLane(), executor);
    }),
  );
  await executeQueue(() => queue.shift());
  // The service in such a cluster can still revise a result.
  await driver.removeIdle?.();
  const hasRun = results.some(({ run }) => run !== undefined);
  if (usageError !== undefined && !hasRun && stopReason === undefined) {
    // A refused request has no results, and the corrected one needs an empty folder.
    removeFiles(results.map((each) => join(folder, each.folder)));
    throw usageError;
  }

  const reached = new Set([...results, ...postponed].map(({ index }) => index));
  for (const each of planned.filter(({ index }) => !reached.has(index))) {
    results.push(notRun(each, stopReason ?? 'the suite stopped before this run'));
  }
  return results.sort(byPlan);
}

function prepareRun(
  planned: Planned,
  { planned: all, about: { seed }, change, ...suite }: Suite,
  folder: string,
): RunPlan {
  // An interrupted run may have left files.
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  // An earlier cluster would disturb the next run.
  const keep = suite.keep && planned === all.at(-1);
  return { ...planned, seed, keep, folder, change };
}

function reportFailure(error: unknown, folder: string, { say }: RunReporter, signal: AbortSignal): void {
  const [cause, ...further] = causes(error);
  if (isDiskFull(cause)) {
    // An incomplete history cannot be measured, and the reports of the other runs need the space.
    for (const name of ['history.ndjson', 'history.ndjson.gz']) rmSync(join(folder, name), { force: true });
  }
  say(`the run ended without a result: ${signal.aborted ? 'interrupted' : explainError(cause)}`);
  for (const { message } of further) say(message);
}

/** Writes suite.json. If the disk is full, the old file remains. */
export function storeResults({ folder, about, driver, planned }: Suite, results: readonly Result[]): void {
  const path = join(folder, 'suite.json');
  const { kafkaVersion } = driver;
  const head = { ...about, kafkaVersion, planned: planned.map((each) => toStoredPlan(each, kafkaVersion)) };
  writeWholeFile(path, serializeSuite(head, results));
}

function toStoredPlan({ index, experiment, mode, n, set }: Planned, kafkaVersion: string) {
  return {
    index,
    mode: toStoredMode(mode, kafkaVersion),
    n,
    ...(set && { set }),
    experiment: experiment.name,
  };
}

function isConclusive({ outcome }: Result): boolean {
  return outcome === 'passed' || outcome === 'failed';
}

/** Whether a run needs no further attempt. */
function isComplete({ index }: Planned, results: readonly Result[], retry: boolean): boolean {
  const attempts = results.filter((result) => result.index === index);
  return attempts.some((result) => isConclusive(result) || result.attempt >= (retry ? maxAttempts : 1));
}

const areRepeats = (a: Planned, b: Planned): boolean =>
  a.experiment.name === b.experiment.name && a.mode === b.mode;

const byPlan = (a: Result, b: Result) => a.index - b.index || a.attempt - b.attempt;

export interface FailedStarts {
  add(planned: Planned, hasStarted: boolean): void;
  findSkipReason(planned: Planned): string | undefined;
}

/** One failure can be bad luck, such as a slow registry. */
const mostFailures = 2;

/** Spares a team the wait for a whole night in which its service never starts. */
function trackFailedStarts(): FailedStarts {
  const starts: { key: string | undefined; hasStarted: boolean }[] = [];
  return {
    add: (planned, hasStarted) => void starts.push({ key: identifyStart(planned), hasStarted }),
    findSkipReason(planned) {
      const key = identifyStart(planned);
      const same = key === undefined ? [] : starts.filter((each) => each.key === key);
      const isHopeless = same.length >= mostFailures && same.every(({ hasStarted }) => !hasStarted);
      return isHopeless ? `${same.length} earlier runs with the same service could not start` : undefined;
    },
  };
}

/** A service may fail only with a login, with certain settings, or with a second instance. */
function identifyStart({ experiment, mode, set, settings }: Planned): string | undefined {
  const [startKey] = listDeclarations(experiment).flatMap((each) => each.startKey ?? []);
  const others = listDeclarations(experiment).flatMap((each) =>
    each.leaves === 'anything' ? each.describe() : [],
  );
  return startKey && JSON.stringify([startKey, mode, set, settings.cluster, others]);
}
