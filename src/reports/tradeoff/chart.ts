/** A sweep as a scatter chart: the outage after a fault against false failovers without one. */

import type { Shape } from '../../base/document/blocks.ts';
import { shortenText } from '../../base/text/words.ts';
import { type CompletePoint, isComplete } from '../../judge/analysis/tradeoff/points.ts';
import type { Tradeoff } from '../../judge/analysis/tradeoff/recommend.ts';
import { type ScatterPoint, scatter } from '../charts/scatter.ts';
import { svgFile } from '../charts/svg.ts';
import { readStyle } from '../html/html-file.ts';
import { failoverNoun, formatOutageInterval, formatRateInterval } from './sentences.ts';
import { settingNames, stateOf } from './tables.ts';

const fileSize: [number, number] = [720, 420];

/** Undefined if no point has both numbers. */
export function tradeoffChart(
  tradeoff: Tradeoff,
  title: string,
  [width, height]: [number, number],
): Shape | undefined {
  const complete = tradeoff.points.filter(isComplete);
  if (complete.length === 0) return undefined;
  const failover = failoverNoun(tradeoff.sweep);
  return scatter({
    title: `${title}: outage vs. ${failover}s`,
    // It has to fit on one line, after the word "Points".
    pointsTitle: shortenText(settingNames(tradeoff).join(' / '), Math.floor((width - 90) / 7)),
    x: { title: 'outage (s)', format: (ms) => String(ms / 1_000) },
    y: { title: `${failover}s per round`, format: String },
    points: complete.map((point) => asPoint(point, tradeoff)),
    width,
    height,
  });
}

/** The same as an SVG file. */
export function tradeoffSvg(tradeoff: Tradeoff, title: string): string | undefined {
  const chart = tradeoffChart(tradeoff, title, fileSize);
  const style = readStyle('reports/html/page/style/scatter.css');
  return chart && svgFile(chart, fileSize, style.replaceAll(/\/\*[\s\S]*?\*\//g, ''));
}

function asPoint(point: CompletePoint, tradeoff: Tradeoff): ScatterPoint {
  const { name, outage, falseFailovers, isDefault } = point;
  const failover = failoverNoun(tradeoff.sweep);
  const state = stateOf(point, tradeoff);
  const kind = state === 'recommended' ? 'chosen' : state === 'front' ? 'front' : 'dominated';
  const remarks = [...(kind === 'chosen' ? ['recommended'] : []), ...(isDefault ? ['default'] : [])];
  const label = [name, ...remarks];
  return {
    x: { value: outage.median.ms, from: outage.from.ms, to: outage.to.ms },
    y: falseFailovers,
    label,
    description: `${label.join(', ')}: outage ${formatOutageInterval(outage)}, ${failover}s per round ${formatRateInterval(falseFailovers)}`,
    kind,
  };
}
