/** The trade-off of a sweep, outage against false failovers, for the terminal and as Markdown. */

import {
  bold,
  type Content,
  command,
  group,
  list,
  paragraph,
  section,
  table,
  tableSection,
} from '../../base/document/blocks.ts';
import { renderTerminal } from '../../base/document/terminal.ts';
import type { Tradeoff } from '../../judge/analysis/tradeoff/recommend.ts';
import { lossTable } from './pauses.ts';
import {
  describeMissingPoints,
  describeRecommendation,
  describeSweep,
  listRecommendedLines,
} from './sentences.ts';
import { detailTables, tradeoffTable } from './tables.ts';

/** The trade-off, and the recommendation with its configuration lines, for a terminal with 80 columns. */
export function formatTradeoff(title: string, tradeoff: Tradeoff): string {
  const losses = lossTable(tradeoff);
  const recommendation = describeRecommendation(tradeoff);
  return renderTerminal(
    group(paragraph(bold(title)), describeSweep(tradeoff)),
    losses === undefined
      ? table({ ...tradeoffTable(tradeoff, 'terminal'), fit: 'flush' })
      : [losses.title, table({ ...losses, fit: 'divide' }), group(losses.notes)],
    group(describeMissingPoints(tradeoff)),
    losses === undefined ? group(recommendation) : recommendation,
    listRecommendedLines(tradeoff).map(({ file, lines }) =>
      group(`${file}:`, command(lines.map((line) => `    ${line}`))),
    ),
  );
}

/** The same with all details, for a document. */
export function showTradeoff(tradeoff: Tradeoff): Content {
  const losses = lossTable(tradeoff);
  return [
    losses && tableSection(losses),
    section(
      'Outage vs. false failovers',
      describeSweep(tradeoff),
      table(tradeoffTable(tradeoff, 'markdown')),
      describeRecommendation(tradeoff),
      listRecommendedLines(tradeoff).map(({ file, lines }) => [`${file}:`, command(lines)]),
      list(describeMissingPoints(tradeoff)),
      detailTables(tradeoff).map(table),
    ),
  ];
}
