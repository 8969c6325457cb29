import { expect, test } from 'vitest';
import { assignReplicas, countPlacedByKafka } from '../../../src/jobs/watch/placement.ts';
import { chooseInterval } from '../../../src/jobs/watch/plan.ts';

test('the load stays at 30 records a second, until each partition gets only one', () => {
  expect([1, 3, 9, 30, 60].map((partitions) => chooseInterval(partitions, { maxOutageMs: 10_000 }))).toEqual([
    100, 100, 300, 1_000, 1_000,
  ]);
});

test('refuses a limit that the rate could not check, and names a rate that can', () => {
  expect(() => chooseInterval(30, { maxOutageMs: 2_000 })).toThrow(
    /outages shorter than 5\.0 s cannot be detected.*--rate 76/,
  );
  expect(5 * chooseInterval(30, { maxOutageMs: 2_000, rate: 76 })).toBeLessThanOrEqual(2_000);
  expect(() => chooseInterval(3, { maxOutageMs: 100, rate: 500 })).toThrow(
    'shorter than 250 ms cannot be measured',
  );
  expect(() => chooseInterval(9, { rate: 3, maxOutageMs: 10_000 })).toThrow('--rate 9 or more');
});

test('every broker leads a partition, and no rack has two replicas while another has none', () => {
  const brokers = [...'aaabc'].map((rack, i) => ({ id: i + 1, rack }));
  const replicas = assignReplicas(brokers, 3);
  expect(replicas.map(([leader]) => leader)).toEqual([1, 2, 3, 4, 5]);
  for (const ids of replicas) expect(ids.map((id) => brokers[id - 1]!.rack).sort()).toEqual(['a', 'b', 'c']);
  expect(
    assignReplicas(
      [1, 2, 3].map((id) => ({ id, rack: null })),
      2,
    ),
  ).toEqual([
    [1, 2],
    [2, 3],
    [3, 1],
  ]);
});

test('Kafka places all partitions, unless racks would leave brokers without a leader', () => {
  const inRacks = (racks: (string | null)[]) => racks.map((rack, i) => ({ id: i + 1, rack }));
  expect(countPlacedByKafka(inRacks([null, null, null, null]), true)).toBe(4);
  expect(countPlacedByKafka(inRacks([...'aaaa']), true)).toBe(4);
  expect(countPlacedByKafka(inRacks([...'abcabc']), true)).toBe(3);
  expect(countPlacedByKafka(inRacks([...'abcabc']), false)).toBe(6);
});
