/** A judged outage as a bar against its limit, and the same outage in earlier runs. */

import { statusClass } from '../../../base/document/html.ts';
import { formatDuration } from '../../../base/text/words.ts';
import type { OutageBar } from '../../objectives/rows.ts';
import type { PageRun } from '../page-data.ts';
import { type Child, h } from './dom.ts';

export const percent = (ms: number, scaleMs: number): string =>
  `${Math.min(100, (100 * ms) / scaleMs).toFixed(2)}%`;

export const bar = (...parts: Child[]): HTMLElement =>
  h('span', { class: 'bar', 'aria-hidden': 'true' }, ...parts);

/** The parts of a whole. The kind of a part is its CSS class. */
export const shareBar = (parts: readonly { kind: string; size: number }[]): HTMLElement =>
  h(
    'div',
    { class: 'share', 'aria-hidden': 'true' },
    parts
      .filter(({ size }) => size > 0)
      .map(({ kind, size }) => h('i', { class: kind, style: `flex-grow:${size}` })),
  );

export const getScaleMs = (outages: readonly (OutageBar | null)[]): number =>
  Math.max(1, ...outages.flatMap((each) => [each?.ms ?? 0, 1.1 * (each?.limitMs ?? 0)]));

const describeLimit = ({ limitMs }: OutageBar): string =>
  limitMs === undefined ? 'no limit' : `limit ${formatDuration(limitMs)}`;

export function judgedBar(outage: OutageBar, scaleMs: number): HTMLElement {
  const { text, ms, limitMs, outcome } = outage;
  return h(
    'span',
    { class: `judged ${statusClass(outcome)}`, title: describeLimit(outage) },
    h('b', text),
    bar(
      h('i', { class: 'least', style: `width:${percent(ms ?? 0, scaleMs)}` }),
      limitMs !== undefined && h('i', { class: 'limit', style: `left:${percent(limitMs, scaleMs)}` }),
    ),
    h('small', { class: 'limit-text' }, describeLimit(outage)),
    earlierColumns(outage),
  );
}

const maxColumns = 10;

function earlierColumns(outage: OutageBar): Child {
  const earlier = outage.earlier?.slice(-maxColumns) ?? [];
  if (earlier.length === 0) return null;
  const scaleMs = getScaleMs([outage, ...earlier]);
  const title = `earlier runs: ${earlier.map(({ text }) => text).join(', ')}`;
  return h(
    'small',
    { class: 'nights', role: 'img', title, 'aria-label': title },
    earlier.map(({ ms, outcome }) =>
      h('i', { class: outcome, style: `height:${percent(ms ?? 0, scaleMs)}` }),
    ),
    h('span', `was ${earlier.at(-1)!.text}`),
  );
}

/** In large type, for the page of a run. */
export function judgedOutages(run: PageRun | undefined): Child {
  const outages = run?.view.outages ?? [];
  const items = outages.map((each) =>
    h(
      'div',
      h('dt', `Longest outage of ${each.name} (${describeLimit(each)})`),
      h('dd', judgedBar(each, getScaleMs(outages))),
    ),
  );
  return items.length > 0 && h('dl', { class: 'answers outages' }, ...items);
}
