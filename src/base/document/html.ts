/**
 * Renders blocks as elements. A page without scripts writes them as markup, and report.html adds them to its
 * DOM, so nothing here may import a module of Node's.
 */

import { escapeXml, formatHtml } from '../text/markup.ts';
import {
  type Block,
  type Content,
  type Inline,
  includeSigns,
  mark,
  type Shape,
  type Status,
  shape,
  type Table,
  type Text,
  toBlocks,
  toInlines,
} from './blocks.ts';

/** @param level of the outermost headings */
export const renderHtml = (content: Content, level = 2): Shape[] =>
  toBlocks(content).map((block) => {
    const element = renderBlock(block, level);
    const classes = [element.attributes.class, block.style].filter(Boolean).join(' ');
    return classes === '' ? element : { ...element, attributes: { ...element.attributes, class: classes } };
  });

/** The CSS class that has the colour of the status. */
export const statusClass = (status: string): string => `is-${status.replace(' ', '-')}`;

const textIn = (name: string, text: Text, attributes: Shape['attributes'] = {}): Shape =>
  shape(name, attributes, ...renderHtmlText(text));

const listOf = (name: string, items: readonly Text[]): Shape =>
  shape(name, {}, ...items.map((item) => textIn('li', item)));

function renderBlock(block: Block, level: number): Shape {
  switch (block.kind) {
    case 'section': {
      const content = renderHtml(block.blocks, level + 1);
      return block.isCollapsed
        ? shape('details', {}, textIn('summary', block.title), ...content)
        : shape('section', {}, textIn(`h${level}`, block.title), ...content);
    }
    case 'group':
      return shape('div', {}, ...renderHtml(block.blocks, level));
    case 'paragraph':
      return textIn('p', block.text);
    case 'headline':
      return textIn(`h${level}`, mark(block.status, block.text));
    case 'list':
      return listOf(block.isNumbered ? 'ol' : 'ul', block.items);
    case 'finding':
      return shape(
        'div',
        { class: `reasons ${statusClass(block.status)}` },
        block.number !== undefined && shape('b', {}, `${block.number}.`),
        listOf('ul', [block.title, ...block.lines]),
      );
    case 'rows': {
      const rows = block.rows.map(([label, text]) =>
        shape('div', {}, textIn('dt', label), textIn('dd', text)),
      );
      return shape('dl', { class: 'summary' }, ...rows);
    }
    case 'table':
      return renderTable(block);
    case 'command': {
      const lines = block.lines.flatMap((line) => ['\n', highlight(line, block.language)]);
      return shape('pre', { tabindex: 0 }, ...lines.slice(1));
    }
    case 'chart':
      return block.shape;
  }
}

const maxPhoneColumns = 4;

/** A wide table scrolls in its own box, which the keyboard can focus. */
function renderTable(table: Table): Shape {
  const { title = '', styles = [] } = table;
  const { heads, rows } = includeSigns(table);
  const headings = heads.map((cell) => textIn('th', cell, { scope: 'col' }));
  const lines = rows.map(([heading = '', ...cells], i) =>
    shape(
      'tr',
      styles[i] ? { class: styles[i] } : {},
      textIn('th', heading, { scope: 'row' }),
      ...cells.map((cell) => textIn('td', cell)),
    ),
  );
  return shape(
    'div',
    {
      class: heads.length > maxPhoneColumns ? 'scroll many-columns' : 'scroll',
      tabindex: 0,
      role: 'region',
      'aria-label': title,
    },
    shape(
      'table',
      {},
      shape('caption', { class: 'unseen' }, title),
      heads.some(Boolean) && shape('thead', {}, shape('tr', {}, ...headings)),
      shape('tbody', {}, ...lines),
    ),
  );
}

const ofFiles = { comment: /^#/, removed: /^-/, added: /^\+/ };
const ofLogs = { error: /\] (ERROR|FATAL) /, warning: /\] WARN / };

function highlight(line: string, language: string): Shape | string {
  const patterns = Object.entries(language === 'log' ? ofLogs : ofFiles);
  const [name] = patterns.find(([, pattern]) => pattern.test(line)) ?? [];
  return name === undefined ? line : shape('span', { class: name }, line);
}

const signs: Record<Status, string> = {
  passed: '✓',
  failed: '✗',
  inconclusive: '?',
  'not run': '–',
  warning: '!',
  accepted: '✓',
};

export const renderHtmlText = (text: Text): Shape['children'] => toInlines(text).map(renderInline);

function renderInline(inline: Inline): Shape | string {
  if (typeof inline === 'string') return inline;
  switch (inline.kind) {
    case 'link':
      return shape('a', { href: inline.href }, inline.text);
    case 'mark': {
      // Without a word, the sign is all that a screen reader gets.
      const sign = shape(
        'span',
        { class: 'sign', 'aria-hidden': `${inline.text !== ''}` },
        signs[inline.status],
      );
      return shape('span', { class: `outcome ${statusClass(inline.status)}` }, sign, inline.text);
    }
    case 'drawn':
      return inline.shape;
    default:
      return shape(inline.kind === 'bold' ? 'b' : inline.kind, {}, inline.text);
  }
}

/** Readers copy and search the text of these elements, so it must stay unchanged. */
export const verbatimElements = ['code', 'pre', 'svg'];

/**
 * The element as HTML or XML, with its text and its attribute values escaped.
 * @param within the name of the verbatim element that encloses it
 */
export function toMarkup({ name, attributes, children }: Shape, within?: string): string {
  const verbatim = within ?? verbatimElements.find((each) => each === name);
  const format = verbatim ? escapeXml : formatHtml;
  const written = Object.entries(attributes).map(([key, value]) => ` ${key}="${escapeXml(String(value))}"`);
  const content = children.map((child) =>
    typeof child === 'string' ? format(child) : toMarkup(child, verbatim),
  );
  const end = verbatim === 'svg' && children.length === 0 ? '/>' : `>${content.join('')}</${name}>`;
  return `<${name}${written.join('')}${end}${/^(h\d|p|li|tr|pre)$/.test(name) ? '\n' : ''}`;
}
