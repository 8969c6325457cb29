import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Step } from '../../../../src/jobs/upgrade/checks/steps.ts';
import { measureUnavailability } from '../../../../src/judge/verdicts/checks/unavailability.ts';
import { evaluateRehearsal } from './evaluate-rehearsal.ts';
import { availability, literalTimeline, literalUpgrade, request, window } from './literal-upgrade.ts';

type Given = [run: Parameters<typeof literalUpgrade>[0], timeline?: Parameters<typeof literalTimeline>[0]];

function createReport(...[run, timeline]: Given) {
  return evaluateRehearsal(request, literalUpgrade(run), timeline && literalTimeline(timeline)).report!;
}
/** Returns the steps of broker-1, from 40 s to 50 s, and of broker-2, until 60 s. */
function brokerSteps(...given: Given): [Step, Step] {
  const { steps } = createReport(...given);
  return [steps[3]!, steps[4]!];
}

describe('the steps', () => {
  it('are in order, with start and end', () => {
    const { steps } = createReport({});
    expect(steps.map(({ node, what, fromMs, toMs }) => [node ?? what, fromMs, toMs])).toEqual([
      ['controller-1', 10_000, 20_000],
      ['controller-2', 20_000, 30_000],
      ['controller-3', 30_000, 40_000],
      ['broker-1', 40_000, 50_000],
      ['broker-2', 50_000, 60_000],
      ['broker-3', 60_000, 70_000],
      ['finalize', 70_000, 71_000],
    ]);
  });
});

describe('an outage', () => {
  it('belongs to the step in which it began, even if it lasted longer', () => {
    const produce = availability([window(49_500, 1_500, 1_400), window(52_000, 300, 280)], []);
    const [one, two] = brokerSteps({ produce });
    expect(one.damage.writes).toEqual({
      longest: window(49_500, 1_500, 1_400),
      totalMs: { atLeast: 1_400, atMost: 1_500 },
      spans: [{ fromMs: 49_500, toMs: 51_000 }],
    });
    expect(two.damage.writes).toEqual({
      longest: window(52_000, 300, 280),
      totalMs: { atLeast: 280, atMost: 300 },
      spans: [{ fromMs: 52_000, toMs: 52_300 }],
    });
  });

  it('began an interval after the last success, which may be in the previous step', () => {
    // There is a write every 20 ms. The last success of the previous step was at 49.99 s.
    const produce = availability([window(49_990, 400)], [window(49_970, 400)]);
    const [one, two] = brokerSteps({ produce });
    expect(one.damage.writes.longest).toEqual(window(49_970, 400));
    expect(two.damage.writes.longest).toEqual(window(49_990, 400));
  });

  it('of reads is separate, and unknown without a consumer', () => {
    const consume = availability([window(45_000, 700)], []);
    expect(brokerSteps({ consume })[0].damage.reads?.longest).toEqual(window(45_000, 700));
    expect(brokerSteps({ consume })[0].damage.writes.longest).toBeNull();
    expect(brokerSteps({ consume: null })[0].damage.reads).toBeNull();
  });

  it('after the last step belongs to no step', () => {
    const produce = availability([window(6_000, 300), window(80_000, 2_000)], []);
    const { outside } = createReport({ produce });
    expect(outside.writes.spans).toEqual([{ fromMs: 80_000, toMs: 82_000 }]);
  });
});

describe('outages of several partitions', () => {
  it('count once where they overlap', () => {
    const partitions = [
      [window(1_000, 1_000, 800)],
      [window(1_500, 1_000, 700), window(2_600, 400, 300)],
      [window(2_400, 300, 100), window(9_000, 500, 400)],
    ];
    // From 1.0 s to 3.0 s, at least the 700 + 300 ms of the second partition; and from 9.0 s to 9.5 s.
    expect(measureUnavailability(availability(...partitions), () => true)).toMatchObject({
      totalMs: { atLeast: 1_400, atMost: 2_500 },
      spans: [
        { fromMs: 1_000, toMs: 3_000 },
        { fromMs: 9_000, toMs: 9_500 },
      ],
    });
  });

  const anyWindow = fc
    .record({ fromMs: fc.nat(5_000), atMostMs: fc.integer({ min: 250, max: 2_000 }), share: fc.nat(100) })
    .map(({ fromMs, atMostMs, share }) => window(fromMs, atMostMs, Math.floor((atMostMs * share) / 100)));

  it('have a total between the longest outage and the sum of all', async () => {
    await fc.assert(
      fc.property(fc.array(anyWindow, { minLength: 1, maxLength: 8 }), (windows) => {
        // Outages of one partition never overlap, so each gets its own partition.
        const all = availability(...windows.map((each) => [each]));
        const { longest, totalMs } = measureUnavailability(all, () => true);
        expect(totalMs.atLeast).toBeLessThanOrEqual(totalMs.atMost);
        expect(totalMs.atMost).toBeGreaterThanOrEqual(longest!.atMostMs);
        expect(totalMs.atLeast).toBeGreaterThanOrEqual(Math.max(...windows.map((each) => each.atLeastMs)));
      }),
    );
  });
});

describe('the timeline of a step', () => {
  it('can be missing', () => {
    expect(brokerSteps({})[0].damage).toMatchObject({
      leaderChanges: null,
      errors: null,
      slowestMs: null,
      p99Ms: null,
      maxLag: null,
    });
    expect(brokerSteps({})[0].inSync).toBeNull();
  });

  it('shows leader changes, which need a higher epoch', () => {
    const isr = [1, 2, 3];
    const leadership = [
      ...literalTimeline().leadership,
      { atMs: 41_000, partition: 0, leader: null, leaderEpoch: 1, isr },
      { atMs: 41_100, partition: 0, leader: 2, leaderEpoch: 1, isr },
      { atMs: 41_200, partition: 0, leader: 1, leaderEpoch: 0, isr },
      { atMs: 51_000, partition: 1, leader: 3, leaderEpoch: 1, isr },
      { atMs: 52_000, partition: 0, leader: 3, leaderEpoch: 2, isr },
    ];
    const changes = brokerSteps({}, { leadership }).map(({ damage }) => damage.leaderChanges);
    expect(changes).toEqual([1, 2]);
    const [cut] = brokerSteps({}, { leadership, leftOut: { leadership: 5 } });
    expect([cut.damage.leaderChanges, cut.inSync]).toEqual([null, null]);
  });

  it('shows replicas in sync up to half a second later', () => {
    const leadership = [
      ...literalTimeline().leadership,
      { atMs: 42_000, partition: 0, leader: 2, leaderEpoch: 1, isr: [2, 3] },
      { atMs: 50_500, partition: 0, leader: 2, leaderEpoch: 1, isr: [2, 3, 1] },
    ];
    expect(brokerSteps({}, { leadership }).map(({ inSync }) => inSync)).toEqual([true, true]);
  });

  it('has lower and upper bounds if a bin overlaps the next step', () => {
    const errors = {
      binMs: 3_000,
      byName: { NOT_LEADER_OR_FOLLOWER: [[14, 5] as [number, number], [16, 2] as [number, number]] },
    };
    // Bin 16 lasts from 48 s to 51 s.
    expect(brokerSteps({}, { errors }).map(({ damage }) => damage.errors)).toEqual([
      { atLeast: 5, atMost: 7 },
      { atLeast: 0, atMost: 2 },
    ]);
    const lag = { binMs: 3_000, most: Array.from({ length: 20 }, (_, bin) => (bin === 16 ? 90 : bin)) };
    expect(brokerSteps({}, { lag }).map(({ damage }) => damage.maxLag)).toEqual([
      { atLeast: 15, atMost: 90 },
      { atLeast: 19, atMost: 90 },
    ]);
  });

  it('has a 99th percentile only with all writes, but always the slowest write', () => {
    const of = <T>(make: (i: number) => T) => Array.from({ length: 200 }, (_, i) => make(i));
    const latency = {
      binMs: 50,
      attempts: 200,
      partition: of(() => 0),
      outcome: of(() => 'ok' as const),
      // From 40.00 s to 49.95 s.
      atMs: of((i) => 40_000 + i * 50),
      tookMs: of((i) => i + 1),
    };
    const [whole] = brokerSteps({}, { latency });
    expect([whole.damage.p99Ms, whole.damage.slowestMs]).toEqual([198, { atLeast: 200, atMost: 200 }]);
    const [thinned] = brokerSteps({}, { latency: { ...latency, attempts: 201 } });
    expect([thinned.damage.p99Ms, thinned.damage.slowestMs]).toEqual([null, { atLeast: 200, atMost: 200 }]);
  });
});
