import { expect, test } from 'vitest';
import { explainDamage, findDamage } from '../../../src/features/service/failure.ts';
import { checkService } from '../../../src/features/service/measure/index.ts';
import type { EventBody } from '../../../src/model/history/entry.ts';

const both = ['invoices', 'receipts'];

/** @param reached for each input, the outlets of its outputs */
function measure(reached: string[][], options = {}) {
  const events: EventBody[] = [
    {
      kind: 'pipeline-began',
      input: ['orders'],
      output: both.join(', '),
      together: both,
      expect: 'exactly-once',
      anyOrder: false,
      ...options,
    },
    ...reached.flatMap((outlets, number): EventBody[] => {
      const record = { key: number, offset: number };
      return [
        { kind: 'input', role: 'judged', outcome: 'ok', source: 'orders-0', sentNs: 0, number, ...record },
        ...outlets.map(
          (outlet): EventBody => ({ kind: 'output', numbers: [number], partition: 0, outlet, ...record }),
        ),
      ];
    }),
    { kind: 'pipeline-ended', state: 'caught-up', absent: [], problems: null },
  ];
  const checker = checkService();
  for (const [timeNs, body] of events.entries()) checker.add({ type: 'event', timeNs, ...body });
  return checker.result()!;
}

test('one result in each outlet is no duplicate', () => {
  expect(measure([both, both])).toMatchObject({ violations: 0, lostIn: [], duplicatedIn: [] });
});

test('a failure names the outlet that lacks results, and the one with duplicates', () => {
  const service = measure([both, ['invoices'], [...both, 'invoices']]);
  expect(service).toMatchObject({ lost: 1, duplicated: 1 });
  expect(explainDamage(findDamage(service)).evidence).toEqual([
    'the cause is unknown',
    'results are missing from receipts',
    'the duplicates are in invoices',
  ]);
});

test('allowed duplicates do not explain a failure', () => {
  const service = measure([[], [...both, 'invoices']], { expect: 'at-least-once' });
  expect(explainDamage(findDamage(service)).evidence).toEqual([
    'the cause is unknown',
    'results are missing from invoices and receipts',
  ]);
});

test('if any outlet is enough, none is blamed for a loss', () => {
  expect(measure([['invoices'], ['receipts'], []], { together: [] })).toMatchObject({ lost: 1, lostIn: [] });
});
