import { expect, test } from 'vitest';
import { timeAxis, trendSvg, valueAxis } from '../../../../src/jobs/trend/pages/svg.ts';
import { groupIntoSeries, type TrendPoint } from '../../../../src/jobs/trend/series.ts';
import { at, point } from '../nights.ts';

const drawn = (...points: TrendPoint[]) => trendSvg(groupIntoSeries(points), 'produce.longestMs');
const count = (svg: string, pattern: RegExp) => [...svg.matchAll(new RegExp(pattern, 'g'))].length;

test('draws a point for each run and a line through the medians', () => {
  const svg = drawn(
    point(23, 8_000),
    point(24, 8_000),
    point(24, 9_000, { repeat: 2, outcome: 'failed' }),
    point(24, 12_000, { repeat: 3, outcome: 'inconclusive' }),
    point(25, 10_000),
    point(25, null, { repeat: 2 }),
  );
  expect(count(svg, /<circle class="passed"/)).toBe(3);
  expect(count(svg, /<path class="failed"/)).toBe(1);
  expect(count(svg, /<circle class="inconclusive"/)).toBe(1);
  // From the first night at the left to the last at the right; 12 s is the top of the axis, at 100, and 0 s
  // its bottom, at 400.
  expect(svg).toContain('<path class="median" d="M80 200L500 187.5L920 150"/>');
  expect(svg).toContain('<title>2026-11-24 02:00: 9.0 s, failed</title>');
  expect(svg).toMatch(/<circle class="passed" cx="920" cy="150" r="4">/);
});

test('draws series of the same mode with different lines', () => {
  const set = { settings: 'topic:min.insync.replicas=1' };
  const svg = drawn(
    ...[24, 25].flatMap((day) => [
      point(day, 8_000),
      point(day, 9_000, set),
      point(day, 14_000, { mode: 'zk' }),
    ]),
  );
  // Each line is drawn in the legend as well.
  expect(count(svg, /<g class="kraft"><path class="median" d=/)).toBe(2);
  expect(count(svg, /<g class="kraft"><path class="median" stroke-dasharray="7 4" d=/)).toBe(2);
  expect(count(svg, /<g class="zk"><path class="median" d=/)).toBe(2);
  expect(svg).toContain('>kraft 3.9.2, topic:min.insync.replicas=1</text>');
});

test('draws no line for a single night', () => {
  const svg = drawn(point(25, 8_000));
  expect(count(svg, /<circle class="passed" cx="500"/)).toBe(1);
  expect(svg).not.toMatch(/ d="M\d+ [\d.]+L/);
  expect(svg).not.toContain('NaN');
});

test('escapes the settings', () => {
  const svg = drawn(point(25, 8_000, { settings: 'broker:x=</text><script>"&' }));
  expect(svg).toContain('broker:x=&lt;/text&gt;&lt;script&gt;&quot;&amp;');
  expect(svg).not.toContain('<script>');
});

const texts = (axis: { ticks: { text: string }[] }) => axis.ticks.map(({ text }) => text);

test.each([
  ['produce.longestMs', 9_200, ['0 s', '2 s', '4 s', '6 s', '8 s', '10 s']],
  ['produce.longestMs', 1_400, ['0.0 s', '0.2 s', '0.4 s', '0.6 s', '0.8 s', '1.0 s', '1.2 s', '1.4 s']],
  ['latencyMs.during.p99', 48, ['0 ms', '10 ms', '20 ms', '30 ms', '40 ms', '50 ms']],
  ['safety.acknowledged', 4_812, ['0', '1,000', '2,000', '3,000', '4,000', '5,000']],
  // Counts have no fractions.
  ['safety.lost', 2, ['0', '1', '2']],
  ['safety.lost', 0, ['0', '1']],
] as const)(
  'the axis of %s up to %s starts at 0 and ends at a round value',
  (measure, greatest, expected) => {
    const axis = valueAxis([0, greatest], measure, [300, 0]);
    expect(texts(axis)).toEqual(expected);
    expect(axis.at(0)).toBe(300);
    expect(axis.at(greatest)).toBeGreaterThanOrEqual(0);
  },
);

test('the time axis shows the year once', () => {
  const days = ['2026-12-28T02:00:00Z', '2027-01-02T02:00:00Z'].map((time) => new Date(time));
  const axis = timeAxis(days, [0, 500]);
  expect(texts(axis)).toEqual(['29 Dec 2026', '30 Dec', '31 Dec', '1 Jan 2027', '2 Jan']);
  expect(days.map((day) => axis.at(day))).toEqual([0, 500]);
});

test('a single night is in the middle of the time axis', () => {
  const axis = timeAxis([new Date(at(25))], [0, 480]);
  expect(axis.at(new Date(at(25)))).toBe(240);
  expect(texts(axis)).toContain('25 Nov 2026');
  expect(texts(axis)).toContain('06:00');
});
