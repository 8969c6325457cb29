import { expect, test } from 'vitest';
import {
  findComplaint,
  queryRange,
  rulesFolder,
  type Series,
} from '../../../src/features/alerts/run/prometheus.ts';

test.each([
  [
    'an error of YAML, with its line',
    [
      `Checking ${rulesFolder}/1-a.yml`,
      '  FAILED:',
      `${rulesFolder}/1-a.yml: yaml: unmarshal errors:`,
      '  line 6: field label not found in type rulefmt.RuleNode',
      '',
    ],
    'a.yml: yaml: unmarshal errors: line 6: field label not found in type rulefmt.RuleNode',
  ],
  [
    'an error in one of several files',
    [
      `Checking ${rulesFolder}/1-a.yml`,
      '  FAILED:',
      `${rulesFolder}/1-a.yml: group "g", rule 1, "A": annotation "summary": template: __alert_A:1: undefined variable "$label"`,
      `Checking ${rulesFolder}/2-b.yml`,
      '  SUCCESS: 1 rules found',
    ],
    'a.yml: group "g", rule 1, "A": annotation "summary": template: __alert_A:1: undefined variable "$label"',
  ],
])('promtool complains about %s', (_, lines, complaint) => {
  expect(findComplaint(lines)).toBe(complaint);
});

test('reads a long run in parts, as Prometheus demands', async () => {
  const metric = { alertname: 'BrokerDown' };
  const request = async (_: string, { start, end }: Record<string, string>) => {
    const times = Array.from(
      { length: Math.floor(Number(end) - Number(start)) + 1 },
      (_, i) => Number(start) + i,
    );
    if (times.length > 11_000) throw new Error('exceeded maximum resolution of 11,000 points per timeseries');
    return { result: [{ metric, values: times.map((time) => [time, '1']) }] };
  };
  const series: Series[] = await queryRange(request as never, 'ALERTS', { fromS: 1_000, toS: 26_000 });
  expect(series.map(({ metric }) => metric)).toEqual([metric]);
  expect(series[0]!.values.map(([time]) => time)).toEqual(
    Array.from({ length: 25_001 }, (_, i) => 1_000 + i),
  );
});
