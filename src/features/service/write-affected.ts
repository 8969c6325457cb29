import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { formatTsvRow } from '../../base/text/tsv.ts';
import { writeWholeFile } from '../../base/write-files.ts';
import { readHistory } from '../../judge/formats/read-history.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { affectedFileName, readAffected } from './measure/affected-inputs.ts';

/** Lists every input that was lost, duplicated or stuck. */
export async function writeAffectedInputs(history: string, { service }: Run): Promise<void> {
  const path = join(dirname(history), affectedFileName);
  // A revision can find the last missing input.
  if (service?.firstAffected === undefined) return rmSync(path, { force: true });
  const inputs = await readAffected(readHistory(history));
  const rows = [
    ['result', 'id', 'partition', 'offset', 'copies'],
    ...inputs.map(({ result, id, source, offset, copies }) => [result, id, source, offset, copies]),
  ];
  writeWholeFile(path, rows.map(formatTsvRow).join(''));
}
