/** A service whose dependencies, brokers or inputs are away. */
import { expect, test } from 'vitest';
import { atOnce, measure, signal, stalled, type Timed } from './timed-history.ts';
import { lose } from './wire-events.ts';

const outage = (evidence = {}, links: string[] = []): Timed[] => [
  [10, { kind: 'fault-injected', fault: 'any', nodes: [], links, evidence }],
  [30, { kind: 'fault-healed', fault: 'any', evidence }],
];

test('a loss is blamed on a dependency only while that was away, and if no instance ended', () => {
  const away = outage({ of: 'dependencies', names: 'registry' });
  expect(measure([lose(15, 20)], away).causes).toEqual([
    { kind: 'swallowed-error', inputs: 50, dependencies: 'registry' },
  ]);
  expect(measure([lose(45, 50)], away).kinds).toEqual([]);
  expect(measure([lose(15, 20)], [...away, signal(19.95, 'SIGKILL')]).kinds).toEqual([]);
});

const withoutKafka = outage({}, ['clients->b1']);

test('resumedMs begins when Kafka is back', () => {
  expect(measure([stalled(10, 42)], withoutKafka).resumedMs).toBe(12_000);
  expect(measure([stalled(10, 29)], withoutKafka).resumedMs).toBe(0);
});

test('resumedMs is missing if Kafka was available, or the service never resumed', () => {
  expect(measure([stalled(10, 42)], outage()).resumedMs).toBeUndefined();
  expect(measure([lose(10, 60)], withoutKafka, { state: 'stuck' }).resumedMs).toBeUndefined();
});

test('idle time is no stall, but the wait of the next input is', () => {
  const next = { number: 2_000, source: 'in-0', key: 0, sentNs: 80e9, offset: 600 };
  const events: Timed[] = [
    [80, { kind: 'input', role: 'judged', outcome: 'ok', ...next }],
    [83, { kind: 'output', numbers: [next.number], partition: 0, offset: 600, key: 0 }],
  ];
  const scale = (second: number, factor: number): Timed => [second, { kind: 'inputs-scaled', factor }];
  expect(measure([atOnce], [scale(60, 0), scale(80, 1), ...events]).silenceMs).toBe(3_000);
  expect(measure([atOnce], events).silenceMs).toBe(23_100);
});
