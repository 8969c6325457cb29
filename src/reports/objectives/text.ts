/** The answer about a team's objectives in the terminal and in Markdown. */

import { join } from 'node:path';
import { stripVTControlCharacters, styleText } from 'node:util';
import { programName } from '../../base/program-name.ts';
import { escapeMarkdown } from '../../base/text/markup.ts';
import { layOutRows, markdownTable } from '../../base/text/table.ts';
import { wrapText } from '../../base/text/words.ts';
import { markdownSigns, terminalSigns } from '../signs.ts';
import type { ObjectivesAnswer } from './answer.ts';
import type { WordedCause } from './causes.ts';
import { splitSuggestion } from './next-steps.ts';

/** A command stays on one line, so that it can be copied. */
function wrap(text: string, margin: string): string {
  const plain = stripVTControlCharacters(text);
  const width = 78 - margin.length;
  const [words, command] = plain.length > width ? splitSuggestion(plain) : [plain];
  const lines = wrapText(words, words.startsWith(`${programName} run `) ? Infinity : width);
  return margin + lines.concat(command ?? []).join(`\n${margin}  `);
}

/** A single experiment whose outages are not judged has nothing to add to its causes. */
const isTableEmpty = (rows: ObjectivesAnswer['rows']): boolean =>
  rows.length === 1 && rows[0]!.reasons.length === 0 && rows[0]!.bars.every((bar) => bar === null);

/** @param folder of the results, as the user would type it */
export function formatAnswer(
  { outcome, headline, causes, parties, rows, changes = [], briefNotes }: ObjectivesAnswer,
  folder = '',
): string {
  // With one more column, the full names would not fit into 80 characters.
  const heads = rows[0]?.lost ? [...parties.map((name) => name.replace('your ', '')), 'Lost'] : parties;
  const [head, ...lines] = layOutRows([
    ['Longest outage of', ...heads, ''],
    ...rows.map(({ label, outages, lost = [], reference }) => [label, outages, lost, reference].flat()),
  ]);
  const table = rows.flatMap(({ outcome, isAccepted, reasons }, i) => [
    `  ${isAccepted ? styleText('yellow', '~') : terminalSigns[outcome]} ${lines[i]}`,
    ...reasons.map((reason) => wrap(reason, '      ')),
  ]);
  const blocks = [
    `${terminalSigns[outcome]} ${styleText('bold', wrap(headline, ''))}`,
    formatCauses(causes, folder),
    isTableEmpty(rows) ? '' : [`    ${head}`, ...table].join('\n'),
    changes.map((line) => wrap(line, '  ')).join('\n'),
    briefNotes.map((note) => wrap(note, '  ')).join('\n'),
  ];
  return `\n${blocks.filter((block) => block !== '').join('\n\n')}\n\n`;
}

export const formatCauses = (causes: readonly WordedCause[], folder = ''): string =>
  causes.map((cause, i) => formatCause(listCauseLines(cause, folder), `${i + 1}.`)).join('\n\n');

export const listCauseLines = (
  { title, evidence, advice, inputs, file }: WordedCause,
  folder = '',
): string[] => [
  title,
  ...evidence,
  ...advice,
  ...inputs,
  ...(file === undefined ? [] : [`Full list: ${join(folder, file)}`]),
];

export function formatCause(lines: readonly string[], mark: string): string {
  const [title, ...details] = lines.map((line) => wrap(line, '     '));
  return [`${mark.padStart(4)} ${styleText('bold', title!.trimStart())}`, ...details].join('\n');
}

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
    ...causes.map((cause, i) => {
      const [title, ...details] = listCauseLines(cause).map(escapeMarkdown);
      return [`${i + 1}. **${title}**`, ...details].join('\n    - ');
    }),
    'The table shows the longest outages.',
    markdownTable({
      heads: ['', 'Experiment', ...parties, ...(rows[0]?.lost ? ['Lost records'] : []), 'Why'],
      rows: rows.map(({ outcome, isAccepted, label, outages, lost, reference, reasons }) => [
        isAccepted ? '⚠️' : markdownSigns[outcome],
        label,
        ...outages,
        ...(lost ? [lost] : []),
        [reference, ...reasons].filter(Boolean).join('; '),
      ]),
    }),
    ...changes.map(escapeMarkdown),
    ...notes.map(noteMarkdown),
  ];
}

function noteMarkdown(note: string): string {
  const [words, command] = splitSuggestion(note);
  return [escapeMarkdown(words)].concat(command?.replaceAll(/^/gm, '    ') ?? []).join('\n\n');
}
