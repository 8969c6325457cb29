/**
 * The points of a sweep and their two measurements: how long an outage lasts after a fault (speed), and how
 * often the cluster fails over without a fault (steadiness).
 */

import { sum } from 'd3-array';
import type { MeasuredTime } from '../../../model/history/measures/outages.ts';
import type { Run } from '../../formats/run-json.ts';
import { type Result, type Sweep, usualMeasures } from '../../formats/suite-json.ts';
import {
  getUpperBound,
  getValue,
  isNeverWhenNull,
  isOutageOngoing,
  type Measure,
} from '../../numbers/measures.ts';
import { computeMedianInterval } from '../../numbers/median.ts';
import { computeSpread, type Spread } from '../../numbers/repeats.ts';
import { filterConclusive, getFinalResults } from '../../verdicts/outcomes.ts';
import { explainOutcome } from '../../verdicts/reasons.ts';
import { countRuns } from '../run-counts.ts';
import { computeInterval, type Interval, mean, sumOfMeans } from '../statistics/bootstrap.ts';
import { formatValue, isSameSet, readSettings } from './setting-values.ts';
import { measureLengths, readSilences, summarizeSilences } from './silences.ts';

const median = (values: readonly number[]) => computeMedianInterval(values).median;

/** Other measures of experiments without a fault, and how the runs are combined. */
export const steadinessMeasures = [
  { label: 'ISR shrinks', measure: 'replication.isrShrinks', combine: mean },
  { label: 'failed writes', measure: 'produce.fail', combine: mean },
  { label: 'writes with unknown outcome', measure: 'produce.unknown', combine: mean },
  { label: 'writes unavailable', measure: 'produce.longestMs', combine: median },
  { label: 'p99', measure: 'latencyMs.during.p99', combine: median },
] as const;

export type SweepPoint = ReturnType<typeof readPoint>;

/** A point with both measurements. */
export type CompletePoint = SweepPoint & {
  outage: NonNullable<SweepPoint['outage']>;
  falseFailovers: Interval;
};

export function isComplete(point: SweepPoint): point is CompletePoint {
  return point.outage !== null && point.falseFailovers !== null;
}

/**
 * All points of a sweep, in the order of the values on its axes. Without a seed, the false failovers have no
 * interval, whose bootstrap takes most of the time.
 */
export function readPoints(
  { results, seed }: { results: readonly Result[]; seed?: number },
  sweep: Sweep,
): SweepPoint[] {
  const final = getFinalResults(results);
  const groups = Map.groupBy(final, ({ set = [] }) => set.toSorted().join(' '));
  const lengthsMs = measureLengths(filterConclusive(final).flatMap(({ run }) => run ?? []));
  return [...groups.values()]
    .map((ofPoint) => readPoint(ofPoint, sweep, { seed, lengthsMs }))
    .sort((a, b) => compareByAxes(sweep, a, b));
}

function readPoint(
  results: readonly Result[],
  sweep: Sweep,
  { seed, lengthsMs }: { seed: number | undefined; lengthsMs: ReadonlyMap<string, number> },
) {
  const { set = [] } = results[0]!;
  const conclusive = filterConclusive(results);
  const runsOf = (name: string) =>
    conclusive.flatMap(({ experiment, run }) => (experiment === name && run !== undefined ? run : []));
  const settings = readSettings(
    set,
    sweep,
    results.flatMap(({ run }) => run ?? []),
  );
  const speed = sweep.speed.map((name) => measureSpeed(name, runsOf(name), sweep.measure));
  const steadiness = sweep.steadiness.map((name) => measureSteadiness(name, runsOf(name), sweep.alarms));
  const unused = results.filter((result) => !conclusive.includes(result));
  return {
    set,
    settings,
    /** The values, such as "9000 / 2000". */
    name: settings.map(formatValue).join(' / '),
    /** Whether these are Kafka's defaults. */
    isDefault: sweep.defaults !== undefined && isSameSet(set, sweep.defaults),
    runs: countRuns(results),
    /** Why runs were inconclusive or not run, without repetitions. */
    reasons: [...new Set(unused.map((result) => explainOutcome(result) || 'unknown reason'))],
    speed,
    steadiness,
    outage: longestOutage(speed),
    /** Empty if the sweep has measures of its own. */
    silences: hasUsualMeasures(sweep) ? summarizeSilences(sweep.steadiness.flatMap(runsOf), lengthsMs) : [],
    /** In one round, which is one run of each experiment without a fault. */
    falseFailovers: failoversPerRound(
      steadiness.map((each) => each.falseFailovers),
      seed,
    ),
  };
}

const hasUsualMeasures = ({ measure, alarms }: Sweep): boolean =>
  measure === usualMeasures.outage && isSameSet(alarms, usualMeasures.alarms);

/** The outages of an experiment with a fault; `outage` is null if no run measured any. */
function measureSpeed(experiment: string, runs: readonly Run[], measure: Measure) {
  const outages = runs.flatMap((run) => getOutage(run, measure) ?? []);
  return { experiment, runs, outagesMs: outages.map(({ ms }) => ms), outage: computeSpread(outages) ?? null };
}

/**
 * The longest that the outage can have lasted if the test machine stalled during the run; null if the run did
 * not measure it.
 */
function getOutage(run: Run, measure: Measure): MeasuredTime | null {
  const ms = getValue(run, measure);
  if (ms !== null) {
    const ongoing = isOutageOngoing(run, measure);
    return { ms: ongoing ? ms : getUpperBound(run, measure, ms), ongoing };
  }
  const [fault] = run.faults;
  return isNeverWhenNull(run, measure) && fault !== undefined
    ? { ms: run.durationMs - fault.injectedAtMs, ongoing: true }
    : null;
}

/**
 * The events of an experiment without a fault, for each run that measured them. A silence counts once,
 * however many partitions got another leader.
 */
function measureSteadiness(experiment: string, runs: readonly Run[], alarms: readonly Measure[]) {
  const isOfFailovers = isSameSet(alarms, usualMeasures.alarms);
  return {
    experiment,
    isPausing: runs.flatMap(readSilences).some(({ kind }) => kind === 'pause'),
    falseFailovers: runs.flatMap((run) => {
      const silences = isOfFailovers ? readSilences(run) : [];
      if (silences.length > 0) return silences.filter(({ hasElection }) => hasElection).length;
      const counts = alarms.map((measure) => getValue(run, measure));
      return counts.includes(null) ? [] : sum(counts, (count) => count!);
    }),
    /** One for each of `steadinessMeasures`; null if no run measured it. */
    others: steadinessMeasures.map(({ measure, combine }) => {
      const values = runs.flatMap((run) => getValue(run, measure) ?? []);
      return values.length === 0 ? null : combine(values);
    }),
  };
}

/** For comparisons: an outage that was ongoing at the end of the run is longer than any other. */
export function getLength({ median }: Spread): number {
  return median.ongoing ? Infinity : median.ms;
}

/** Whether the runs cannot distinguish two outages. */
export function isOverlapping(one: Spread, other: Spread): boolean {
  return (
    one.median.ongoing === other.median.ongoing && one.from.ms <= other.to.ms && other.from.ms <= one.to.ms
  );
}

/** Of the experiment with the longest outage; null if an experiment was not measured. */
function longestOutage(speed: readonly ReturnType<typeof measureSpeed>[]) {
  const outages = speed.flatMap(({ experiment, outage }) =>
    outage === null ? [] : { ...outage, experiment },
  );
  if (outages.length === 0 || outages.length < speed.length) return null;
  const isLonger = (one: Spread, other: Spread) =>
    getLength(one) === getLength(other) ? one.median.ms > other.median.ms : getLength(one) > getLength(other);
  return outages.reduce((longest, each) => (isLonger(each, longest) ? each : longest));
}

/** @returns null if an experiment was not measured */
function failoversPerRound(samples: readonly number[][], seed: number | undefined): Interval | null {
  if (samples.length === 0 || samples.some((sample) => sample.length === 0)) return null;
  const value = sumOfMeans(samples);
  return seed === undefined ? { value, from: value, to: value } : computeInterval(samples, sumOfMeans, seed);
}

function compareByAxes({ axes }: Sweep, one: SweepPoint, other: SweepPoint): number {
  for (const { setting, values } of axes) {
    const place = ({ set }: SweepPoint) => values.findIndex((value) => set.includes(`${setting}=${value}`));
    if (place(one) !== place(other)) return place(one) - place(other);
  }
  return 0;
}
