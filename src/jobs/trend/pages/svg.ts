import { scaleLinear, scaleUtc } from 'd3-scale';
import { type Shape, shape } from '../../../base/document/blocks.ts';
import { formatCount } from '../../../base/text/words.ts';
import { isDuration, type Measure } from '../../../judge/numbers/measures.ts';
import { gridLine, svgFile } from '../../../reports/charts/svg.ts';
import type { Series, TrendPoint } from '../series.ts';
import { formatNight, formatOpen, seriesName } from './text.ts';

const width = 960;
const legendLine = 20;
const neverOffset = 30;
const plotHeight = 300;
/** Distance of the first and last night from the sides of the plot. */
const inset = 16;
const margin = { left: 64, right: 24, top: 80, bottom: 40 };

const style = `
  text { font: 13px system-ui, sans-serif; fill: var(--ink-2); }
  .title { font-weight: 600; font-size: 15px; fill: var(--ink); }
  .grid { stroke: var(--grid); }
  .axis { stroke: var(--rule); }
  .kraft { color: var(--hue-0); }
  .zk { color: var(--hue-1); }
  .kraft-combined { color: var(--hue-2); }
  .zk-to-kraft { color: var(--hue-3); }
  .median { fill: none; stroke: currentColor; stroke-width: 2; stroke-linejoin: round; }
  .passed { fill: currentColor; fill-opacity: 0.45; }
  .failed { fill: none; stroke: currentColor; stroke-width: 2; }
  .inconclusive { fill: none; stroke: currentColor; stroke-opacity: 0.7; }`;

/** Series of the same mode have the same colour and different lines. */
const dashes = ['', '7 4', '2 4', '10 3 2 3'] as const;

export function trendSvg(all: readonly Series[], measure: Measure, name: string = measure): string {
  const points = all.flatMap(({ nights }) => nights.flatMap((night) => night.points));
  const hasNever = points.some(({ value }) => value === Infinity);
  const top = margin.top + all.length * legendLine + (hasNever ? neverOffset : 0);
  const bottom = top + plotHeight;
  const [from, to] = [margin.left, width - margin.right];
  const time = timeAxis(
    points.map(({ night }) => night),
    [from + inset, to - inset],
  );
  const values = points.flatMap(({ value }) => value ?? []).filter(Number.isFinite);
  const amount = valueAxis(values, measure, [bottom, top]);
  // An event that never came is drawn above the scale.
  const at = (night: Date, value: number) => ({
    x: round(time.at(night)),
    y: value === Infinity ? top - neverOffset : round(amount.at(value)),
  });

  const text = (x: number, y: number, content: string, attributes = {}) =>
    shape('text', { x, y, ...attributes }, content);
  const ticks = [...amount.ticks, ...(hasNever ? [{ where: top - neverOffset, text: 'never' }] : [])];
  const grid = ticks.flatMap((tick) => gridLine(from, to, round(tick.where), tick.text));
  const dates = time.ticks.flatMap(({ where, text: date }) => {
    const x = round(where);
    return [
      shape('line', { class: 'axis', x1: x, x2: x, y1: bottom, y2: bottom + 5 }),
      text(x, bottom + 21, date, { 'text-anchor': 'middle' }),
    ];
  });
  const ranks = all.map(({ mode }, i) => all.slice(0, i).filter((other) => other.mode === mode).length);
  const lineOf = (i: number, d: string) => {
    const dash = dashes[ranks[i]! % dashes.length]!;
    return shape('path', { class: 'median', ...(dash !== '' && { 'stroke-dasharray': dash }), d });
  };
  const legend = all.map((series, i) => {
    const y = margin.top + i * legendLine;
    const name = text(margin.left + 36, y + 4, seriesName(series));
    return shape('g', { class: series.mode }, lineOf(i, `M${margin.left} ${y}h28`), name);
  });
  const drawn = all.map(({ mode, nights }, i) => {
    const medians = nights.flatMap(({ startedAt, numbers }) =>
      numbers === null ? [] : [at(startedAt, numbers.median)],
    );
    const path = medians.map(({ x, y }, night) => `${night === 0 ? 'M' : 'L'}${x} ${y}`).join('');
    const runs = nights.flatMap(({ startedAt, points }) =>
      points.flatMap((point) =>
        point.value === null ? [] : [drawRun(point, measure, at(startedAt, point.value))],
      ),
    );
    return shape('g', { class: mode }, ...(medians.length < 2 ? [] : [lineOf(i, path)]), ...runs);
  });
  const title = `${all[0]!.experiment}: ${name}`;
  const height = bottom + margin.bottom;
  const drawing = shape(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      viewBox: `0 0 ${width} ${height}`,
      role: 'img',
      'aria-label': title,
    },
    shape('title', {}, title),
    text(from, 30, title, { class: 'title' }),
    text(from, 52, 'line: median of each night; ● run, × failed run, ○ inconclusive run'),
    ...[...legend, ...grid, ...dates],
    shape('line', { class: 'axis', x1: from, x2: to, y1: bottom, y2: bottom }),
    ...drawn,
  );
  return svgFile(drawing, [width, height], style);
}

function drawRun(
  { startedAt, outcome, value, ongoing }: TrendPoint,
  measure: Measure,
  { x, y }: { x: number; y: number },
): Shape {
  const number = formatOpen(value!, ongoing, measure);
  const about = shape('title', {}, `${formatNight({ startedAt })}: ${number}, ${outcome}`);
  return outcome === 'failed'
    ? shape('path', { class: 'failed', d: `M${x - 4} ${y - 4}l8 8m0-8l-8 8` }, about)
    : shape('circle', { class: outcome, cx: x, cy: y, r: 4 }, about);
}

const round = (coordinate: number) => Math.round(coordinate * 10) / 10;

interface Axis<T> {
  at(value: T): number;
  ticks: { where: number; text: string }[];
}

const maxDates = 8;
const maxValues = 6;
const dayMs = 86_400_000;
const isMidnight = (time: Date) => time.getTime() % dayMs === 0;

/** From the first to the last time; a single time is in the middle of a day. */
export function timeAxis(times: readonly Date[], range: [number, number]): Axis<Date> {
  const all = times.map((time) => time.getTime());
  const [first, last] = [Math.min(...all), Math.max(...all)];
  const padding = first === last ? dayMs / 2 : 0;
  const scale = scaleUtc([new Date(first - padding), new Date(last + padding)], range);
  const shown = scale.ticks(maxDates).filter((time) => isMidnight(time) || last - first < 3 * dayMs);
  const ticks = shown.map((time, i) => ({
    where: scale(time),
    text: formatTick(time, shown.slice(0, i).findLast(isMidnight)),
  }));
  return { at: scale, ticks };
}

/** "25 Nov", with the year if it is new; within a day "04:00". */
function formatTick(time: Date, previousDay: Date | undefined): string {
  if (!isMidnight(time)) return time.toISOString().slice(11, 16);
  const isSameYear = previousDay?.getUTCFullYear() === time.getUTCFullYear();
  const day = time.toLocaleDateString('en-GB', { day: 'numeric', month: 'short', timeZone: 'UTC' });
  return isSameYear ? day : `${day} ${time.getUTCFullYear()}`;
}

/** From 0, so that small differences look small, to a round value above the greatest. */
export function valueAxis(
  values: readonly number[],
  measure: Measure,
  range: [number, number],
): Axis<number> {
  const max = Math.max(0, ...values) || 1;
  const inMs = isDuration(measure);
  const [unit, size] = !inMs ? ['', 1] : max < 1000 ? [' ms', 1] : [' s', 1000];
  const scale = scaleLinear([0, max / size], range).nice(maxValues);
  const format = inMs ? scale.tickFormat(maxValues) : formatCount;
  const ticks = scale
    .ticks(maxValues)
    .filter((tick) => inMs || Number.isInteger(tick))
    .map((tick) => ({ where: scale(tick), text: `${format(tick)}${unit}` }));
  return { at: (value) => scale(value / size), ticks };
}
