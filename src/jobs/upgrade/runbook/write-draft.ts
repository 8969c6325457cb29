import { join } from 'node:path';
import { resultsFolder } from '../../../base/installation.ts';
import type { Say } from '../../../base/say.ts';
import { shortenPath } from '../../../base/shorten-path.ts';
import { tryToWrite } from '../../../session/run-and-report.ts';
import type { Rehearsal } from '../checks/rehearsal.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';
import { writeRunbook, writeRunbookFiles } from './runbook.ts';

/** The folder of `--out` has to stay empty for the rehearsal. */
export const draftFolder = join(resultsFolder, 'upgrade-dry-run');

/** Writes the runbook of a dry run, in place of that of the last one. */
export function writeDraft(request: UpgradeRequest, isNoGo: boolean, say: Say): void {
  const rehearsal: Rehearsal = {
    request,
    verdict: isNoGo ? 'no-go' : 'inconclusive',
    reasons: [],
    advice: [],
    endsOnOldVersion: false,
    report: null,
    otherAttempts: [],
    command: undefined,
  };
  if (tryToWrite(() => writeRunbookFiles(draftFolder, writeRunbook(rehearsal, { isDraft: true })), say))
    say(`wrote the runbook, marked as not rehearsed, to ${shortenPath(join(draftFolder, 'runbook.html'))}`);
}
