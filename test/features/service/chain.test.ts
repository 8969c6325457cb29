/** The topic between two services shows which of them lost, duplicated or delayed an input. */
import { expect, test } from 'vitest';
import { locateDamagedInputs, locateDelay } from '../../../src/features/service/diagnosis/index.ts';
import type { ServiceEventBody } from '../../../src/features/service/events.ts';
import { checkService } from '../../../src/features/service/measure/index.ts';

const hops = [
  { service: 'pricing', from: 'orders', to: 'priced' },
  { service: 'billing', from: 'priced', to: 'invoices' },
];
const second = 1e9;

/** Each event takes a second. The tested service commits the second of three inputs, and is killed. */
function measure(tested: string, passed: number[], billed: number[], isPassedLate = false) {
  const source = `${hops.find(({ service }) => service === tested)!.from}-0`;
  const outputs = billed.map((number, offset) => ({
    kind: 'output' as const,
    numbers: [number],
    partition: 0,
    offset,
    key: 0,
  }));
  const events: ServiceEventBody[] = [
    {
      kind: 'pipeline-began',
      input: ['orders'],
      output: 'invoices',
      expect: 'exactly-once',
      anyOrder: false,
      chain: { hops, tested, beginsWithApi: false },
    },
    ...[0, 1, 2].map(
      (number): ServiceEventBody => ({
        kind: 'input',
        number,
        role: 'judged',
        source: 'orders-0',
        offset: number,
        key: 0,
        sentNs: number * second,
        outcome: 'ok',
      }),
    ),
    outputs[0]!,
    { kind: 'pipeline-committed', source, offset: 2 },
    { kind: 'pipeline-interrupted', instance: 1, signal: 'SIGKILL', signalledNs: 6 * second },
    ...outputs.slice(1),
    ...passed.map((number, offset): ServiceEventBody => {
      const atNs = (isPassedLate && number > 0 ? 7 : 3) * second;
      return { kind: 'input-passed', number, source: 'priced-0', offset, key: 0, atNs };
    }),
    { kind: 'pipeline-ended', state: 'caught-up', absent: [], problems: null },
  ];
  const checker = checkService();
  for (const [index, event] of events.entries())
    checker.add({ type: 'event', timeNs: index * second, ...event });
  return checker.result()!;
}

test('the second service gets a cause with the offsets of its own topic', () => {
  const service = measure('billing', [0, 1, 2], [0, 2]);
  expect(locateDamagedInputs(service)).toEqual(['1 input was lost between priced and invoices (billing)']);
  expect(service.causes).toMatchObject([{ kind: 'early-commit', source: 'priced-0' }]);
});

test('the killed service is blamed only for its own losses', () => {
  expect(measure('pricing', [0, 2], [0, 2], true)).toMatchObject({
    chain: { damagedBy: 0 },
    causes: [{ kind: 'early-commit', source: 'orders-0' }],
  });
  expect(measure('pricing', [0, 1, 2], [0, 2], true)).toMatchObject({ chain: { damagedBy: 1 }, causes: [] });
});

test('a duplicate belongs to the service that made it', () => {
  expect(locateDamagedInputs(measure('billing', [0, 1, 1, 2], [0, 1, 1, 2]))).toEqual([
    '1 input was duplicated between orders and priced (pricing)',
  ]);
  expect(locateDamagedInputs(measure('billing', [0, 1, 1, 2], [0, 1, 2]))).toEqual([]);
});

test('a delay belongs to the service in which the inputs waited', () => {
  expect(locateDelay(measure('billing', [0, 1, 2], [0, 1, 2], true))).toEqual([
    'inputs waited up to 6.0 s between orders and priced (pricing)',
  ]);
  expect(measure('billing', [0, 1, 2], [0, 1, 2]).chain!.delayedBy).toBe(1);
});

test('nobody is blamed if the inner topic could not be read', () => {
  const { lost, chain, causes } = measure('pricing', [], [0, 2]);
  expect({ lost, chain, causes }).toEqual({ lost: 1, chain: undefined, causes: [] });
});

test('results without a key may overtake each other', () => {
  expect(measure('billing', [0, 1, 2], [0, 2, 1])).toMatchObject({ reordered: null, violations: 0 });
});
