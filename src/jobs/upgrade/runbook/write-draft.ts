import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { EnvironmentError } from '../../../base/errors.ts';
import { resultsFolder } from '../../../base/installation.ts';
import type { Say } from '../../../base/say.ts';
import { shortenPath } from '../../../base/shorten-path.ts';
import { tryToWrite } from '../../../session/run-and-report.ts';
import type { Rehearsal } from '../checks/rehearsal.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';
import { writeRunbook, writeRunbookFiles } from './runbook.ts';

/** Next to the results of the rehearsal, because the folder of `--out` has to stay empty for them. */
export const findDraftFolder = (out?: string): string =>
  `${resolve(out ?? join(resultsFolder, 'upgrade'))}-dry-run`;

/** A rehearsal never leaves only a runbook. */
const hasOtherFiles = (folder: string): boolean =>
  existsSync(folder) && readdirSync(folder).some((name) => !/^(runbook)?\./.test(name));

/** Writes the runbook of a dry run, in place of that of the last one. */
export function writeDraft(
  request: UpgradeRequest,
  { isNoGo, out }: { isNoGo: boolean; out: string | undefined },
  say: Say,
): void {
  const folder = findDraftFolder(out);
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
  const write = (): void => {
    if (hasOtherFiles(folder)) throw new EnvironmentError(`${shortenPath(folder)} has other results`);
    writeRunbookFiles(folder, writeRunbook(rehearsal, { isDraft: true }));
  };
  if (tryToWrite(write, say))
    say(`wrote a draft of the runbook to ${shortenPath(join(folder, 'runbook.html'))}`);
}
