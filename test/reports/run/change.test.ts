import { expect, test } from 'vitest';
import { formatHappenings } from '../../../src/reports/run/change.ts';
import { literalRun } from '../../judge/results/literal-results.ts';

test('a long list of events keeps a late mark of the user, in its place', () => {
  const restarts = Array.from({ length: 20 }, (_, i) => ({
    atMs: i * 1_000,
    what: i % 2 === 0 ? 'left' : 'joined',
    broker: 1,
  }));
  const happenings = [...restarts, { atMs: 600_000, what: 'mark', text: 'node drained' }];
  const lines = formatHappenings(literalRun(), { beganAtMs: 0, happenings } as never).split('\n');
  expect(lines).toHaveLength(14);
  expect(lines[1]).toContain('broker-1 left the cluster');
  expect(lines.at(-2)).toContain('mark: node drained');
});
