import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createValueIndex, createWriteLedger } from '../../../src/model/history/write-ledger.ts';
import { failure, write } from './literals.ts';

describe('values', () => {
  const value = fc.oneof(
    fc
      .tuple(fc.constantFrom('probe-0', 'probe-1', 'a/b'), fc.nat(20_000))
      .map(([process, n]) => `${process}/${n}`),
    fc.constantFrom(
      'x',
      '/',
      'probe-0/',
      'probe-0/-1',
      'probe-0/01',
      'probe-0/1.5',
      'probe-0/ 1',
      'probe-0/1e3',
    ),
    fc.string(),
  );

  it('have a row each, always the same, from which they can be restored', async () => {
    await fc.assert(
      fc.property(fc.array(value, { maxLength: 200 }), (all) => {
        const values = createValueIndex();
        const rows = new Map(all.map((each) => [each, values.rowOf(each)]));
        expect(new Set(rows.values()).size).toBe(rows.size);
        for (const [each, row] of rows) {
          expect(values.rowOf(each)).toBe(row);
          expect(values.valueAt(row)).toBe(each);
        }
      }),
    );
  });

  it('of one process are in adjacent rows', () => {
    const values = createValueIndex();
    const first = values.rowOf('probe-0/0');
    expect(values.rowOf('probe-0/4095')).toBe(first + 4_095);
  });
});

describe('the ledger', () => {
  it('restores writes', () => {
    const ledger = createWriteLedger();
    const ok = { ...write(20, 'probe-2/7', 0), process: 'probe-2', partition: 2 };
    const refused = { ...failure(30, 33, 'NOT_ENOUGH_REPLICAS'), value: 'by hand', process: 'person' };
    for (const each of [ok, refused]) ledger.add(each);
    for (const each of [ok, refused]) expect(ledger.operationAt(ledger.rowOf(each.value))).toEqual(each);
    expect(ledger.outcomeOf(ledger.rowOf('probe-2/7'))).toBe('ok');
    expect(ledger.offsetOf(ledger.rowOf('probe-2/7'))).toBe(0);
    expect(ledger.offsetOf(ledger.rowOf('by hand'))).toBeUndefined();
    expect(ledger.outcomeOf(ledger.rowOf('never written'))).toBeUndefined();
  });
});
