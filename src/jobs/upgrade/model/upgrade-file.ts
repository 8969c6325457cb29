/** `upgrade.json`, which marks a folder as the results of `upgrade`, even if no run could start. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { writeWholeFile } from '../../../base/write-files.ts';
import { readStored } from '../../../judge/storage/stored-file.ts';
import { type UpgradeRequest, upgradeRequest } from './upgrade-json.ts';

export const upgradeFileName = 'upgrade.json';
const version = 'kafka-chaos/upgrade/1';

/**
 * Returns undefined if the results are not those of an upgrade.
 * @throws UsageError if the file is damaged, or of a newer version
 */
export function readUpgradeRequest(folder: string): UpgradeRequest | undefined {
  const path = join(folder, upgradeFileName);
  return existsSync(path) ? readStored(path, upgradeRequest, version) : undefined;
}

export function writeUpgradeRequest(folder: string, request: UpgradeRequest): void {
  writeWholeFile(
    join(folder, upgradeFileName),
    `${JSON.stringify({ schema: version, ...request }, null, 2)}\n`,
  );
}
