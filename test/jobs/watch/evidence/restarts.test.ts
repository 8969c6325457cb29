import { expect, test } from 'vitest';
import { trackRestarts } from '../../../../src/jobs/watch/evidence/restarts.ts';
import type { Snapshot } from '../../../../src/jobs/watch/observers/context.ts';
import { createContext, partition, silence, snapshot } from './context.ts';

type Step = Snapshot | [Snapshot, ReturnType<typeof silence>];

function follow(steps: Step[], allowed: string[] = []) {
  const { context, said } = createContext(allowed);
  const restarts = trackRestarts(context, () => true);
  for (const step of steps) restarts.add(...(Array.isArray(step) ? step : ([step, new Map()] as const)));
  restarts.conclude();
  return said();
}

const orders = (second: number, isr: number[], brokers = [1, 2, 3]) =>
  snapshot(second, [partition('orders-0', { isr })], brokers);
const firstRestart = [orders(0, [1, 2, 3]), orders(1, [2, 3], [2, 3]), orders(8, [2, 3])];
const safe = ['proved: no broker was stopped too early'];

test('says by how much a broker was stopped too early', () => {
  const steps = [...firstRestart, orders(10, [3], [1, 3]), orders(14, [1, 3], [1, 3]), orders(20, [1, 2, 3])];
  expect(follow(steps)).toEqual(['broken: broker-2 was stopped 4 s before broker-1 was back in sync']);
  expect(follow(steps, ['overlapping-restarts'])[0]).toMatch(/^noted: broker-2 was stopped 4 s/);
});

test('a killed broker counts from its last answer, although it stays in the ISR', () => {
  const steps: Step[] = [...firstRestart, [orders(11, [2, 3]), silence(10, 2)], orders(19, [1, 3], [1, 3])];
  expect(follow(steps)).toEqual(['broken: broker-2 was stopped 9 s before broker-1 was back in sync']);
});

test('a script that stops the next broker the moment the ISR is full is safe', () => {
  expect(follow([...firstRestart, orders(10, [1, 3], [1, 3]), orders(20, [1, 2, 3])])).toEqual(safe);
  // This snapshot was requested before the kill, and arrived after it.
  const late: Step = [orders(9, [2, 3]), silence(9.2, 2)];
  expect(follow([...firstRestart, late, orders(18, [1, 3], [1, 3])])).toEqual(safe);
});

test('brokers that share no partition may restart together', () => {
  const racks = (second: number, down: number[]) =>
    snapshot(
      second,
      [
        [1, 3],
        [2, 4],
      ].map((replicas, i) =>
        partition(`orders-${i}`, { replicas, isr: replicas.filter((id) => !down.includes(id)) }),
      ),
      [1, 2, 3, 4].filter((id) => !down.includes(id)),
    );
  expect(follow([racks(0, []), racks(1, [1, 2]), racks(9, [])])).toEqual(safe);
});

test('the new replica of a reassignment is not a broker that is out of sync', () => {
  const moving = (second: number, isr: number[], brokers: number[]) =>
    snapshot(second, [partition('orders-0', { replicas: [4, 1, 2], isr })], brokers);
  expect(
    follow([moving(0, [1, 2], [1, 2, 4]), moving(1, [2], [2, 4]), moving(9, [1, 2], [1, 2, 4])]),
  ).toEqual([]);
});

test('a broker that is only slow was not stopped', () => {
  expect(follow([...firstRestart, [orders(11, [2, 3]), silence(10, 2)], orders(12, [1, 2, 3])])).toEqual([]);
});

test('a broker that is in sync, but cannot be reached from here, is not out of sync', () => {
  const unready = new Map([[1, { ...silence(7, 1).get(1)!, hasJoinedIsr: true }]]);
  const roll: Step[] = [
    [orders(9, [1, 2, 3]), unready],
    [orders(14, [1, 3], [1, 3]), unready],
    orders(20, [1, 2, 3]),
  ];
  expect(follow([...firstRestart, ...roll])).toEqual(safe);
  const cutOff: Step[] = [
    [orders(9, [1, 2, 3]), silence(7, 1)],
    [orders(14, [1, 3], [1, 3]), silence(7, 1)],
  ];
  expect(follow([orders(0, [1, 2, 3]), ...cutOff, orders(20, [1, 2, 3])])).toEqual([]);
});
