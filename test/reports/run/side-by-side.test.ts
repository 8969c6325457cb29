import { expect, test } from 'vitest';
import { compareRuns, hasRepeats } from '../../../src/reports/run/side-by-side.ts';
import { literalRun } from '../../judge/literal-results.ts';

const run = (
  mode: 'zk' | 'kraft',
  longestMs: number,
  outcome: 'passed' | 'failed' | 'inconclusive' = 'passed',
) => literalRun({ mode, outcome }, longestMs);
const repeated = [
  ...[run('zk', 13_900), run('kraft', 8_100), run('zk', 14_100), run('kraft', 8_400, 'failed')],
  ...[run('zk', 13_500), run('kraft', 8_600), run('kraft', 99_000, 'inconclusive')],
];

test('repeated runs share a column with medians, which leave out inconclusive runs', () => {
  const text = compareRuns(repeated);
  expect(text).toMatch(/^ +ZooKeeper 3\.9\.2 +KRaft 3\.9\.2$/m);
  expect(text).toMatch(/^ {2}Result +3 of 3 passed +2 of 4 passed$/m);
  expect(text).toMatch(/^ {2}Writes unavailable +13\.9 s \(13\.5 to 14\.1 s\) +8\.4 s \(8\.1 to 8\.6 s\)$/m);
  expect(text).toMatch(/^ {4}all replicas in sync +16\.3 s +16\.3 s$/m);
});

test('an inconclusive attempt and its retry are no repeats', () => {
  expect(hasRepeats([run('kraft', 1, 'inconclusive'), run('kraft', 2)])).toBe(false);
  expect(hasRepeats([run('zk', 1), run('kraft', 2)])).toBe(false);
  expect(hasRepeats(repeated)).toBe(true);
});

test('steps that were never reached are not seen, and without a fault there are none', () => {
  const recovery = { ...literalRun().recovery, fullIsrMs: null };
  expect(compareRuns([literalRun({ recovery, mode: 'zk' }), literalRun()])).toMatch(
    /^ {4}all replicas in sync +not seen +16\.3 s$/m,
  );
  expect(compareRuns([literalRun({ faults: [] }), literalRun({ faults: [] })])).not.toContain('After the');
});

test('events are in the order of time, and a late group is an event instead of a second outage', () => {
  const late = (toMs: number) =>
    literalRun({
      groups: { kafkajs: literalRun({}, 3_000).produce },
      delays: [
        { client: 'kafkajs', does: 'reads', partition: 0, fromMs: 19_000, toMs, clusterMs: 0, parts: [] },
      ],
    });
  const text = compareRuns([{ ...late(24_000), mode: 'zk' }, late(25_000)]);
  expect(text.match(/(?<=^ {4})\w.*?(?= {2})/gm)).toEqual([
    ...['CONNECTION_CLOSED', 'broker declared dead', 'new leader', 'healing began'],
    ...['kafkajs group resumed', 'all replicas in sync'],
  ]);
  expect(text).toMatch(/resumed +14\.0 s +15\.0 s/);
  expect(text).not.toContain('group waited');
  expect(compareRuns([literalRun({ mode: 'zk' }), late(25_000)])).toMatch(/resumed +no delay +15\.0 s/);
});

test('a table that would be wider than 80 columns is split', () => {
  const runs = (['zk', 'kraft', 'kraft-combined', 'zk-to-kraft'] as const).map((mode) =>
    literalRun({ mode }),
  );
  const text = compareRuns(runs);
  expect(Math.max(...text.split('\n').map(({ length }) => length))).toBeLessThanOrEqual(80);
  expect(text.match(/^ {2}Records lost/gm)).toHaveLength(2);
  expect(text).toContain('ZooKeeper to KRaft 3.9.2');
});
