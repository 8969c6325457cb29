/**
 * Recommends a point of a sweep: of the points within the limits, the one with the shortest outage. If the
 * runs cannot distinguish its outage from that of other points, Kafka's default or the steadiest of them is
 * better. If the sweep paused brokers, pauses.ts chooses.
 */

import type { Run } from '../../formats/run-json.ts';
import type { Results, Sweep } from '../../formats/suite-json.ts';
import { getIdentity } from '../../numbers/identity.ts';
import { minRuns } from '../run-counts.ts';
import {
  computeDifference,
  type Interval,
  longestMedian,
  type Samples,
  sumOfMeans,
} from '../statistics/bootstrap.ts';
import { chooseByPause, findPause, listPauseRanges, listPauses, type PauseRange } from './pauses.ts';
import {
  type CompletePoint,
  getLength,
  isComplete,
  isOverlapping,
  readPoints,
  type SweepPoint,
} from './points.ts';

export interface Limits {
  /** Of every run. */
  maxOutageMs?: number | undefined;
  /**
   * In one round of the experiments without a fault. Default: as many as Kafka's default has, or else as few
   * as possible.
   */
  maxFalseFailovers?: number | undefined;
  /** Of the team's brokers. Only for points that {@link hasPauses}. */
  longestPauseMs?: number | undefined;
}

export interface Difference extends Interval {
  /** False with too few runs, or if the interval includes 0. */
  isConclusive: boolean;
}

export interface Recommended {
  kind: 'recommended';
  point: CompletePoint;
  /** Of the points within the limits, the one with the shortest outage. */
  shortest: CompletePoint;
  /** Why `point` was chosen. If it is not the shortest, their outages cannot be distinguished. */
  reason: 'shortest' | 'default' | 'steadier' | 'longer timeout';
  maxFalseFailovers: number;
  /** The number of points within the limits. */
  candidates: number;
  /** Undefined if `point` is the default, or if the default is unknown or was not measured. */
  comparedWithDefault?: { point: CompletePoint; outageMs: Difference; falseFailovers: Difference };
}

export interface RecommendedByPause {
  kind: 'recommended';
  reason: 'pauses';
  point: CompletePoint;
  /** The points within the limits, the shortest outage first. */
  candidates: CompletePoint[];
  /** Kafka's default, if it was measured. */
  standard: CompletePoint | undefined;
  ranges: PauseRange[];
}

export interface LimitsNotMet {
  kind: 'limits not met';
  /** The best points that meet one of the limits; if there are none, the fastest and the steadiest point. */
  closest: CompletePoint[];
}

export type Recommendation =
  | Recommended
  | RecommendedByPause
  | LimitsNotMet
  /** The sweep compares faults, such as the delay of a disk. */
  | { kind: 'no settings' }
  /** The sweep has no experiment for the other measurement. */
  | { kind: 'one side only'; measured: 'speed' | 'steadiness' }
  /** No point has conclusive runs of all experiments. */
  | { kind: 'nothing measured' };

export type Tradeoff = ReturnType<typeof analyzeTradeoff>;

/**
 * The sweep of some results, if its points are comparable: same mode, version, workload and nodes.
 * @returns undefined if they differ, as in merged results, or if the results are not from a sweep
 */
export function comparableSweep({ sweep, results }: Results): Sweep | undefined {
  const versions = new Set(results.map(({ mode, kafkaVersion }) => `${mode} ${kafkaVersion}`));
  const areComparable =
    versions.size <= 1 && haveAllSame(results, describeSetup) && haveSamePatience(results);
  return areComparable ? sweep : undefined;
}

/** Whether the probe of all runs of each experiment gave up an attempt after the same time. */
export const haveSamePatience = (results: Results['results']): boolean =>
  haveAllSame(results, ({ workload }) => workload.probeTimeoutMs);

/** Whether all runs of each experiment have the same value. */
function haveAllSame(results: Results['results'], read: (run: Run) => string | number): boolean {
  return [...Map.groupBy(results, ({ experiment }) => experiment).values()].every(
    (same) => new Set(same.flatMap(({ run }) => (run === undefined ? [] : read(run)))).size <= 1,
  );
}

function describeSetup(run: Run): string {
  const { partitions, acks } = run.workload;
  return JSON.stringify([partitions, acks, run.cluster.nodes.map(({ name }) => name), getIdentity(run)]);
}

export function analyzeTradeoff(results: Results, sweep: Sweep, limits: Limits = {}) {
  const points = readPoints(results, sweep);
  const complete = points.filter(isComplete);
  const front = paretoFront(complete);
  const recommendation = recommend(complete, sweep, limits);
  const standard = complete.find(({ isDefault }) => isDefault);
  if ('shortest' in recommendation && standard !== undefined && standard !== recommendation.point)
    recommendation.comparedWithDefault = compareWith(standard, recommendation.point, results.seed);
  return { sweep, limits, points, front, recommendation };
}

/** Whether the points say what each pause has cost. */
export const hasPauses = (points: readonly CompletePoint[]): boolean =>
  points.length > 0 && points.every((point) => listPauses(point).length > 0);

/** Whether `one` is better in one measurement and not worse in the other. */
export function dominates(one: CompletePoint, other: CompletePoint): boolean {
  const [outage, otherOutage] = [getLength(one.outage), getLength(other.outage)];
  const [failovers, otherFailovers] = [one.falseFailovers.value, other.falseFailovers.value];
  return (
    outage <= otherOutage &&
    failovers <= otherFailovers &&
    (outage < otherOutage || failovers < otherFailovers)
  );
}

/** The points that no other point dominates, the shortest outage first. */
export function paretoFront(points: readonly CompletePoint[]): CompletePoint[] {
  return points.filter((point) => !points.some((other) => dominates(other, point))).toSorted(byOutage);
}

/** Whether a sweep has settings and both kinds of experiments. Otherwise, its numbers are its answer. */
export const canRecommend = (sweep: Sweep): boolean => recommend([], sweep, {}).kind === 'nothing measured';

export function recommend(points: readonly CompletePoint[], sweep: Sweep, limits: Limits): Recommendation {
  if (sweep.axes.every(({ setting }) => setting.startsWith('fault:'))) return { kind: 'no settings' };
  if (sweep.steadiness.length === 0) return { kind: 'one side only', measured: 'speed' };
  if (sweep.speed.length === 0) return { kind: 'one side only', measured: 'steadiness' };
  if (points.length === 0) return { kind: 'nothing measured' };
  const { maxOutageMs = Infinity, longestPauseMs } = limits;
  const isByPause = hasPauses(points);
  const isFast = (point: CompletePoint) => getLongestOutageMs(point, longestPauseMs) <= maxOutageMs;
  const standard = points.find(({ isDefault }) => isDefault);
  const {
    maxFalseFailovers = isByPause ? Infinity : chooseMaxFailovers(points, points.filter(isFast), standard),
  } = limits;
  const [fastestFirst, steadiestFirst] = [points.toSorted(byOutage), points.toSorted(byFailovers)];
  const isSteady = ({ falseFailovers }: CompletePoint) => falseFailovers.value <= maxFalseFailovers;
  const candidates = fastestFirst.filter((point) => isSteady(point) && isFast(point));
  const [shortest] = candidates;
  if (shortest === undefined) {
    const meetOne =
      limits.maxFalseFailovers === undefined
        ? [fastestFirst[0]!]
        : [fastestFirst.find(isSteady), steadiestFirst.find(isFast)].filter((point) => point !== undefined);
    const closest = meetOne.length > 0 ? meetOne : [fastestFirst[0]!, steadiestFirst[0]!];
    return { kind: 'limits not met', closest: [...new Set(closest)] };
  }
  if (isByPause) {
    const point = chooseByPause(candidates, longestPauseMs ?? Infinity);
    const ranges = listPauseRanges(candidates);
    return { kind: 'recommended', reason: 'pauses', point, candidates, standard, ranges };
  }
  const choice = choosePoint(shortest, candidates);
  return { kind: 'recommended', ...choice, shortest, maxFalseFailovers, candidates: candidates.length };
}

/** Of all runs with a fault, and with a pause that is as long as those of the team. */
export function getLongestOutageMs(point: CompletePoint, longestPauseMs: number | undefined): number {
  const inPause = longestPauseMs === undefined ? 0 : findPause(point, longestPauseMs).outage.to.ms;
  return Math.max(getLength(point.outage), inPause, ...point.speed.flatMap(({ outagesMs }) => outagesMs));
}

/**
 * A failover is no damage, but an outage is: so the fewest failovers are no aim if Kafka's default has more.
 */
function chooseMaxFailovers(
  points: readonly CompletePoint[],
  fast: readonly CompletePoint[],
  standard: CompletePoint | undefined,
): number {
  const countsOf = (some: readonly CompletePoint[]) => some.map(({ falseFailovers }) => falseFailovers.value);
  const fewest = Math.min(...countsOf(fast.length > 0 ? fast : points));
  return Math.max(fewest, standard?.falseFailovers.value ?? 0);
}

/**
 * Of the points whose outages overlap with the shortest: the default, else the steadiest, else the longest
 * timeout.
 */
function choosePoint(
  shortest: CompletePoint,
  candidates: readonly CompletePoint[],
): Pick<Recommended, 'point' | 'reason'> {
  const similar = candidates.filter(({ outage }) => isOverlapping(outage, shortest.outage));
  const point =
    similar.find(({ isDefault }) => isDefault) ??
    similar.toSorted((a, b) => byFailovers(a, b) || compareSettings(b, a))[0];
  if (point === undefined || point === shortest) return { point: shortest, reason: 'shortest' };
  if (point.isDefault) return { point, reason: 'default' };
  const isSteadier = point.falseFailovers.value < shortest.falseFailovers.value;
  return { point, reason: isSteadier ? 'steadier' : 'longer timeout' };
}

function byOutage(a: CompletePoint, b: CompletePoint): number {
  const [length, other] = [getLength(a.outage), getLength(b.outage)];
  return length === other ? byFailovers(a, b) : length - other;
}

function byFailovers(a: CompletePoint, b: CompletePoint): number {
  return a.falseFailovers.value - b.falseFailovers.value;
}

/** Compares the values of the first setting that differs. */
function compareSettings(a: SweepPoint, b: SweepPoint): number {
  const differing = a.settings.findIndex(({ value }, i) => value !== b.settings[i]?.value);
  return differing === -1 ? 0 : Number(a.settings[differing]!.value) - Number(b.settings[differing]!.value);
}

function compareWith(
  standard: CompletePoint,
  point: CompletePoint,
  seed: number,
): NonNullable<Recommended['comparedWithDefault']> {
  const compare = (samplesOf: (point: SweepPoint) => Samples, statistic: typeof sumOfMeans): Difference => {
    const [one, other] = [samplesOf(point), samplesOf(standard)];
    const interval = computeDifference(one, other, statistic, seed);
    const hasEnoughRuns = [...one, ...other].every((runs) => runs.length >= minRuns);
    return { ...interval, isConclusive: hasEnoughRuns && (interval.from > 0 || interval.to < 0) };
  };
  const outageMs = compare(({ speed }) => speed.map(({ outagesMs }) => outagesMs), longestMedian);
  const hasEnded = [point, standard].every(({ outage }) => getLength(outage) < Infinity);
  return {
    point: standard,
    outageMs: { ...outageMs, isConclusive: outageMs.isConclusive && hasEnded },
    falseFailovers: compare(
      ({ steadiness }) => steadiness.map(({ falseFailovers }) => falseFailovers),
      sumOfMeans,
    ),
  };
}
