import { removeControls } from '../text/controls.ts';
import { escapeMarkdown } from '../text/markup.ts';
import {
  type Block,
  type Content,
  type Inline,
  includeSigns,
  mark,
  type Status,
  type Text,
  toBlocks,
  toInlines,
} from './blocks.ts';

export const markdownSigns: Record<Status, string> = {
  passed: '✅',
  failed: '❌',
  inconclusive: '❔',
  'not run': '⏹️',
  warning: '⚠️',
  accepted: '⚠️',
};

/** The outermost sections have headings of the first level. */
export const renderMarkdown = (...content: Content[]): string =>
  `${renderBlocks(toBlocks(content), 1).join('\n\n')}\n`;

const renderBlocks = (blocks: readonly Block[], level: number): string[] =>
  blocks.flatMap((block) => renderBlock(block, level));

function renderBlock(block: Block, level: number): string | string[] {
  switch (block.kind) {
    case 'section':
      return [`${'#'.repeat(level)} ${renderText(block.title)}`, ...renderBlocks(block.blocks, level + 1)];
    case 'group':
      return renderBlocks(block.blocks, level);
    case 'paragraph':
      return renderText(block.text);
    case 'headline':
      return `**${renderInline(mark(block.status, block.text))}**`;
    case 'list':
      return block.items
        .map((item, i) => `${block.isNumbered ? `${i + 1}.` : '-'} ${renderText(item)}`)
        .join('\n');
    case 'finding': {
      const start = block.number === undefined ? `- ${markdownSigns[block.status]}` : `${block.number}.`;
      return [`${start} ${renderText(block.title)}`, ...block.lines.map(renderText)].join('\n    - ');
    }
    case 'rows':
      return block.rows
        .map(([label, text]) => `${label ? `- **${escapeMarkdown(label)}:**` : '    -'} ${renderText(text)}`)
        .join('\n');
    case 'table': {
      const { heads, rows } = includeSigns(block);
      return [heads, heads.map(() => '---'), ...rows].map(renderRow).join('\n');
    }
    case 'command': {
      const text = removeControls(block.lines.join('\n'));
      const fence = chooseFence(text, 3);
      return `${fence}${block.language}\n${text}\n${fence}`;
    }
    case 'chart':
      return [];
  }
}

/** Even in code, a bar would end its cell. */
const renderRow = (cells: readonly Text[]): string =>
  `| ${cells.map((cell) => renderText(cell).replaceAll(/(?<!\\)\|/g, '\\|')).join(' | ')} |`;

const renderText = (text: Text): string => toInlines(text).map(renderInline).join('');

function renderInline(inline: Inline): string {
  if (typeof inline === 'string') return escapeMarkdown(inline);
  const text = escapeMarkdown(inline.text);
  switch (inline.kind) {
    case 'bold':
      return `**${text}**`;
    case 'code': {
      const line = removeControls(inline.text).replaceAll(/\s+/g, ' ');
      const fence = chooseFence(line, 1);
      return [fence, line, fence].join(fence.length > 1 ? ' ' : '');
    }
    case 'link':
      // Such an address is a page of report.html.
      return inline.href.startsWith('#') ? text : `[${text}](${encodeURI(inline.href)})`;
    case 'mark':
      return `${markdownSigns[inline.status]} ${text}`.trimEnd();
    default:
      return text;
  }
}

/** More backticks than the text has in a row, so that it cannot end its own code. */
function chooseFence(text: string, least: number): string {
  const lengths = (text.match(/`+/g) ?? []).map(({ length }) => length + 1);
  return '`'.repeat(Math.max(least, ...lengths));
}
