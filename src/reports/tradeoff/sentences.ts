import {
  formatCount,
  formatDuration,
  formatInterval,
  formatRange,
  pluralize,
} from '../../base/text/words.ts';
import { minRuns } from '../../judge/analysis/run-counts.ts';
import type { Interval } from '../../judge/analysis/statistics/bootstrap.ts';
import { listOpenMeasurements } from '../../judge/analysis/tradeoff/open-measurements.ts';
import { findNeededHeartbeat } from '../../judge/analysis/tradeoff/pauses.ts';
import {
  type CompletePoint,
  getLength,
  isComplete,
  isOverlapping,
} from '../../judge/analysis/tradeoff/points.ts';
import {
  type Difference,
  getLongestOutageMs,
  haveSamePatience,
  type LimitsNotMet,
  type Recommended,
  type Tradeoff,
} from '../../judge/analysis/tradeoff/recommend.ts';
import {
  formatValue,
  isSameSet,
  needsSafeguard,
  parseSetting,
  type SettingValue,
} from '../../judge/analysis/tradeoff/setting-values.ts';
import { type Results, type Sweep, usualMeasures } from '../../judge/formats/suite-json.ts';
import type { Spread } from '../../judge/numbers/repeats.ts';
import { formatTime } from '../../model/history/measures/outages.ts';
import { describeUnusedRuns } from '../run/describe.ts';
import { describeChoiceByPause } from './pauses.ts';

/** The recommendation, what it costs compared with Kafka's default, and how certain it is. */
export function describeRecommendation(tradeoff: Tradeoff): string[] {
  const { recommendation } = tradeoff;
  switch (recommendation.kind) {
    case 'recommended':
      if (recommendation.reason === 'pauses') {
        const [reason, ...others] = describeChoiceByPause(recommendation, tradeoff);
        return [
          `${nameChoice(recommendation.point)} ${reason}`,
          ...others,
          ...explainWithheldLines(recommendation.point),
          ...warnOfFewRuns(
            recommendation.point,
            tradeoff,
            `So few runs can miss an election that happens only rarely; use "sweep --repeat ${minRuns}" for a more reliable result.`,
          ),
        ];
      }
      return [
        describeChoice(recommendation, tradeoff),
        ...describeFaster(recommendation.point, tradeoff),
        ...describeZeroRate(recommendation.point, failoverNoun(tradeoff.sweep)),
        ...warnOfFewRuns(recommendation.point, tradeoff),
        ...compareWithDefault(recommendation, tradeoff),
        ...explainWithheldLines(recommendation.point),
      ];
    case 'limits not met':
      return [describeClosest(recommendation, tradeoff)];
    case 'no settings':
      return ['No recommendation: the sweep compares faults, not settings.'];
    case 'one side only':
      return [
        recommendation.measured === 'speed'
          ? 'No recommendation: the sweep measured only outages. To measure false failovers too, use --against with an experiment in which no node dies.'
          : 'No recommendation: the sweep measured only false failovers. To measure outages too, add an experiment with a fault.',
      ];
    case 'nothing measured':
      return ['No recommendation: for every setting, at least one experiment has no conclusive run.'];
  }
}

/** Points without any conclusive run, and why. */
export function describeMissingPoints({ points }: Tradeoff): string[] {
  return points
    .filter(({ runs }) => runs.conclusive === 0)
    .map(
      ({ name, runs, reasons }) =>
        `${name}: no conclusive run (${describeUnusedRuns(runs)}): ${reasons.join('; ')}`,
    );
}

/**
 * The size of the sample if the sweep did not try all combinations, and its measures if they are not the
 * usual ones.
 */
export function describeSweep({ sweep, points }: Tradeoff): string[] {
  const { gridSize, measure, alarms } = sweep;
  const meanings = [
    measure === usualMeasures.outage ? [] : `outage means ${measure}`,
    isSameSet(alarms, usualMeasures.alarms) ? [] : `${failoverNoun(sweep)} means ${alarms.join(' or ')}`,
  ].flat();
  return [
    gridSize === undefined
      ? []
      : `The sweep tested a sample of ${points.length} of the ${gridSize} possible combinations.`,
    meanings.length === 0 ? [] : `In this sweep, ${meanings.join(' and ')}.`,
  ].flat();
}

function explainWithheldLines({ settings }: CompletePoint): string[] {
  const key = settings.find(needsSafeguard)?.key;
  if (key === undefined) return [];
  return [
    `There are no lines to paste, because ${key} below its default is safe only with acks=all, min.insync.replicas=2 and 3 replicas. To get the lines for your setup, use "recommend ${key}" with --max-outage, --longest-pause and --topics.`,
  ];
}

function nameChoice({ settings, isDefault }: CompletePoint): string {
  const lines = settings.map((setting) => `${setting.key}=${formatValue(setting)}`);
  return `Recommended: ${lines.join(', ')}${isDefault ? " (Kafka's default)" : ''}.`;
}

function describeChoice(recommended: Recommended, { limits, sweep }: Tradeoff): string {
  const noun = failoverNoun(sweep);
  const { point, shortest, reason, candidates, maxFalseFailovers } = recommended;
  const choice = nameChoice(point);
  const within = `with ${formatLimits(maxFalseFailovers, limits.maxOutageMs, noun)}`;
  if (reason === 'shortest') {
    return candidates === 1
      ? `${choice} It is the only setting ${within}. Its outage lasts ${formatOutageInterval(point.outage)}.`
      : `${choice} It has the shortest outage of the settings ${within}: ${formatOutageInterval(point.outage)}.`;
  }
  const why = {
    default: "it is Kafka's default",
    steadier: `it has fewer ${noun}s (${formatRate(point.falseFailovers.value)} per round instead of ${formatRate(shortest.falseFailovers.value)})`,
    'longer timeout': `its timeout is longer and its rate of ${noun}s is not higher`,
  }[reason];
  return `${choice} Among the settings ${within}, ${shortest.name} has the shortest outage: ${formatOutageInterval(shortest.outage)}. The difference from ${point.name} (${formatOutageInterval(point.outage)}) may be due to chance, and ${point.name} is preferred because ${why}.`;
}

/** Without a limit, the reader has to know what a shorter outage costs. */
function describeFaster(chosen: CompletePoint, { front, limits, sweep }: Tradeoff): string[] {
  const faster = front.filter(
    ({ outage }) => getLength(outage) < getLength(chosen.outage) && !isOverlapping(outage, chosen.outage),
  );
  if ((limits.maxOutageMs ?? limits.maxFalseFailovers) !== undefined || faster.length === 0) return [];
  const noun = failoverNoun(sweep);
  const points = faster.map(
    ({ name, outage, falseFailovers }) =>
      `${name} has an outage of ${formatTime(outage.median)} and ${formatFailovers(falseFailovers.value, noun)}`,
  );
  return [
    `Other settings have shorter outages: ${points.join('; ')}. The best choice depends on how long your brokers pause. To choose by the longest outage that you accept, use "recommend --max-outage".`,
  ];
}

/** "no false failover and an outage of at most 10.0 s". */
function formatLimits(maxFalseFailovers: number, maxOutageMs: number | undefined, noun: string): string {
  const failovers = `${maxFalseFailovers === 0 ? '' : 'at most '}${formatFailovers(maxFalseFailovers, noun)}`;
  return maxOutageMs === undefined
    ? failovers
    : `${failovers} and an outage of at most ${formatDuration(maxOutageMs)}`;
}

/**
 * After n rounds without an event, the share of rounds that have some is below 1 - 0.05^(1/n) with 95 %
 * confidence.
 */
function describeZeroRate({ falseFailovers, steadiness }: CompletePoint, noun: string): string[] {
  if (falseFailovers.value > 0) return [];
  const rounds = Math.min(...steadiness.map((each) => each.falseFailovers.length));
  return [
    `The recommended setting had no ${noun} in ${pluralize(rounds, 'round')}. Still, the probability of a ${noun} in a round may be up to ${Math.round(100 * (1 - 0.05 ** (1 / rounds)))} % (95 % confidence). A round is one run of each experiment in which no node dies.`,
  ];
}

/** Only where more runs could change the answer: a sweep leaves out the others on purpose. */
function warnOfFewRuns(
  chosen: CompletePoint,
  { points, sweep }: Tradeoff,
  advice = `A comparison needs at least ${minRuns} runs.`,
): string[] {
  const open = listOpenMeasurements(points.filter(isComplete), sweep, chosen);
  const fewest = Math.min(...open.map(({ runs }) => runs));
  if (fewest >= minRuns) return [];
  return [`Some settings have only ${pluralize(fewest, 'run')} of an experiment. ${advice}`];
}

function compareWithDefault(
  { point, comparedWithDefault }: Recommended,
  { sweep, points }: Tradeoff,
): string[] {
  const { defaults } = sweep;
  if (point.isDefault) return [];
  if (defaults === undefined)
    return [
      "Not compared with Kafka's default: the default value is not recorded in the results of this sweep.",
    ];
  if (comparedWithDefault === undefined) {
    const tried = points.find(({ set }) => isSameSet(set, defaults));
    const name = tried?.name ?? defaults.map((text) => parseSetting(text).value).join(' / ');
    const why =
      tried === undefined
        ? 'it was not tested'
        : 'at least one experiment has no conclusive run with the default';
    return [`Not compared with Kafka's default (${name}): ${why}.`];
  }
  const { outageMs, falseFailovers, point: standard } = comparedWithDefault;
  const differences = [
    `outage ${formatDifference(outageMs, formatDuration, ['shorter', 'longer'])}`,
    `${failoverNoun(sweep)}s per round ${formatDifference(falseFailovers, formatRate, ['lower', 'higher'])}`,
  ];
  return [`Compared with Kafka's default (${standard.name}): ${differences.join('; ')}.`];
}

/**
 * "5.0 s shorter (4.2 to 5.8 s)"; if the direction is uncertain, "0.3 s longer (0.9 s shorter to 1.5 s
 * longer, inconclusive)".
 */
function formatDifference(
  { value, from, to, isConclusive }: Difference,
  format: (magnitude: number) => string,
  [less, more]: [string, string],
): string {
  const withDirection = (difference: number) =>
    difference === 0 ? 'unchanged' : `${format(Math.abs(difference))} ${difference < 0 ? less : more}`;
  const ends = [from, to].map(Math.abs).sort((a, b) => a - b) as [number, number];
  const interval =
    from < 0 && to > 0 ? `${withDirection(from)} to ${withDirection(to)}` : formatRange(...ends, format);
  const remarks = [from === to ? [] : interval, isConclusive ? [] : 'inconclusive'].flat();
  return `${withDirection(value)}${remarks.length === 0 ? '' : ` (${remarks.join(', ')})`}`;
}

function describeClosest({ closest }: LimitsNotMet, { limits, sweep }: Tradeoff): string {
  const noun = failoverNoun(sweep);
  // The limit is for every run, so the median could seem to meet it.
  const formatLongest = (point: CompletePoint) => {
    const ms = getLongestOutageMs(point, limits.longestPauseMs);
    const isOfPause = ms > getLongestOutageMs(point, undefined);
    return ms === Infinity
      ? formatTime(point.outage.median)
      : `up to ${formatDuration(ms)}${isOfPause ? ' during a pause' : ''}`;
  };
  const points = closest.map(
    (point) =>
      `${point.name} (outage ${formatLongest(point)}, ${formatFailovers(point.falseFailovers.value, noun)})`,
  );
  const { maxFalseFailovers, maxOutageMs } = limits;
  const wanted =
    maxFalseFailovers === undefined
      ? `an outage of at most ${formatDuration(maxOutageMs!)}`
      : formatLimits(maxFalseFailovers, maxOutageMs, noun);
  return `No setting meets the limits: ${wanted}. Closest: ${points.join(' and ')}.`;
}

/** "15.5 s (14.9 to 16.2 s)". */
export function formatOutageInterval({ median, from, to }: Spread): string {
  return formatInterval(median, from, to, formatTime);
}

/** "0.4 (0.2 to 0.8)". */
export function formatRateInterval({ value, from, to }: Interval): string {
  return formatInterval(value, from, to, formatRate);
}

/** Two digits after the point below 0.1, and none from 10 on. */
export function formatRate(value: number): string {
  if (value >= 10) return formatCount(Math.round(value));
  return String(Number(value.toFixed(value < 0.095 ? 2 : 1)));
}

/** "no false failover", "0.4 false failovers per round". */
export function formatFailovers(value: number, noun: string): string {
  return value === 0 ? `no ${noun}` : `${formatRate(value)} ${noun}${value === 1 ? '' : 's'} per round`;
}

/** A sweep can count other events than failovers. */
export function failoverNoun({ alarms }: Sweep): string {
  const failovers: readonly string[] = usualMeasures.alarms;
  return alarms.every((measure) => failovers.includes(measure)) ? 'false failover' : 'false alarm';
}

/** Why the results cannot be compared, and what to do. */
export function explainIncomparable({ results }: Results): string {
  if (haveSamePatience(results))
    return 'these results cannot be compared; they must come from the same sweep, with the same mode, Kafka version, load and nodes';
  return 'these results cannot be compared, because the runs used different probe timeouts, which affects the measured outages; run the older sweep again';
}

const files: Record<string, string> = {
  broker: 'server.properties of the brokers',
  controller: 'server.properties of the controllers',
  zookeeper: 'zoo.cfg of the ZooKeeper servers',
  topic: 'configuration of the topics',
  producer: 'configuration of the producers',
  consumer: 'configuration of the consumers',
};

export interface ConfigLines {
  file: string;
  lines: string[];
}

/** The lines to add to each configuration file. */
export function configLines(settings: readonly SettingValue[]): ConfigLines[] {
  return [...Map.groupBy(settings, ({ role }) => role)].map(([role, same]) => ({
    file: files[role] ?? `configuration of ${role}`,
    lines: same.map(({ key, value }) => `${key}=${value}`),
  }));
}

/** What to write into the configuration files. */
export function listRecommendedLines({ recommendation }: Tradeoff): ConfigLines[] {
  if (recommendation.kind !== 'recommended' || recommendation.point.settings.some(needsSafeguard)) return [];
  const { point, reason } = recommendation;
  const heartbeat = reason === 'pauses' ? findNeededHeartbeat(point) : undefined;
  const others = point.settings.filter(({ key }) => key !== heartbeat?.key);
  return configLines(heartbeat === undefined ? others : [...others, heartbeat]);
}
