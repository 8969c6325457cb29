/** The answer of a night: what to change, and one list of the failures, the worst first. */
import { paragraph, toInlines, toPlainText } from '../../../base/document/blocks.ts';
import { statusClass } from '../../../base/document/html.ts';
import { type AnyOutcome, getFinalResults, outcomeOrder } from '../../../judge/verdicts/outcomes.ts';
import type { ObjectivesAnswer } from '../../objectives/answer.ts';
import type { WordedCause } from '../../objectives/causes.ts';
import { listCausesOfRun, omitReasons } from '../../objectives/omit-repeated.ts';
import type { AnswerRow } from '../../objectives/rows.ts';
import type { PageData, PageResult } from '../page-data.ts';
import { aside, type Child, h, list, render, table, verbatim } from './dom.ts';
import { getScaleMs, judgedBar } from './outage-bars.ts';
import { errorNote, lossCell, outcomeMark, runAddress } from './run-text.ts';

export function objectivesSection(answer: ObjectivesAnswer, { results, previous }: PageData): HTMLElement {
  const { outcome, headline, parties, rows, legend, changes: [ofGate, ...changes] = [], notes } = answer;
  const final = getFinalResults(results);
  const bars = rows.flatMap((row) => row.bars);
  const cells = rows
    .toSorted(
      (a, b) =>
        outcomeOrder.indexOf(a.outcome) - outcomeOrder.indexOf(b.outcome) ||
        b.reasons.length - a.reasons.length,
    )
    .map((row) => rowCells(row, final.find(({ index }) => index === row.index)!, getScaleMs(bars)));
  const ofLosses = rows[0]?.lost ? ['lost'] : [];
  const hasEarlier = bars.some((bar) => bar?.earlier?.length);
  return h(
    'section',
    { class: 'night' },
    h('h2', outcomeMark(outcome, headline)),
    causeBoxes(answer),
    previous && box(ofGate!, list(changes), rows.length === 1, previous.outcome),
    table(
      {
        title: 'longest outages',
        heads: ['experiment', 'result', ...parties, 'recovery', ...ofLosses, 'errors and notes'],
        rows: cells,
      },
      `figures objectives${hasEarlier ? ' compared' : ''}`,
    ),
    aside(
      'Each bar is the longest outage in that experiment, and the line is the longest that passes.',
      hasEarlier &&
        ' The small columns are the runs of the baseline and of the last night, the oldest first.',
      ` ${legend.join(' ')}`,
    ),
    render(notes.map((note) => paragraph(...toInlines(note)))),
  );
}

/** Above a table of several experiments, they are closed, so that the table is on the first screen. */
const causeBoxes = ({ causes, rows }: ObjectivesAnswer): Child[] =>
  causes.map((cause, i) =>
    causeBox(cause, i + 1, rows.length === 1, rows.find((row) => row.causes.includes(cause.id))?.outcome),
  );

/** The causes of one run, with their numbers in the whole answer. The reasons of the run precede them. */
export const causeBoxesOfRun = (answer: ObjectivesAnswer, result: PageResult): Child[] =>
  listCausesOfRun(answer, result).map((cause) =>
    causeBox(omitReasons(cause, result.reasons), answer.causes.indexOf(cause) + 1, true),
  );

function causeBox(
  { title, evidence, advice, inputs, file }: WordedCause,
  number: number,
  isOpen: boolean,
  outcome: AnyOutcome = 'failed',
): HTMLElement {
  const link = file ? [h('span', 'Full list: ', h('a', { href: `./${encodeURI(file)}` }, file))] : [];
  const parts: [label: string, lines: Child[]][] = [
    ['Evidence', evidence.map(markCode)],
    ['What to do', advice.map(toPlainText).map(markCode)],
    ['Search for', [...inputs.map(verbatim), ...link]],
  ];
  const rows = parts.map(
    ([label, lines]) => lines.length > 0 && h('div', h('dt', label), h('dd', list(lines))),
  );
  return box(`${number}. ${title}`, h('dl', { class: 'summary' }, rows), isOpen, outcome);
}

const box = (title: string, body: Child, isOpen: boolean, outcome: AnyOutcome): HTMLElement =>
  h(
    'details',
    { class: `reasons cause ${statusClass(outcome)}`, ...(isOpen && { open: '' }) },
    h('summary', title),
    body,
  );

/** Settings with their values, and quotes from a log. */
const markCode = (line: string): HTMLElement =>
  h(
    'span',
    line
      .split(/([\w.-]+=[\w-]+(?:\.\w+)*|".+"$)/)
      .map((part, i) => (i % 2 === 0 ? part : h('code', verbatim(part)))),
  );

function rowCells(row: AnswerRow, result: PageResult, scaleMs: number): Child[] {
  const { label, outcome, isAccepted, bars, outages, recovery, errors, lost, reference, reasons, remarks } =
    row;
  const view = result.run?.view;
  // These runs are about records, which no bar shows.
  const isAboutRecords = view?.afterSwitch || bars.every((bar) => bar === null);
  const ofRecords = view && isAboutRecords ? view.answers.map(({ text }) => text) : [];
  return [
    h('a', { href: runAddress(result) }, label),
    outcomeMark(outcome, isAccepted ? 'accepted' : outcome),
    ...bars.map((bar, i) =>
      bar === null ? h('span', { class: 'judged' }, h('b', outages[i])) : judgedBar(bar, scaleMs),
    ),
    recovery,
    ...(lost ? [lossCell(lost)] : []),
    h('div', [reference, ...ofRecords, ...reasons, ...remarks].filter(Boolean).join('; '), errorNote(errors)),
  ];
}
