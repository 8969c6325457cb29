import { expect, test } from 'vitest';
import { hasWaitedForFollower } from '../../../src/judge/diagnosis/failover.ts';
import { literalRun } from '../literal-results.ts';

test.each([
  ['only writes waited until the ISR shrank', { isrShrinks: 2, leaderChanges: 0 }, 0, true],
  ['the ISR stayed', { isrShrinks: 0, leaderChanges: 0 }, 0, false],
  ['a leader changed', { isrShrinks: 2, leaderChanges: 1 }, 0, false],
  ['reads failed too', { isrShrinks: 2, leaderChanges: 0 }, 40_000, false],
])('whether a slow follower is the cause: no node died, and %s', (_, replication, longestMs, isCause) => {
  const run = literalRun({ predicted: null });
  const changes = {
    replication: { ...run.replication, ...replication },
    consume: { ...run.produce, longestMs },
  };
  expect(hasWaitedForFollower({ ...run, ...changes })).toBe(isCause);
});
