/** A search on real clusters, killed in the middle. */
import { expect, test } from 'vitest';
import { readSearch } from '../../../src/jobs/explore/search-file.ts';
import { execute, resultsFolder, start } from '../program.ts';

test('continues after kill -9 without repeating finished schedules', async () => {
  const out = resultsFolder();
  const search = (duration: string) => [
    ...['explore', '--mode', 'kraft-combined', '--kafka', '4.4.0', '--seed', '1'],
    ...['--for', duration, '--out', out],
  ];
  const program = start(search('1h'));
  await program.says(/\n1: /);
  program.process.kill('SIGKILL');
  await program.ended;

  // The first schedule took longer than that.
  const { status, stdout, stderr } = await execute(search('1s'));
  expect(stderr).toContain('resuming after 1 schedule');
  expect(stdout).toMatch(/No check failed\.\n\n1 schedule in /);
  expect(status, stderr).toBe(0);
  expect(readSearch(out, '{"mode":"kraft-combined","kafka":"4.4.0"}').runs).toHaveLength(1);
}, 600_000);
