/** The answer about a team's objectives in the terminal and in Markdown. */

import { join } from 'node:path';
import {
  aside,
  type Block,
  bold,
  type Content,
  finding,
  group,
  headline,
  mark,
  paragraph,
  type Text,
  table,
  toInlines,
} from '../../base/document/blocks.ts';
import { formatBlocks, layOutRows, renderTerminal, terminalSigns } from '../../base/document/terminal.ts';
import { wrapText } from '../../base/text/words.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { listReasonTexts } from '../run/summary.ts';
import type { ObjectivesAnswer } from './answer.ts';
import type { WordedCause } from './causes.ts';
import { omitReasons } from './omit-repeated.ts';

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
  const { outcome, rows, changes = [], briefNotes } = answer;
  const onlyRun = results.length === 1 ? results[0]!.run : undefined;
  const reasons = onlyRun ? listReasonTexts(onlyRun) : [];
  const causes = answer.causes.map((cause) => omitReasons(cause, reasons));
  return [
    onlyRun ? '' : `\n${formatBlocks(headline(outcome, answer.headline))}`,
    formatBlocks(showCauses(causes, folder)),
    isTableNeeded(rows, onlyRun !== undefined) ? `${formatTable(answer)}\n\n` : '',
    formatBlocks(group(changes.map(aside)), group(briefNotes.map(aside))),
  ].join('');
}

/** Each row has its notes below it. */
function formatTable({ parties, rows, errors, legend }: ObjectivesAnswer): string {
  const names = parties.map((name) => name.replace('your ', ''));
  const heads = ['Longest outage of', ...names, 'Recovery', ...(rows[0]?.lost ? ['Lost'] : []), ''];
  const cells = rows.map(({ label, outages, recovery, lost = [], reference }) =>
    [label, outages, recovery, lost, reference].flat(),
  );
  const [head, ...lines] = layOutRows([heads, ...cells], Infinity, '  ');
  const body = rows.flatMap(({ outcome, isAccepted, reference, reasons, remarks }, i) => {
    const hasRoom = lines[i]!.length <= 76 || reference === '';
    const line = hasRoom ? lines[i] : lines[i]!.slice(0, -reference.length).trimEnd();
    const notes = [...(hasRoom ? [] : [reference]), ...reasons, ...remarks];
    return [
      `  ${terminalSigns[isAccepted ? 'accepted' : outcome]} ${line}`,
      ...notes.map((text) => `      ${wrapText(text, 72).join('\n        ')}`),
    ];
  });
  // The summary of a single experiment has its errors already.
  const notes = [...(rows.length > 1 ? [`Producer errors: ${errors}.`] : []), ...legend];
  return [`    ${head}`, ...body, '', renderTerminal(group(notes.map(aside)))].join('\n').trimEnd();
}

const showCauses = (causes: readonly WordedCause[], folder = ''): Block[] =>
  causes.map((cause, i) => showCause(cause, folder, i + 1));

export function showCause(cause: WordedCause, folder: string, number?: number): Block {
  return finding('failed', bold(cause.title), listCauseLines(cause, folder).slice(1), number);
}

export const formatCauses = (causes: readonly WordedCause[]): string => renderTerminal(showCauses(causes));

export const listCauseLines = (
  { title, evidence, advice, inputs, file }: WordedCause,
  folder = '',
): Text[] => [
  title,
  ...evidence,
  ...advice,
  ...inputs,
  ...(file === undefined ? [] : [`Full list: ${join(folder, file)}`]),
];

export function showAnswer(answer: ObjectivesAnswer): Content {
  const { outcome, causes, parties, rows, legend, changes = [], notes } = answer;
  const ofLosses = rows[0]?.lost ? ['Lost records'] : [];
  return [
    headline(outcome, `${answer.headline}.`),
    showCauses(causes),
    'The table shows the longest outages.',
    table({
      heads: ['Experiment', ...parties, 'Recovery', 'Producer errors', ...ofLosses, 'Notes'],
      signs: rows.map(({ outcome, isAccepted }) => mark(isAccepted ? 'accepted' : outcome, '')),
      rows: rows.map(({ label, outages, recovery, errors, lost = [], reference, reasons, remarks }) =>
        [
          label,
          outages,
          recovery,
          errors,
          lost,
          [reference, ...reasons, ...remarks].filter(Boolean).join('; '),
        ].flat(),
      ),
    }),
    [...legend, ...changes, ...notes].map((note) => paragraph(...toInlines(note))),
  ];
}
