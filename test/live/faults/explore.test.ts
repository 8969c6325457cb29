/** A search on real clusters, killed in the middle. */
import { expect, test, vi } from 'vitest';
import { hasSearch, readSearch } from '../../../src/jobs/explore/search-file.ts';
import { execute, resultsFolder, start } from '../program.ts';

test('continues after kill -9 without repeating finished schedules', async () => {
  const out = resultsFolder();
  const search = (duration: string) => [
    ...['explore', '--mode', 'kraft-combined', '--kafka', '4.4.0', '--seed', '1'],
    ...['--for', duration, '--out', out],
  ];
  const program = start(search('1h'));
  await vi.waitUntil(() => hasSearch(out) && readSearch(out).runs.length > 0, {
    timeout: 500_000,
    interval: 500,
  });
  program.process.kill('SIGKILL');
  await program.ended;
  const { runs } = readSearch(out);

  // The first schedule took longer than that.
  const { status, stderr } = await execute(search('1s'));
  expect(status, stderr).toBe(0);
  const resumed = readSearch(out, '{"mode":"kraft-combined","kafka":"4.4.0"}');
  expect(resumed).toMatchObject({ runs: [{ judgement: 'intact' }], findings: [] });
  expect(resumed.runs).toEqual(runs);
}, 600_000);
