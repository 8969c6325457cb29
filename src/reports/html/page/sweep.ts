import { statusClass } from '../../../base/document/html.ts';
import type { HeatMap } from '../../tradeoff/tables.ts';
import type { PageTradeoff } from '../page-data.ts';
import { aside, collapsible, h, list, section, table, toElement } from './dom.ts';

/** The recommendation of a sweep, at the top of the overview. */
export function sweepSection(tradeoff: PageTradeoff): HTMLElement {
  const { extent, recommendation, lines, losses, trade, details, undecided, charts, heatMaps } = tradeoff;
  return h(
    'div',
    { class: 'sweep' },
    section(
      'Recommended settings',
      ...recommendation.map((text, i) => h('p', { class: i === 0 ? 'recommendation' : '' }, text)),
      ...lines.map(({ file, lines }) =>
        h('div', { class: 'setting' }, h('small', file), h('pre', lines.join('\n'))),
      ),
    ),
    losses !== undefined &&
      section(
        losses.title ?? '',
        table(losses, 'points'),
        ...(losses.notes ?? []).map((note) => aside(note)),
      ),
    section(
      'Outage length versus false failovers',
      charts !== null &&
        h(
          'figure',
          { class: 'trade' },
          h('div', { class: 'wide' }, toElement(charts.wide)),
          h('div', { class: 'narrow' }, toElement(charts.narrow)),
          h(
            'figcaption',
            { class: 'aside' },
            'Lower is better on both axes. The thin bars are confidence intervals. The line connects the best settings. Each hollow point above or to the right of the line is worse than a setting on the line.',
          ),
        ),
      table({ title: 'settings, best first', ...trade }, 'points'),
      ...extent.map((text) => aside(text)),
      undecided.length > 0 && list(undecided),
      heatMaps.length > 0 && h('div', { class: 'heat-maps' }, ...heatMaps.map(heatTable)),
      ...details.map((detail) => collapsible(detail.title ?? '', table(detail, 'points'))),
    ),
  );
}

/** The darker a cell, the greater its number. */
function heatTable({ title, down, across, columns, rows }: HeatMap): HTMLElement {
  const cell = ({ text, share, state }: HeatMap['rows'][number]['cells'][number]) => {
    const shade = share === null ? {} : { style: `--share:${Math.round(100 * share)}%` };
    return h('td', { class: statusClass(state), ...shade }, text);
  };
  return h(
    'div',
    { class: 'scroll', tabindex: '0', role: 'region', 'aria-label': `${title}: ${down} and ${across}` },
    h(
      'table',
      { class: 'heat' },
      h('caption', h('b', title), h('small', ` rows: ${down}, columns: ${across}`)),
      h('thead', h('tr', h('td'), ...columns.map((column) => h('th', { scope: 'col' }, column)))),
      h(
        'tbody',
        ...rows.map(({ value, cells }) => h('tr', h('th', { scope: 'row' }, value), ...cells.map(cell))),
      ),
    ),
  );
}
