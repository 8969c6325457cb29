import { describe, expect, it } from 'vitest';
import { checkers } from '../../../../src/model/history/checkers/index.ts';
import type { Entry, Operation } from '../../../../src/model/history/entry.ts';
import { consume, failure, fold, phase, read, write } from '../literals.ts';
import { committed, withLedger } from './literals.ts';

const values = ['a', 'b', 'c', 'd', 'e'];
const readBack = values.map((value, offset) => read(101 + offset, value, offset));
const deliveries = (...offsets: number[]) =>
  offsets.map((offset, i) => consume(10 + i, values[offset] ?? 'beyond', offset));

const checkSkips = (before: Entry[], reads: Operation[] = readBack) =>
  fold([...before, phase(100, 'final-read'), ...reads, phase(200, 'end')], withLedger(checkers.skipped));

describe('no-skips', () => {
  it('passes if all records are delivered in order', () => {
    expect(checkSkips(deliveries(0, 1, 2, 3, 4))).toMatchObject({ outcome: 'passed', count: 0 });
  });

  it('counts each skipped record, and names the deliveries around it', () => {
    const verdict = checkSkips([write(0, 'b', 1), ...deliveries(0, 3, 4)]);
    expect(verdict).toMatchObject({
      outcome: 'failed',
      count: 2,
      witnesses: [{ value: 'b' }, { value: 'c' }],
    });
    const [known, unknown] = verdict.witnesses;
    expect(known!.finding).toBe('records were skipped: the consumer received offset 0 and then 3');
    expect(known!.operations.map(({ kind }) => kind)).toEqual(['produce', 'read']);
    expect(unknown).toMatchObject({ offsets: [2], operations: [{ kind: 'read' }] });
  });

  it('counts skipped records that were not acknowledged', () => {
    const unknown = failure(0, 9, 'REQUEST_TIMED_OUT', { outcome: 'unknown', value: 'b' });
    expect(checkSkips([unknown, ...deliveries(0, 2, 3, 4)])).toMatchObject({
      count: 1,
      witnesses: [{ value: 'b' }],
    });
  });

  it('ignores records before the first delivery and after the last one', () => {
    expect(checkSkips(deliveries(1, 2, 3))).toMatchObject({ outcome: 'passed' });
  });

  it('allows redeliveries, but no gap after them', () => {
    expect(checkSkips(deliveries(0, 1, 2, 3, 0, 1, 2, 3, 4))).toMatchObject({ outcome: 'passed' });
    expect(checkSkips(deliveries(0, 1, 2, 0, 3, 4))).toMatchObject({ outcome: 'passed' });
    expect(checkSkips(deliveries(0, 1, 2, 1, 4))).toMatchObject({ count: 1, witnesses: [{ value: 'd' }] });
  });

  it('counts a record that was delivered after a later one', () => {
    expect(checkSkips(deliveries(0, 2, 1, 2, 3, 4))).toMatchObject({ count: 1, witnesses: [{ value: 'b' }] });
  });

  it('finds several gaps, and counts each offset once', () => {
    const reads = [readBack[0]!, readBack[1]!, readBack[1]!, ...readBack.slice(2)];
    expect(checkSkips(deliveries(0, 2, 4), reads)).toMatchObject({ count: 2 });
  });

  it('ignores offsets without a record, such as transaction markers and aborted records', () => {
    const withoutC = readBack.filter(({ offset }) => offset !== 2);
    expect(checkSkips(deliveries(0, 1, 3, 4), withoutC)).toMatchObject({ outcome: 'passed' });
  });

  it('checks each partition separately', () => {
    const other = [consume(20, 'x', 7, { partition: 1 }), consume(21, 'y', 8, { partition: 1 })];
    expect(checkSkips([...deliveries(0), ...other, ...deliveries(1, 2, 3, 4)])).toMatchObject({
      outcome: 'passed',
    });
  });

  it('is unknown without a delivery, or without a record in the final read', () => {
    expect(checkSkips([])).toMatchObject({ outcome: 'inconclusive', count: null });
    expect(checkSkips(deliveries(0, 3), [])).toMatchObject({ outcome: 'inconclusive', count: null });
  });
});

const checkCommits = (entries: Entry[]) =>
  fold([...entries, phase(100, 'final-read'), phase(200, 'end')], withLedger(checkers.offsetRewinds));

describe('committed-offsets', () => {
  it('passes if offsets only increase', () => {
    expect(checkCommits([committed(1, 0), committed(2, 5), committed(3, 5), committed(4, 9)])).toMatchObject({
      outcome: 'passed',
      count: 0,
    });
  });

  it('counts each decrease from the previous offset', () => {
    const verdict = checkCommits([9, 5, 7, 6, 10].map((offset, i) => committed(i + 1, offset)));
    expect(verdict).toMatchObject({ outcome: 'failed', count: 2 });
    expect(verdict.witnesses).toEqual([
      {
        finding: 'the committed offset of group readers moved backwards from 9 to 5, seen at 2.0 ms',
        value: null,
        partition: 0,
        offsets: [9, 5],
        leaderEpochs: [],
        operations: [],
      },
      expect.objectContaining({ offsets: [7, 6] }),
    ]);
  });

  it('checks each group and each partition separately', () => {
    expect(checkCommits([committed(1, 9), committed(2, 3, 1), committed(3, 4, 0, 'other')])).toMatchObject({
      outcome: 'passed',
    });
  });

  it('is unknown without commits', () => {
    expect(checkCommits([])).toMatchObject({ outcome: 'inconclusive', count: null });
  });

  it('counts all findings, and shows the first twenty', () => {
    const verdict = checkCommits(Array.from({ length: 61 }, (_, i) => committed(i, i % 2)));
    expect(verdict.count).toBe(30);
    expect(verdict.witnesses).toHaveLength(20);
  });
});
