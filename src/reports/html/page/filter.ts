/**
 * What the overview shows. It lives in the address, so that a link, a reload and the back button show the
 * same.
 */

import { storedModes } from '../../../model/cluster/mode.ts';
import { nameCluster } from '../../run/names.ts';
import type { PageData, PageResult } from '../page-data.ts';
import { changeOf } from './changes.ts';
import { h } from './dom.ts';
import { outcomeMark, tallyResults } from './run-text.ts';

/** `text`, `changed` and `sort`, and `hide` for each hidden outcome and mode. */
let view = new URLSearchParams();

export function readOverviewAddress(hash: string): void {
  view = new URLSearchParams(hash.split('?')[1]);
}

const overviewAddress = () => (view.size === 0 ? '#/' : `#/?${view}`);

/** The way back to the overview as the reader left it. */
export function breadcrumb(...further: HTMLElement[]): HTMLElement {
  return h(
    'nav',
    { 'aria-label': 'breadcrumb' },
    h('a', { href: overviewAddress() }, 'all runs'),
    ...further.flatMap((link) => [' / ', link]),
  );
}

function setInAddress(name: string, value: string): void {
  if (value === '') view.delete(name);
  else view.set(name, value);
  history.replaceState(null, '', overviewAddress());
}

/** The column that the table is sorted by: `experiment` or `writes`; empty for the worst first. */
export const sortColumn = () => view.get('sort') ?? '';
export const setSortColumn = (column: string) => setInAddress('sort', column);

/** Whether every word of the search is in something that the reader knows about the result. */
function matchesText({ experiments }: PageData, result: PageResult): boolean {
  const { experiment, mode, kafkaVersion, set = [], subject, reason, reasons, run } = result;
  const faults = run?.faults.flatMap(({ kind, nodes }) => [kind, ...nodes]) ?? [];
  const texts = [
    ...[experiment, mode, kafkaVersion, ...set, subject, reason],
    ...[experiments[experiment]?.shows, ...reasons, run?.safety.lost ? 'lost' : ''],
    ...[...faults, ...Object.keys({ ...run?.errors, ...run?.clients, ...run?.groups })],
  ];
  const known = [...texts, nameCluster(result)].join(' ').toLowerCase();
  // Modes and experiments say "zk", and descriptions and settings say "ZooKeeper".
  const text = /zookeeper|zk/.test(known) ? `${known} zookeeper zk` : known;
  const words = (view.get('text') ?? '').toLowerCase().split(/\s+/);
  return words.every((word) => text.includes(word));
}

export function isShown(data: PageData, result: PageResult): boolean {
  return (
    !(view.has('hide', result.outcome) || view.has('hide', result.mode)) &&
    (!view.has('changed') || changeOf(data, result) !== undefined) &&
    matchesText(data, result)
  );
}

/** @param onChange called after each change of the filter */
export function filterBar(data: PageData, onChange: () => void): HTMLElement {
  const search = h('input', {
    type: 'search',
    id: 'search',
    placeholder: 'experiment, fault, client, error',
    'aria-label': 'show only runs with these words',
  });
  search.value = view.get('text') ?? '';
  // Enter would submit the form, which reloads the page.
  search.addEventListener('keydown', (event) => event.key === 'Enter' && event.preventDefault());
  search.addEventListener('input', () => {
    setInAddress('text', search.value);
    onChange();
  });
  const checkbox = (
    name: string,
    label: Node | string,
    isChecked: boolean,
    set: (isChecked: boolean) => void,
  ) => {
    const box = h('input', { type: 'checkbox', name });
    box.checked = isChecked;
    box.addEventListener('change', () => {
      set(box.checked);
      onChange();
    });
    return h('label', { class: 'chip' }, box, label);
  };
  const visibility = (name: string, label: Node | string) =>
    checkbox(name, label, !view.has('hide', name), (isChecked) => {
      if (isChecked) view.delete('hide', name);
      else view.append('hide', name);
      history.replaceState(null, '', overviewAddress());
    });
  const group = (title: string, boxes: HTMLElement[]) =>
    h('fieldset', h('legend', { class: 'unseen' }, title), ...boxes);
  const wordsByOutcome = Map.groupBy(tallyResults(data.results), ({ outcome }) => outcome);
  const present = storedModes.filter((mode) => data.results.some((result) => result.mode === mode));
  return h(
    'form',
    { class: 'filter', role: 'search' },
    search,
    group(
      'outcomes',
      Array.from(wordsByOutcome, ([outcome, same]) =>
        visibility(outcome, outcomeMark(outcome, same.map(({ word }) => word).join(' or '))),
      ),
    ),
    present.length > 1 &&
      group(
        'modes',
        present.map((mode) => visibility(mode, mode)),
      ),
    data.previous !== null &&
      checkbox('changed', 'changed only', view.has('changed'), (isChecked) =>
        setInAddress('changed', isChecked ? 'yes' : ''),
      ),
  );
}
