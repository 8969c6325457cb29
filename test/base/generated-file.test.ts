import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { addChecksum, refuseForeignFile } from '../../src/base/generated-file.ts';
import { execute } from '../entry/commands/execute.ts';
import { createFolder } from '../jobs/init/folder.ts';
import { resultsOf, writeNight } from '../jobs/trend/nights.ts';

test.each([
  'compose --out',
  'recommend zookeeper-session-timeout --out',
  'recommend zookeeper-session-timeout --svg',
  'recommend --max-outage 30s --longest-pause 2s --out',
  'compare FOLDER/23 FOLDER/24 --out',
  'trend kill-leader FOLDER --svg',
  'claims FOLDER --file',
])('%s replaces its own file, but no file that somebody has written or edited', async (line) => {
  const folder = createFolder({ mine: 'my notes' });
  for (const day of [23, 24]) writeNight(join(folder, `${day}`), day, resultsOf(day, [{ longestMs: 8_000 }]));
  const [mine, own] = [join(folder, 'mine'), join(folder, 'own')];
  const write = (path: string) =>
    execute([...line.split(' ').map((word) => word.replace('FOLDER', folder)), path]);

  expect(await write(mine)).toMatchObject({ status: 64, stderr: expect.stringContaining('already') });
  expect(readFileSync(mine, 'utf8')).toBe('my notes');
  for (const _ of ['writes', 'replaces']) expect((await write(own)).status).not.toBe(64);
  writeFileSync(own, `edited ${readFileSync(own, 'utf8')}`);
  expect((await write(own)).status).toBe(64);
});

test('an empty file, a device, and a file whose line endings Git has changed may be written', () => {
  const folder = createFolder({ empty: '', windows: addChecksum('a\nb\n', 'yaml').replaceAll('\n', '\r\n') });
  for (const path of [join(folder, 'empty'), join(folder, 'windows'), '/dev/null'])
    expect(() => refuseForeignFile(path)).not.toThrow();
});
