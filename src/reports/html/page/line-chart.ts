import { formatBytes, formatRate } from '../../../base/text/bytes.ts';
import { formatDuration } from '../../../base/text/words.ts';
import type { LineChart } from '../../../judge/extensions/view.ts';
import { type Pen, seriesColour } from './canvas.ts';
import type { Chart } from './chart.ts';
import { h } from './dom.ts';
import { dashes } from './metric-charts.ts';

const formats = { ms: formatDuration, bytes: formatBytes, 'bytes/s': formatRate };

export function lineChart(chart: LineChart): Chart {
  const { name, title, periods, isLog = false } = chart;
  const unit = formats[chart.unit];
  const lines = Object.entries(chart.lines);
  const most = Math.max(10, ...lines.flatMap(([, values]) => values.map((value) => value ?? 0)));
  const min = isLog ? 1 : 0;
  const drawLine = ({ context, x, y, ratio }: Pen, values: readonly (number | null)[], index: number) => {
    context.lineWidth = 2 * ratio;
    context.strokeStyle = seriesColour(index);
    context.setLineDash(dashes[index]!.map((length) => length * ratio));
    context.beginPath();
    for (const [i, { fromMs, toMs }] of periods.entries()) {
      const value = values[i] ?? null;
      if (value === null) {
        context.stroke();
        context.beginPath();
      } else for (const ms of [fromMs, toMs]) context.lineTo(x(ms), y(Math.max(min, value)));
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
      for (const [index, [, values]] of lines.entries()) drawLine(pen, values, index);
    },
    read(ms) {
      const i = periods.findIndex(({ fromMs, toMs }) => fromMs <= ms && ms < toMs);
      return lines
        .flatMap(([label, values]) => (values[i] == null ? [] : `${label} ${unit(values[i])}`))
        .join(', ');
    },
  };
}
