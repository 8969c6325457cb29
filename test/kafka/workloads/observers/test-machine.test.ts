import { expect, test } from 'vitest';
import { parseProcStat } from '../../../../src/kafka/workloads/observers/test-machine.ts';

test('reads idle and stolen time of all processors from /proc/stat', () => {
  const text = 'cpu  100 5 40 800 20 1 4 30 7 0\ncpu0 50 2 20 400 10 0 2 15 3 0\n';
  // Guest time (7) is part of user time.
  expect(parseProcStat(text)).toEqual({ total: 1_000, idle: 820, stolen: 30 });
});
