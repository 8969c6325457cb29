/** Reads the parts of a page, so that tests do not depend on a renderer. */

import { type Block, type Content, toBlocks, toPlainText } from '../../../src/base/document/blocks.ts';
export const listBlocks = (content: Content): Block[] =>
  toBlocks(content).flatMap((block) => [block, ...('blocks' in block ? listBlocks(block.blocks) : [])]);

export const listTables = (
  content: Content,
): { title?: string | undefined; heads: string[]; rows: string[][] }[] =>
  listBlocks(content)
    .filter((block) => block.kind === 'table')
    .map(({ title, heads, rows }) => ({
      title,
      heads: heads.map(toPlainText),
      rows: rows.map((row) => row.map(toPlainText)),
    }));

export const listParagraphs = (content: Content): string[] =>
  listBlocks(content).flatMap((block) => (block.kind === 'paragraph' ? toPlainText(block.text) : []));
