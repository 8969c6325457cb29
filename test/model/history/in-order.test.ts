import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Operation } from '../../../src/model/history/entry.ts';
import { sortByTime } from '../../../src/model/history/in-order.ts';
import { operation, phase, stall } from './literals.ts';

describe('sorting by time', () => {
  it('puts a stall before the entries that it delayed', async () => {
    const delayed = operation(90, 500);
    const known = stall(100, 500);
    expect(await sortByTime([delayed, known])).toEqual([known, delayed]);
  });

  it('keeps the order of entries with the same time', async () => {
    const same = [operation(0, 5), phase(5, 'fault'), operation(1, 5)];
    expect(await sortByTime(same)).toEqual(same);
  });

  it('loses no entry, and sorts entries that are up to two seconds late', async () => {
    const arrivals = fc.array(fc.record({ atMs: fc.nat(60_000), lateMs: fc.nat(1999) }), { maxLength: 200 });
    await fc.assert(
      fc.property(arrivals, async (planted) => {
        const written = planted
          .toSorted((a, b) => a.atMs + a.lateMs - b.atMs - b.lateMs)
          .map(({ atMs }) => operation(atMs, atMs));
        const times = (await sortByTime(written)).map((entry) => (entry as Operation).completedNs);
        expect(times).toEqual(planted.map(({ atMs }) => atMs * 1e6).toSorted((a, b) => a - b));
      }),
    );
  });

  it('lets a long final read overtake a stall, but not its phase, and keeps its order', async () => {
    const reads = Array.from({ length: 30_000 }, (_, offset) =>
      operation(offset / 6, offset / 6, { kind: 'read', offset }),
    );
    const [began, known] = [phase(0, 'final-read'), stall(3_000, 3_100)];
    const sorted = await sortByTime([began, ...reads.slice(0, 18_600), known, ...reads.slice(18_600)]);
    expect(sorted[0]).toBe(began);
    expect(sorted.filter(({ kind }) => kind === 'read').every((each, i) => each === reads[i])).toBe(true);
    expect(sorted).toHaveLength(reads.length + 2);
    expect(sorted.indexOf(known)).toBeGreaterThan(sorted.indexOf(reads[18_600]!));
  });
});
