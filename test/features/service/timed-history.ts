/** The history of a service, written second by second. */
import type { Guarantee } from '../../../src/features/service/events.ts';
import { checkService } from '../../../src/features/service/measure/index.ts';
import type { EventBody } from '../../../src/model/history/entry.ts';

export type Timed = [second: number, body: EventBody];

export const group = (second: number, owners: Record<string, number[]>, isStable = true): Timed => [
  second,
  {
    kind: 'pipeline-group',
    group: 'billing',
    isStable,
    // "a/2" is the second incarnation of the static member "a".
    members: Object.entries(owners).map(([id, indexes]) => ({
      id,
      name: id.split('/')[0]!,
      partitions: indexes.map((index) => `in-${index}`),
    })),
  },
];
export const commit = (second: number, offset: number): Timed => [
  second,
  { kind: 'pipeline-committed', source: 'in-0', offset },
];
export const signal = (second: number, signal: 'SIGTERM' | 'SIGKILL' | 'SIGSTOP'): Timed => [
  second,
  { kind: 'pipeline-interrupted', instance: 1, signal, signalledNs: second * 1e9 },
];
export const fault = (evidence = {}): Timed => [
  1,
  { kind: 'fault-injected', fault: 'any', nodes: [], links: [], evidence },
];

/** When the input that was sent at this second comes out. */
export type Outputs = (second: number) => number[];
export const atOnce: Outputs = (second) => [second];
export const stalled =
  (from: number, to: number): Outputs =>
  (second) => [second >= from && second < to ? to : second];

interface Options {
  expect?: Guarantee;
  state?: 'caught-up' | 'stuck';
  /** Those of a check function. */
  problems?: string[] | null;
  /** The inputs are requests to an API, without a partition or an offset. */
  isHttp?: boolean;
  lastLine?: string;
}

/** Each of two partitions gets ten inputs per second, for a minute. */
export function measure(
  outputs: [Outputs, Outputs?],
  events: Timed[],
  { expect = 'at-least-once', state = 'caught-up', problems = null, isHttp = false, lastLine }: Options = {},
) {
  const records = [0, 1].flatMap((partition) =>
    Array.from({ length: 600 }, (_, offset): Timed[] => {
      const [number, second] = [partition * 600 + offset, offset / 10];
      const place = isHttp ? { source: 'HTTP' } : { source: `in-${partition}`, offset };
      const input = { number, key: number, sentNs: second * 1e9, ...place };
      return [
        [second, { kind: 'input', role: 'judged', outcome: 'ok', ...input }],
        ...(outputs[partition] ?? atOnce)(second).map(
          (at): Timed => [at, { kind: 'output', numbers: [number], partition, offset, key: number }],
        ),
      ];
    }).flat(),
  );
  const all: Timed[] = [
    [
      -1,
      {
        kind: 'pipeline-began',
        input: ['in'],
        output: 'out',
        expect,
        anyOrder: false,
        ...(isHttp && { http: {} }),
      },
    ],
    ...events,
    ...records,
    [99, { kind: 'pipeline-ended', state, absent: [], problems, ...(lastLine && { lastLine }) }],
  ];
  const checker = checkService();
  for (const [second, body] of all.sort(([a], [b]) => a - b))
    checker.add({ type: 'event', timeNs: second * 1e9, ...body });
  const service = checker.result()!;
  return { ...service, kinds: service.causes.map(({ kind }) => kind) };
}
