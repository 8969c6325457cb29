/** The requests of a service, for a timed history. */
import type { WireClient, WireOutcome } from '../../../src/model/cluster/wire.ts';
import { group, measure, type Outputs, type Timed } from './timed-history.ts';

const span = (from: number, to: number) => ({ fromNs: from * 1e9, toNs: to * 1e9 });
const own = { group: 'billing', source: 'in-0' };
export const eachSecond = (from: number, to: number, create: (second: number) => Timed): Timed[] =>
  Array.from({ length: to - from }, (_, i) => create(from + i));

export const client = (settings: Partial<WireClient>): Timed => [
  0,
  { kind: 'wire-client', clientId: 'a', ...settings },
];
export const request = (
  from: number,
  to: number,
  api: string,
  outcome: WireOutcome,
  broker = 'b1',
): Timed => [
  to,
  {
    kind: 'wire-requests',
    broker,
    api,
    outcome,
    count: 1,
    ...span(from, to),
    ...(api === 'Produce' && { topics: ['out'] }),
  },
];
export const sentCommit = (second: number, offset: number, outcome: WireOutcome = 'ok'): Timed => [
  second,
  { kind: 'wire-commit', ...own, offset, outcome, openWrites: 0, ...span(second, second) },
];
export const toldOffset = (second: number, offset: number): Timed => [
  second,
  { kind: 'wire-offset', ...own, offset, atNs: second * 1e9 },
];
export const fetch = (second: number, offset: number): Timed => [
  second,
  { kind: 'wire-fetch', source: 'in-0', offset, highest: offset, atNs: second * 1e9 },
];
export const told = (second: number, about: string, broker: string): Timed => [
  second,
  { kind: 'wire-told', about, broker, atNs: second * 1e9 },
];
export const dials = (from: number, to: number) =>
  eachSecond(from, to, (second) => [
    second,
    { kind: 'wire-connections', broker: 'b1', opened: 9, failed: 9, open: 0 },
  ]);
export const offline = (second: number, offline: number[], topic = 'in'): Timed => [
  second,
  { kind: 'other-topic', topic, replicationFactor: 3, minIsr: 2, offline, refusing: [] },
];
export const fetchesOfOthers = eachSecond(0, 60, (second) =>
  request(second, second + 0.5, 'Fetch', 'ok', 'b2'),
);

/** b1 fails at 10 s, and is healed at 55 s. */
export const failure = (failoverAt = 19): Timed[] => [
  group(0, { a: [0, 1] }),
  fetch(1, 10),
  request(1, 1.1, 'Fetch', 'ok'),
  [10, { kind: 'fault-injected', fault: 'any', nodes: ['b1'], links: [], evidence: {} }],
  offline(10, [0]),
  offline(failoverAt, []),
  [55, { kind: 'phase', name: 'healing' }],
  [56, { kind: 'fault-healed', fault: 'any', evidence: {} }],
];
export const explain = (outputs: Outputs, ...events: Timed[]) =>
  measure([outputs], [...failure(), ...events]);
export const lose =
  (from: number, to: number): Outputs =>
  (second) =>
    second >= from && second < to ? [] : [second];
