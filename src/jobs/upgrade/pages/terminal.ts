/** The verdict of a rehearsal and its lists, in the words of the document. */

import { indent, wrapListItem, wrapParagraph, wrapText } from '../../../base/text/words.ts';
import { summarizeGaps } from '../../../reports/gap-summary.ts';
import type { Rehearsal } from '../checks/rehearsal.ts';
import type { ConfigurationSummary, UpgradeRequest } from '../model/upgrade-json.ts';
import type { Section } from './section.ts';
import { summarizeBehaviour } from './sections/behaviour.ts';
import { writeEdits, writeOptionalChanges, writeRequiredChanges } from './sections/changes.ts';
import { listGaps, writeNotChecked } from './sections/not-checked.ts';
import { writeVerdict } from './sections/verdict.ts';

export function formatVerdict(rehearsal: Rehearsal): string {
  const { title, conclusion, grounds } = writeVerdict(rehearsal);
  // No further check can turn another verdict into a go.
  const gaps = rehearsal.verdict === 'go' ? listGaps(rehearsal) : [];
  const verdict = [wrapParagraph(`${title}:`), wrapParagraph(conclusion), ...grounds.map(wrapListItem)];
  const unchecked = summarizeGaps(gaps, (gap) => !gap.isMinorInUpgrade)
    .map(wrapParagraph)
    .join('\n');
  const paragraphs = [...summarizeBehaviour(rehearsal).map(wrapParagraph), unchecked].filter(Boolean);
  const changes = formatSections([writeRequiredChanges(rehearsal)]);
  return `\n${verdict.join('\n')}\n\n${changes}${paragraphs.map((each) => `${each}\n\n`).join('')}`;
}

/** What the check of the files found besides the required changes, which follow the verdict. */
export const formatEdits = (request: UpgradeRequest): string =>
  formatSections([...writeOptionalChanges(request), ...writeEdits(request)]);

/** For a dry run. */
export function formatPreflight(
  planned: UpgradeRequest,
  found: Pick<ConfigurationSummary, 'preflight' | 'managedBy'>,
): string {
  const request = { ...planned, configuration: found as ConfigurationSummary };
  const unchecked = writeNotChecked({ request, report: null });
  return (
    formatSections([writeRequiredChanges({ request })]) + formatEdits(request) + formatSections(unchecked)
  );
}

const maxDiffLines = 60;

/** Leaves out a section that has neither items nor a diff. */
function formatSections(sections: readonly Section[]): string {
  const blocks = sections.map(({ title, items = [], isNumbered, notes = [], diff = [] }) => {
    if (items.length + diff.length === 0) return '';
    const hidden = diff.length - maxDiffLines;
    const shown = hidden > 1 ? [...diff.slice(0, maxDiffLines), `and ${hidden} more lines`] : diff;
    const listed = items.map((item, i) => {
      const mark = isNumbered ? `${i + 1}. ` : '- ';
      return mark + wrapText(item, 78 - mark.length).join(`\n${' '.repeat(mark.length)}`);
    });
    const lines = [...listed, ...notes.flatMap((note) => wrapText(note, 78)), ...shown];
    return `${title}\n${indent(lines.join('\n'))}\n\n`;
  });
  return blocks.join('');
}
