/** The scale model follows its rule, and `upgrade --load` tells a slower cluster from noise. */
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { execute, resultsFolder } from '../program.ts';

test('a broker catches up in the predicted time', async () => {
  const out = resultsFolder();
  const { status, stdout } = await execute(['run', 'broker-dies-at-50-percent', '--out', out]);
  expect(status, stdout).toBe(0);
  const { results } = readResults(out);
  expect(results.map(({ mode }) => mode)).toEqual(['zk', 'kraft']);
  for (const { mode, run } of results) {
    const { forMs, predictedMs } = run!.load!.catchUps[0]!;
    console.log(`${mode}: ${forMs} ms, predicted ${predictedMs} ms`);
    expect(Math.abs(forMs / predictedMs! - 1)).toBeLessThan(0.2);
  }
});

test('the summary says if two brokers cannot carry the load', async () => {
  const { status, stdout } = await execute([
    'run',
    'broker-dies-at-80-percent',
    '--mode',
    'kraft',
    '--out',
    resultsFolder(),
  ]);
  expect(status, stdout).toBe(0);
  expect(stdout).toContain('the brokers could not carry the load');
});

/** At 5 MB/s, two slow cores have a median latency of 200 ms, which hides the planted delay. */
const upgrade = (...options: string[]) =>
  execute([
    'upgrade',
    '--from',
    '4.4.0',
    '--to',
    '4.4.0',
    '--mode',
    'kraft-combined',
    '--load',
    '2MB/s',
    '--out',
    resultsFolder(),
    ...options,
  ]);

test('a version is not slower than itself', async () => {
  const { status, stdout } = await upgrade();
  expect(status, stdout).toBe(0);
});

test('a setting that delays replication is found', async () => {
  const settings = ['replica.fetch.min.bytes=1000000', 'replica.fetch.wait.max.ms=200'];
  const { status, stdout } = await upgrade(...settings.flatMap((each) => ['--set-after', `broker:${each}`]));
  expect(status, stdout).toBe(1);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('slower at 2 MB/s: median latency');
});
