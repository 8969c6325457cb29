/** Builds elements. Text from brokers and experiments only becomes text nodes, never markup. */
/// <reference lib="dom" />
/// <reference lib="dom.iterable" />

import type { Content, Shape, Table } from '../../../base/document/blocks.ts';
import { renderHtml, verbatimElements } from '../../../base/document/html.ts';
import { keepUnitsTogether } from '../../../base/text/markup.ts';

type Attributes = Record<string, string>;
export type Child = Node | string | null | undefined | false;
type Children = (Child | Child[])[];

/** An element; the attributes may be omitted. Lines of text do not break between a number and its unit. */
export function h<K extends keyof HTMLElementTagNameMap>(
  name: K,
  first?: Attributes | Child | Child[],
  ...others: Children
): HTMLElementTagNameMap[K] {
  const element = document.createElement(name);
  const hasAttributes = isAttributes(first);
  if (hasAttributes) for (const [key, value] of Object.entries(first)) element.setAttribute(key, value);
  const children = hasAttributes ? others : [first, ...others];
  element.append(
    ...children
      .flat()
      .filter((child) => child !== null && child !== undefined && child !== false)
      .map((child) => (typeof child === 'string' ? keepUnitsTogether(child) : child)),
  );
  return element;
}

function isAttributes(value: Attributes | Child | Child[]): value is Attributes {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Node);
}

/** Unchanged text, for readers who copy or search it. */
export const verbatim = (text: string): Node => document.createTextNode(text);

/** A paragraph in small print. */
export const aside = (...children: Children) => h('p', { class: 'aside' }, ...children);

/** The key of a chart: each name after a sample that has this CSS class. */
export const legend = (entries: readonly (readonly [style: string, name: string])[], ...notes: Children) =>
  h(
    'span',
    { class: 'key' },
    ...entries.map(([style, name]) => [h('i', { class: style }), `${name} `]),
    ...notes,
  );

export function list(items: readonly Child[], attributes: Attributes = {}): HTMLElement {
  return h('ul', attributes, ...items.map((item) => h('li', item)));
}

/**
 * A table that scrolls sideways on narrow screens. The first cell of each row is its heading.
 * Only screen readers get the title. The style of a row is its CSS class.
 * @param kind a CSS class
 */
export function table({ title = '', heads, rows, styles = [] }: Table<Child>, kind = ''): HTMLElement {
  const headings = heads.map((cell) => h('th', { scope: 'col' }, cell));
  const lines = rows.map(([heading, ...cells], index) =>
    h(
      'tr',
      { class: styles[index] ?? '' },
      h('th', { scope: 'row' }, heading),
      ...cells.map((cell) => h('td', cell)),
    ),
  );
  return h(
    'div',
    { class: `scroll ${kind}`, tabindex: '0', role: 'region', 'aria-label': title },
    h(
      'table',
      h('caption', { class: 'unseen' }, title),
      h('thead', h('tr', ...headings)),
      h('tbody', ...lines),
    ),
  );
}

export function section(title: string, ...children: Children): HTMLElement {
  return h('section', h('h2', title), ...children);
}

/** Closed until the reader opens it. */
export function collapsible(title: string, ...children: Children): HTMLElement {
  return h('details', h('summary', title), ...children);
}

/** A long table, which is made only when the reader opens it. */
export function collapsedTable(title: string, makeTable: () => HTMLElement): HTMLElement {
  const details = collapsible(title);
  details.addEventListener('toggle', () => details.append(makeTable()), { once: true });
  return details;
}

export const render = (content: Content): Element[] => renderHtml(content).map((each) => toElement(each));

export function toElement({ name, attributes, children }: Shape, parent?: Element): Element {
  const namespace = name === 'svg' ? 'http://www.w3.org/2000/svg' : parent?.namespaceURI;
  const element = namespace ? document.createElementNS(namespace, name) : document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key !== 'xmlns') element.setAttribute(key, String(value));
  }
  parent?.append(element);
  const format = element.closest(verbatimElements.join()) ? String : keepUnitsTogether;
  for (const child of children) {
    if (typeof child === 'string') element.append(format(child));
    else toElement(child, element);
  }
  return element;
}
