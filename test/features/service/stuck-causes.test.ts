import { expect, test } from 'vitest';
import { explainDamage, findDamage } from '../../../src/features/service/failure.ts';
import type { WireOutcome } from '../../../src/model/cluster/wire.ts';
import { atOnce, fault, group, measure, signal, type Timed } from './timed-history.ts';
import { eachSecond, fetch, lose, request } from './wire-events.ts';

const start: Timed[] = [
  group(0, { a: [0, 1] }),
  fault(),
  fetch(9, 100),
  request(9, 9.1, 'Fetch', 'ok'),
  [20, { kind: 'fault-healed', fault: 'any', evidence: {} }],
];
const repeat = (api: string, outcome: WireOutcome, from = 20): Timed[] =>
  eachSecond(from, 60, (second) => request(second, second + 0.1, api, outcome));
const oldAddress = (second: number): Timed => [second, { kind: 'old-address-dialed' }];
const alive = repeat('Metadata', 'ok');
const error = 'FENCED_LEADER_EPOCH';
const errors = repeat('Fetch', error);

/** in-0 has no output from offset 100 on. The run ends after 60 s. */
const measureStuck = (events: Timed[]) => measure([lose(10, 60)], [...start, ...events], { state: 'stuck' });

test.each<[string, object, Timed[]]>([
  ['old-address', {}, [oldAddress(55)]],
  ['repeated-error', { api: 'Fetch', broker: 'b1', error }, errors],
  ['stopped-fetching', { source: 'in-0', offset: 100 }, alive],
  ['stopped-writing', { source: 'in-0', offset: 100 }, [...alive, fetch(55, 550)]],
  ['consumer-stopped', {}, [request(40, 40.1, 'Metadata', 'ok')]],
])('names only %s, with %j', (kind, evidence, events) => {
  expect(measureStuck(events).causes).toMatchObject([{ kind, ...evidence }]);
});

test.each<[string, string, Timed[]]>([
  ['old-address', 'the DNS cache has expired', [oldAddress(40)]],
  ['repeated-error', 'it came only twice', repeat('Fetch', error, 58)],
  ['repeated-error', 'a request succeeded', [...errors, request(55, 55.5, 'Fetch', 'ok')]],
  ['repeated-error', 'the broker did not answer', repeat('Fetch', 'closed')],
  ['repeated-error', 'the client only negotiates a version', repeat('ApiVersions', 'UNSUPPORTED_VERSION')],
  ['stopped-fetching', 'the consumer still fetches', [...alive, fetch(55, 100)]],
  ['stopped-fetching', 'a request is still open', [...alive, request(30, 60, 'JoinGroup', 'open')]],
  ['stopped-fetching', 'an instance was just killed', [...alive, signal(55, 'SIGKILL')]],
  ['stopped-writing', 'the service still writes', [...repeat('Produce', 'ok'), fetch(55, 550)]],
  [
    'stopped-writing',
    'the results go to a store',
    [...alive, fetch(55, 550), [5, { kind: 'output-queried', startedNs: 5e9 }]],
  ],
])('does not name %s if %s', (kind, _, events) => {
  expect(measureStuck(events).kinds).not.toContain(kind);
});

test('a service that has caught up gets none of these causes', () => {
  expect(measure([atOnce], [...start, ...errors, oldAddress(55)]).kinds).toEqual([]);
});

test.each([
  [60, 'Fix the error that the service keeps repeating'],
  [30, 'Find out why the consumer no longer fetches'],
])('with an error that is printed until second %i, says "%s"', (until, action) => {
  const line = {
    kind: 'pipeline-error',
    service: 'worker',
    line: 'deadline exceeded',
    rank: 1,
    count: 1,
  } as const;
  const service = measureStuck([...alive, ...eachSecond(12, until, (second) => [second, line])]);
  expect(explainDamage(findDamage(service)).action).toBe(action);
});
