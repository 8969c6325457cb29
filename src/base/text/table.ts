/**
 * A table, and how it looks in a terminal, in Markdown and in HTML. To add a column, add its head to `heads`,
 * and its cell to each of the `rows`.
 */
import { styleText } from 'node:util';
import { escapeMarkdown, formatHtml } from './markup.ts';
import { indent, wrapText } from './words.ts';

/** In report.html, a cell can also be an element. */
export interface Table<Cell = string> {
  title?: string;
  /** Sentences about it. */
  notes?: readonly string[];
  heads: readonly Cell[];
  /** Each has as many cells as `heads`. */
  rows: readonly (readonly Cell[])[];
  /** One for each row, if some of them stand out in a terminal and in report.html. */
  styles?: readonly RowStyle[];
}

export type RowStyle = 'red' | 'green' | 'bold' | 'dim' | 'plain';

/** The heads and rows. Long texts are wrapped, so that no line is longer than `maxWidth`. */
export function terminalTable({ heads, rows, styles = [] }: Table, maxWidth = 80): string {
  const [head, ...lines] = layOutRows([heads, ...rows], maxWidth);
  const styled = lines.map((line, i) => {
    const style = styles[i] ?? 'plain';
    return style === 'plain' ? line : styleText(style, line);
  });
  return [head, ...styled].join('\n');
}

/**
 * The heads and rows, indented. If they are wider than 80 columns, several tables with the same first column
 * share the others.
 */
export function dividedTable({ heads, rows }: Table): string {
  const lines = layOutRows([heads, ...rows]).map(indent);
  if (heads.length <= 2 || lines.every(({ length }) => length <= 80)) return lines.join('\n');
  const middle = Math.ceil((heads.length + 1) / 2);
  const select = (from: number, to?: number) => {
    const cellsOf = (row: readonly string[]) => [row[0]!, ...row.slice(from, to)];
    return dividedTable({ heads: cellsOf(heads), rows: rows.map(cellsOf) });
  };
  return `${select(1, middle)}\n\n${select(middle)}`;
}

/** The heads and rows, with escaped cells. Markdown has no styles. */
export function markdownTable({ heads, rows }: Table): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [heads.map(escapeMarkdown), heads.map(() => '---'), ...rows.map((row) => row.map(escapeMarkdown))]
    .map(line)
    .join('\n');
}

/** The title, the table unless it is empty, and the notes, as blocks of a document. */
export function markdownSection(table: Table): string[] {
  const { title = '', rows, notes = [] } = table;
  return [
    `## ${escapeMarkdown(title)}`,
    ...(rows.length === 0 ? [] : [markdownTable(table)]),
    ...notes.map(escapeMarkdown),
  ];
}

/** More columns than this do not fit a phone. */
const maxPhoneColumns = 4;

/**
 * The heads and rows, for a page without scripts. A wide table scrolls in its own box, which the keyboard can
 * focus.
 */
export function htmlTable({ title = '', heads, rows }: Table): string {
  const classes: Record<string, string> = { '✓': ' class="go"', '✗': ' class="no-go"' };
  const renderRow = (tag: string, cells: readonly string[]) =>
    `<tr>${cells.map((text) => `<${tag}${classes[text] ?? ''}>${formatHtml(text)}</${tag}>`).join('')}</tr>`;
  const table = `<table>
${heads.some(Boolean) ? `<thead>${renderRow('th', heads)}</thead>\n` : ''}<tbody>
${rows.map((row) => renderRow('td', row)).join('\n')}
</tbody>
</table>`;
  if (heads.length <= maxPhoneColumns) return table;
  return `<div class="scroll" tabindex="0" role="region" aria-label="${title}">${table}</div>`;
}

/**
 * Pads the cells of each column to the same width. If the table is wider than `maxWidth`, its longest texts
 * are wrapped.
 * @returns for each row its text, of one or more lines
 */
export function layOutRows(
  rows: readonly (readonly string[])[],
  maxWidth = Infinity,
  widestGap = '   ',
): string[] {
  const longest = (texts: readonly string[]) => Math.max(...texts.map(({ length }) => length));
  const columns = rows[0]!.map((_, column) => rows.map((row) => row[column]!));
  const widths = columns.map(longest);
  const leastWidths = columns.map((texts) => longest(texts.flatMap((text) => wrapText(text, 0))));
  const total = (gap: string) => widths.reduce((sum, width) => sum + width + gap.length, -gap.length);
  const gap = total(widestGap) <= maxWidth ? widestGap : '  ';
  while (total(gap) > maxWidth) {
    const shrinkable = widths.map((width, column) => (width > leastWidths[column]! ? width : 0));
    const widest = Math.max(...shrinkable);
    if (widest === 0) break;
    widths[shrinkable.indexOf(widest)]!--;
  }
  return rows.map((row) => {
    const cells = row.map((text, column) => wrapText(text, widths[column]!));
    const height = Math.max(...cells.map(({ length }) => length));
    return Array.from({ length: height }, (_, line) =>
      cells
        .map((lines, column) => (lines[line] ?? '').padEnd(widths[column]!))
        .join(gap)
        .trimEnd(),
    ).join('\n');
  });
}

/**
 * Lays out rows that begin with a label. A label that would make the table wider than `maxWidth` gets a line
 * of its own.
 * @returns for each row its lines
 */
export function layOutLabelledRows(rows: readonly (readonly string[])[], maxWidth: number): string[][] {
  const gap = '  ';
  const lines = layOutRows(
    rows.map((row) => row.slice(1)),
    Infinity,
    gap,
  );
  const room = maxWidth - gap.length - Math.max(...lines.map(({ length }) => length));
  const labels = rows.map(([label = '']) => label);
  const width = Math.max(0, ...labels.map(({ length }) => length).filter((length) => length <= room));
  return labels.map((label, i) => {
    const format = (text: string): string => `${text.padEnd(width)}${gap}${lines[i]}`.trimEnd();
    return label.length <= width ? [format(label)] : [label, format('')];
  });
}
