import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { markFaultInLogs, openLogFile } from '../../../src/kafka/workloads/log-file.ts';
import { createFolder } from '../../jobs/init/folder.ts';

const readUpTo = async (path: string, last: string) => {
  await expect.poll(() => readFileSync(path, 'utf8').endsWith(`${last}\n`), { timeout: 10_000 }).toBe(true);
  return readFileSync(path, 'utf8');
};

test('a log in a loop keeps its beginning, its end and the lines around a fault, within 10 MB', async () => {
  const path = join(createFolder({}), 'service.log');
  const log = openLogFile(path);
  const loop = (lines: number) => {
    for (let n = 0; n < lines; n++) log.write('é again '.repeat(100));
  };
  log.write('first');
  loop(6_000);
  log.write('before the fault');
  markFaultInLogs();
  log.write('after the fault');
  for (let fault = 0; fault < 20; fault++) {
    loop(500);
    markFaultInLogs();
  }
  log.write('last');
  log.close();

  const text = await readUpTo(path, 'last');
  expect(Buffer.byteLength(text)).toBeLessThan(10e6);
  expect(text.match(/(?<=INFO )[a-z].*/g)).toEqual(['first', 'before the fault', 'after the fault', 'last']);
  const leftOut = text.match(/(?<=left out )[\d,]+/g)!.map((count) => Number(count.replace(',', '')));
  expect(leftOut.reduce((sum, count) => sum + count, text.match(/INFO é/g)!.length)).toBe(16_000);
});

test('a program that outlives a run has a file in each run', async () => {
  const folder = createFolder({});
  let run = 'a';
  const log = openLogFile(() => join(folder, run));
  log.write('one');
  run = 'b';
  log.write('two');
  log.close();
  await readUpTo(join(folder, 'a'), 'one');
  expect(await readUpTo(join(folder, 'b'), 'two')).not.toContain('one');
});
