/** The computed risks of the team's own cluster. */
import type { RiskAnswer } from '../../risks.ts';
import { aside, h, list, section } from './dom.ts';
import { outcomeClass } from './run-text.ts';

export function risksSection({ headline, items, notes }: RiskAnswer): HTMLElement {
  const boxes = items.map(({ state, title, lines, command }) =>
    h(
      'div',
      { class: `reasons ${outcomeClass(state === 'open' ? 'failed' : 'inconclusive')}` },
      list([
        h('b', title),
        ...lines,
        ...(command === undefined ? [] : [h('span', 'To see the loss: ', h('code', command))]),
      ]),
    ),
  );
  return section(headline, ...boxes, ...notes.map((note) => aside(note)));
}
