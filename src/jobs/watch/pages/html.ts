/** The parts of a run's page that only a watch has. */

import { aside, h, section, table } from '../../../reports/html/page/dom.ts';
import { outcomeMark, shortList, timeText } from '../../../reports/html/page/run-text.ts';
import type { PageRun } from '../../../reports/html/page-data.ts';
import type { MeasuredChange } from '../measure.ts';
import { listHappenings } from './text.ts';

export function changeSections(run: PageRun, change: MeasuredChange): HTMLElement {
  const rows = listHappenings(run, change).map(({ atMs, text }) => [timeText(run, atMs), text]);
  const lost = (run.inventory?.found ?? []).map(({ what }) => h('b', what));
  const differences = [...lost, ...change.changed];
  return h(
    'div',
    { class: 'pair' },
    section(
      'What happened',
      rows.length === 0
        ? aside('Kafka reported no restart, leader election or ISR change.')
        : table({ title: 'what happened', heads: ['time', 'event'], rows }),
    ),
    section(
      'Before and after',
      differences.length > 0
        ? shortList(differences)
        : aside(
            run.inventory === null
              ? 'The topics, settings and ACLs before the change were not compared with the ones after it.'
              : 'The comparison found no difference.',
          ),
    ),
  );
}

export function checkTable({ checklist }: NonNullable<PageRun['decision']>): HTMLElement {
  const rows = checklist.map(({ title, finding, passed }) => [
    title,
    finding,
    passed === null ? 'not verified' : outcomeMark(passed ? 'passed' : 'failed'),
  ]);
  return table({ title: 'checks', heads: ['check', 'evidence', 'result'], rows });
}
