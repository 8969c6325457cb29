import type { Gap } from '../../base/gap.ts';
import type { Decision, Run } from '../formats/run-json.ts';
import type { Result } from '../formats/suite-json.ts';

/** Worst first. */
export const outcomeOrder = ['failed', 'inconclusive', 'not run', 'passed'] as const;
export type AnyOutcome = (typeof outcomeOrder)[number];

interface Attempt {
  index: number;
  attempt: number;
  outcome: AnyOutcome;
}

type Variant = Pick<Result, 'mode' | 'kafkaVersion' | 'n' | 'attempt'> & {
  set?: readonly string[] | undefined;
};

/** A whole set of timeouts would bury a line of progress. */
export const shortenSettings = (set: readonly string[] = []): readonly string[] =>
  set.length > 4 ? [`${set.length} settings`] : set;

/** "zk 3.9.2, broker:a=1, run 2, retry": distinguishes the runs of one experiment. */
export function nameVariant({ mode, kafkaVersion, set = [], n, attempt }: Variant): string {
  const repeat = [...(n > 1 ? [`run ${n}`] : []), ...(attempt > 1 ? ['retry'] : [])];
  return [`${mode} ${kafkaVersion}`, ...set, ...repeat].join(', ');
}

/**
 * Whether a result is the attempt of its run that counts: the one that failed, because what failed once can
 * fail again, or else the last one.
 */
export function isFinalAttempt({ index, attempt }: Attempt, all: readonly Attempt[]): boolean {
  const attempts = all.filter((other) => other.index === index);
  const failed = attempts.find(({ outcome }) => outcome === 'failed');
  return failed ? failed.attempt === attempt : attempts.every((other) => other.attempt <= attempt);
}

export function getFinalResults<T extends Attempt>(results: readonly T[]): T[] {
  return results.filter((result) => isFinalAttempt(result, results));
}

/** Passed and failed runs. Only their measurements count. */
export function filterConclusive<T extends { outcome: AnyOutcome }>(results: readonly T[]): T[] {
  return results.filter(({ outcome }) => outcome === 'passed' || outcome === 'failed');
}

/** Counts each outcome that occurs, worst first. */
export function countOutcomes(
  results: readonly { outcome: AnyOutcome }[],
): { outcome: AnyOutcome; times: number }[] {
  return outcomeOrder
    .map((outcome) => ({ outcome, times: results.filter((each) => each.outcome === outcome).length }))
    .filter(({ times }) => times > 0);
}

/** `failed` if any run failed, `passed` if all passed, otherwise `inconclusive`. */
export function getSuiteOutcome(results: readonly Result[]): 'passed' | 'failed' | 'inconclusive' {
  const outcomes = getFinalResults(results).map(({ outcome }) => outcome);
  if (outcomes.includes('failed')) return 'failed';
  return outcomes.length > 0 && outcomes.every((outcome) => outcome === 'passed') ? 'passed' : 'inconclusive';
}

/** "74 passed, 2 inconclusive, 1 failed". */
export function formatOutcomeCounts(results: readonly Result[]): string {
  const counts = countOutcomes(getFinalResults(results)).toReversed();
  return counts.map(({ outcome, times }) => `${times} ${outcome}`).join(', ') || 'no runs';
}

/** Sorts by outcome, worst first, and then by the longest write outage. */
export function sortWorstFirst(results: readonly Result[]): Result[] {
  const getOutageMs = ({ run }: Result) => run?.produce.longestMs ?? -1;
  return results.toSorted(
    (a, b) =>
      outcomeOrder.indexOf(a.outcome) - outcomeOrder.indexOf(b.outcome) || getOutageMs(b) - getOutageMs(a),
  );
}

type WithProcessors = { harness: Pick<Run['harness'], 'processors'> };

/**
 * The share of processor time that was used or stolen. A calm start must not hide a minute in which brokers
 * starved, so that minute counts if it was busier than the whole run.
 */
export function getProcessorUse({ harness }: WithProcessors): number {
  const { busy, stolen, busiestMinute = 0 } = harness.processors;
  return Math.max((busy ?? 0) + (stolen ?? 0), busiestMinute);
}

/** Whether the test machine had no processor time left. */
export const isOverloaded = (run: WithProcessors): boolean => getProcessorUse(run) >= 0.97;

/**
 * The warm-up doubles the interval of the probe while writes are slow. A cold cluster often needs that once.
 */
const muchSlowerFrom = 4;

/** Whether the probe had to send so rarely that it missed outages which other runs show. */
export const isProbeSlowed = ({ workload }: Pick<Run, 'workload'>): boolean =>
  workload.intervalMs >= muchSlowerFrom * (workload.plannedIntervalMs ?? Infinity);

/** Whether the durations of a run say more about the test machine than about Kafka. */
export const isTooSlowForBaseline = (run: Pick<Run, 'harness' | 'workload'>): boolean =>
  isOverloaded(run) || isProbeSlowed(run);

export const isSingleExperiment = ({ results }: { results: readonly { experiment: string }[] }): boolean =>
  new Set(results.map(({ experiment }) => experiment)).size === 1;

/** "not checked: your topics, ACLs"; nothing if all was checked. */
export const describeGaps = (gaps: readonly Gap[]): string[] =>
  gaps.length === 0 ? [] : [`not checked: ${gaps.map(({ subject }) => subject).join(', ')}`];

/**
 * The phrases of a headline: the reasons against a go, or else what a go rests on and what it leaves open.
 */
export const listGrounds = ({ verdict, reasons, proved, notes, notChecked }: Decision): string[] =>
  verdict === 'go' ? [...proved, ...notes, ...describeGaps(notChecked)] : reasons;

/** Whether expectations judged the run, and not the checklist of a job. It also works in a browser. */
export const isExperiment = ({ decision }: Pick<Run, 'decision'>): boolean =>
  decision === undefined || decision.job === 'run';
