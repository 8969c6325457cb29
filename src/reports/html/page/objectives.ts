/** The table of the failures that the team's setup survives. */
import type { ObjectivesAnswer } from '../../objectives/answer.ts';
import { aside, h, list, section, table } from './dom.ts';
import { experimentAddress, outcomeMark } from './run-text.ts';

export function objectivesSection({ headline, causes, parties, rows, notes }: ObjectivesAnswer): HTMLElement {
  const cells = rows.map(({ experiment, label, outcome, isAccepted, outages, reference, reasons }) => [
    h('a', { href: experimentAddress(experiment) }, label),
    outcomeMark(outcome, isAccepted ? 'accepted' : outcome),
    ...outages,
    h('div', reference, ...reasons.map((reason) => h('div', reason))),
  ]);
  const heads = ['failure', 'result', ...parties, 'why'];
  return section(
    headline,
    ...causes.map(({ text, details }, i) =>
      h('div', { class: 'reasons' }, h('b', `${i + 1}.`), list([h('b', text), ...details])),
    ),
    table({ title: 'longest outages', heads, rows: cells }, 'objectives'),
    aside('Each time is the longest outage during that failure.'),
    ...notes.map((note) => aside(note)),
  );
}
