/** A sweep on real clusters, with a setting that no broker accepts, and an interruption. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { Result } from '../../../src/judge/formats/suite-json.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { listResources } from '../engine.ts';
import { moments } from '../moments.ts';
import { execute, resultsFolder, start } from '../program.ts';

const experiment = fileURLToPath(new URL('../fixtures/quick-kill.ts', import.meta.url));
/** A broker without a network thread does not start. */
const good = 'broker:num.network.threads=2';
const refused = 'broker:num.network.threads=0';

const inShort = ({ set, n, attempt }: Result) => `${set} ${n} ${attempt}`;
const runsOf = (results: readonly Result[], point: string) => results.filter(({ set }) => set![0] === point);

test('resumes after kill -9 without repeating finished runs', async () => {
  const out = resultsFolder();
  const args = (seed: number) => [
    ...['sweep', experiment, '--mode', 'kraft-combined', '--set', 'broker:num.network.threads=2,0'],
    ...['--repeat', '3', '--no-retry', '--seed', `${seed}`, '--out', out],
  ];
  const program = start(args(1));
  // One run is finished, and the second has begun.
  const [finalRead, probing] = [moments.finalRead, moments.probing].map(RegExp.escape);
  await program.says(new RegExp(`${finalRead}.*threads=2\\n.*${probing}`, 's'));
  program.process.kill('SIGKILL');
  await program.ended;
  const before = readResults(out).results.filter(({ outcome }) => outcome !== 'not run');
  expect(before.length).toBeGreaterThan(0);

  const { status, stderr } = await execute(args(1));
  const { results, sweep } = readResults(out);
  expect(sweep).toMatchObject({
    axes: [{ setting: 'broker:num.network.threads', values: ['2', '0'] }],
    speed: ['quick-kill'],
    steadiness: [],
  });
  expect(results).toHaveLength(6);
  expect(new Set(results.map(inShort)).size).toBe(6);
  // The runs are too short to warm up, so they may be inconclusive. But they had the setting.
  for (const { run } of runsOf(results, good)) {
    const [config] = Object.values(run!.cluster.effectiveConfig);
    expect(config).toMatchObject({ 'num.network.threads': '2' });
  }
  // The finished runs did not change.
  for (const { index, run } of before) expect(results[index]!.run).toEqual(run);

  // After two failed starts, the third is not tried.
  const refusals = runsOf(results, refused);
  expect(refusals.map(({ outcome }) => outcome)).toEqual(['not run', 'not run', 'not run']);
  expect(refusals.filter(({ tookMs }) => tookMs > 0)).toHaveLength(2);
  for (const { reason } of refusals) expect(reason).toContain('num.network.threads');
  expect(status, stderr).toBe(2);
  expect(await listResources()).toEqual([]);

  const other = await execute(args(2));
  expect(other.status).toBe(64);
  expect(other.stderr).toContain(out);
  expect(readResults(out).results).toEqual(results);
});
