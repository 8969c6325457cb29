/** The rows of the overview: a run or its repeats, followed by their clients. */

import { computeSpread, formatSpreadParts, sumFindings } from '../../../judge/numbers/repeats.ts';
import { filterConclusive, getFinalResults, isFinalAttempt } from '../../../judge/verdicts/outcomes.ts';
import { getLongestOutage, type MeasuredTime } from '../../../model/history/measures/outages.ts';
import { listExpectedFindings } from '../../run/expected-findings.ts';
import type { ImpactRow, PageData, PageResult, PageRun } from '../page-data.ts';
import { changeOf } from './changes.ts';
import { type Child, h } from './dom.ts';
import { bar, percent } from './outage-bars.ts';
import {
  errorNote,
  experimentAddress,
  listFindings,
  lossCell,
  outcomeTotals,
  resultMark,
  runAddress,
} from './run-text.ts';

export interface Entry extends ImpactRow {
  /** All repeats and attempts. */
  all: PageResult[];
  worst: PageResult;
  /** The median outage of writes. */
  outageMs: number;
}

/** The probe says nothing about clients that have left its cluster. */
const findWriteOutage = ({ produce, view }: PageRun): MeasuredTime | null =>
  view.afterSwitch ? null : getLongestOutage(produce);

export function spreadWriteOutages(results: readonly PageResult[]): ReturnType<typeof computeSpread> {
  const final = getFinalResults(results);
  const measured = final.length === 1 ? final : filterConclusive(final);
  return computeSpread(measured.flatMap(({ run }) => run ?? []).map(findWriteOutage));
}

export function entryRows(data: PageData, entry: Entry, scaleMs: number): Child[][] {
  const { worst, all, name, cells, details } = entry;
  const final = getFinalResults(all);
  const finishRow = (figures: readonly string[]) => [...figures.slice(0, -1), lossCell(figures.at(-1)!)];
  const own = [
    h('span', h('a', { href: experimentAddress(worst.experiment) }, worst.experiment), ' ', h('small', name)),
    h(
      'a',
      { class: 'entry', href: runAddress(worst) },
      final.length === 1 ? resultMark(worst) : h('span', { class: 'outcomes' }, outcomeTotals(final)),
    ),
    h('span', { class: 'judged' }, h('b', cells[0]), spreadBar(entry, scaleMs)),
    ...finishRow(cells.slice(1)),
    h('div', listNotes(data, entry, final)),
  ];
  return [
    own,
    ...details.map(([label, writes, ...figures]) => [
      h('span', { class: 'client' }, label),
      '',
      h('span', { class: 'judged' }, h('b', writes)),
      ...finishRow(figures),
      '',
    ]),
  ];
}

const maxReasons = 2;

function listNotes(data: PageData, { worst, all, remarks, errors }: Entry, final: PageResult[]): Child[] {
  const { run, reasons, n } = worst;
  const runs = final.flatMap((each) => each.run ?? []);
  const { lost: _, ...findings } = sumFindings(runs.map(({ safety }) => safety));
  const spread = final.length > 1 && spreadWriteOutages(final);
  const change = changeOf(data, worst);
  const texts = [
    ...(run?.view.answers ?? []).map(
      ({ subject, text }) => `${subject}${final.length > 1 ? ` in repeat ${n}` : ''}: ${text}`,
    ),
    run?.view.afterSwitch && `outage after the switch: ${run.view.afterSwitch.text}`,
    ...reasons.slice(0, maxReasons),
    reasons.length > maxReasons && `${reasons.length - maxReasons} more`,
    ...listFindings(findings, runs.flatMap(listExpectedFindings)),
    ...remarks,
    spread && spread.to.ms > 0 && `writes: ${formatSpreadParts(spread).around}`,
  ];
  const links = all.map((each) =>
    h(
      'a',
      { href: runAddress(each) },
      resultMark({ ...each, word: `run ${each.n}${isFinalAttempt(each, all) ? '' : ', retried'}` }),
    ),
  );
  return [
    texts.filter(Boolean).join('; '),
    change && h('em', { class: change.isWorse ? 'change worse' : 'change' }, change.text),
    errorNote(errors),
    links.length > 1 && h('span', { class: 'siblings' }, links),
  ];
}

/** Solid up to the median, with a line over the interval of the repeats, and one at the predicted end. */
function spreadBar({ all, worst }: Entry, scaleMs: number): HTMLElement {
  const spread = spreadWriteOutages(all);
  if (spread === undefined) return bar();
  const { median, from, to } = spread;
  const [left, right] = [percent(from.ms, scaleMs), percent(to.ms, scaleMs)];
  const predictedMs = worst.run?.predicted?.atMostMs ?? Infinity;
  return bar(
    h('i', { class: 'least', style: `width:${percent(median.ms, scaleMs)}` }),
    from.ms !== to.ms && h('i', { class: 'spread', style: `left:${left};width:calc(${right} - ${left})` }),
    predictedMs <= scaleMs && h('i', { class: 'limit', style: `left:${percent(predictedMs, scaleMs)}` }),
  );
}
