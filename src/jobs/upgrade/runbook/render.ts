/** Renders the runbook as Markdown, and as an HTML page that shows everything on paper too. */

import { escapeMarkdown, escapeXml } from '../../../base/text/markup.ts';
import { htmlFile } from '../../../reports/html/html-file.ts';
import { readStyle } from '../../../reports/style/read-style.ts';
import type { Block } from './blocks.ts';
import type { Runbook } from './runbook.ts';

export function renderRunbookMarkdown({ title, introduction, sections }: Runbook): string {
  const paragraphs = [
    `# ${escapeMarkdown(title)}`,
    ...introduction.map(toMarkdown),
    ...sections.flatMap(({ title, blocks, wayBack }) => [
      `## ${escapeMarkdown(title)}`,
      ...blocks.map(toMarkdown),
      ...(wayBack.length === 0 ? [] : ['### Way back', ...wayBack.map(toMarkdown)]),
    ]),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}

function toMarkdown(block: Block): string {
  switch (block.kind) {
    case 'text':
      return block.text;
    case 'place':
      return `**${block.text}**`;
    case 'list':
      return block.items.map((item) => `- ${escapeMarkdown(item)}`).join('\n');
    case 'code':
      return [`\`\`\`${block.language}`, ...block.lines, '```'].join('\n');
  }
}

export function renderRunbookHtml({ title, introduction, sections }: Runbook): string {
  const style = [
    'reports/style/colours.css',
    'reports/style/common.css',
    'jobs/upgrade/runbook/runbook.css',
  ].map(readStyle);
  const contents = sections.map(({ title }, i) => `<li><a href="#section-${i}">${escapeXml(title)}</a></li>`);
  const body = [
    `<main>\n<h1>${escapeXml(title)}</h1>`,
    ...introduction.map(toHtml),
    ...(contents.length === 0 ? [] : ['<nav><ul>', ...contents, '</ul></nav>']),
    ...sections.flatMap(({ title, blocks, wayBack }, i) => [
      `<h2 id="section-${i}">${escapeXml(title)}</h2>`,
      ...blocks.map(toHtml),
      ...(wayBack.length === 0 ? [] : ['<aside>\n<h3>Way back</h3>', ...wayBack.map(toHtml), '</aside>']),
    ]),
    '</main>',
  ];
  return htmlFile(title, style.join(''), body.join('\n'));
}

function toHtml(block: Block): string {
  switch (block.kind) {
    case 'text':
      return `<p>${escapeXml(block.text).replaceAll(/`([^`]+)`/g, '<code>$1</code>')}</p>`;
    case 'place':
      return `<h4>${escapeXml(block.text)}</h4>`;
    case 'list':
      return `<ul>${block.items.map((item) => `<li>${escapeXml(item)}</li>`).join('')}</ul>`;
    case 'code':
      return `<pre>${block.lines.map(highlightLine).join('\n')}</pre>`;
  }
}

const lineClasses: Readonly<Record<string, string>> = { '#': 'comment', '-': 'removed', '+': 'added' };

function highlightLine(line: string): string {
  const name = lineClasses[line.charAt(0)];
  return name === undefined ? escapeXml(line) : `<span class="${name}">${escapeXml(line)}</span>`;
}
