import { expect, test } from 'vitest';
import type { Entry } from '../../../../src/model/history/entry.ts';
import { countRebalances } from '../../../../src/model/history/measures/rebalances.ts';

const joined = { kind: 'group', what: 'joined' };
const steady = { kind: 'phase', name: 'steady' };

test.each([
  ['no consumer', [steady], null],
  ['joins in the warm-up', [joined, joined, steady], 0],
  ['a failed commit', [joined, steady, { kind: 'group', what: 'commit-failed' }], 0],
  ['a rebalance', [joined, steady, { kind: 'group', what: 'rebalancing' }, joined], 1],
])('rebalances with %s', (_, events, expected) => {
  const fold = countRebalances();
  for (const event of events) fold.add({ type: 'event', timeNs: 0, ...event } as Entry);
  expect(fold.result()).toBe(expected);
});
