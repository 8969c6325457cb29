/**
 * A timeout that was chosen by the pauses of a team's brokers: what clients lose with each value, and what is
 * given up for what.
 */

import type { Table } from '../../base/document/blocks.ts';
import { formatDuration, formatKnown } from '../../base/text/words.ts';
import {
  findNeededHeartbeat,
  findPause,
  getToleratedPauseMs,
  listPauses,
  type PauseRange,
} from '../../judge/analysis/tradeoff/pauses.ts';
import {
  type CompletePoint,
  getLength,
  isComplete,
  isOverlapping,
  type SweepPoint,
} from '../../judge/analysis/tradeoff/points.ts';
import {
  getLongestOutageMs,
  hasPauses,
  type RecommendedByPause,
  type Tradeoff,
} from '../../judge/analysis/tradeoff/recommend.ts';
import type { SilenceEffect } from '../../judge/analysis/tradeoff/silences.ts';
import { formatTime } from '../../model/history/measures/outages.ts';

const formatOutage = ({ outage }: Pick<SilenceEffect, 'outage'>) =>
  outage.median.ms === 0 ? 'none' : formatTime(outage.median);

const nameSilence = ({ kind, lengthMs }: SilenceEffect) =>
  `${kind === 'pause' ? 'pause of' : 'network cut of'} ${formatDuration(lengthMs)}`;

/**
 * A column for each point, and a row for each thing that can happen to a broker. Undefined unless the sweep
 * paused brokers.
 */
export function lossTable({
  points,
  sweep,
  recommendation,
}: Tradeoff): (Table<string> & { title: string }) | undefined {
  const complete = points.filter(isComplete);
  if (!hasPauses(complete)) return undefined;
  const chosen = recommendation.kind === 'recommended' ? recommendation.point : undefined;
  const headOf = (point: SweepPoint) =>
    `${point === chosen ? '→ ' : ''}${point.name}${point.isDefault ? ' (default)' : ''}`;
  const formatEffect = (effect: SilenceEffect) =>
    `${formatOutage(effect)}${effect.elections === 0 ? '' : ` (${effect.elections}/${effect.outage.runs})`}`;
  const afterFaults = sweep.speed.map((experiment, i) => [
    experiment,
    ...points.map(({ speed }) => formatKnown(speed[i]!.outage, (outage) => formatOutage({ outage }), '–')),
  ]);
  const duringSilences = complete[0]!.silences.map((silence) => [
    nameSilence(silence),
    ...points.map((point) => formatKnown(findSame(point, silence) ?? null, formatEffect, '–')),
  ]);
  return {
    title: `Writes unavailable, by ${complete[0]!.settings.map(({ key }) => key).join(' / ')}`,
    notes: [
      'All times are medians. "(2/3)" means that 2 of 3 runs had a leader election although no broker died.',
      ...(chosen === undefined ? [] : ['"→" marks the recommended value.']),
    ],
    heads: ['', ...points.map(headOf)],
    rows: [...afterFaults, ...duringSilences],
  };
}

const findSame = ({ silences }: SweepPoint, silence: SilenceEffect) =>
  silences.find(({ id }) => id === silence.id);

/** Why this value, what it gives up, and what the other values would. */
export function describeChoiceByPause(
  recommended: RecommendedByPause,
  { limits, points }: Tradeoff,
): string[] {
  const { point, candidates, standard } = recommended;
  const { longestPauseMs } = limits;
  const excluded = points.filter(isComplete).filter((each) => !candidates.includes(each));
  // The table shows medians, which can be within the limit.
  const nameExcluded = (each: CompletePoint): string => {
    const longestMs = getLongestOutageMs(each, longestPauseMs);
    const isTooLong = longestMs > (limits.maxOutageMs ?? Infinity) && Number.isFinite(longestMs);
    return isTooLong ? `${each.name} (an outage of ${formatDuration(longestMs)})` : each.name;
  };
  const reasons =
    longestPauseMs === undefined
      ? describeRanges(recommended)
      : [
          describeTolerance(recommended, longestPauseMs),
          ...describeNearestPause(point, longestPauseMs),
          ...describeFaster(point, candidates[0]!, longestPauseMs),
          ...describeSlower(point, candidates, longestPauseMs),
        ];
  return [
    ...reasons,
    ...(excluded.length === 0 ? [] : [`Your limits exclude ${excluded.map(nameExcluded).join(', ')}.`]),
    ...(standard === undefined || standard === point ? [] : [describePrice(point, standard)]),
    ...adviseHeartbeat(point),
    'An election moves the leadership of all partitions that the broker leads, and later moves it back. Clients get errors and retry, and writes with acks=1 can be lost. Elections take longer with more partitions; measure that with "sweep --partitions".',
  ];
}

const formatDeath = ({ outage }: CompletePoint) => `${formatTime(outage.median)} after ${outage.experiment}`;

function describeRanges({ ranges, point, candidates }: RecommendedByPause): string[] {
  const outage = `Writes are unavailable for ${formatDeath(point)}.`;
  const last = ranges.at(-1);
  if (last === undefined) return [`${outage} Even the shortest measured pause can trigger an election.`];
  const describe = ({ upToMs, point: { name } }: PauseRange): string =>
    `${name} if the pause is at most ${formatDuration(upToMs)}`;
  const slower = candidates
    .filter((each) => getToleratedPauseMs(each) > last.upToMs)
    .slice(0, 1)
    .map(
      (each) =>
        ` ${each.name} tolerates ${formatDuration(getToleratedPauseMs(each))}, but writes are then unavailable for ${formatDeath(each)}.`,
    );
  return [
    `${outage} Which timeout is safe depends on the longest pause of your brokers: use ${ranges.map(describe).join(', ')}. A longer pause can trigger an election.${slower.join('')} Pass the longest pause to "recommend" with --gc-log or --longest-pause.`,
  ];
}

function describeTolerance({ point, candidates }: RecommendedByPause, pauseMs: number): string {
  const pause = formatDuration(pauseMs);
  if (getToleratedPauseMs(point) >= pauseMs) {
    const [shortest] = candidates.filter((each) => getToleratedPauseMs(each) >= pauseMs);
    const others = `the values that tolerate a pause of ${pause} without an election`;
    return shortest === point
      ? `Among ${others}, the recommended value has the shortest outage: ${formatDeath(point)}.`
      : `With the recommended value, writes are unavailable for ${formatDeath(point)}. Among ${others}, none has a significantly shorter outage.`;
  }
  const { lengthMs, elections } = listPauses(point).at(-1)!;
  const longest = formatDuration(lengthMs);
  const risk =
    elections > 0
      ? `Expect an election during a pause of ${pause}: the longest measured pause (${longest}) already triggered one.`
      : `The sweep measured no pause longer than ${longest}, so a pause of ${pause} can trigger an election.`;
  return pauseMs > lengthMs
    ? `${risk} Writes are unavailable for ${formatDeath(point)}.`
    : `Writes are unavailable for ${formatDeath(point)}. A pause of ${pause} can trigger an election, and any timeout that could avoid this election has a longer outage.`;
}

/** Measured pauses are a little longer than planned. */
const samePauseMs = 500;

function describeNearestPause(point: SweepPoint, pauseMs: number): string[] {
  const { lengthMs } = findPause(point, pauseMs);
  if (lengthMs - pauseMs <= samePauseMs) return [];
  return [
    `The sweep did not test a pause of ${formatDuration(pauseMs)}, so the next longer pause (${formatDuration(lengthMs)}) is used instead.`,
  ];
}

/** "2.6 s instead of 8.2 s after kill-leader, and 3.1 s instead of 5.3 s in a pause of 5.2 s". */
function compareOutages(other: CompletePoint, chosen: CompletePoint, pauseMs: number): string {
  const [pause, ofChosen] = [findPause(other, pauseMs), findPause(chosen, pauseMs)];
  const inPause = isOverlapping(pause.outage, ofChosen.outage)
    ? `about as long (${formatOutage(pause)})`
    : `${formatOutage(pause)} instead of ${formatOutage(ofChosen)}`;
  return `With ${other.name}, writes would be unavailable for ${formatOutage(other)} instead of ${formatDeath(chosen)}, and for ${inPause} during a ${nameSilence(pause)}.`;
}

function describeFaster(chosen: CompletePoint, fastest: CompletePoint, pauseMs: number): string[] {
  if (isOverlapping(fastest.outage, chosen.outage) || getToleratedPauseMs(fastest) >= pauseMs) return [];
  const { elections, outage } = findPause(fastest, pauseMs);
  const price =
    elections === 0
      ? `But with ${fastest.name}, a pause that begins just before a heartbeat would trigger an election.`
      : `But this pause triggered an election in ${elections} of ${outage.runs} runs with ${fastest.name}.`;
  return [`${compareOutages(fastest, chosen, pauseMs)} ${price}`];
}

/** The value that would avoid the elections of the chosen one. */
function describeSlower(chosen: CompletePoint, all: readonly CompletePoint[], pauseMs: number): string[] {
  const slower = all.find((point) => getToleratedPauseMs(point) >= pauseMs);
  if (slower === undefined || getLength(slower.outage) <= getLength(chosen.outage)) return [];
  return [
    `${compareOutages(slower, chosen, pauseMs)} With ${slower.name}, the pause would not trigger an election, but every broker crash would cause a longer outage.`,
  ];
}

/** The gain against Kafka's default, and the shortest silence of each kind that is worse for it. */
function describePrice(point: CompletePoint, standard: CompletePoint): string {
  const worse = point.silences.filter(
    (silence) => silence.elections > 0 && findSame(standard, silence)?.elections === 0,
  );
  const prices = [...Map.groupBy(worse, ({ kind }) => kind).values()].map(([first]) => {
    const [silence, usual] = [first!, findSame(standard, first!)!];
    const outages = isOverlapping(silence.outage, usual.outage)
      ? ''
      : ` (writes unavailable: ${formatOutage(silence)} instead of ${formatOutage(usual)})`;
    return `a ${nameSilence(silence)}${outages}`;
  });
  const gain = `With Kafka's default (${standard.name}), writes are unavailable for ${formatDeath(standard)}.`;
  if (prices.length === 0) return gain;
  return `${gain} Unlike the default, ${point.name} triggers an election after ${prices.join(', and after ')}.`;
}

function adviseHeartbeat(point: SweepPoint): string[] {
  const needed = findNeededHeartbeat(point);
  if (needed === undefined) return [];
  return [
    `Also set ${needed.key}=${needed.value}, because otherwise a single lost heartbeat triggers an election. The sweep ran without this setting. With this setting, the outage after a crash is closer to the full session timeout.`,
  ];
}
