import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { report } from '../../../src/entry/commands/report.ts';
import { withDatabase } from '../../../src/jobs/trend/database.ts';
import { assignNights } from '../../../src/jobs/trend/ingest.ts';
import { findSuites } from '../../../src/judge/storage/read-results.ts';
import { terminalOf } from '../../entry/commands/quiet-terminal.ts';
import { ask, at, ingestAll, resultsOf, writeNight } from './nights.ts';
import '../../with-extensions.ts';

let root: string;
let results: string;
let file: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'kafka-chaos-trend-'));
  results = join(root, 'results');
  file = join(root, 'trend.duckdb');
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

const twoNights = () => {
  writeNight(join(results, 'a'), 24, resultsOf(24, [{ longestMs: 8_000 }, { longestMs: 8_400 }]));
  writeNight(join(results, 'b'), 25, resultsOf(25, [{ longestMs: 9_200 }]));
};
const runs = () => ask(file, 'SELECT night, started_at FROM runs ORDER BY started_at');
const theThree = [
  [new Date(at(24)), new Date(at(24, '02:01:00'))],
  [new Date(at(24)), new Date(at(24, '02:02:00'))],
  [new Date(at(25)), new Date(at(25, '02:01:00'))],
];

test('inserts a row for each run and for each of its measures', async () => {
  const set = ['broker:broker.session.timeout.ms=4000', 'topic:min.insync.replicas=2'];
  writeNight(
    join(results, 'a'),
    25,
    resultsOf(25, [{ set, n: 3, attempt: 2, outcome: 'failed', longestMs: 9_200 }]),
  );
  expect(await ingestAll(results, file)).toEqual([]);
  expect(
    await ask(
      file,
      'SELECT id::INTEGER, night, suite, started_at, experiment, mode, kafka_version, settings, seed::INTEGER, repeat, attempt, outcome, version FROM runs',
    ),
  ).toEqual([
    [
      ...[
        1,
        new Date(at(25)),
        'suite nightly',
        new Date(at(25, '02:01:00')),
        'kill-leader',
        'kraft',
        '3.9.2',
      ],
      ...['broker:broker.session.timeout.ms=4000 topic:min.insync.replicas=2', 7, 3, 2, 'failed', '0.1.0'],
    ],
  ]);
  const measures = await ask(file, 'SELECT name, value FROM measures WHERE run_id = 1');
  expect(measures).toContainEqual(['produce.longestMs', 9_200]);
  expect(measures).toContainEqual(['produce.ok', 4_812]);
  expect(measures).toContainEqual(['errors.CONNECTION_CLOSED', 450]);
  expect(measures).toContainEqual(['recovery.fullIsrMs', 16_300]);
  expect(measures).toContainEqual(['cluster.bootMs', 5_000]);
  // A measure without a value has no row.
  expect(measures.map((row) => (row as string[])[0])).not.toContain('admin.longestMs');
});

test('inserts a run once, even if its folder is read again', async () => {
  twoNights();
  for (let i = 0; i < 3; i++) await ingestAll(results, file);
  expect(await runs()).toEqual(theThree);
  expect(
    await ask(file, "SELECT value FROM measures WHERE name = 'produce.longestMs' ORDER BY value"),
  ).toEqual([[8_000], [8_400], [9_200]]);
});

test('inserts a run once, even if its folder is moved or copied', async () => {
  twoNights();
  await ingestAll(results, file);
  mkdirSync(join(results, 'old'));
  renameSync(join(results, 'a'), join(results, 'old/november'));
  cpSync(join(results, 'b'), join(results, 'copy-of-b'), { recursive: true });
  await ingestAll(results, file);
  expect(await runs()).toEqual(theThree);
});

test.each([
  ['after', ['results', 'merged']],
  ['before', ['merged', 'results']],
])(
  'inserts a run once and keeps its night if a merged folder is read %s the original folders',
  async (_, order) => {
    twoNights();
    vi.spyOn(process.stdout, 'write').mockReturnValue(true);
    await report(
      { dir: [join(results, 'a'), join(results, 'b')], out: join(root, 'merged'), title: 'November' },
      terminalOf(),
    );
    for (const each of order) await ingestAll(join(root, each), file);
    expect(await runs()).toEqual(theThree);
    expect(await ask(file, 'SELECT DISTINCT suite FROM runs WHERE night > TIMESTAMP $$2026-11-25$$')).toEqual(
      [['suite nightly']],
    );
  },
);

test('distinguishes runs with the same start by repeat, mode and settings', async () => {
  const startedAt = at(25, '02:01:00');
  const same = { run: { startedAt } };
  const set = ['topic:min.insync.replicas=1'];
  writeNight(
    join(results, 'a'),
    25,
    resultsOf(25, [same, same, { ...same, mode: 'zk' }, { ...same, n: 1, set, folder: 'set' }]),
  );
  await ingestAll(results, file);
  expect(await runs()).toHaveLength(4);
});

test('keeps a night after its folder is deleted', async () => {
  twoNights();
  await ingestAll(results, file);
  rmSync(join(results, 'a'), { recursive: true });
  await ingestAll(results, file);
  expect(await runs()).toEqual(theThree);
});

test('adds the new runs of a resumed suite', async () => {
  const all = resultsOf(25, [{}, {}, { outcome: 'not run', reason: 'interrupted before' }]);
  writeNight(join(results, 'a'), 25, all.slice(0, 1));
  await ingestAll(results, file);
  writeNight(join(results, 'a'), 25, all);
  await ingestAll(results, file);
  expect(await ask(file, 'SELECT repeat FROM runs ORDER BY repeat')).toEqual([[1], [2]]);
});

test('marks outages that were ongoing at the end of the run', async () => {
  const [result] = resultsOf(25, [{ longestMs: 9_200 }]);
  const { produce } = result!.run!;
  const windows = produce.partitions[0]!.windows.map((window) => ({ ...window, ongoing: true }));
  const open = { ...produce, partitions: [{ ...produce.partitions[0]!, windows }] };
  writeNight(join(results, 'a'), 25, [{ ...result!, run: { ...result!.run!, produce: open } }]);
  await ingestAll(results, file);
  expect(await ask(file, 'SELECT name FROM measures WHERE ongoing ORDER BY name')).toEqual([
    ['produce.longestMs'],
    ['produce.unavailableMs'],
  ]);
});

const damageRun = (night: string, n: number) =>
  writeFileSync(join(results, night, `kill-leader/kraft-3.9.2-${n}/run.json`), '{"schema":');

test('skips a damaged run but not its night, and adds the run once it is repaired', async () => {
  twoNights();
  damageRun('a', 1);
  for (let i = 0; i < 2; i++) {
    expect(await ingestAll(results, file)).toEqual([
      expect.stringMatching(
        /^skipped one run: .*results\/a\/kill-leader\/kraft-3\.9\.2-1\/run\.json cannot be read: .*$/,
      ),
    ]);
    expect(await runs()).toEqual(theThree.slice(1));
  }
  twoNights();
  expect(await ingestAll(results, file)).toEqual([]);
  expect(await runs()).toEqual(theThree);
  expect(
    await ask(file, "SELECT value FROM measures WHERE name = 'produce.longestMs' ORDER BY value"),
  ).toEqual([[8_000], [8_400], [9_200]]);
});

test('skips damaged folders with one message each, and reads them once they are repaired', async () => {
  twoNights();
  mkdirSync(join(results, 'c'));
  writeFileSync(join(results, 'c/suite.json'), '{"tests": 3}');
  damageRun('a', 1);
  damageRun('a', 2);
  const messages = await ingestAll(results, file);
  expect(messages).toHaveLength(2);
  expect(messages[0]).toMatch(
    /^skipped: .*results\/a\/kill-leader\/kraft-3\.9\.2-1\/run\.json cannot be read: /,
  );
  expect(messages[1]).toMatch(
    /^skipped: .*results\/c\/suite\.json is damaged, or was written by an incompatible version: /,
  );
  expect(await runs()).toEqual(theThree.slice(2));
  twoNights();
  await ingestAll(results, file);
  expect(await runs()).toEqual(theThree);
});

test('changes nothing if the process is killed', async () => {
  writeNight(join(results, 'a'), 24, resultsOf(24, [{}]));
  await ingestAll(results, file);
  writeNight(join(results, 'b'), 25, resultsOf(25, [{}, {}]));
  mkdirSync(join(results, 'c'));
  writeFileSync(join(results, 'c/suite.json'), '');
  const source = (name: string) => JSON.stringify(join(import.meta.dirname, '../../../src/jobs/trend', name));
  // The first night is known and the second inserted. The third is damaged, and its message kills the
  // process.
  const script = `
    import { prepareSchema, withDatabase } from ${source('database.ts')};
    import { findSuites } from ${source('../../judge/storage/read-results.ts')};
    import { ingestSuites } from ${source('ingest.ts')};
    import ${source('../../../test/with-results.ts')};
    const [results, file] = ${JSON.stringify([results, file])};
    await withDatabase(file, async (db) => {
      await prepareSchema(db, file);
      const ingestion = { reportSkipped: () => process.kill(process.pid, 'SIGKILL'), signal: new AbortController().signal };
      await ingestSuites(db, findSuites(results).slice(0, 2), ingestion);
      await ingestSuites(db, findSuites(results), ingestion);
    });`;
  expect(() =>
    execFileSync(process.execPath, ['--input-type=module', '-e', script], { stdio: 'ignore' }),
  ).toThrow(expect.objectContaining({ signal: 'SIGKILL' }));
  expect(await ask(file, 'SELECT started_at FROM runs')).toEqual([[new Date(at(24, '02:01:00'))]]);
  expect(await ask(file, 'SELECT DISTINCT run_id::INTEGER FROM measures')).toEqual([[1]]);
  await ingestAll(results, file);
  expect(await runs()).toHaveLength(3);
});

test('reports a usage error for a missing folder', () => {
  expect(() => findSuites(results)).toThrow(UsageError);
  expect(() => findSuites(results)).toThrow(`there is no folder ${results}`);
});

const suite = (startedAt: string, index?: number, seed = 7) => ({
  what: 'suite nightly',
  seed,
  startedAt,
  ...(index !== undefined && { shard: { index, of: 2 } }),
});

test('all shards of a suite belong to the night of the first', () => {
  const suites = [
    suite(at(3, '02:00:07'), 2),
    suite(at(3, '02:00:00'), 1),
    suite(at(4, '02:00:00'), 2),
    suite(at(4, '02:00:01'), 1),
    suite(at(3, '02:00:05')),
    suite(at(3, '03:00:00'), 2, 8),
  ];
  const nights = assignNights(suites);
  expect(suites.map((each) => nights.get(each))).toEqual([
    ...[at(3, '02:00:00'), at(3, '02:00:00')],
    ...[at(4, '02:00:00'), at(4, '02:00:00')],
    ...[at(3, '02:00:05'), at(3, '03:00:00')],
  ]);
});

test('a recovery that never came counts as long as the run waited for it', async () => {
  const [result] = resultsOf(25, [{ longestMs: 9_200 }]);
  const { recovery } = result!.run!;
  const run = { ...result!.run!, recovery: { ...recovery, fullIsrMs: null } };
  writeNight(join(results, 'a'), 25, [{ ...result!, run }]);
  await ingestAll(results, file);
  const query = "SELECT value, ongoing FROM run_measures WHERE name = 'recovery.fullIsrMs'";
  // The fault was injected at 10 s, and the run ended at 60 s.
  expect(await ask(file, query)).toEqual([[50_000, true]]);
});

test('a database of an earlier version learns when the probe gave up, if the folders are still there', async () => {
  twoNights();
  await ingestAll(results, file);
  const readTimes = () => ask(file, 'SELECT DISTINCT probe_timeout_ms FROM runs');
  expect(await readTimes()).toEqual([[2_000]]);
  // Its schema did not have the column.
  await withDatabase(file, async (db) => {
    await db.run('DROP VIEW nights; DROP VIEW run_measures; ALTER TABLE runs DROP COLUMN probe_timeout_ms');
    await db.run('DROP TABLE identities; DROP TABLE labels; UPDATE kafka_chaos SET schema = 2');
  });
  expect(await ingestAll(results, file)).toEqual([]);
  expect(await runs()).toEqual(theThree);
  expect(await readTimes()).toEqual([[2_000]]);
  expect(await ask(file, 'SELECT count(*)::INTEGER FROM suites')).toEqual([[2]]);
});
