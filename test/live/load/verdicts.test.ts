/** The scale model follows its rule, and `upgrade --load` finds a slower cluster. */
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { execute, resultsFolder } from '../program.ts';
import { readChecklist } from '../upgrades/checklist.ts';

test('a broker catches up in the predicted time', async () => {
  const out = resultsFolder();
  const args = ['run', 'broker-dies-at-50-percent', '--mode', 'kraft', '--out', out];
  const { status, stdout } = await execute(args);
  expect(status, stdout).toBe(0);
  const { forMs, predictedMs } = readResults(out).results.at(-1)!.run!.load!.catchUps[0]!;
  console.log(`${forMs} ms, predicted ${predictedMs} ms`);
  expect(Math.abs(forMs / predictedMs! - 1)).toBeLessThan(0.2);
});

test('a setting that delays replication is found', async () => {
  const out = resultsFolder();
  const settings = ['replica.fetch.min.bytes=1000000', 'replica.fetch.wait.max.ms=200'];
  const { status, stdout } = await execute([
    ...['upgrade', '--from', '4.4.0', '--to', '4.4.0', '--mode', 'kraft-combined', '--out', out],
    // At 5 MB/s, two slow cores have a median latency of 200 ms, which hides the planted delay.
    ...['--load', '2MB/s'],
    ...settings.flatMap((each) => ['--set-after', `broker:${each}`]),
  ]);
  expect(status, stdout).toBe(1);
  const run = readResults(out).results.at(-1)!.run!;
  expect(readChecklist(run), stdout).toMatchObject({ 'load-speed': false, steps: true });
  expect(run.load!.after!.p50Ms).toBeGreaterThanOrEqual(3 * run.load!.before!.p50Ms!);
});
