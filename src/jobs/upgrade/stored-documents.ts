import { join } from 'node:path';
import type { Result } from '../../judge/formats/suite-json.ts';
import type { Documents } from '../../session/extension.ts';
import { readUpgradeRequest } from './model/upgrade-file.ts';
import { formatVerdict, readRehearsal, writeUpgradeDocuments } from './pages/document.ts';

/** The part of `report` for the results of a rehearsal. */
export function readDocuments(source: string, results: readonly Result[]): Documents {
  const rehearsal = readRehearsal(source, readUpgradeRequest(source)!, results);
  return {
    write: (folder) => writeUpgradeDocuments(folder, rehearsal),
    formatVerdict: () => formatVerdict(rehearsal),
    formatPaths: (folder) =>
      `  Verdict ${join(folder, 'upgrade.html')}\n  Runbook ${join(folder, 'runbook.html')}\n`,
  };
}
