import { expect, test } from 'vitest';
import type { Entry, Event } from '../../../../src/model/history/entry.ts';
import { measureFaultRecoveries } from '../../../../src/model/history/measures/fault-recoveries.ts';
import { event, fold, healed, injected, inTime, leadership, phase } from '../literals.ts';

const nodes = [1, 2, 3].map((id) => ({ name: `broker-${id}`, id, roles: ['broker'] }));

/** Broker 1 leads the only partition at first. */
const measure = (...entries: (Entry | Entry[])[]) =>
  fold(inTime(leadership(0, 1, 0, [1, 2, 3]), ...entries), measureFaultRecoveries(nodes));

/** A step whose effect is proved 2 s after its start. */
const fault = (atMs: number, kind: string, ...names: string[]): Event[] => [
  phase(atMs, 'fault'),
  injected(atMs + 2_000, names, kind),
];

const fenced = (atMs: number, id: number): Event =>
  event(atMs, { kind: 'node-log', node: 'controller-1', what: 'fenced', line: `Fencing broker ${id}` });

test('is missing with one fault', () => {
  expect(measure(fault(10_000, 'kill', 'broker-1'))).toBeUndefined();
});

test('of two brokers that shut down, each has its election, and none is detected', () => {
  expect(
    measure(
      [...fault(10_000, 'stop', 'broker-1'), leadership(10_200, 2, 1, [2, 3]), fenced(20_500, 1)],
      [...fault(17_000, 'stop', 'broker-2'), leadership(17_300, 3, 2, [3])],
      [leadership(39_000, 3, 2, [3, 2]), leadership(40_000, 3, 2, [3, 2, 1])],
    ),
  ).toEqual([
    { detectedMs: null, electedMs: 200, fullIsrMs: 30_000 },
    { detectedMs: null, electedMs: 300, fullIsrMs: 23_000 },
  ]);
});

test('a fault that was healed has nothing to do with the effects of the next', () => {
  expect(
    measure(
      [...fault(10_000, 'pause', 'broker-1'), healed(13_000, 'pause')],
      [...fault(20_000, 'kill', 'broker-1'), fenced(29_000, 1), leadership(29_100, 2, 1, [2, 3])],
    ),
  ).toEqual([
    { detectedMs: null, electedMs: null, fullIsrMs: 0 },
    { detectedMs: 9_000, electedMs: 9_100, fullIsrMs: null },
  ]);
});

test('a fault of links does not get the election that a later kill causes', () => {
  const found = measure(
    fault(10_000, 'latency'),
    fault(20_000, 'kill', 'broker-1'),
    leadership(29_100, 2, 1, [2, 3]),
  );
  expect(found?.map(({ electedMs }) => electedMs)).toEqual([null, 9_100]);
});

test('an expired session counts for one fault only', () => {
  const expired = event(28_000, { kind: 'node-log', node: 'zookeeper-1', what: 'session-expired', line: '' });
  const found = measure(fault(10_000, 'kill', 'broker-1'), fault(15_000, 'kill', 'broker-2'), expired);
  expect(found?.map(({ detectedMs }) => detectedMs)).toEqual([18_000, null]);
});
