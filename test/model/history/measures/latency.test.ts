import { describe, expect, it } from 'vitest';
import type { Entry } from '../../../../src/model/history/entry.ts';
import { measureAvailability } from '../../../../src/model/history/measures/availability.ts';
import { measureLatency } from '../../../../src/model/history/measures/latency.ts';
import { failure, healed, injected, inTime, operation, phase, steady } from '../literals.ts';

/** Runs it with the availability that it depends on, like measureHistory. */
function measure(entries: Entry[]) {
  const produce = measureAvailability({ kind: 'produce', intervalMs: 20 });
  const into = measureLatency({ disturbedUntilNs: produce.disturbedUntilNs });
  for (const entry of entries) {
    produce.add(entry);
    into.add(entry);
  }
  return into.result();
}

describe('latency', () => {
  it('is measured from the scheduled time, for acknowledged operations only', () => {
    const history = [operation(10, 12, { scheduledMs: 0 }), failure(20, 9000, 'REQUEST_TIMED_OUT')];
    expect(measure(history).before).toEqual({ count: 1, p50: 12, p99: 12, max: 12 });
  });

  it('has quantiles that are at most 0.1 % above the true values, and never below', () => {
    const history = Array.from({ length: 1000 }, (_, i) => operation(20 * i, 20 * i + (i + 1) / 10));
    const { p50, p99, max } = measure(history).before;
    expect(p50! / 50).toBeGreaterThanOrEqual(1);
    expect(p50! / 50).toBeLessThan(1.002);
    expect(p99! / 99).toBeGreaterThanOrEqual(1);
    expect(p99! / 99).toBeLessThan(1.002);
    expect(max).toBe(100);
  });

  it('is null without operations', () => {
    expect(measure([]).during).toEqual({ count: 0, p50: null, p99: null, max: null });
  });

  it('ends the disturbance with the last action if there was no healing', () => {
    const done = (atMs: number): Entry => ({
      type: 'event',
      timeNs: atMs * 1e6,
      kind: 'action',
      what: 'roll',
      tookMs: 500,
      detail: 'broker-1',
    });
    const { before, during, after } = measure(
      inTime(steady(0, 3000), phase(990, 'fault'), done(1500), done(2000)),
    );
    expect([before.count, during.count, after.count]).toEqual([50, 51, 49]);
  });

  it('separates before, during and after by the fault and the healing', () => {
    const history = inTime(steady(0, 3000), phase(990, 'fault'), injected(1000), healed(2000));
    const { before, during, after } = measure(history);
    expect([before.count, during.count, after.count]).toEqual([50, 51, 49]);
  });

  it('extends the disturbance until the last outage of any partition ended', () => {
    const other = steady(0, 4000, 20, { partition: 1 });
    const hit = [...steady(0, 1000), ...steady(3000, 4000)];
    const { before, during, after } = measure(
      inTime(hit, other, phase(1000, 'fault'), injected(1001), healed(1500)),
    );
    expect(before.count).toBe(50 + 50);
    expect(during.count).toBe(1 + 101); // scheduled until 3002, when the outage ended
    expect(after.count).toBe(49 + 49);
  });

  it('has no operations after the disturbance without a healing, or during an ongoing outage', () => {
    expect(measure(inTime(steady(0, 3000), injected(1000))).after.count).toBe(0);
    const other = steady(0, 4000, 20, { partition: 1 });
    expect(measure(inTime(steady(0, 1000), other, injected(1000), healed(1500))).after.count).toBe(0);
  });
});
