import { describe, expect, it } from 'vitest';
import { checkers } from '../../../../src/model/history/checkers/index.ts';
import type { Entry, Operation } from '../../../../src/model/history/entry.ts';
import { event, fold, leadership, phase, read } from '../literals.ts';
import { replicaRead, withLedger } from './literals.ts';

const values = ['a', 'b', 'c', 'd'];
const readBack = values.map((value, offset) => read(101 + offset, value, offset));

/** The records of a replica by offset; undefined for offsets without a record. */
const replica = (broker: number, held: readonly (string | undefined)[], fields = {}) =>
  held.flatMap((value, offset) =>
    value === undefined
      ? []
      : replicaRead(110 + offset, broker, value, offset, { leaderEpoch: 3, ...fields }),
  );

const check = (replicas: Operation[], before: Entry[] = [], reads = readBack) =>
  fold(
    [...before, phase(100, 'final-read'), ...reads, ...replicas, phase(200, 'end')],
    withLedger(checkers.divergent),
  );

const readOrders: [string, (...replicas: Operation[][]) => Operation[]][] = [
  ['one after the other', (...replicas) => replicas.flat()],
  ['in reverse order', (...replicas) => replicas.toReversed().flat()],
  ['at the same time', (...replicas) => replicas.flat().toSorted((a, b) => a.completedNs - b.completedNs)],
];

describe.each(readOrders)('replicas-agree, with replicas read %s', (_, readIn) => {
  it('passes if all replicas are identical', () => {
    const all = readIn(replica(1, values), replica(2, values), replica(3, values));
    expect(check(all)).toMatchObject({ outcome: 'passed', count: 0, witnesses: [] });
  });

  it('counts an offset with different values once, however many replicas differ', () => {
    const all = readIn(
      replica(1, values),
      replica(2, ['a', 'x', 'c', 'd']),
      replica(3, ['a', 'y', 'c', 'd']),
    );
    const verdict = check(all);
    expect(verdict).toMatchObject({ outcome: 'failed', count: 1, witnesses: [{ offsets: [1] }] });
    expect(verdict.witnesses[0]!.operations.map(({ kind, broker }) => ({ kind, broker }))).toEqual([
      { kind: 'replica-read', broker: expect.any(Number) },
      { kind: 'replica-read', broker: expect.any(Number) },
    ]);
  });

  it('counts an offset that is missing on one replica', () => {
    const all = readIn(replica(1, values), replica(2, ['a', undefined, 'c', 'd']), replica(3, values));
    const verdict = check(all);
    expect(verdict).toMatchObject({ outcome: 'failed', count: 1, witnesses: [{ value: 'b', offsets: [1] }] });
    expect(verdict.witnesses[0]!.finding).toContain('broker 2 has no record at offset 1');
  });

  it('counts an offset that exists on one replica only', () => {
    const withoutB = ['a', undefined, 'c', 'd'];
    const all = readIn(replica(1, withoutB), replica(2, withoutB), replica(3, values));
    expect(check(all)).toMatchObject({
      outcome: 'failed',
      count: 1,
      witnesses: [{ value: 'b', offsets: [1] }],
    });
  });

  it('allows offsets without a record on any replica, and records that the final read skipped', () => {
    const held = ['a', undefined, 'aborted', 'd'];
    const all = readIn(replica(1, held), replica(2, held));
    expect(check(all, [], [readBack[0]!, readBack[3]!])).toMatchObject({ outcome: 'passed' });
  });

  it('is unknown if a broker did not answer, but still counts differences', () => {
    const unread = event(105, { kind: 'replica-unread', broker: 2, partition: 0 });
    const all = readIn(replica(1, values), replica(2, ['a', 'b']), replica(3, values));
    expect(check(all, [unread])).toMatchObject({ outcome: 'inconclusive', count: null });
    const different = readIn(replica(1, values), replica(2, ['a', 'x']), replica(3, values));
    expect(check(different, [unread])).toMatchObject({ outcome: 'failed', count: 1 });
  });

  it('counts a replica that ends before the final read did once', () => {
    const all = readIn(replica(1, values), replica(2, ['a', 'b']), replica(3, values));
    const verdict = check(all);
    expect(verdict).toMatchObject({ outcome: 'failed', count: 1, witnesses: [{ offsets: [1, 3] }] });
    expect(verdict.witnesses[0]!.finding).toBe(
      'the replica on broker 2 ends at offset 1, but reading the partition at the end of the run returned records up to offset 3',
    );
  });

  it('allows a replica that grew after the final read', () => {
    const all = readIn(replica(1, [...values, 'e', 'f']), replica(2, values), replica(3, [...values, 'e']));
    expect(check(all)).toMatchObject({ outcome: 'passed' });
  });

  it('counts an offset whose records have different leader epochs', () => {
    const all = readIn(replica(1, values), replica(2, values, { leaderEpoch: 4 }));
    const verdict = check(all);
    expect(verdict.count).toBe(4);
    expect(verdict.witnesses[0]!.finding).toMatch(
      /a from leader epoch 3.*a from leader epoch 4|4.*a from leader epoch 3/,
    );
  });

  it('counts a record that is damaged on one replica, but not if both are damaged', () => {
    const damaged = replica(2, values).map((each, i) =>
      i === 2 ? { ...each, corrupted: true as const } : each,
    );
    expect(check(readIn(replica(1, values), damaged))).toMatchObject({
      count: 1,
      witnesses: [{ value: 'c' }],
    });
    const alike = damaged.map((each) => ({ ...each, broker: 1 }));
    expect(check(readIn(damaged, alike))).toMatchObject({ outcome: 'passed' });
    const garbled = ['a', 'b', '\u0001garbled/99', 'd'];
    expect(check(readIn(replica(1, values), replica(2, garbled)))).toMatchObject({ count: 1 });
  });
});

describe('replicas-agree', () => {
  it('shows the records of both replicas', () => {
    const verdict = check([...replica(1, values), ...replica(2, ['a', 'x', 'c', 'd'])]);
    expect(verdict.witnesses[0]).toEqual({
      finding: 'replicas differ: broker 1 has b from leader epoch 3, broker 2 has x from leader epoch 3',
      value: 'b',
      partition: 0,
      offsets: [1],
      leaderEpochs: [null, null],
      operations: [1, 2].map((broker) => ({
        kind: 'replica-read',
        process: `replica-reader-${broker}`,
        invokedNs: 111e6,
        completedNs: 111e6,
        outcome: 'ok',
        offset: 1,
        broker,
      })),
    });
  });

  it('checks each partition separately', () => {
    const other = replica(1, ['x', 'y'], { partition: 1 });
    expect(
      check([
        ...replica(1, values),
        ...replica(2, values),
        ...other,
        ...replica(2, ['x', 'y'], { partition: 1 }),
      ]),
    ).toMatchObject({ outcome: 'passed' });
  });

  it('ignores records that are read again', () => {
    const again = [...replica(1, values), ...replica(1, ['a', 'b']), ...replica(2, values)];
    expect(check(again)).toMatchObject({ outcome: 'passed' });
    const short = [...replica(1, values), ...replica(2, ['a', 'b'])];
    expect(check(short, [], [...readBack, readBack[0]!])).toMatchObject({ outcome: 'failed', count: 1 });
  });

  it('is unknown with fewer than two replicas of a partition', () => {
    const unknown = { outcome: 'inconclusive', count: null };
    expect(check([])).toMatchObject(unknown);
    expect(check(replica(1, values))).toMatchObject(unknown);
    const second = [...readBack, read(105, 'x', 0, { partition: 1 })];
    const onlyFirst = [...replica(1, values), ...replica(2, values)];
    expect(check(onlyFirst, [], second)).toMatchObject(unknown);
  });

  it('passes with a single replica of a topic that has no other', () => {
    expect(check(replica(1, values), [leadership(0, 1, 3, [1])])).toMatchObject({ outcome: 'passed' });
    const shrunk = [leadership(0, 1, 3, [1, 2]), leadership(1, 1, 3, [1])];
    expect(check(replica(1, values), shrunk)).toMatchObject({ outcome: 'inconclusive' });
  });

  it('counts the replicas of the topic, not those in sync', () => {
    const outOfSync = [leadership(0, 1, 3, [1], 0, [1, 2, 3])];
    expect(check(replica(1, values), outOfSync)).toMatchObject({ outcome: 'inconclusive', count: null });
    const moved = [leadership(0, 1, 3, [1, 2], 0, [1, 2]), leadership(50, 2, 4, [2], 0, [2])];
    expect(check(replica(2, values), moved)).toMatchObject({ outcome: 'passed' });
  });

  it('is unknown if the only replica could not be read', () => {
    const only = leadership(0, 1, 3, [1], 0, [1]);
    const unread = event(105, { kind: 'replica-unread', broker: 1, partition: 0 });
    expect(check([], [only])).toMatchObject({ outcome: 'inconclusive' });
    expect(check(replica(1, ['a']), [only, unread])).toMatchObject({ outcome: 'inconclusive' });
  });

  it('is unknown if an in-sync replica was not read, and counts a replica that is empty', () => {
    const inSync = [leadership(0, 1, 3, [1, 2, 3])];
    const two = [...replica(1, values), ...replica(2, values)];
    expect(check(two, inSync)).toMatchObject({ outcome: 'inconclusive', count: null });
    const elsewhere = replica(3, ['x'], { partition: 1 });
    expect(check([...two, ...elsewhere], inSync)).toMatchObject({
      outcome: 'failed',
      count: 1,
      witnesses: [
        {
          finding:
            'the replica on broker 3 is empty, but reading the partition at the end of the run returned records up to offset 3',
          offsets: [3],
        },
      ],
    });
    const left = [...inSync, leadership(50, 1, 3, [1, 2])];
    expect(check(two, left)).toMatchObject({ outcome: 'passed' });
  });
});
