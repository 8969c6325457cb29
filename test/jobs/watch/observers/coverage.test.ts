import { expect, test } from 'vitest';
import { coverBrokers } from '../../../../src/jobs/watch/observers/coverage.ts';
import { createContext, partition, snapshot } from '../evidence/context.ts';

/** The warm-up takes 20 s, and the test partition is written from this second on. */
function follow(probedFrom: number) {
  const { context, time, said } = createContext();
  const coverage = coverBrokers(context, {
    plan: { cluster: { brokers: [{ id: 0 }] }, topic: { isNew: true } },
    counts: () => true,
    listProbed: () => (time.second < probedFrom ? [] : ['probe-0']),
  } as never);
  const partitions = ['orders-0', 'probe-0'].map((name) => partition(name, { replicas: [0] }));
  for (time.second = 20; time.second < 40; time.second++)
    coverage.add(snapshot(time.second, partitions, [0]));
  coverage.conclude();
  return said();
}

test('a slow warm-up does not count as time in which a broker was not probed', () => {
  expect(follow(21)).toEqual([]);
  expect(follow(30)).toEqual(['not-checked: writes to broker-0']);
});
