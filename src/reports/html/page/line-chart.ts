/** Charts of the background load over time. */
import type { LoadOverTime, LoadPoint, Timeline } from '../../../results/timeline/timeline-json.ts';
import { formatBytes, formatRate } from '../../../text/bytes.ts';
import { formatDuration } from '../../../text/words.ts';
import { type Pen, seriesColour } from './canvas.ts';
import type { Chart } from './chart.ts';
import { h } from './dom.ts';
import { dashes } from './metric-charts.ts';

type Line = [name: string, read: (point: LoadPoint) => number | null];

export function loadCharts({ load }: Timeline): Chart[] {
  if (load === undefined) return [];
  return [
    lineChart(load, { name: 'load-rate', title: 'Rate of the load', unit: formatRate }, [
      ['acknowledged', ({ bytesPerSecond }) => bytesPerSecond],
      ['requested', () => load.requestedBytesPerSecond],
    ]),
    lineChart(
      load,
      { name: 'load-latency', title: 'Latency of the load', unit: formatDuration, isLog: true },
      [['p99', ({ p99Ms }) => p99Ms]],
    ),
    lineChart(load, { name: 'load-backlog', title: 'Data to catch up on', unit: formatBytes }, [
      ['producers', ({ backlogBytes }) => backlogBytes],
      ['consumers', ({ lagBytes }) => lagBytes],
      ['replicas', ({ missingBytes }) => missingBytes],
    ]),
  ];
}

function lineChart(
  { points }: LoadOverTime,
  {
    name,
    title,
    unit,
    isLog = false,
  }: Required<Pick<Chart, 'name' | 'title' | 'unit'>> & { isLog?: boolean },
  lines: readonly Line[],
): Chart {
  const most = Math.max(10, ...lines.flatMap(([, read]) => points.map((point) => read(point) ?? 0)));
  const min = isLog ? 1 : 0;
  const drawLine = ({ context, x, y, ratio }: Pen, [, read]: Line, index: number) => {
    context.lineWidth = 2 * ratio;
    context.strokeStyle = seriesColour(index);
    context.setLineDash(dashes[index]!.map((length) => length * ratio));
    context.beginPath();
    for (const point of points) {
      const value = read(point);
      if (value === null) {
        context.stroke();
        context.beginPath();
      } else for (const ms of [point.fromMs, point.toMs]) context.lineTo(x(ms), y(Math.max(min, value)));
    }
    context.stroke();
    context.setLineDash([]);
  };
  return {
    name,
    title,
    note: h(
      'span',
      { class: 'key' },
      ...lines.flatMap(([label], i) => [h('i', { class: `line-${i}` }), `${label} `]),
    ),
    height: 110,
    y: { min, max: isLog ? 1.5 * 10 ** Math.ceil(Math.log10(most)) : most * 1.05, log: isLog },
    unit,
    draw(pen) {
      for (const [index, line] of lines.entries()) drawLine(pen, line, index);
    },
    read(ms) {
      const point = points.find(({ fromMs, toMs }) => fromMs <= ms && ms < toMs);
      const describe = ([label, read]: Line) => {
        const value = point && read(point);
        return value == null ? [] : `${label} ${unit(value)}`;
      };
      return lines.flatMap(describe).join(', ');
    },
  };
}
