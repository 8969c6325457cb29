import { sort, sum } from 'd3-array';
import { statusClass } from '../../../base/document/html.ts';
import { formatLongDuration, formatUtc, pluralize, shortenList } from '../../../base/text/words.ts';
import { getRepeatKey, groupRepeats } from '../../../judge/numbers/repeats.ts';
import { getFinalResults, isSingleExperiment, outcomeOrder } from '../../../judge/verdicts/outcomes.ts';
import type { PageData, PageResult } from '../page-data.ts';
import { changeOf, removedSince } from './changes.ts';
import { aside, type Child, h, list, render, section, table } from './dom.ts';
import { type Entry, entryRows, spreadWriteOutages } from './entry.ts';
import { filterBar, isShown, setSortColumn, sortColumn } from './filter.ts';
import { objectivesSection } from './objectives.ts';
import { shareBar } from './outage-bars.ts';
import { outcomeMark, tallyResults } from './run-text.ts';
import { sweepSection } from './sweep.ts';

/** The first page: all runs of a suite, the worst first. */
export function overview(data: PageData): HTMLElement {
  const { tradeoff, objectives, risks } = data;
  return h(
    'div',
    heading(data),
    render(data.sections.before),
    tradeoff !== undefined && sweepSection(tradeoff),
    objectives !== undefined && objectivesSection(objectives, data),
    render(!risks?.isOpen && risks?.blocks),
    (objectives === undefined || isSingleExperiment(data)) && runList(data),
    render(data.sections.after),
    timeTotals(data),
  );
}

/** Without objectives, the runs are listed with what the probe measured. */
function runList(data: PageData): Child[] {
  const { results } = data;
  const container = h('div', { id: 'overview' });
  const hits = h('p', { class: 'hits', role: 'status' });
  const update = () => {
    const shown = results.filter((result) => isShown(data, result));
    container.replaceChildren(resultTable(data, shown, update));
    hits.textContent =
      shown.length === results.length ? '' : `${shown.length} of ${results.length} runs shown`;
  };
  update();
  const removed = removedSince(data);
  return [
    outcomeShares(data),
    ...render(data.impact.clients),
    filterBar(data, update),
    hits,
    container,
    aside(
      'Writes, reads and admin show the longest outage. A thin line is its predicted maximum, and “≥” means that it had not ended when the run ended. ',
      data.impact.legend,
    ),
    removed.length > 0 && aside(`These runs are only in the earlier results: ${removed.join('; ')}.`),
  ];
}

function heading({
  what,
  startedAt,
  seed,
  parallel,
  results,
  previous,
  objectives,
  risks,
  leftOut,
}: PageData): HTMLElement {
  const tookMs = sum(results, (result) => result.tookMs);
  const versions = [...new Set(results.map(({ kafkaVersion }) => kafkaVersion))].toSorted();
  const facts = [
    `started ${formatUtc(startedAt)}`,
    `${pluralize(getFinalResults(results).length, 'run')}${parallel > 1 ? `, ${parallel} in parallel` : ''}`,
    `${formatLongDuration(tookMs)} of run time`,
    `Kafka ${versions.join(', ')}`,
    `seed ${seed}`,
    ...(previous?.results.length ? [`compared with ${formatUtc(previous.startedAt)}`] : []),
  ];
  return h(
    'header',
    h('h1', shortenList(what)),
    h('p', { class: 'under' }, facts.join(' · ')),
    render(risks?.isOpen && risks.blocks),
    previous !== null && objectives === undefined && gateAnswer(previous),
    leftOut.length > 0 && aside(`To keep this file small, it leaves out ${leftOut.join(', ')}.`),
  );
}

function gateAnswer({
  lines: [answer, ...reasons],
  outcome,
}: NonNullable<PageData['previous']>): HTMLElement {
  return h('div', { class: `reasons ${statusClass(outcome)}` }, list([h('b', answer), ...reasons]));
}

/** How many runs passed, how many of them needed a second attempt, and how many became worse. */
function outcomeShares(data: PageData): HTMLElement {
  const results = getFinalResults(data.results);
  const totals = tallyResults(results);
  const retried = data.results.length - results.length;
  const worse = groupRepeats(results).filter(([first]) => changeOf(data, first!)?.isWorse).length;
  const item = (times: number, label: Child) =>
    h('li', { class: times === 0 ? 'none' : '' }, h('b', String(times)), label);
  return h(
    'div',
    { class: 'tally' },
    h(
      'ul',
      ...totals.map(({ outcome, word, times }) => item(times, outcomeMark(outcome, word))),
      retried > 0 && item(retried, 'retried'),
      Boolean(data.previous?.results.length) &&
        item(worse, h('span', { class: 'change worse' }, 'worse than before')),
    ),
    shareBar(totals.map(({ outcome, times }) => ({ kind: statusClass(outcome), size: times }))),
  );
}

function timeTotals({ timeSpent: { runs, parts }, parallel }: PageData): HTMLElement | null {
  if (runs === 0) return null;
  const totalMs = sum(parts, ({ ms }) => ms);
  const kindOf = (index: number) => `time-${index % 8}`;
  const items = parts.map(({ name, ms }, i) => [
    h('i', { class: `swatch ${kindOf(i)}`, 'aria-hidden': 'true' }),
    ...[`${name} `, h('b', formatLongDuration(ms)), ` ${Math.round((100 * ms) / totalMs)} %`],
  ]);
  return section(
    `${pluralize(runs, 'run')} took ${formatLongDuration(totalMs)}${parallel > 1 ? `, ${parallel} in parallel` : ''}`,
    shareBar(parts.map(({ ms }, i) => ({ kind: kindOf(i), size: ms }))),
    list(
      items.map((item) => h('span', ...item)),
      { class: 'times' },
    ),
  );
}

function resultTable(data: PageData, shown: readonly PageResult[], onSort: () => void): HTMLElement {
  if (shown.length === 0) return aside('No run matches the filter.');
  const repeats = Map.groupBy(data.results, getRepeatKey);
  const byIndex = new Map(getFinalResults(data.results).map((result) => [result.index, result]));
  const entries = data.impact.rows.map((row): Entry => {
    const worst = byIndex.get(row.index)!;
    const all = repeats.get(getRepeatKey(worst))!;
    return { ...row, worst, all, outageMs: spreadWriteOutages(all)?.median.ms ?? 0 };
  });
  const scaleMs = Math.max(1, ...entries.map(({ outageMs }) => outageMs).filter(Number.isFinite));
  const keys = new Set(shown.map(getRepeatKey));
  const rows = sortEntries(entries, data)
    .filter(({ worst }) => keys.has(getRepeatKey(worst)))
    .flatMap((entry) => entryRows(data, entry, scaleMs));
  const [, ...others] = data.impact.heads.map((head) => head.toLowerCase().replace('start', 'node start'));
  const heads = [
    sortButton('experiment', onSort),
    'result',
    sortButton('writes', onSort),
    ...others,
    'notes',
  ];
  return table({ title: 'longest outages', heads, rows }, 'figures overview');
}

/** Sorts by its column, or by the worst first again. */
function sortButton(name: string, onSort: () => void): HTMLElement {
  const isSorted = sortColumn() === name;
  const title = isSorted ? 'show the worst runs first' : `sort by ${name}`;
  const button = h('button', { type: 'button', name, title, 'aria-pressed': `${isSorted}` }, name);
  button.addEventListener('click', () => {
    setSortColumn(isSorted ? '' : name);
    onSort();
    document.querySelector<HTMLElement>(`th button[name="${name}"]`)?.focus();
  });
  return button;
}

/** By default, the variants of an experiment stay together, and the worst experiment comes first. */
function sortEntries(entries: readonly Entry[], data: PageData): Entry[] {
  if (sortColumn() === 'experiment')
    return entries.toSorted((a, b) => a.worst.experiment.localeCompare(b.worst.experiment));
  const longestFirst = entries.toSorted((a, b) => b.outageMs - a.outageMs);
  if (sortColumn() === 'writes') return longestFirst;
  const names = sort(
    longestFirst,
    ({ worst }) => outcomeOrder.indexOf(worst.outcome),
    ({ worst }) => !changeOf(data, worst)?.isWorse,
  ).map(({ worst }) => worst.experiment);
  return entries.toSorted((a, b) => names.indexOf(a.worst.experiment) - names.indexOf(b.worst.experiment));
}
