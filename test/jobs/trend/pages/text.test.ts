import { expect, test } from 'vitest';
import { drawBar, drawSparkline, formatTrend, formatTrends } from '../../../../src/jobs/trend/pages/text.ts';
import { groupIntoSeries, type TrendPoint } from '../../../../src/jobs/trend/series.ts';
import { point } from '../nights.ts';

const inFull = (...points: TrendPoint[]) =>
  formatTrend(groupIntoSeries(points), 'produce.longestMs', 'writes unavailable (produce.longestMs)').split(
    '\n',
  );

test('shows the nights of an experiment for each series', () => {
  const set = { settings: 'broker:broker.session.timeout.ms=4000 topic:min.insync.replicas=2' };
  expect(
    inFull(
      point(23, 8_000),
      point(23, 8_600, { repeat: 2 }),
      point(23, 8_400, { repeat: 3 }),
      point(24, 8_000),
      point(25, 9_200, { outcome: 'failed' }),
      point(25, 9_200, { outcome: 'inconclusive', repeat: 2 }),
      point(24, 4_600, set),
      point(25, 4_600, set),
      point(25, 16_800, { mode: 'zk' }),
    ),
  ).toEqual([
    'kill-leader: writes unavailable (produce.longestMs)',
    '',
    'kraft 3.9.2',
    '2026-11-23 02:00   3 runs   8.4 s   8.0 s to 8.6 s   ████████████',
    '2026-11-24 02:00   1 run    8.0 s                    ███████████▍',
    '2026-11-25 02:00   2 runs   9.2 s                    █████████████▏   1 failed, 1 inconclusive',
    'last night 9.2 s; median of the previous 2 nights 8.2 s (8.0 to 8.4 s)',
    '',
    'kraft 3.9.2, broker:broker.session.timeout.ms=4000, topic:min.insync.replicas=2',
    '2026-11-24 02:00   1 run   4.6 s      ██████▋',
    '2026-11-25 02:00   1 run   4.6 s      ██████▋',
    'last night 4.6 s; 4.6 s the night before',
    '',
    'zk 3.9.2',
    '2026-11-25 02:00   1 run   16.8 s      ████████████████████████',
    'last night 16.8 s; no earlier night to compare with',
    '',
  ]);
});

test('marks nights without a number and ongoing outages', () => {
  expect(inFull(point(23, 8_000), point(24, 12_000, { ongoing: true }), point(25, null)).slice(3)).toEqual([
    '2026-11-23 02:00   1 run   8.0 s         ████████████████',
    '2026-11-24 02:00   1 run   ≥ 12.0 s      ████████████████████████',
    '2026-11-25 02:00   1 run   –',
    'last night not measured; median of the previous 2 nights ≥ 10.0 s (8.0 to 12.0 s)',
    '',
  ]);
});

test('shows counts without a unit', () => {
  const lines = formatTrend(groupIntoSeries([point(24, 4_812), point(25, 0)]), 'produce.ok').split('\n');
  expect(lines.slice(3)).toEqual([
    '2026-11-24 02:00   1 run   4,812      ████████████████████████',
    '2026-11-25 02:00   1 run   0',
    'last night 0; 4,812 the night before',
    '',
  ]);
});

test('shows all experiments with one line for each series', () => {
  const all = groupIntoSeries([
    point(23, 8_000),
    point(24, 4_000),
    point(25, 8_000, { outcome: 'failed' }),
    point(25, 600, { experiment: 'stop-leader', mode: 'zk' }),
  ]);
  expect(
    formatTrends(all, 'produce.longestMs', 'writes unavailable (produce.longestMs)').split('\n'),
  ).toEqual([
    'writes unavailable (produce.longestMs)',
    'last: the most recent night; before: the median of the earlier nights',
    '',
    'experiment                  last     before',
    'kill-leader   kraft 3.9.2   8.0 s    6.0 s    █▅█   1 failed',
    'stop-leader   zk 3.9.2      600 ms   –        █',
    '',
  ]);
});

test('keeps runs apart whose probe gave up after another time', () => {
  const patient = { probeTimeoutMs: 30_000 };
  const all = groupIntoSeries([point(23, 30_200, patient), point(24, 30_100, patient), point(25, 9_300)]);
  const text = formatTrends(all, 'produce.longestMs');
  expect(text.replaceAll('\n', ' ')).toContain('only compare nights within the same series');
  expect(text).toMatch(/probe timeout +30\.1 s +30\.2 s +██ +on 2026-11-24\n +30\.0 s\n/);
  expect(text).toMatch(/probe timeout 2\.0 s +9\.3 s +– +█\n/);
  expect(formatTrend(all, 'produce.longestMs')).toContain(
    'last night 9.3 s; no earlier night to compare with',
  );
  expect(formatTrends(groupIntoSeries([point(23, 30_200, patient)]), 'produce.longestMs')).not.toMatch(
    /given up/,
  );
});

test('limits a sparkline to the last seven nights', () => {
  const nights = Array.from({ length: 60 }, (_, day) => {
    const night = new Date(Date.UTC(2026, 8, 1 + day, 2));
    return point(1, day < 20 ? 10_000 : 1_000, { night, startedAt: night });
  });
  expect(formatTrends(groupIntoSeries(nights), 'produce.longestMs')).toContain(`   ${'█'.repeat(7)}\n`);
});

test.each([
  [8, '████████'],
  [4, '████'],
  [4.5, '████▌'],
  [1 / 8, '▏'],
  [7 / 8, '▉'],
  // Visible for every value above 0.
  [0.001, '▏'],
  [0, ''],
])('draws %s of 8 in 8 characters as %s', (value, drawn) => {
  expect(drawBar(value, 8, 8)).toBe(drawn);
});

test('draws no bar if all values are 0', () => {
  expect(drawBar(0, 0, 8)).toBe('');
});

test('draws a sparkline from 0, not from the minimum', () => {
  expect(drawSparkline([0, 1, 2, 3, 4, 5, 6, 7])).toBe('▁▂▃▄▅▆▇█');
  expect(drawSparkline([99, 100])).toBe('██');
  expect(drawSparkline([7, null, 0])).toBe('█ ▁');
  expect(drawSparkline([0, 0])).toBe('▁▁');
  expect(drawSparkline([null])).toBe(' ');
});
