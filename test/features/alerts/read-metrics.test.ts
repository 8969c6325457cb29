import { expect, test } from 'vitest';
import { keepChanges } from '../../../src/features/alerts/run/read-metrics.ts';

const clock = { at: (systemMs: number) => systemMs * 1e6 };

test('a metric keeps its changes, and the times without data', () => {
  expect(
    keepChanges(
      [
        [1, '0'],
        [2, '0'],
        [3, '2'],
        [7, '2'],
        [8, 'NaN'],
        [9, 'NaN'],
      ],
      clock,
    ),
  ).toEqual([
    { atNs: 1e9, value: 0 },
    { atNs: 3e9, value: 2 },
    { atNs: 4e9, value: null },
    { atNs: 7e9, value: 2 },
    { atNs: 8e9, value: null },
  ]);
});
