import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** A folder that is removed after the test. If the test fails, the results in it are kept. */
export function createTestFolder(): string {
  const folder = fs.mkdtempSync(join(tmpdir(), 'kafka-chaos-user-'));
  onTestFinished(({ task }) => {
    if (task.result?.state === 'fail') keepResults(folder);
    fs.rmSync(folder, { recursive: true, force: true });
  });
  return folder;
}

/** A failure that depends on timing may not happen again. */
function keepResults(folder: string): void {
  const kept = join(import.meta.dirname, '../../../results/live-tests/failed', basename(folder));
  for (const file of fs.globSync('**/{run.json,history*}', { cwd: folder }))
    fs.cpSync(join(folder, file), join(kept, file));
  if (fs.existsSync(kept)) console.log(`The results are in ${kept}`);
}
