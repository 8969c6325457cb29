import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { withDatabase } from '../../../src/jobs/trend/database.ts';
import {
  groupIntoSeries,
  previousNights,
  readPoints,
  readRuns,
  type TrendPoint,
} from '../../../src/jobs/trend/series.ts';
import type { Measure } from '../../../src/judge/numbers/measures.ts';
import { ask, at, ingestAll, point, resultsOf, writeNight } from './nights.ts';

describe('runs of many nights', () => {
  let root: string;
  let file: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'kafka-chaos-trend-'));
    file = join(root, 'trend.duckdb');
  });
  afterEach(() => rmSync(root, { recursive: true }));

  const points = (measure: Measure) =>
    withDatabase(file, async (db) => readPoints(db, await readRuns(db), measure));

  test('are sorted by time, with null for unknown values', async () => {
    writeNight(join(root, 'b'), 25, resultsOf(25, [{ longestMs: 9_200 }]));
    writeNight(join(root, 'a'), 24, resultsOf(24, [{ longestMs: 8_000, mode: 'zk', outcome: 'failed' }]));
    await ingestAll(root, file);
    const common = {
      experiment: 'kill-leader',
      kafkaVersion: '3.9.2',
      settings: '',
      probeTimeoutMs: 2_000,
      repeat: 1,
      attempt: 1,
      ongoing: false,
    };
    const first = {
      night: new Date(at(24)),
      startedAt: new Date(at(24, '02:01:00')),
      mode: 'zk',
      outcome: 'failed',
    };
    const second = {
      night: new Date(at(25)),
      startedAt: new Date(at(25, '02:01:00')),
      mode: 'kraft',
      outcome: 'passed',
    };
    expect(await points('produce.longestMs')).toMatchObject([
      { ...common, ...first, value: 8_000 },
      { ...common, ...second, value: 9_200 },
    ]);
    expect((await points('admin.longestMs')).map(({ value }) => value)).toEqual([null, null]);
  });

  test('have 0 of an error that only other runs had, unless they sent nothing', async () => {
    const [met, spared, idle] = resultsOf(25, [
      { run: { errors: { NOT_ENOUGH_REPLICAS: 12 } } },
      { run: { errors: {} } },
      { run: { errors: {} } },
    ]);
    const none = { ...idle!.run!.produce, ok: 0, fail: 0, unknown: 0 };
    writeNight(join(root, 'a'), 25, [met!, spared!, { ...idle!, run: { ...idle!.run!, produce: none } }]);
    await ingestAll(root, file);
    expect((await points('errors.NOT_ENOUGH_REPLICAS')).map(({ value }) => value)).toEqual([12, 0, null]);
    expect((await points('errors.NotEnoughReplicas')).map(({ value }) => value)).toEqual([12, 0, null]);
    expect((await points('errors.NEVER_MET')).map(({ value }) => value)).toEqual([null, null, null]);
    expect(
      await ask(file, "SELECT n::INTEGER, median FROM nights WHERE measure = 'errors.NOT_ENOUGH_REPLICAS'"),
    ).toEqual([[2, 6]]);
  });

  test('have the same medians in the view of the database as in the program', async () => {
    const anyRun = fc.record({
      longestMs: fc.integer({ min: 0, max: 60_000 }),
      mode: fc.constantFrom('zk' as const, 'kraft' as const),
      kafkaVersion: fc.constantFrom('3.9.2', '4.3.1'),
      outcome: fc.constantFrom('passed' as const, 'failed' as const, 'inconclusive' as const),
      set: fc.constantFrom(undefined, ['topic:min.insync.replicas=2']),
    });
    const anyNights = fc.array(fc.array(anyRun, { minLength: 1, maxLength: 8 }), {
      minLength: 1,
      maxLength: 4,
    });
    await fc.assert(
      fc.property(anyNights, async (nights) => {
        rmSync(root, { recursive: true });
        nights.forEach((runs, i) => {
          const own = runs.map((run, j) => ({ ...run, folder: `${j}` }));
          writeNight(join(root, `${i}`), i + 1, resultsOf(i + 1, own));
        });
        await ingestAll(root, file);
        const expected = groupIntoSeries(await points('produce.longestMs')).flatMap(
          ({ mode, kafkaVersion, settings, nights }) =>
            nights.flatMap(({ startedAt, numbers, points }) => {
              if (numbers === null) return [];
              const n = points.filter(({ outcome }) => outcome !== 'inconclusive').length;
              return [[startedAt, mode, kafkaVersion, settings, n, numbers.median, numbers.min, numbers.max]];
            }),
        );
        const view = await ask(
          file,
          `SELECT night, mode, kafka_version, settings, n::INTEGER, median, min, max FROM nights
           WHERE measure = 'produce.longestMs'`,
        );
        const sorted = (rows: unknown[]) => rows.map((row) => JSON.stringify(row)).sort();
        expect(sorted(view)).toEqual(sorted(expected));
      }),
      { numRuns: 6 },
    );
  }, 60_000);
});

describe('series', () => {
  test('are separate for each experiment, mode, version and setting', () => {
    const changes: Partial<TrendPoint>[] = [
      { experiment: 'stop-leader' },
      { mode: 'zk' },
      { kafkaVersion: '3.10.0' },
      { settings: 'topic:min.insync.replicas=1' },
      {},
    ];
    const all = groupIntoSeries(changes.map((each) => point(25, 8_000, each)));
    expect(
      all.map(({ experiment, mode, kafkaVersion, settings }) => [experiment, mode, kafkaVersion, settings]),
    ).toEqual([
      ['kill-leader', 'kraft', '3.9.2', ''],
      ['kill-leader', 'kraft', '3.9.2', 'topic:min.insync.replicas=1'],
      ['kill-leader', 'kraft', '3.10.0', ''],
      ['kill-leader', 'zk', '3.9.2', ''],
      ['stop-leader', 'kraft', '3.9.2', ''],
    ]);
  });

  test('have the median, minimum and maximum of each night', () => {
    const [series] = groupIntoSeries([
      point(25, 8_000),
      point(25, 9_000, { repeat: 2 }),
      point(25, 8_200, { repeat: 3 }),
    ]);
    expect(series!.nights.map(({ numbers }) => numbers)).toEqual([
      { median: 8_200, min: 8_000, max: 9_000, ongoing: false, isMaxOngoing: false },
    ]);
  });

  test('ignore the values of inconclusive runs, and hide them after a retry', () => {
    const again = point(25, 8_000, { attempt: 2 });
    const [series] = groupIntoSeries([
      point(24, 30_000, { outcome: 'inconclusive' }),
      point(25, 30_000, { outcome: 'inconclusive' }),
      again,
    ]);
    expect(series!.nights.map(({ numbers }) => numbers)).toEqual([
      null,
      { median: 8_000, min: 8_000, max: 8_000, ongoing: false, isMaxOngoing: false },
    ]);
    expect(series!.nights[1]!.points).toEqual([again]);
  });

  test('say whether an ongoing outage makes the median a lower bound', () => {
    const open = point(25, 30_000, { repeat: 2, ongoing: true });
    const two = [point(25, 8_000), open];
    const [ofTwo] = groupIntoSeries(two);
    expect(ofTwo!.nights[0]!.numbers).toMatchObject({ median: 19_000, ongoing: true, isMaxOngoing: true });
    const [ofThree] = groupIntoSeries([...two, point(25, 9_000, { repeat: 3 })]);
    expect(ofThree!.nights[0]!.numbers).toMatchObject({ median: 9_000, ongoing: false, isMaxOngoing: true });
    const [ofNights] = groupIntoSeries([...two, point(26, 8_000)]);
    expect(previousNights(ofNights!)!.interval).toMatchObject({ median: 19_000, ongoing: true });
  });

  test('compare the last night with the medians of the nights before', () => {
    const [series] = groupIntoSeries([
      point(21, 8_000),
      point(22, null),
      point(23, 8_400),
      point(24, 9_000),
      point(25, 99_000),
    ]);
    expect(previousNights(series!)).toEqual({
      nights: 3,
      interval: { median: 8_400, upper: 8_400, from: 8_000, to: 9_000, confidence: 0.75, ongoing: false },
    });
    expect(previousNights(groupIntoSeries([point(25, 8_000)])[0]!)).toBeNull();
  });
});
