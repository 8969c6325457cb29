import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { trend } from '../../../src/jobs/trend/command.ts';
import type { trendCommand } from '../../../src/jobs/trend/definition.ts';
import type { RequestOf } from '../../../src/session/options/command.ts';
import { terminalOf } from '../../entry/commands/quiet-terminal.ts';
import { writeHistory } from '../../features/load/load-history.ts';
import { literalRun } from '../../judge/literal-results.ts';
import { redNight } from '../../reports/team-nights.ts';
import { ask, resultsOf, writeNight } from './nights.ts';

let root: string;
let results: string;
let said: string[];
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'kafka-chaos-trend-'));
  results = join(root, 'results');
  mkdirSync(results);
  said = [];
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

const call = (experiment?: string, flags: Partial<RequestOf<typeof trendCommand>> = {}) =>
  trend(
    { experiment, results, ...flags },
    terminalOf((line) => said.push(line)),
  );
const printed = () => vi.mocked(process.stdout.write).mock.calls.map(([text]) => text as string);

const threeNights = () => {
  [8_000, 8_400, 9_200].forEach((longestMs, i) => {
    const day = 23 + i;
    writeNight(
      join(results, `${day}`),
      day,
      resultsOf(day, [
        { longestMs },
        { longestMs: longestMs * 2, mode: 'zk' },
        { experiment: 'stop-leader', longestMs: 600 },
      ]),
    );
  });
};

test('is inconclusive if some results cannot be read', async () => {
  threeNights();
  writeFileSync(join(results, '23/suite.json'), '');
  expect(await call()).toBe(2);
  expect(said.join()).toContain(join(results, '23/suite.json'));
});

test('reports its progress if it has many new folders, and stores each run once', async () => {
  // The last folder repeats the first, and is in another batch.
  for (const [index, day] of [...Array.from({ length: 20 }, (_, i) => 10 + i), 10].entries())
    writeNight(join(results, `${100 + index}`), day, resultsOf(day, [{}]));
  expect(await call()).toBe(0);
  expect(said[0]).toBe('adding 21 folders of results to the database');
  const counts = 'SELECT count(*)::INTEGER, count(DISTINCT run_id)::INTEGER FROM measures';
  expect(await ask(join(results, 'trend.duckdb'), `${counts} WHERE name = 'produce.longestMs'`)).toEqual([
    [20, 20],
  ]);
});

const notWorse = `Nothing got worse in 1 experiment.
  Compared the night of 2026-11-25 02:00 with those up to 2026-11-24 02:00.

`;

const inKraft = `kill-leader: writes unavailable (produce.longestMs)

kraft 3.9.2
2026-11-23 02:00   1 run   8.0 s      ████████████████████▉
2026-11-24 02:00   1 run   8.4 s      █████████████████████▉
2026-11-25 02:00   1 run   9.2 s      ████████████████████████
last night 9.2 s; median of the previous 2 nights 8.2 s (8.0 to 8.4 s)

recovery (only if over 1 s in a recent night)

experiment                  last    before
kill-leader   kraft 3.9.2   4.3 s   4.3 s    ███
`;

test('shows an experiment night by night, also after the folders are deleted', async () => {
  threeNights();
  const db = join(root, 'kept.duckdb');
  expect(await call('kill-leader', { db, mode: ['kraft'] })).toBe(0);
  rmSync(results, { recursive: true });
  mkdirSync(results);
  expect(await call('kill-leader', { db, mode: ['kraft'] })).toBe(0);
  expect(printed()).toEqual([notWorse + inKraft, inKraft]);
  expect(said).toEqual([]);
});

test('begins with what got worse since the last night that had the same experiment', async () => {
  threeNights();
  writeNight(join(results, '26'), 26, resultsOf(26, [{ experiment: 'other', longestMs: 500 }]));
  writeNight(join(results, '27'), 27, resultsOf(27, [{ longestMs: 28_700 }]));
  await call(undefined, { mode: ['kraft'] });
  expect(printed()[0]).toMatch(/^Worse than before: 1 of 1 experiment.\n.*28\.7 s instead of 8\.0 to 9\.2 s/);
});

test('shows how long each error lasted, which is 0 in a night without it', async () => {
  const erring = { errors: { NOT_ENOUGH_REPLICAS: 9 }, errorDurationsMs: { NOT_ENOUGH_REPLICAS: 6_000 } };
  writeNight(join(results, '23'), 23, resultsOf(23, [{}]));
  writeNight(join(results, '24'), 24, resultsOf(24, [{ run: erring }]));
  await call();
  expect(printed()[0]).toMatch(/^Worse than before.*\n.*new kind of error:\s+NOT_ENOUGH_REPLICAS/);
  expect(printed()[0]).toMatch(/NOT_ENOUGH_REPLICAS lasted .*\n\n.*\nkill-leader .* 6\.0 s +0 ms/);
});

test('adds the recovery to the runs of a database from 0.4.0, and then reads no run again', async () => {
  threeNights();
  const db = join(root, 'earlier.duckdb');
  await call('kill-leader', { db });
  await ask(
    db,
    "DELETE FROM measures WHERE name = 'recovery.afterStartMs'; UPDATE kafka_chaos SET schema = 6",
  );
  await call('kill-leader', { db });
  expect(printed()[1]).toBe(printed()[0]);
  writeFileSync(join(results, '23/kill-leader/kraft-3.9.2-1/run.json'), '');
  expect(await call('kill-leader', { db })).toBe(0);
});

test('creates the database in the folder of the results by default', async () => {
  threeNights();
  await call('kill-leader');
  expect(existsSync(join(results, 'trend.duckdb'))).toBe(true);
});

test('creates an empty database again, as a full disk leaves it', async () => {
  threeNights();
  const db = join(results, 'trend.duckdb');
  writeFileSync(db, '');
  for (let i = 0; i < 2; i++) expect(await call('kill-leader', { mode: ['kraft'] })).toBe(0);
  expect(printed()).toEqual([notWorse + inKraft, notWorse + inKraft]);
  expect(said).toEqual([`${db} was empty: rebuilding it from the results folders`]);
});

test('shows one line for each experiment by default', async () => {
  threeNights();
  expect(await call(undefined, { mode: ['kraft', 'zk'], kafka: '3.9.2' })).toBe(0);
  expect(printed()[0]!.split('\n').slice(7, 11)).toEqual([
    'kill-leader   kraft 3.9.2   9.2 s    8.2 s    ▇▇█',
    'kill-leader   zk 3.9.2      18.4 s   16.4 s   ▇▇█',
    'stop-leader   kraft 3.9.2   600 ms   600 ms   ███',
    '',
  ]);
});

test('shows the results that come with the project', async () => {
  const reference = join(import.meta.dirname, '../../../results/reference/nightly');
  expect(await call('kill-leader', { results: reference, db: join(root, 'trend.duckdb') })).toBe(0);
  expect(printed()[0]).toMatch(/^kraft [\d.]+\n2026-\d\d-\d\d \d\d:\d\d {3}1 run {3}[\d.]+ s /m);
  expect(printed()[0]).toMatch(/^zk [\d.]+\n2026-/m);
  expect(said).toEqual([]);
});

test('writes a chart', async () => {
  threeNights();
  const svg = join(root, 'trend.svg');
  await call('kill-leader', { svg });
  expect(readFileSync(svg, 'utf8')).toMatch(/^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg"/);
});

test.each<[string, string | undefined, Partial<RequestOf<typeof trendCommand>>, RegExp]>([
  [
    'an experiment without runs',
    'kill-header',
    {},
    /^there are no results for kill-header; did you mean kill-leader or stop-leader\?$/,
  ],
  [
    'an unknown measure',
    'kill-leader',
    { measure: 'produce.longest' },
    /^--measure: there is no metric "produce\.longest"; did you mean produce\.longestMs, /,
  ],
  [
    'a measure without values',
    'kill-leader',
    { measure: 'admin.longestMs' },
    /^none of these runs has a value for admin\.longestMs$/,
  ],
  [
    'a version without runs',
    'kill-leader',
    { kafka: '4.3.1' },
    /^no runs match the selected Kafka version and mode$/,
  ],
  [
    'a chart of all experiments',
    undefined,
    { svg: 'x.svg' },
    /^--svg draws a chart of one experiment; add the name of the experiment, such as "trend kill-leader"$/,
  ],
  [
    'a chart that cannot be written',
    'kill-leader',
    { svg: '/nowhere/x.svg' },
    /^cannot write \/nowhere\/x\.svg: /,
  ],
  ['a folder that does not exist', 'kill-leader', { results: '/nowhere' }, /^there is no folder \/nowhere$/],
])('refuses %s', async (_, experiment, flags, reason) => {
  threeNights();
  const refusal = call(experiment, flags);
  await expect(refusal).rejects.toThrow(reason);
  await expect(refusal).rejects.toThrow(UsageError);
});

test('does not create a database without results', async () => {
  const refusal = call('kill-leader');
  await expect(refusal).rejects.toThrow(`there are no results in ${results} yet`);
  await expect(refusal).rejects.toThrow(UsageError);
  expect(existsSync(join(results, 'trend.duckdb'))).toBe(false);
});

function writeCatchUps(): void {
  const fallBehind = () =>
    writeHistory()
      .pass(5)
      .enter('fault')
      .pass(7, () => ({ broker: { outOfSync: 6 } }));
  writeNight(join(results, '23'), 23, resultsOf(23, [{ run: { load: fallBehind().pass(5).measure() } }]));
  writeNight(join(results, '24'), 24, resultsOf(24, [{ run: { load: fallBehind().measure() } }]));
}

test('says "never" for a broker that never caught up, also in the overview and the chart', async () => {
  writeCatchUps();
  const [measure, svg] = ['load.catchUpMs', join(root, 'trend.svg')];
  await call('kill-leader', { measure, svg });
  await call(undefined, { measure });
  expect(printed()[0]).toContain('catch-up of a broker (load.catchUpMs)');
  expect(printed()[0]).toContain('last night never; 8.0 s the night before');
  expect(printed()[1]).toMatch(/never +8\.0 s/);
  expect(readFileSync(svg, 'utf8')).toContain('>never<');
  expect(readFileSync(svg, 'utf8')).not.toMatch(/NaN|Infinity/);
});

test('adds "never" to the runs that an earlier version has stored', async () => {
  writeCatchUps();
  const db = join(root, 'earlier.duckdb');
  await call('kill-leader', { db });
  await ask(db, 'DELETE FROM measures WHERE isinf(value); DROP TABLE identities; DROP TABLE labels');
  await ask(db, 'UPDATE kafka_chaos SET schema = 3');
  await call('kill-leader', { db, measure: 'load.catchUpMs' });
  expect(printed()[1]).toMatch(/1 run +8\.0 s.*\n.*1 run +never/);
});

test('runs with another service are another series', async () => {
  const { workload } = literalRun();
  const service = { known: 'streams', instances: 1, rate: 10 };
  writeNight(join(results, '23'), 23, resultsOf(23, [{}, { run: { workload: { ...workload, service } } }]));
  await call('kill-leader');
  expect(printed()[0]).toContain('kraft 3.9.2, service: none\n');
  expect(printed()[0]).toContain('kraft 3.9.2, service: streams\n');
});

test("shows a team the longest judged outage, and the probe's only on request", async () => {
  writeNight(join(results, 'team'), 23, redNight.results);
  writeNight(join(results, 'other'), 24, resultsOf(24, [{ longestMs: 8_000 }]));
  await call();
  await call(undefined, { measure: 'produce.longestMs' });
  const [judged, ofProbe] = printed();
  expect(judged).toMatch(/^longest outage of Kafka, your clients or your service\nfor experiments without/);
  expect(judged).toMatch(/service-crashes .* 10.5 s/);
  expect(judged).toMatch(/kill-leader .* 8.0 s/);
  expect(ofProbe).toMatch(/service-crashes .* 0 ms/);
});
