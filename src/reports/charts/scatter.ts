/**
 * A scatter plot of two measures of which less is better. Error bars show the intervals, and a line of steps
 * shows the Pareto front: every point above or to the right of it is worse than some other point.
 */

import { scaleLinear } from 'd3-scale';
import { type Shape, shape } from '../../base/document/blocks.ts';
import type { Interval } from '../../judge/analysis/statistics/bootstrap.ts';
import { type Box, type Label, lineHeight, placeLabels } from './labels.ts';
import { gridLine } from './svg.ts';

export interface ScatterPoint {
  x: Interval;
  y: Interval;
  /** The name, and further lines below it. */
  label: string[];
  /** Shown under the cursor, and read by screen readers. */
  description: string;
  kind: 'chosen' | 'front' | 'dominated';
}

interface Axis {
  title: string;
  /** The text of a tick. */
  format: (value: number) => string;
}

export interface Scatter {
  title: string;
  /** What the points are, such as the name of a setting. */
  pointsTitle: string;
  x: Axis;
  y: Axis;
  points: ScatterPoint[];
  width: number;
  height: number;
}

interface Scale {
  position: (value: number) => number;
  ticks: number[];
}

/** Makes the x axis longer, so that the name of the last point has room to its right. */
const roomForName = 1.2;
const [tickDistanceX, tickDistanceY] = [85, 60];
/** Half the length of the caps of error bars. */
const cap = 3;

export function scatter({ title, pointsTitle, points, width, height, ...axes }: Scatter): Shape {
  const area: Box = { left: 46, top: 62, right: width - 24, bottom: height - 50 };
  const maxX = roomForName * Math.max(0, ...points.map(({ x }) => x.to));
  const maxY = Math.max(0, ...points.map(({ y }) => y.to));
  const scaleX = scaleFromZero(maxX, [area.left, area.right], tickDistanceX);
  const scaleY = scaleFromZero(maxY, [area.bottom, area.top], tickDistanceY);
  const placed = points.map(
    (point): ScatterPoint => ({ ...point, x: placeOn(scaleX, point.x), y: placeOn(scaleY, point.y) }),
  );
  const byImportance = placed.toSorted((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind));
  const labels = placeLabels(
    byImportance.map(({ x, y, label }) => ({
      x: x.value,
      y: y.value,
      lines: label,
      isRequired: label.length > 1,
    })),
    { left: area.left + 2, top: area.top - 8, right: width - 2, bottom: area.bottom - 1 },
    placed.flatMap(errorBarBoxes),
  );
  return shape(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', viewBox: `0 0 ${width} ${height}`, class: 'scatter', role: 'img' },
    shape('title', {}, title),
    axisLeft(area, axes.y, scaleY),
    axisBelow(area, axes.x, scaleX),
    shape('text', { class: 'title', x: area.right, y: 18, 'text-anchor': 'end' }, `Points: ${pointsTitle}`),
    shape('path', { class: 'steps', d: frontPath(placed, area) }),
    ...placed.map(errorBars),
    ...byImportance.toReversed().map(marker),
    ...labels.map(labelText),
  );
}

const kinds: readonly ScatterPoint['kind'][] = ['chosen', 'front', 'dominated'];

const round = (value: number) => Math.round(value * 100) / 100;

/** A scale from 0 to a round value at or above `max`. */
function scaleFromZero(max: number, range: [number, number], tickDistance: number): Scale {
  const tickCount = Math.round(Math.abs(range[1] - range[0]) / tickDistance);
  const scale = scaleLinear()
    .domain([0, max > 0 ? max : 1])
    .nice(tickCount)
    .range(range);
  return { position: (value) => round(scale(value)), ticks: scale.ticks(tickCount) };
}

function placeOn({ position }: Scale, { value, from, to }: Interval): Interval {
  return { value: position(value), from: position(from), to: position(to) };
}

function axisBelow({ left, right, top, bottom }: Box, { title, format }: Axis, scale: Scale): Shape {
  return shape(
    'g',
    { class: 'axis' },
    ...scale.ticks.flatMap((tick) => {
      const x = scale.position(tick);
      return [
        shape('line', { class: 'grid', x1: x, x2: x, y1: top, y2: bottom }),
        shape('text', { x, y: bottom + 18, 'text-anchor': 'middle' }, format(tick)),
      ];
    }),
    shape('line', { class: 'base', x1: left, x2: right, y1: bottom, y2: bottom }),
    shape('text', { class: 'title', x: (left + right) / 2, y: bottom + 38, 'text-anchor': 'middle' }, title),
  );
}

/** Its title stands above the axis, where it needs no rotated text. */
function axisLeft({ left, right, top, bottom }: Box, { title, format }: Axis, scale: Scale): Shape {
  return shape(
    'g',
    { class: 'axis' },
    ...scale.ticks.flatMap((tick) => gridLine(left, right, scale.position(tick), format(tick))),
    shape('line', { class: 'base', x1: left, x2: left, y1: top, y2: bottom }),
    shape('text', { class: 'title', x: 10, y: top - 16 }, title),
  );
}

/** Steps from the upper edge through the points of the front to the right edge. */
function frontPath(points: readonly ScatterPoint[], area: Box): string {
  const [first, ...others] = points
    .filter(({ kind }) => kind !== 'dominated')
    .map(({ x, y }) => ({ x: x.value, y: y.value }))
    .toSorted((a, b) => a.x - b.x || b.y - a.y);
  if (first === undefined) return `M${area.left} ${area.bottom}`;
  return `M${first.x} ${area.top}V${first.y}${others.map(({ x, y }) => `H${x}V${y}`).join('')}H${area.right}`;
}

function errorBars({ x, y }: ScatterPoint): Shape {
  const caps = 2 * cap;
  const across = `M${x.from} ${y.value}H${x.to}M${x.from} ${y.value - cap}v${caps}M${x.to} ${y.value - cap}v${caps}`;
  const upright = `M${x.value} ${y.from}V${y.to}M${x.value - cap} ${y.from}h${caps}M${x.value - cap} ${y.to}h${caps}`;
  const d = `${x.from === x.to ? '' : across}${y.from === y.to ? '' : upright}`;
  return shape('path', { class: 'uncertain', d: d === '' ? `M${x.value} ${y.value}` : d });
}

function errorBarBoxes({ x, y }: ScatterPoint): Box[] {
  return [
    { left: x.from, right: x.to, top: y.value - cap, bottom: y.value + cap },
    { left: x.value - cap, right: x.value + cap, top: y.to, bottom: y.from },
  ];
}

/** A disc on the front, a small circle for a dominated point, a disc with a ring for the chosen point. */
function marker({ kind, description, x, y }: ScatterPoint): Shape {
  const centre = { cx: x.value, cy: y.value };
  return shape(
    'g',
    { class: `point ${kind}` },
    shape('title', {}, description),
    shape('circle', { ...centre, r: kind === 'dominated' ? 4 : 5 }),
    ...(kind === 'chosen' ? [shape('circle', { class: 'ring', ...centre, r: 9 })] : []),
  );
}

function labelText({ lines, x, y, anchor }: Label): Shape {
  const place = { x: round(x), 'text-anchor': anchor };
  const [name, ...others] = lines;
  return shape(
    'text',
    { class: 'label' },
    shape('tspan', { class: 'name', ...place, y: round(y) }, name!),
    ...others.map((line) => shape('tspan', { ...place, dy: lineHeight }, line)),
  );
}
