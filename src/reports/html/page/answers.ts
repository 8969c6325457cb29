import type { Answer } from '../../../judge/extensions/view.ts';
import { isSaid } from '../../objectives/omit-repeated.ts';
import type { PageRun } from '../page-data.ts';
import { type Child, h } from './dom.ts';

export const listAnswers = ({ view }: PageRun): Answer[] => view.answers;

/** Whether the run says more about the user's system than the probe does. */
export const hasOwnResults = ({ view }: PageRun): boolean => view.answers.length + view.outages.length > 0;

/** In large type. A damage that the `reasons` above have named already is left out. */
export function answerList(run: PageRun | undefined, reasons: readonly string[] = []): Child {
  const answers = (run === undefined ? [] : listAnswers(run)).filter(
    ({ text, isHarmed }) => !(isHarmed && isSaid(text, reasons)),
  );
  const items = answers.map(({ subject, text, note, isHarmed }) =>
    h(
      'div',
      h('dt', subject),
      h('dd', h('b', { class: isHarmed ? 'harmed' : '' }, text), note && h('small', note)),
    ),
  );
  return items.length > 0 && h('dl', { class: 'answers' }, ...items);
}
