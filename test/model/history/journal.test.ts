import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';

/** A file that may not grow beyond 1 KiB, like a full disk, takes only a part of the last write. */
const program = `
  import { openJournal } from ${JSON.stringify(import.meta.resolve('../../../src/model/history/journal.ts'))};
  process.on('SIGXFSZ', () => {});
  const journal = openJournal('history.ndjson');
  journal.begin({ startedAt: new Date(0), experiment: 'x'.repeat(2000), facts: {} });
  await journal.finish().catch(({ name, message }) => console.log(name, message));
`;

test('a history that does not fit on the disk is an error at its end', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'kafka-chaos-journal-'));
  try {
    const command = ['-c', 'ulimit -f 1 && exec "$0" --input-type=module -e "$1"', process.execPath, program];
    const env = { ...process.env, NODE_DISABLE_COMPILE_CACHE: '1' };
    const output = execFileSync('sh', command, { cwd, env, encoding: 'utf8' });
    expect(output).toMatch(/^EnvironmentError could not write the history to history.ndjson: EFBIG/);
  } finally {
    rmSync(cwd, { recursive: true });
  }
});
