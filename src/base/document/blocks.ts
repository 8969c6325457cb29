export type Status = 'passed' | 'failed' | 'inconclusive' | 'not run' | 'warning' | 'accepted';

/** An element of HTML or SVG. */
export interface Shape {
  name: string;
  attributes: Record<string, string | number>;
  children: (Shape | string)[];
}

export type Inline =
  | string
  | { kind: 'bold' | 'code'; text: string }
  | { kind: 'link'; text: string; href: string }
  | { kind: 'mark'; text: string; status: Status }
  | { kind: 'drawn'; text: string; shape: Shape };

export type Text = Inline | readonly Inline[];

/** A row without a label continues the one before it. */
export type Row<Cell = string> = readonly [label: string, text: Cell];

export type RowStyle = 'red' | 'green' | 'bold' | 'dim' | 'plain';

export interface Table<Cell = Text> {
  /** Only screen readers get it. */
  title?: string;
  /** `tableSection` shows them below it. */
  notes?: readonly string[];
  heads: readonly Cell[];
  /** Each has as many cells as `heads`. */
  rows: readonly (readonly Cell[])[];
  /** One for each row, if some of them stand out in a terminal and in HTML. */
  styles?: readonly RowStyle[];
  /** One character or mark for each row, which a terminal shows in the margin. */
  signs?: readonly Inline[];
  /**
   * How a terminal makes room if the table is too wide. By default, it wraps the longest cells.
   * - `divide`: several tables with the same first column share the other columns.
   * - `labels`: a long first cell gets a line of its own.
   * - `flush`: it has no margin.
   */
  fit?: 'divide' | 'labels' | 'flush';
}

export type Block = {
  /** A CSS class. */
  style?: string;
} & (
  | { kind: 'section'; title: Text; blocks: Block[]; isCollapsed?: boolean }
  | { kind: 'group'; blocks: Block[] }
  | { kind: 'paragraph'; text: Text }
  | { kind: 'headline'; status: Status; text: string }
  | { kind: 'list'; items: readonly Text[]; isNumbered?: boolean }
  | { kind: 'finding'; status: Status; title: Text; lines: readonly Text[]; number?: number }
  | { kind: 'rows'; rows: readonly Row<Text>[] }
  | ({ kind: 'table' } & Table)
  | { kind: 'command'; lines: readonly string[]; language: string }
  | { kind: 'chart'; shape: Shape }
);

/** A string is a paragraph. Whatever is false, missing or empty is left out. */
export type Content = Block | string | false | null | undefined | readonly Content[];

export type Output = 'terminal' | 'markdown' | 'html';

export function toBlocks(content: Content): Block[] {
  if (!content) return [];
  if (typeof content === 'string') return [paragraph(content)];
  if (!('kind' in content)) return content.flatMap(toBlocks);
  return isEmpty(content) ? [] : [content];
}

function isEmpty(block: Block): boolean {
  if ('blocks' in block) return block.blocks.length === 0;
  if ('rows' in block) return block.rows.length === 0;
  if (block.kind === 'list') return block.items.length === 0;
  return block.kind === 'command' && block.lines.length === 0;
}

export const section = (title: Text, ...content: Content[]): Block => ({
  kind: 'section',
  title,
  blocks: toBlocks(content),
});

/** A section that HTML shows closed until the reader opens it. */
export const collapsed = (title: Text, ...content: Content[]): Block => ({
  kind: 'section',
  title,
  blocks: toBlocks(content),
  isCollapsed: true,
});

/** Blocks that belong together. A terminal has no empty lines between them. */
export const group = (...content: Content[]): Block => ({ kind: 'group', blocks: toBlocks(content) });

export const paragraph = (...text: Inline[]): Block => ({ kind: 'paragraph', text });

/** A paragraph in small print. A terminal indents it. */
export const aside = (text: Text): Block => ({ kind: 'paragraph', text, style: 'aside' });

export const list = (items: readonly Text[]): Block => ({ kind: 'list', items });

export const numberedList = (items: readonly Text[]): Block => ({ kind: 'list', items, isNumbered: true });

/** A risk, a cause or a verdict with its explanation. HTML shows it as a box in the colour of its status. */
export const finding = (status: Status, title: Text, lines: readonly Text[], number?: number): Block => ({
  kind: 'finding',
  status,
  title,
  lines,
  ...(number !== undefined && { number }),
});

/** Labels below each other, and texts beside them. */
export const rows = (labelled: readonly Row<Text>[]): Block => ({ kind: 'rows', rows: labelled });

/** A row for each text, and none without a text. Only the first has the label. */
export function labelRows(label: string, texts: string | readonly string[] = []): Row[] {
  return [texts].flat().map((text, i) => [i === 0 ? label : '', text]);
}

export const table = (content: Table): Block => ({ kind: 'table', ...content });

/** A section with a table of the same title, and what follows the table. */
export const tableSection = (content: Table & { title: string }, ...notes: Content[]): Block =>
  section(content.title, table(content), content.notes, notes);

/** Lines to copy, which are never wrapped. */
export const command = (lines: readonly string[], language = ''): Block => ({
  kind: 'command',
  lines,
  language,
});

/** Only HTML shows it. */
export const chart = (drawing: Shape): Block => ({ kind: 'chart', shape: drawing });

export const styled = (style: string, block: Block): Block => ({ ...block, style });

export const bold = (text: string): Inline => ({ kind: 'bold', text });

/** It stays on one line, so that it can be copied. */
export const code = (text: string): Inline => ({ kind: 'code', text });

export const link = (text: string, href: string): Inline => ({ kind: 'link', text, href });

/** A sign and a word, because colours alone are not enough for all readers. */
export const mark = (status: Status, text: string = status): Inline => ({ kind: 'mark', status, text });

/** HTML shows the drawing instead of the text. */
export const drawn = (text: string, drawing: Shape): Inline => ({ kind: 'drawn', text, shape: drawing });

export function shape(
  name: string,
  attributes: Shape['attributes'] = {},
  ...children: (Shape | string | false | undefined)[]
): Shape {
  return { name, attributes, children: children.filter((child) => child !== false && child !== undefined) };
}

export const toInlines = (text: Text): Inline[] => [text].flat();

export const toPlainText = (text: Text): string =>
  toInlines(text)
    .map((each) => (typeof each === 'string' ? each : each.text))
    .join('');

/** For outputs without a margin, where the signs are the first column. */
export function includeSigns({ heads, rows, signs }: Table): Pick<Table, 'heads' | 'rows'> {
  return signs ? { heads: ['', ...heads], rows: rows.map((row, i) => [signs[i]!, ...row]) } : { heads, rows };
}

/** A verdict in one sentence. */
export const headline = (status: Status, text: string): Block => ({ kind: 'headline', status, text });
