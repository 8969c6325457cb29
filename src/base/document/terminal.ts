/**
 * Renders blocks for a terminal with 80 columns. `styleText` leaves colours out where standard output is no
 * terminal, or NO_COLOR is set.
 */

import { stripVTControlCharacters, styleText } from 'node:util';
import { indent, wrapText } from '../text/words.ts';
import {
  type Block,
  bold,
  type Content,
  type Inline,
  type Row,
  type Status,
  type Table,
  type Text,
  toBlocks,
  toInlines,
  toPlainText,
} from './blocks.ts';

const width = 80;

export const terminalSigns: Record<Status, string> = {
  passed: styleText('green', '✓'),
  failed: styleText('red', '✗'),
  inconclusive: styleText('yellow', '?'),
  'not run': styleText('yellow', '?'),
  warning: styleText('yellow', '!'),
  accepted: styleText('yellow', '~'),
};

/** @returns blocks with empty lines between them, and no line break at the end */
export const renderTerminal = (...content: Content[]): string => renderBlocks(toBlocks(content), '', '\n\n');

/** The same with an empty line at the end, for output that goes on. Empty without any block. */
export const formatBlocks = (...content: Content[]): string =>
  renderTerminal(content).replace(/(?<=.)$/, '\n\n');

const renderBlocks = (blocks: readonly Block[], margin: string, separator: string): string =>
  blocks
    .map((block) => renderBlock(block, margin))
    .filter((text) => text !== '')
    .join(separator);

/** @param margin is empty outside a section */
function renderBlock(block: Block, margin: string): string {
  switch (block.kind) {
    case 'section':
      return `${styleText('bold', hang(margin, block.title))}\n${renderBlocks(block.blocks, `${margin}  `, '\n')}`;
    case 'group':
      return renderBlocks(block.blocks, margin, '\n');
    case 'paragraph':
      return block.style === 'aside' ? hang(margin || '  ', block.text, 2, 78) : hang(margin, block.text);
    case 'headline':
      return hang(`${terminalSigns[block.status]} `, bold(block.text));
    case 'list':
      return block.items
        .map((item, i) => hang(`${margin}${block.isNumbered ? `${i + 1}.` : '-'} `, item))
        .join('\n');
    case 'finding': {
      const { status, number, title, lines } = block;
      const start = number === undefined ? `  ${terminalSigns[status]} ` : `${`${number}.`.padStart(4)} `;
      // Numbered findings are long, so their lines need a hanging indent to stay apart.
      const [hanging, end] = number === undefined ? [0, width] : [2, 78];
      const details = lines.map((line) => hang(' '.repeat(measure(start)), line, hanging, end));
      return [hang(start, title, hanging, end), ...details].join('\n');
    }
    case 'rows':
      return formatRows(block.rows);
    case 'table':
      return renderTable(block);
    case 'command':
      return block.lines.map((line) => `${margin}${stripVTControlCharacters(line)}`).join('\n');
    case 'chart':
      return '';
  }
}

const measure = (line: string): number => stripVTControlCharacters(line).length;

/** Wraps a text after `start`. Further lines begin below the text, or `hanging` columns to the right. */
function hang(start: string, text: Text, hanging = 0, end = width): string {
  const column = measure(start);
  return start + wrap(text, end - column).join(`\n${' '.repeat(column + hanging)}`);
}

/** Some texts are those of other programs, whose colours and other commands must not reach the terminal. */
function wrap(text: Text, columns: number): string[] {
  const inlines = toInlines(text);
  const plain = inlines.map(toPlain);
  // Wrapping replaces spaces by line breaks, so each inline keeps its position.
  const wrapped = wrapText(plain.join(''), columns).join('\n');
  let end = 0;
  const parts = inlines.map((inline, i) => {
    const part = wrapped.slice(end, end + plain[i]!.length).replaceAll('\u00a0', ' ');
    end += part.length;
    return addStyle(inline, part);
  });
  return parts.join('').split('\n');
}

function toPlain(inline: Inline): string {
  const text = stripVTControlCharacters(toPlainText(inline));
  if (typeof inline === 'string') return text;
  if (inline.kind === 'mark') return text === '' ? '?' : `? ${text}`;
  return inline.kind === 'code' ? text.replaceAll(' ', '\u00a0') : text;
}

function addStyle(inline: Inline, text: string): string {
  if (typeof inline === 'string') return text;
  if (inline.kind === 'mark') return terminalSigns[inline.status] + text.slice(1);
  return inline.kind === 'bold' ? text.replaceAll(/.+/g, (line) => styleText('bold', line)) : text;
}

/** No line is longer than `end`, unless a single word is. */
export function formatRows(rows: readonly Row<Text>[], end = width): string {
  const labelWidth = Math.max(...rows.map(([label]) => label.length)) + 2;
  return rows
    .map(([label, text]) => hang(`  ${stripVTControlCharacters(label).padEnd(labelWidth)}`, text, 0, end))
    .join('\n')
    .replaceAll(/ +$/gm, '');
}

export function renderTable({ heads, rows, styles = [], signs = [], fit }: Table): string {
  if (fit === 'divide') return divideTable([heads, ...rows]);
  const margin = fit === 'flush' ? '' : '  ';
  const layOut = fit === 'labels' ? layOutLabelledRows : layOutRows;
  const [head, ...lines] = layOut([heads, ...rows], width - margin.length);
  const format = (line: string, start = margin): string =>
    (start + line.replaceAll('\n', `\n${margin}`)).trimEnd();
  const body = lines.map((line, i) => {
    const [style = 'plain', sign] = [styles[i], signs[i]];
    const text = format(line, sign && `${wrap(sign, width)} `);
    return style === 'plain' ? text : styleText(style, text);
  });
  return [...(head === '' ? [] : [format(head!)]), ...body].join('\n');
}

type Cells = readonly (readonly Text[])[];

function divideTable(rows: Cells): string {
  const lines = layOutRows(rows).map(indent);
  const { length } = rows[0]!;
  if (length <= 2 || lines.every((line) => measure(line) <= width)) return lines.join('\n');
  const middle = Math.ceil((length + 1) / 2);
  const select = (from: number, to?: number): string =>
    divideTable(rows.map((row) => [row[0]!, ...row.slice(from, to)]));
  return `${select(1, middle)}\n\n${select(middle)}`;
}

/**
 * Pads the cells of each column to the same width. If the table is wider than `maxWidth`, its longest texts
 * are wrapped.
 * @returns for each row its text, of one or more lines
 */
export function layOutRows(rows: Cells, maxWidth = Infinity, widestGap = '   '): string[] {
  const measureColumns = (columns: number): number[] =>
    rows[0]!.map((_, column) => Math.max(...rows.flatMap((row) => wrap(row[column]!, columns).map(measure))));
  const [widths, leastWidths] = [measureColumns(Infinity), measureColumns(0)];
  const total = (gap: string): number => widths.reduce((sum, each) => sum + each + gap.length, -gap.length);
  const gap = total(widestGap) <= maxWidth ? widestGap : '  ';
  while (total(gap) > maxWidth) {
    const shrinkable = widths.map((each, column) => (each > leastWidths[column]! ? each : 0));
    const widest = Math.max(...shrinkable);
    if (widest === 0) break;
    widths[shrinkable.indexOf(widest)]!--;
  }
  const pad = (line = '', column = 0): string => line + ' '.repeat(widths[column]! - measure(line));
  return rows.map((row) => {
    const cells = row.map((text, column) => wrap(text, widths[column]!));
    const height = Math.max(...cells.map(({ length }) => length));
    return Array.from({ length: height }, (_, line) =>
      cells
        .map((lines, column) => pad(lines[line], column))
        .join(gap)
        .trimEnd(),
    ).join('\n');
  });
}

/** A label that would make the table wider than `maxWidth` gets a line of its own. */
function layOutLabelledRows(rows: Cells, maxWidth: number): string[] {
  const gap = '  ';
  const lines = layOutRows(
    rows.map((row) => row.slice(1)),
    Infinity,
    gap,
  );
  const room = maxWidth - gap.length - Math.max(...lines.map(measure));
  const labels = rows.map(([label = '']) => toInlines(label).map(toPlain).join(''));
  const labelWidth = Math.max(0, ...labels.map(measure).filter((length) => length <= room));
  return labels.map((label, i) => {
    const format = (text: string): string => `${text.padEnd(labelWidth)}${gap}${lines[i]}`.trimEnd();
    return label.length <= labelWidth ? format(label) : `${label}\n${format('')}`;
  });
}
