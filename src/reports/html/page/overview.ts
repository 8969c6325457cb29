import { sum } from 'd3-array';
import { statusClass } from '../../../base/document/html.ts';
import { formatLongDuration, formatUtc, pluralize, shortenList } from '../../../base/text/words.ts';
import { getRepeatKey, groupRepeats } from '../../../judge/numbers/repeats.ts';
import {
  getFinalResults,
  isFinalAttempt,
  isSingleExperiment,
  outcomeOrder,
} from '../../../judge/verdicts/outcomes.ts';
import { storedModes } from '../../../model/cluster/mode.ts';
import { aboutRecovery } from '../../impact/figures.ts';
import type { PageData, PageResult } from '../page-data.ts';
import { changeOf, removedSince } from './changes.ts';
import { aside, type Child, h, list, render, section } from './dom.ts';
import { entriesOf, getShownOutage } from './entry.ts';
import { filterBar, isShown, setSortColumn, sortColumn } from './filter.ts';
import { objectivesSection } from './objectives.ts';
import { experimentAddress, outcomeMark, tallyResults } from './run-text.ts';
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
    filterBar(data, update),
    legend(data),
    hits,
    container,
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

function shareBar(parts: { kind: string; size: number }[]): HTMLElement {
  const visible = parts.filter(({ size }) => size > 0);
  return h(
    'div',
    { class: 'share', 'aria-hidden': 'true' },
    ...visible.map(({ kind, size }) => h('i', { class: kind, style: `flex-grow:${size}` })),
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

function legend({ results }: PageData): HTMLElement {
  const hasRepeats = groupRepeats(getFinalResults(results)).some(({ length }) => length > 1);
  return h(
    'details',
    { class: 'legend' },
    h('summary', 'Each bar shows the longest time for which the probe could not write to a partition.'),
    aside(
      'The outage lasted at least to the end of the solid part, and at most to the end of the pale part. The thin line is the predicted maximum. ',
      '“≥” means that the outage had not ended when the run ended. After a switch to a standby cluster, the bar shows the time until clients resumed there.',
    ),
    aside(aboutRecovery),
    hasRepeats &&
      aside(
        'Repeated runs share one entry, which you can expand. It shows the median and its 95 % confidence interval, or the whole range if there are fewer than six runs. ',
        'The bar of such an entry is solid up to the median, and the error bar shows the interval or range.',
      ),
  );
}

/** A row for each experiment, Kafka version and setting; a column for each mode. */
function resultTable(data: PageData, shown: readonly PageResult[], onSort: () => void): HTMLElement {
  if (shown.length === 0) return aside('No run matches the filter.');
  const rows = sortRows(
    [...Map.groupBy(shown, (result) => getRepeatKey({ ...result, mode: '' })).values()],
    data,
  );
  const repeats = Map.groupBy(data.results, getRepeatKey);
  const columns = storedModes.filter((mode) => shown.some((result) => result.mode === mode));
  const scaleMs = Math.max(1, ...data.results.map(({ run }) => (run && getShownOutage(run)?.ms) ?? 0));
  const hasVersions = new Set(data.results.map(({ kafkaVersion }) => kafkaVersion)).size > 1;
  const cell = (row: readonly PageResult[], mode: string) => {
    const results = row.filter((result) => result.mode === mode);
    const all = results.length === 0 ? [] : repeats.get(getRepeatKey(results[0]!))!;
    return h('td', { 'data-mode': mode }, all.length === 0 ? [] : entriesOf(data, all, results, scaleMs));
  };
  return h(
    'table',
    { class: 'overview' },
    h('caption', { class: 'unseen' }, 'experiments and modes'),
    h('thead', h('tr', ...['experiment', ...columns].map((name) => columnHeading(name, onSort)))),
    h(
      'tbody',
      ...rows.map((row) =>
        h('tr', rowHeading(row[0]!, hasVersions), ...columns.map((mode) => cell(row, mode))),
      ),
    ),
  );
}

/** Sorts by its column, or by the worst first again. */
function columnHeading(name: string, onSort: () => void): HTMLElement {
  const isSorted = sortColumn() === name;
  const order = name === 'experiment' ? 'ascending' : 'descending';
  const title = isSorted ? 'show the worst runs first' : `sort by ${name}`;
  const button = h('button', { type: 'button', class: order, title }, name);
  button.addEventListener('click', () => {
    setSortColumn(isSorted ? '' : name);
    onSort();
    document.querySelector<HTMLElement>(`th[data-column="${name}"] button`)?.focus();
  });
  return h('th', { scope: 'col', 'data-column': name, 'aria-sort': isSorted ? order : 'none' }, button);
}

function rowHeading(
  { experiment, kafkaVersion, subject, set = [] }: PageResult,
  hasVersions: boolean,
): HTMLElement {
  return h(
    'th',
    { scope: 'row' },
    h('a', { href: experimentAddress(experiment) }, experiment),
    hasVersions && h('small', ` ${kafkaVersion}`),
    set.map((each) => h('small', { class: 'set' }, each)),
    subject !== undefined && h('small', { class: 'subject' }, subject),
  );
}

type RepeatedRuns = PageResult[];

/**
 * By name, by the longest outage in a mode, or the worst first: by outcome, then what became worse, then by
 * outage.
 */
function sortRows(rows: readonly RepeatedRuns[], data: PageData): RepeatedRuns[] {
  const column = sortColumn();
  if (column === 'experiment') {
    return rows.toSorted(([a], [b]) => a!.experiment.localeCompare(b!.experiment));
  }
  if (column !== '') {
    const outageIn = (row: RepeatedRuns) =>
      Math.max(
        -1,
        ...row.flatMap(({ mode, run }) => (mode === column ? (run?.produce.longestMs ?? -1) : [])),
      );
    return rows.toSorted((a, b) => outageIn(b) - outageIn(a));
  }
  const ranked = rows.map((row) => {
    const final = row.filter((result) => isFinalAttempt(result, data.results));
    // Retried results count only if the filter shows no other.
    const counted = final.length === 0 ? row : final;
    return {
      row,
      outcome: Math.min(...counted.map(({ outcome }) => outcomeOrder.indexOf(outcome))),
      isWorse: counted.some((result) => changeOf(data, result)?.isWorse),
      outageMs: Math.max(...counted.map(({ run }) => run?.produce.longestMs ?? 0)),
    };
  });
  return ranked
    .toSorted(
      (a, b) => a.outcome - b.outcome || Number(b.isWorse) - Number(a.isWorse) || b.outageMs - a.outageMs,
    )
    .map(({ row }) => row);
}
