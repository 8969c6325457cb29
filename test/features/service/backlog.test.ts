import { expect, test } from 'vitest';
import { measure, type Outputs, stalled, type Timed } from './timed-history.ts';

const fault: Timed[] = [
  [20, { kind: 'phase', name: 'fault' }],
  [20, { kind: 'fault-injected', fault: 'any', nodes: [], links: [], evidence: {} }],
];
const findCauses = (outputs: Outputs) => measure([outputs, outputs], fault).causes;

test('a service that handles fewer inputs than it gets is too slow', () => {
  expect(findCauses((second) => [1.6 * second])).toMatchObject([
    { kind: 'too-slow', rate: 20, capacity: 13, waitedMs: expect.closeTo(7_400, -3) },
  ]);
});

test.for<[string, Outputs]>([
  ['writes a batch every 30 s', (second) => [30 * Math.floor(second / 30 + 1)]],
  ['delays each input by 15 s', (second) => [second + 15]],
  ['stalls, and catches up', stalled(10, 50)],
  ['is slow only since the fault', (second) => [second < 20 ? second : 20 + 1.9 * (second - 20)]],
  ['loses half of its inputs', (second) => (Math.round(10 * second) % 2 ? [] : [second + 15])],
])('a service that %s is not too slow', ([, outputs]) => {
  expect(findCauses(outputs).map(({ kind }) => kind)).not.toContain('too-slow');
});
