/** Trends as tables for the terminal. */

import { styleText } from 'node:util';
import { median } from 'd3-array';
import { layOutRows, renderTable } from '../../../base/document/terminal.ts';
import {
  formatDuration,
  formatInterval,
  formatTimestamp,
  pluralize,
  wrapParagraph,
} from '../../../base/text/words.ts';
import { formatMeasure } from '../../../judge/numbers/format-measure.ts';
import type { Measure } from '../../../judge/numbers/measures.ts';
import { formatWorsened } from '../../../reports/compare/worsened.ts';
import type { LastNights } from '../last-nights.ts';
import { type Night, noticeableMs, previousNights, type Series } from '../series.ts';

const barWidth = 24;
/** A sparkline has one column for each night. */
const maxSparklineWidth = 7;

/** What got worse, in the words of `report --since`. */
export function formatLastNights({ last, before, compared }: LastNights): string {
  return `${formatWorsened(compared)}  Compared the night of ${formatTimestamp(last)} with those up to ${formatTimestamp(before)}.\n\n`;
}

export function formatTrend(all: readonly Series[], measure: Measure, name: string = measure): string {
  const max = Math.max(
    0,
    ...all.flatMap(({ nights }) => nights.map(({ numbers }) => numbers?.median ?? 0)).filter(Number.isFinite),
  );
  const parts = all.map((series) => {
    const rows = series.nights.map((night) => [
      formatNight(night),
      pluralize(night.points.length, 'run'),
      formatMedian(night, measure),
      formatExtremes(night, measure),
      drawBar(night.numbers?.median ?? 0, max, barWidth),
      listRemarks(night).join(', '),
    ]);
    return [seriesName(series), ...layOutRows(rows), compareLastNight(series, measure)].join('\n');
  });
  const title = `${all[0]!.experiment}: ${name}`;
  return `${[title, ...explainApart(all), ...parts].join('\n\n')}\n`;
}

/** What a reader must not compare, and what to do instead; empty if all runs are comparable. */
function explainApart(all: readonly Series[]): string[] {
  if (!all.some(({ isApart }) => isApart)) return [];
  const text =
    'The runs used different probe timeouts, which affects the measured outages. Each timeout is shown as a separate series; only compare nights within the same series.';
  return [wrapParagraph(text)];
}

export function formatTrends(all: readonly Series[], measure: Measure, name: string = measure): string {
  const title = `${name}\nlast: the most recent night; before: the median of the earlier nights`;
  return `${[title, ...explainApart(all), tabulateSeries(all, measure)].join('\n\n')}\n`;
}

/** The recovery or an error, below the outages; empty if it was brief in all recent nights. */
export function formatBeside(all: readonly Series[], measure: Measure, label: string = measure): string {
  const shown = all.filter(({ nights }) =>
    nights.slice(-maxSparklineWidth).some(({ numbers }) => (numbers?.median ?? 0) >= noticeableMs),
  );
  if (shown.length === 0) return '';
  return `\n${label} (only if over 1 s in a recent night)\n\n${tabulateSeries(shown, measure)}\n`;
}

/** One line for each series: its last night, the median of the nights before, and a sparkline. */
function tabulateSeries(all: readonly Series[], measure: Measure): string {
  const newest = Math.max(...all.map(({ nights }) => nights.at(-1)!.startedAt.getTime()));
  const rows = all.map((series) => {
    const { experiment, nights } = series;
    const last = nights.at(-1)!;
    const previous = previousNights(series);
    const isOld = last.startedAt.getTime() < newest;
    return [
      experiment,
      seriesName(series),
      formatMedian(last, measure),
      previous === null ? '–' : formatOpen(previous.interval.median, previous.interval.ongoing, measure),
      drawSparkline(nights.slice(-maxSparklineWidth).map(({ numbers }) => numbers?.median ?? null)),
      [...listRemarks(last), ...(isOld ? [`on ${formatNight(last).slice(0, 10)}`] : [])].join(', '),
    ];
  });
  return renderTable({ heads: ['experiment', '', 'last', 'before', '', ''], rows, fit: 'flush' });
}

/** @returns undefined if no series has objectives */
export function nameJudgedOutages(
  all: readonly Series[],
  judged: ReadonlyMap<string, unknown>,
): string | undefined {
  const { length } = all.filter(({ experiment }) => judged.has(experiment));
  if (length === 0) return undefined;
  const others = length < all.length ? '\nfor experiments without your limits: writes unavailable' : '';
  return `longest outage of Kafka, your clients or your service${others}`;
}

/** "zk 3.9.2, broker:zookeeper.session.timeout.ms=6000". */
export function seriesName({
  mode,
  kafkaVersion,
  settings,
  probeTimeoutMs,
  isApart,
  variant,
}: Series): string {
  return [
    `${mode} ${kafkaVersion}`,
    ...(settings === '' ? [] : settings.split(' ')),
    ...variant,
    ...(isApart ? [`probe timeout ${formatDuration(probeTimeoutMs)}`] : []),
  ].join(', ');
}

/** "2026-11-25 02:00", UTC. */
export function formatNight({ startedAt }: Pick<Night, 'startedAt'>): string {
  return formatTimestamp(startedAt.toISOString());
}

function compareLastNight(series: Series, measure: Measure): string {
  const last = series.nights.at(-1)!;
  const now = `last night ${last.numbers === null ? 'not measured' : formatMedian(last, measure)}`;
  const previous = previousNights(series);
  if (previous === null) return `${now}; no earlier night to compare with`;
  const { nights, interval } = previous;
  const { median, from, to, ongoing } = interval;
  const atLeast = ongoing && median < Infinity ? '≥ ' : '';
  const format = (value: number) => formatOpen(value, false, measure);
  if (nights === 1) return `${now}; ${atLeast}${format(median)} the night before`;
  return `${now}; median of the previous ${nights} nights ${atLeast}${formatInterval(median, from, to, format)}`;
}

function formatMedian({ numbers }: Night, measure: Measure): string {
  return numbers === null ? '–' : formatOpen(numbers.median, numbers.ongoing, measure);
}

/** "≥ 30.0 s" if outages were ongoing at the end of their runs. */
export function formatOpen(value: number, ongoing: boolean, measure: Measure): string {
  if (value === Infinity) return 'never';
  return `${ongoing ? '≥ ' : ''}${formatMeasure(measure, value)}`;
}

function formatExtremes({ numbers }: Night, measure: Measure): string {
  if (numbers === null || numbers.min === numbers.max) return '';
  const { min, max, isMaxOngoing } = numbers;
  return `${formatMeasure(measure, min)} to ${formatOpen(max, isMaxOngoing, measure)}`;
}

/** The start of a node that the outage leaves out, and the runs that did not pass. */
function listRemarks(night: Night): string[] {
  const startMs = median(night.points, (point) => point.startMs ?? 0);
  return [startMs ? `+ ${formatDuration(startMs)} start` : '', countProblems(night)].filter(Boolean);
}

/** "1 failed, 2 inconclusive"; empty if all runs passed. */
function countProblems({ points }: Night): string {
  const counts = (['failed', 'inconclusive'] as const).flatMap((outcome) => {
    const number = points.filter((point) => point.outcome === outcome).length;
    return number === 0 ? [] : `${number} ${outcome}`;
  });
  return counts.length === 0 ? '' : styleText('red', counts.join(', '), { stream: process.stdout });
}

const eighths = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'] as const;
const heights = ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'] as const;

/** A bar that is `width` characters long at `max`, and visible for every value above 0. */
export function drawBar(value: number, max: number, width: number): string {
  if (value <= 0) return '';
  const length = Math.max(1, Math.round(Math.min(1, value / max) * width * eighths.length));
  return '█'.repeat(Math.floor(length / eighths.length)) + eighths[length % eighths.length]!;
}

/** One column for each value, from 0 to the greatest; a space for null. */
export function drawSparkline(values: readonly (number | null)[]): string {
  const max = Math.max(0, ...values.map((value) => value ?? 0).filter(Number.isFinite)) || 1;
  return values
    .map((value) =>
      value === null ? ' ' : heights[Math.round(Math.min(1, value / max) * (heights.length - 1))]!,
    )
    .join('');
}
