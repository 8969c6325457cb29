import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Entry } from '../../../../src/model/history/entry.ts';
import { countRedeliveries, measureConsumption } from '../../../../src/model/history/measures/consumer.ts';
import { findCaughtUpNs, measureLag } from '../../../../src/model/history/measures/lag.ts';
import { createValueIndex } from '../../../../src/model/history/write-ledger.ts';
import {
  consume,
  event,
  failure,
  fold,
  injected,
  inTime,
  ns,
  operation,
  phase,
  stall,
  write,
} from '../literals.ts';

const measureReads = (entries: Entry[], partitions?: number[]) =>
  fold(entries, measureConsumption({ intervalMs: 20, ...(partitions && { partitions }) }));

const windowsOf = (entries: Entry[]) => measureReads(entries).partitions[0]!.windows;

/**
 * Records written every 20 ms; acknowledged after 2 ms and delivered after `delayMs`, unless said otherwise.
 */
function stream(fromMs: number, toMs: number, deliveredAtMs = (writtenMs: number) => writtenMs + 5): Entry[] {
  const entries: Entry[] = [];
  for (let at = fromMs; at < toMs; at += 20) {
    entries.push(write(at, `r${at}`, at / 20), consume(deliveredAtMs(at), `r${at}`, at / 20));
  }
  return inTime(entries);
}

describe('read availability', () => {
  it('has no outage if every record is delivered soon', () => {
    const result = measureReads([...stream(0, 1000), phase(1100, 'final-read')]);
    expect(result).toMatchObject({ longestMs: 0, unavailableMs: 0, ok: 50, fail: 0, unknown: 0 });
  });

  it('has an outage between two deliveries if records were waiting', () => {
    const delivered = (at: number) => (at < 1000 ? at + 5 : Math.max(at, 3000) + 5);
    const windows = windowsOf([...stream(0, 4000, delivered), phase(4100, 'final-read')]);
    // It begins with the acknowledgement of the first record that waited.
    expect(windows).toEqual([
      { fromMs: 1002, toMs: 3005, atLeastMs: 3005 - 250 - (1002 + 250), atMostMs: 2003, ongoing: false },
    ]);
  });

  it('has no outage while nothing is written', () => {
    expect(measureReads(inTime(stream(0, 1000), stream(9000, 10_000))).longestMs).toBe(0);
  });

  it('ignores writes that were not acknowledged', () => {
    const unwritten = [failure(1000, 1005, 'NOT_ENOUGH_REPLICAS'), failure(1020, 5000, 'UNANSWERED')];
    expect(measureReads(inTime(stream(0, 1000), unwritten, phase(9000, 'final-read'))).longestMs).toBe(0);
  });

  it('accepts a delivery before the acknowledgement', () => {
    const early = [consume(1001, 'e', 50), write(1000, 'e', 50)];
    expect(measureReads(inTime(stream(0, 1000), early, phase(9000, 'final-read'))).longestMs).toBe(0);
  });

  it('stops waiting for a record when a later one is delivered', () => {
    const skipped = inTime(write(1000, 'skipped', 50), write(1020, 'next', 51), consume(1025, 'next', 51));
    expect(measureReads(inTime(stream(0, 1000), skipped, phase(9000, 'final-read'))).longestMs).toBe(0);
  });

  it('stops waiting for a record without an offset when a record is delivered that was sent later', () => {
    const { offset: _, ...lost } = write(1000, 'lost', 0);
    const before = [write(990, 'before', 50), consume(1400, 'before', 50)];
    const after = [write(1010, 'after', 51), consume(1500, 'after', 51)];
    const end = phase(9000, 'final-read');
    const passed = windowsOf(inTime(stream(0, 990), before, lost, after, end));
    expect(passed).toMatchObject([{ fromMs: 992, toMs: 1400, ongoing: false }]);
    expect(windowsOf(inTime(stream(0, 990), before, lost, end))).toMatchObject([{}, { ongoing: true }]);
  });

  it('marks an outage as ongoing if it lasts until the final read', () => {
    const waiting = inTime(stream(0, 1000), write(1000, 'waits', 50), phase(5000, 'final-read'));
    expect(windowsOf(waiting)).toMatchObject([
      { fromMs: 1002, toMs: null, atMostMs: 3998, atLeastMs: 4750 - 1252, ongoing: true },
    ]);
  });

  it('has an outage if nothing was ever delivered', () => {
    expect(windowsOf([write(0, 'a', 0), phase(5000, 'final-read')])).toMatchObject([{ ongoing: true }]);
  });

  it('is unknown for a partition without an acknowledged record', () => {
    expect(measureReads(stream(0, 1000), [0, 1])).toMatchObject({ longestMs: null });
    const refused = Array.from({ length: 50 }, (_, i) => failure(20 * i, 20 * i + 5, 'NOT_ENOUGH_REPLICAS'));
    expect(measureReads(refused, [0])).toMatchObject({ longestMs: null });
  });

  it('does not count a stall of the test machine as an outage', () => {
    const delivered = (at: number) => (at < 1000 ? at + 5 : Math.max(at, 3000) + 5);
    const stalled = inTime(stall(1006, 2990), stream(0, 4000, delivered));
    expect(measureReads(stalled)).toMatchObject({ longestMs: 0, longestMaskedMs: 2003 });
  });

  it('reports an outage that a stall may have hidden', () => {
    // Reads failed from 1005 to 3000 ms. The test machine stalled until 3001 ms, and then saw an
    // acknowledgement and a delivery.
    const during = [
      operation(1000, 3001, { value: 'held', offset: 50 }),
      consume(3001.5, 'held', 50),
      event(3006, { kind: 'harness-stall', fromNs: ns(1003), toNs: ns(3001) }),
    ];
    const result = measureReads(inTime(stream(0, 1000), during, phase(9000, 'final-read')));
    expect(result).toMatchObject({ longestMs: 0, longestMaskedMs: 1998.5 });
  });

  it('has bounds that contain any planted outage', () => {
    for (let fromMs = 1000; fromMs < 1040; fromMs += 3) {
      const toMs = fromMs + 777;
      const delivered = (at: number) => (at + 5 > fromMs && at < toMs ? toMs + 3 : at + 5);
      const [window, ...others] = windowsOf([...stream(0, 4000, delivered), phase(4100, 'final-read')]);
      expect(others).toEqual([]);
      expect(window!.fromMs).toBeLessThanOrEqual(fromMs + 20); // the next record is written only then
      expect(window!.toMs).toBeGreaterThanOrEqual(toMs);
      expect(window!.atLeastMs).toBeLessThanOrEqual(777);
    }
  });
});

const ms = 1e6;
const thresholdNs = 250 * ms;

const lagOf = (entries: readonly Entry[]) => {
  const fold = measureLag({ thresholdNs });
  for (const entry of inTime([...entries])) fold.add(entry);
  return fold.result();
};

/** Records that are written every 20 ms and delivered `delayMs` after their acknowledgement. */
function flow(fromMs: number, toMs: number, delayMs: (atMs: number) => number): Entry[] {
  const times = Array.from({ length: (toMs - fromMs) / 20 }, (_, n) => fromMs + 20 * n);
  return times.flatMap((atMs) => [
    write(atMs, `v${atMs}`, atMs),
    consume(atMs + 2 + delayMs(atMs), `v${atMs}`, atMs),
  ]);
}

describe('the consumer', () => {
  it('is not behind if deliveries are as late as before the fault', () => {
    const entries = [...flow(0, 1_000, () => 30), injected(1_100), ...flow(1_200, 3_000, () => 30)];
    expect(lagOf(entries).behind).toEqual([]);
  });

  it('is behind from the usual delivery time of a record until its delivery', () => {
    const late = (atMs: number) => (atMs < 2_200 ? 2_200 - atMs : 5);
    const entries = [...flow(0, 1_000, () => 5), injected(1_100), ...flow(1_200, 3_000, late)];
    expect(lagOf(entries).behind).toEqual([{ fromNs: 1_452 * ms, toNs: 2_202 * ms }]);
  });

  it('is behind until the end if a record is never delivered', () => {
    const entries = [
      ...flow(0, 1_000, () => 5),
      injected(1_100),
      write(1_200, 'never', 0),
      phase(5_000, 'final-read'),
    ];
    const found = lagOf(entries);
    expect(found.behind).toHaveLength(1);
    expect(found.behind[0]!.toNs).toBe(5_000 * ms);
    expect(findCaughtUpNs(found, 1_200 * ms)).toBeUndefined();
  });

  it('is behind with a lost record only until a later record is delivered', () => {
    const lost = [write(1_200, 'lost', 1_200), write(1_210, 'without an offset', 0)];
    const { offset: _, ...bare } = lost[1]!;
    const pause = (atMs: number) => (atMs < 2_200 ? 2_200 - atMs : 5);
    const entries = [...flow(0, 1_000, () => 5), injected(1_100), ...flow(1_220, 6_000, pause)];
    const found = lagOf([lost[0]!, bare, ...entries, phase(6_000, 'final-read')]);
    expect(found.behind).toEqual([{ fromNs: 1_452 * ms, toNs: 2_202 * ms }]);
    expect(findCaughtUpNs(found, 1_200 * ms)).toBe(2_202 * ms);
  });

  it('is not behind up to twice its usual delay', () => {
    const entries = [...flow(0, 1_000, () => 400), injected(1_500), ...flow(1_600, 3_000, () => 700)];
    expect(lagOf(entries).behind).toEqual([]);
  });
});

describe('the consumer has caught up', () => {
  const known = (behindMs: [number, number][], untilMs: number) => ({
    behind: behindMs.map(([from, to]) => ({ fromNs: from * ms, toNs: to * ms })),
    knownUntilNs: untilMs * ms,
  });

  it('at once if it was never behind', () => {
    expect(findCaughtUpNs(known([], 9_000), 2_000 * ms)).toBe(2_000 * ms);
  });

  it('at the start of three seconds without lag, not in a shorter pause', () => {
    expect(
      findCaughtUpNs(
        known(
          [
            [1_000, 4_000],
            [5_000, 6_000],
          ],
          20_000,
        ),
        2_000 * ms,
      ),
    ).toBe(6_000 * ms);
    expect(
      findCaughtUpNs(
        known(
          [
            [1_000, 4_000],
            [7_000, 9_000],
          ],
          20_000,
        ),
        2_000 * ms,
      ),
    ).toBe(4_000 * ms);
  });

  it('never if the history ends within three seconds', () => {
    expect(findCaughtUpNs(known([[1_000, 4_000]], 6_999), 2_000 * ms)).toBeUndefined();
  });

  it('never within a period in which it was behind', async () => {
    const stretch = fc.tuple(fc.nat(60_000), fc.integer({ min: 1, max: 5_000 }));
    await fc.assert(
      fc.property(fc.array(stretch), fc.nat(20_000), (stretches, fromMs) => {
        const behindMs = stretches.map(([from, length]): [number, number] => [from, from + length]);
        const at = findCaughtUpNs(known(behindMs, 100_000), fromMs * ms);
        expect(at).toBeDefined();
        for (const [from, to] of behindMs) {
          expect(to * ms <= at! || from * ms - at! >= 3_000 * ms).toBe(true);
        }
      }),
    );
  });
});

describe('redeliveries', () => {
  it('counts repeated deliveries of the same record from the same offset', () => {
    const history = [
      consume(0, 'a', 0),
      consume(1, 'b', 1),
      consume(2, 'a', 0),
      consume(3, 'a', 0),
      consume(4, 'a', 7),
    ];
    expect(fold(history, countRedeliveries(createValueIndex()))).toBe(2);
  });
});
