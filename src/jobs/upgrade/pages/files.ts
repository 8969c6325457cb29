/** The documents of an upgrade beside its results: the report and the runbook, as HTML and Markdown. */
import { join } from 'node:path';
import { writeWholeFile } from '../../../base/write-files.ts';
import type { Result } from '../../../judge/formats/suite-json.ts';
import { addTimeline } from '../../../judge/storage/read-results.ts';
import { describeRehearsal, type Rehearsal } from '../checks/rehearsal.ts';
import { writeUpgradeRequest } from '../model/upgrade-file.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';
import { renderRunbookHtml, renderRunbookMarkdown } from '../runbook/render.ts';
import { writeRunbook } from '../runbook/runbook.ts';
import { renderHtml, renderMarkdown } from './render.ts';

/** @param folder the folder of the results */
export function readRehearsal(
  folder: string,
  request: UpgradeRequest,
  results: readonly Result[],
): Rehearsal {
  const attempts = results.map((each) => addTimeline(folder, each));
  return describeRehearsal(request, attempts);
}

export function writeUpgradeDocuments(folder: string, rehearsal: Rehearsal): void {
  writeUpgradeRequest(folder, rehearsal.request);
  writeWholeFile(join(folder, 'upgrade.md'), renderMarkdown(rehearsal));
  writeWholeFile(join(folder, 'upgrade.html'), renderHtml(rehearsal));
  const runbook = writeRunbook(rehearsal);
  writeWholeFile(join(folder, 'runbook.md'), renderRunbookMarkdown(runbook));
  writeWholeFile(join(folder, 'runbook.html'), renderRunbookHtml(runbook));
}
