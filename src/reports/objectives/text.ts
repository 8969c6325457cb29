/** The answer about a team's objectives in the terminal and in Markdown. */
import { stripVTControlCharacters, styleText } from 'node:util';
import { programName } from '../../base/program-name.ts';
import { escapeMarkdown } from '../../base/text/markup.ts';
import { layOutRows, markdownTable } from '../../base/text/table.ts';
import { wrapText } from '../../base/text/words.ts';
import { markdownSigns, terminalSigns } from '../signs.ts';
import type { ObjectivesAnswer } from './answer.ts';
import type { WordedCause } from './causes.ts';

/** A command stays on one line, so that it can be copied. */
function wrap(text: string, margin: string): string {
  const width = text.startsWith(`${programName} run `) ? Infinity : 78 - margin.length;
  return margin + wrapText(stripVTControlCharacters(text), width).join(`\n${margin}  `);
}

export function formatAnswer({
  outcome,
  headline,
  causes,
  parties,
  rows,
  changes = [],
  notes,
}: ObjectivesAnswer): string {
  const [head, ...lines] = layOutRows([
    ['Longest outage of', ...parties, ''],
    ...rows.map(({ label, outages, reference }) => [label, ...outages, reference]),
  ]);
  const table = rows.flatMap(({ outcome, isAccepted, reasons }, i) => [
    `  ${isAccepted ? styleText('yellow', '~') : terminalSigns[outcome]} ${lines[i]}`,
    ...reasons.map((reason) => wrap(reason, '      ')),
  ]);
  const blocks = [
    `${terminalSigns[outcome]} ${styleText('bold', wrap(headline, ''))}`,
    formatCauses(causes),
    [`    ${head}`, ...table].join('\n'),
    changes.map((line) => wrap(line, '  ')).join('\n'),
    notes.map((note) => wrap(note, '  ')).join('\n'),
  ];
  return `\n${blocks.filter((block) => block !== '').join('\n\n')}\n\n`;
}

export const formatCauses = (causes: readonly WordedCause[]): string =>
  causes.map((cause, i) => formatCause(cause, `${i + 1}.`)).join('\n');

export const formatCause = ({ text, details }: WordedCause, mark: string): string =>
  mark.padStart(4) +
  [text, ...details]
    .map((each) => wrap(each, '     '))
    .join('\n')
    .slice(4);

export function answerMarkdown({
  outcome,
  headline,
  causes,
  parties,
  rows,
  changes = [],
  notes,
}: ObjectivesAnswer): string[] {
  return [
    `**${markdownSigns[outcome]} ${escapeMarkdown(headline)}.**`,
    ...causes.map(
      ({ text, details }, i) => `${i + 1}. ${[text, ...details].map(escapeMarkdown).join('\n    - ')}`,
    ),
    'The table shows the longest outages.',
    markdownTable({
      heads: ['', 'Failure', ...parties, 'Why'],
      rows: rows.map(({ outcome, isAccepted, label, outages, reference, reasons }) => [
        isAccepted ? '⚠️' : markdownSigns[outcome],
        label,
        ...outages,
        [reference, ...reasons].filter(Boolean).join('; '),
      ]),
    }),
    ...changes.map(escapeMarkdown),
    ...notes.map(escapeMarkdown),
  ];
}
