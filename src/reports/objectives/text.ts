/** The answer about a team's objectives in the terminal and in Markdown. */

import { join } from 'node:path';
import { stripVTControlCharacters, styleText } from 'node:util';
import { markdownSigns } from '../../base/document/markdown.ts';
import { terminalSigns } from '../../base/document/terminal.ts';
import { programName } from '../../base/program-name.ts';
import { escapeMarkdown } from '../../base/text/markup.ts';
import { layOutRows, markdownTable } from '../../base/text/table.ts';
import { wrapText } from '../../base/text/words.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { listReasonTexts } from '../run/summary.ts';
import type { ObjectivesAnswer } from './answer.ts';
import type { WordedCause } from './causes.ts';
import { splitSuggestion } from './next-steps.ts';
import { omitReasons } from './omit-repeated.ts';

/** A command stays on one line, so that it can be copied. */
function wrap(text: string, margin: string): string {
  const plain = stripVTControlCharacters(text);
  const width = 78 - margin.length;
  const [words, command] = plain.length > width ? splitSuggestion(plain) : [plain];
  const lines = wrapText(words, words.startsWith(`${programName} run `) ? Infinity : width);
  return margin + lines.concat(command ?? []).join(`\n${margin}  `);
}

/** The table of a single experiment adds only its reasons, and the longest outages of several runs. */
function isTableNeeded(rows: ObjectivesAnswer['rows'], isOneRun: boolean): boolean {
  if (rows.length !== 1 || rows[0]!.reasons.length > 0) return true;
  return !isOneRun && rows[0]!.bars.some((bar) => bar !== null);
}

/**
 * @param folder of the results, as the user would type it
 * @param results the final attempts. If there is only one, its summary has the verdict and the reasons
 * already
 */
export function formatAnswer(answer: ObjectivesAnswer, folder = '', results: readonly Result[] = []): string {
  const { outcome, headline, rows, changes = [], briefNotes } = answer;
  const onlyRun = results.length === 1 ? results[0]!.run : undefined;
  const reasons = onlyRun ? listReasonTexts(onlyRun) : [];
  const causes = answer.causes.map((cause) => omitReasons(cause, reasons));
  const blocks = [
    onlyRun ? '' : `${terminalSigns[outcome]} ${styleText('bold', wrap(headline, ''))}`,
    formatCauses(causes, folder),
    isTableNeeded(rows, onlyRun !== undefined) ? formatTable(answer) : '',
    changes.map((line) => wrap(line, '  ')).join('\n'),
    briefNotes.map((note) => wrap(note, '  ')).join('\n'),
  ];
  return `${onlyRun ? '' : '\n'}${blocks.filter((block) => block !== '').join('\n\n')}\n\n`;
}

function formatTable({ parties, rows, errors, legend }: ObjectivesAnswer): string {
  const names = parties.map((name) => name.replace('your ', ''));
  const heads = ['Longest outage of', ...names, 'Recovery', ...(rows[0]?.lost ? ['Lost'] : []), ''];
  const cells = rows.map(({ label, outages, recovery, lost = [], reference }) =>
    [label, outages, recovery, lost, reference].flat(),
  );
  const [head, ...lines] = layOutRows([heads, ...cells], Infinity, '  ');
  const table = rows.flatMap(({ outcome, isAccepted, reference, reasons, remarks }, i) => {
    const hasRoom = lines[i]!.length <= 76 || reference === '';
    const line = hasRoom ? lines[i] : lines[i]!.slice(0, -reference.length).trimEnd();
    return [
      `  ${isAccepted ? styleText('yellow', '~') : terminalSigns[outcome]} ${line}`,
      ...[...(hasRoom ? [] : [reference]), ...reasons, ...remarks].map((text) => wrap(text, '      ')),
    ];
  });
  // The summary of a single experiment has its errors already.
  const notes = [...(rows.length > 1 ? [`Producer errors: ${errors}.`] : []), ...legend];
  return [`    ${head}`, ...table, '', ...notes.map((note) => wrap(note, '  '))].join('\n').trimEnd();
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
  legend,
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
      heads: [
        '',
        'Experiment',
        ...parties,
        'Recovery',
        'Producer errors',
        ...(rows[0]?.lost ? ['Lost records'] : []),
        'Notes',
      ],
      rows: rows.map(
        ({ outcome, isAccepted, label, outages, recovery, errors, lost, reference, reasons, remarks }) => [
          isAccepted ? '⚠️' : markdownSigns[outcome],
          label,
          ...outages,
          recovery,
          errors,
          ...(lost ? [lost] : []),
          [reference, ...reasons, ...remarks].filter(Boolean).join('; '),
        ],
      ),
    }),
    ...legend.map(escapeMarkdown),
    ...changes.map(escapeMarkdown),
    ...notes.map(noteMarkdown),
  ];
}

function noteMarkdown(note: string): string {
  const [words, command] = splitSuggestion(note);
  return [escapeMarkdown(words)].concat(command?.replaceAll(/^/gm, '    ') ?? []).join('\n\n');
}
