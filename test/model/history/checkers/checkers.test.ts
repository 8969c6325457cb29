import { describe, expect, it } from 'vitest';
import { type CheckerFactory, worstOutcome } from '../../../../src/model/history/checkers/checker.ts';
import { checkers } from '../../../../src/model/history/checkers/index.ts';
import type { Entry } from '../../../../src/model/history/entry.ts';
import { consume, event, failure, fold, leadership, phase, read, write } from '../literals.ts';
import { administer, committed, replicaRead, withLedger } from './literals.ts';

const check = (create: CheckerFactory, entries: Entry[]) => fold(entries, withLedger(create));

/** Three records, written, delivered and read, also from each replica. */
const written = [write(0, 'a', 0), write(20, 'b', 1), write(40, 'c', 2)];
const delivered = [consume(5, 'a', 0), consume(25, 'b', 1), consume(45, 'c', 2)];
const readBack = [read(101, 'a', 0), read(102, 'b', 1), read(103, 'c', 2)];
const replicated = [1, 2].flatMap((broker) => [
  replicaRead(110, broker, 'a', 0),
  replicaRead(111, broker, 'b', 1),
  replicaRead(112, broker, 'c', 2),
]);
const others = [
  committed(50, 2),
  administer(52),
  administer(54, { outcome: 'fail', error: { name: 'UNSENT' } }),
];
const begin = phase(100, 'final-read');
const end = phase(200, 'end');
const clean = [...written, ...delivered, ...others, begin, ...readBack, ...replicated, end];
const without = (history: Entry[], ...left: Entry[]) => history.filter((entry) => !left.includes(entry));

describe.each(Object.entries(checkers))('any checker: %s', (_, create) => {
  it('passes a clean history', () => {
    expect(check(create, clean)).toMatchObject({ outcome: 'passed', count: 0, witnesses: [] });
  });

  it('is unknown for an empty history', () => {
    expect(check(create, [])).toMatchObject({ outcome: 'inconclusive', count: null });
    expect(check(create, [begin, end])).toMatchObject({ outcome: 'inconclusive', count: null });
  });

  it('returns the same result twice', () => {
    const damaged = { ...replicated[4]!, value: 'x', corrupted: true as const };
    const checker = withLedger(create);
    for (const each of [...without(clean, replicated[4]!, replicated[5]!, delivered[1]!), damaged, end]) {
      checker.add(each);
    }
    expect(checker.result()).toEqual(checker.result());
  });

  it('is unknown if the final read is incomplete', () => {
    expect(check(create, without(clean, end))).toMatchObject({ outcome: 'inconclusive', count: null });
    expect(check(create, without(clean, begin))).toMatchObject({ outcome: 'inconclusive', count: null });
    const trouble = event(150, { kind: 'trouble', what: 'a transaction hangs' });
    const hidden = [...without(clean, readBack[2]!, end), trouble, end];
    expect(check(create, hidden)).toMatchObject({ outcome: 'inconclusive', count: null });
  });

  it('ignores trouble before the final read', () => {
    const trouble = event(90, { kind: 'trouble', what: 'a fault was not seen' });
    expect(check(create, [trouble, ...clean])).toMatchObject({ outcome: 'passed' });
  });
});

describe('no-lost-writes', () => {
  it('fails for an acknowledged record that is not in the log, and shows its leader epoch', () => {
    const history = [leadership(0, 1, 7, [1, 2, 3]), ...without(clean, readBack[1]!)];
    expect(check(checkers.lost, history)).toEqual({
      name: 'no-lost-writes',
      outcome: 'failed',
      count: 1,
      witnesses: [
        {
          finding: 'acknowledged, but not in the log',
          value: 'b',
          partition: 0,
          offsets: [1],
          leaderEpochs: [7],
          operations: [
            {
              kind: 'produce',
              process: 'probe',
              invokedNs: 20e6,
              completedNs: 22e6,
              outcome: 'ok',
              offset: 1,
            },
          ],
          forensics: {
            offset: 1,
            acknowledgedInEpoch: 7,
            nextEpoch: null,
            nextLeader: null,
            nowThere: null,
            logEndsAt: 3,
            heldBy: [1, 2],
          },
        },
      ],
    });
  });

  it('ignores writes that were not acknowledged', () => {
    const unknown = failure(60, 70, 'REQUEST_TIMED_OUT', { outcome: 'unknown' });
    expect(check(checkers.lost, [unknown, ...clean])).toMatchObject({ outcome: 'passed' });
  });

  it('is unknown if a missing record was acknowledged after the final read began', () => {
    const late = write(100, 'late', 3);
    expect(check(checkers.lost, [...written, begin, late, ...readBack, end])).toMatchObject({
      outcome: 'inconclusive',
    });
    const wasRead = [...written, begin, late, ...readBack, read(104, 'late', 3), end];
    expect(check(checkers.lost, wasRead)).toMatchObject({ outcome: 'passed' });
  });

  it('counts all findings, and shows the first twenty', () => {
    const many = Array.from({ length: 50 }, (_, i) => write(i, `m${i}`, i));
    const verdict = check(checkers.lost, [...many, begin, end]);
    expect(verdict.count).toBe(50);
    expect(verdict.witnesses).toHaveLength(20);
  });
});

describe('no-undelivered', () => {
  it('fails for a record that was acknowledged and read but never delivered', () => {
    const verdict = check(checkers.undelivered, without(clean, delivered[1]!));
    expect(verdict).toMatchObject({ outcome: 'failed', count: 1, witnesses: [{ value: 'b', offsets: [1] }] });
  });

  it('ignores lost records', () => {
    expect(check(checkers.undelivered, without(clean, delivered[1]!, readBack[1]!))).toMatchObject({
      outcome: 'passed',
    });
  });

  it('accepts a delivery before the acknowledgement', () => {
    const early = [consume(61, 'd', 3), write(60, 'd', 3)];
    const history = [...written, ...delivered, ...early, begin, ...readBack, read(104, 'd', 3), end];
    expect(check(checkers.undelivered, history)).toMatchObject({ outcome: 'passed' });
  });

  it('counts all records if nothing was delivered', () => {
    expect(check(checkers.undelivered, without(clean, ...delivered))).toMatchObject({
      outcome: 'failed',
      count: 3,
    });
  });
});

describe('records of single replicas', () => {
  it('do not affect the checkers of the consumer and of the final read', () => {
    const failed = failure(60, 65, 'ABORTED', { value: 'aborted' });
    const history = [...written, failed, ...delivered, begin, ...readBack];
    const odd = [replicaRead(110, 1, 'c', 0), replicaRead(111, 1, 'aborted', 3), replicaRead(112, 1, 'b', 4)];
    for (const finding of ['lost', 'undelivered', 'duplicates', 'reordered', 'phantom'] as const) {
      expect(check(checkers[finding], [...history, ...odd, end])).toMatchObject({ outcome: 'passed' });
    }
    expect(check(checkers.undelivered, [...without(clean, delivered[1]!, readBack[1]!)])).toMatchObject({
      outcome: 'passed',
    });
    expect(check(checkers.lost, without(clean, readBack[1]!))).toMatchObject({ outcome: 'failed', count: 1 });
  });
});

describe('no-duplicates', () => {
  it('fails for one value at two offsets', () => {
    const verdict = check(checkers.duplicates, [...written, begin, ...readBack, read(104, 'b', 3), end]);
    expect(verdict).toMatchObject({
      outcome: 'failed',
      count: 1,
      witnesses: [{ value: 'b', offsets: [1, 3] }],
    });
  });

  it('does not take two unreadable batches for copies', () => {
    const unreadable = [103, 104].map((ms, i) => ({ ...read(ms, '', 5 + i), corrupted: true as const }));
    expect(check(checkers.duplicates, [...written, begin, ...readBack, ...unreadable, end]).count).toBe(0);
  });

  it('counts each further copy once', () => {
    const copies = [
      read(104, 'b', 3),
      read(105, 'b', 4),
      read(106, 'b', 4),
      read(107, 'b', 0, { partition: 1 }),
    ];
    expect(check(checkers.duplicates, [...written, begin, ...readBack, ...copies, end]).count).toBe(3);
  });

  it('ignores an offset that is read twice', () => {
    const again = [...written, begin, ...readBack, ...readBack, end];
    expect(check(checkers.duplicates, again)).toMatchObject({ outcome: 'passed' });
  });

  it('fails even if the final read is incomplete', () => {
    const cut = [...written, begin, readBack[0]!, read(104, 'a', 3)];
    expect(check(checkers.duplicates, cut)).toMatchObject({ outcome: 'failed', count: 1 });
  });
});

describe('no-reordering', () => {
  it('fails for a write behind one that was sent after its acknowledgement', () => {
    const swapped = [write(0, 'a', 1), write(20, 'b', 0), begin, read(101, 'b', 0), read(102, 'a', 1), end];
    expect(check(checkers.reordered, swapped)).toMatchObject({
      outcome: 'failed',
      count: 1,
      witnesses: [{ value: 'a', operations: [{ offset: 1 }, { offset: 0 }] }],
    });
  });

  it('allows any order of writes that overlap in time', () => {
    const overlapping = [
      write(0, 'a', 1),
      write(1, 'b', 0),
      begin,
      read(101, 'b', 0),
      read(102, 'a', 1),
      end,
    ];
    expect(check(checkers.reordered, overlapping)).toMatchObject({ outcome: 'passed' });
  });

  it('checks each partition separately', () => {
    const other = { partition: 1 };
    const history = [
      write(0, 'a', 9),
      write(20, 'b', 0, other),
      begin,
      read(101, 'b', 0, other),
      read(102, 'a', 9),
      end,
    ];
    expect(check(checkers.reordered, history)).toMatchObject({ outcome: 'passed' });
  });

  it('compares with writes that are in the log without an acknowledgement', () => {
    const timedOut = failure(20, 50, 'REQUEST_TIMED_OUT', { outcome: 'unknown', value: 'b' });
    const history = [write(0, 'a', 1), timedOut, begin, read(101, 'b', 0), read(102, 'a', 1), end];
    expect(check(checkers.reordered, history)).toMatchObject({ outcome: 'failed', count: 1 });
  });

  it('ignores duplicates', () => {
    const history = [...written, begin, ...readBack, read(104, 'a', 3), end];
    expect(check(checkers.reordered, history)).toMatchObject({ outcome: 'passed' });
  });

  it('ignores duplicates in another partition', () => {
    const elsewhere = { partition: 1 };
    const writes = [write(0, 'a', 1), write(20, 'b', 0, elsewhere)];
    const reads = [read(101, 'a', 1), read(102, 'b', 0, elsewhere), read(103, 'a', 1, elsewhere)];
    expect(check(checkers.reordered, [...writes, begin, ...reads, end])).toMatchObject({ outcome: 'passed' });
  });

  it('ignores a lost record whose offset was reused', () => {
    const lost = write(0, 'lost', 2);
    const later = [write(20, 'x', 0), write(40, 'y', 1), write(60, 'z', 2)];
    const reads = [read(101, 'x', 0), read(102, 'y', 1), read(103, 'z', 2)];
    expect(check(checkers.reordered, [lost, ...later, begin, ...reads, end])).toMatchObject({
      outcome: 'passed',
    });
  });
});

describe('no-phantoms', () => {
  it('fails for a record whose write failed', () => {
    const failed = failure(60, 65, 'NOT_ENOUGH_REPLICAS', { value: 'ghost' });
    const verdict = check(checkers.phantom, [
      ...written,
      failed,
      begin,
      ...readBack,
      read(104, 'ghost', 3),
      end,
    ]);
    expect(verdict).toMatchObject({
      outcome: 'failed',
      count: 1,
      witnesses: [{ value: 'ghost', offsets: [3] }],
    });
    expect(verdict.witnesses[0]!.finding).toContain('NOT_ENOUGH_REPLICAS');
  });

  it('counts a write once, however many copies there are', () => {
    const failed = failure(60, 65, 'NOT_ENOUGH_REPLICAS', { value: 'ghost' });
    const copies = [read(104, 'ghost', 3), read(105, 'ghost', 4)];
    expect(check(checkers.phantom, [...written, failed, begin, ...readBack, ...copies, end]).count).toBe(1);
  });

  it('fails for a record of an aborted transaction', () => {
    const aborted = failure(60, 65, 'ABORTED', { value: 'ghost', process: 'transactions-0' });
    const history = [...written, aborted, begin, ...readBack, read(104, 'ghost', 3), end];
    expect(check(checkers.phantom, history)).toMatchObject({ outcome: 'failed', count: 1 });
    expect(check(checkers.phantom, [...written, aborted, begin, ...readBack, end])).toMatchObject({
      outcome: 'passed',
    });
  });

  it('allows a record whose write may have succeeded', () => {
    const unknown = failure(60, 65, 'NOT_ENOUGH_REPLICAS_AFTER_APPEND', { value: 'd', outcome: 'unknown' });
    const history = [...written, unknown, begin, ...readBack, read(104, 'd', 3), end];
    expect(check(checkers.phantom, history)).toMatchObject({ outcome: 'passed' });
  });
});

describe('no-corruption', () => {
  it('is unknown if the final read found no record', () => {
    expect(check(checkers.corrupted, [...written, ...delivered, begin, end])).toMatchObject({
      outcome: 'inconclusive',
    });
  });

  it('fails for records with a wrong checksum, and counts each offset once', () => {
    const bad = [
      consume(45, 'x', 2, { corrupted: true }),
      read(103, 'x', 2, { corrupted: true }),
      read(104, 'y', 3, { corrupted: true }),
    ];
    const history = [...written, bad[0]!, begin, readBack[0]!, readBack[1]!, bad[1]!, bad[2]!, end];
    expect(check(checkers.corrupted, history)).toMatchObject({ outcome: 'failed', count: 2 });
  });

  it('fails for a record that is damaged on one replica only', () => {
    const bad = replicaRead(110, 3, 'b', 1, { corrupted: true });
    expect(check(checkers.corrupted, [...clean.slice(0, -1), bad, end])).toMatchObject({
      outcome: 'failed',
      count: 1,
      witnesses: [{ value: 'b', offsets: [1], operations: [{ kind: 'replica-read', broker: 3 }] }],
    });
  });
});

describe('the worst outcome', () => {
  it('is fail before unknown before pass, and unknown without outcomes', () => {
    expect(worstOutcome(['passed', 'inconclusive', 'failed'])).toBe('failed');
    expect(worstOutcome(['passed', 'inconclusive'])).toBe('inconclusive');
    expect(worstOutcome(['passed', 'passed'])).toBe('passed');
    expect(worstOutcome([])).toBe('inconclusive');
  });
});
