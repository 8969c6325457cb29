import { describe, expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import type { MeasuredRun } from '../../../src/judge/formats/run-json.ts';
import type { Measure } from '../../../src/judge/numbers/measures.ts';
import {
  checkExpectation,
  type Expectation,
  judgeExpectations,
} from '../../../src/judge/verdicts/expectations.ts';
import { literalRun } from '../literal-results.ts';

const run = (changes: Partial<MeasuredRun> = {}, ongoing = false): MeasuredRun => {
  const window = { fromMs: 0, toMs: ongoing ? null : 9000, atLeastMs: 8900, atMostMs: 9000, ongoing };
  const base = literalRun({}, 9000);
  return {
    ...base,
    healed: { atMs: 50_000, evidence: {} },
    produce: {
      ...base.produce,
      ok: 100,
      fail: 3,
      unknown: 1,
      partitions: [{ partition: 0, windows: [window], longestMs: 9000, unavailableMs: 9000 }],
    },
    consume: null,
    errors: { NOT_ENOUGH_REPLICAS: 3 },
    recovery: { ...base.recovery, electedMs: null, firstAckMs: 9100 },
    controllers: { changes: 2, electedMs: null, servesMs: null, loadingMs: null, epochs: [] },
    replication: {
      isrShrinks: 6,
      leaderChanges: null,
      decisiveElections: 2,
      electedFirstInList: 2,
      electedSmallestId: 0,
    },
    processes: { crashes: 1, leftEnsemble: 0, down: 0, exits: [] },
    ensemble: {
      first: { forMs: 10_000, writesPerSecond: 0.1, processors: 0.01 },
      last: { forMs: 20_000, writesPerSecond: null, processors: 0.4 },
    },
    heap: { node: 'controller-1', liveBytes: 40_000_000, grownBytes: null },
    actions: [
      { atMs: 9_000, what: 'create-topics', tookMs: 1_200, detail: '' },
      { atMs: 9_900, what: 'create-topics', tookMs: 800, detail: '' },
    ],
    safety: { ...base.safety, acknowledged: 100, undelivered: null, skipped: 0, offsetRewinds: 0 },
    ...changes,
  };
};

const withLost = (lost: number | null) => run({ safety: { ...run().safety, lost } });

const outcome = (measure: Measure, bound: Omit<Expectation, 'name' | 'measure'>, numbers = run()) =>
  judgeExpectations([{ name: 'it', measure, ...bound }], numbers)[0]!.outcome;

describe('an expectation', () => {
  test('about a time is inconclusive on a machine without free processor time, if no write shows how slow it was', () => {
    const busy = run({ harness: { ...run().harness, processors: { busy: 0.99, stolen: 0 } } });
    expect(outcome('produce.longestMs', { atMost: 8_000 }, busy)).toBe('inconclusive');
    expect(outcome('produce.longestMs', { atMost: 1_000 }, busy)).toBe('inconclusive');
    const neverInSync = { ...busy, recovery: { ...busy.recovery, fullIsrMs: null } };
    expect(outcome('recovery.fullIsrMs', { atMost: 4_000 }, neverInSync)).toBe('failed');
    const { workload } = run();
    const slowed = run({ workload: { ...workload, plannedIntervalMs: workload.intervalMs / 4 } });
    expect(outcome('produce.longestMs', { atMost: 8_980 }, slowed)).toBe('inconclusive');
    expect(outcome('produce.longestMs', { atMost: 4_000 }, slowed)).toBe('failed');
    expect(outcome('controllers.changes', { atMost: 1 }, busy)).toBe('failed');
    expect(outcome('produce.longestMs', { atMost: 8_000 })).toBe('failed');
  });

  test.each([
    ['long after the outage', 60_000, 'failed'],
    ['in its last 900 ms', 8_100, 'failed'],
    ['in its last 1.1 s', 7_900, 'inconclusive'],
  ])(
    'about an outage of 9 s, with a limit of 8 s and a busy minute %s, is judged by its own time',
    (_, fromMs, expected) => {
      const busyPeriods = [{ fromMs, toMs: fromMs + 60_000 }];
      const processors = { busy: 0.6, stolen: 0, busiestMinute: 0.99, busyPeriods };
      const loaded = run({ harness: { ...run().harness, processors } });
      expect(outcome('produce.longestMs', { atMost: 8_000 }, loaded)).toBe(expected);
    },
  );

  test('fails on any machine if the rest of a session is longer than its limit', () => {
    const { harness, produce } = run();
    const noise = { fromMs: 0, toMs: 500, atLeastMs: 400, atMostMs: 500, ongoing: false };
    const busy = run({
      mode: 'kraft',
      predicted: { atMostMs: 12_000, because: '', setting: 'broker.session.timeout.ms=9000' },
      harness: { ...harness, noiseBeforeFault: [noise], processors: { busy: 1, stolen: 0 } },
      admin: produce,
    });
    // The last heartbeat can be 2 s old.
    expect(outcome('produce.longestMs', { atMost: 7_000 }, busy)).toBe('failed');
    expect(outcome('produce.longestMs', { atMost: 7_100 }, busy)).toBe('inconclusive');
    expect(outcome('admin.longestMs', { atMost: 6_900 }, busy)).toBe('inconclusive');
  });

  test('names the reason that has made it inconclusive, and not another one', () => {
    const judge = (atMost: number, changes: Partial<MeasuredRun>) =>
      judgeExpectations([{ name: 'it', measure: 'produce.longestMs', atMost }], run(changes))[0]!.doubt;
    const { harness, produce } = run();
    const saturated = { ...harness, processors: { busy: 1, stolen: 0 } };
    const stalls = [{ fromMs: 1_000, toMs: 3_000 }];
    expect(judge(8_000, { harness: { ...harness, stalls } })).toEqual({ kind: 'prolonged', hiddenMs: 2_000 });
    expect(judge(8_000, { harness: saturated })).toEqual({ kind: 'saturated', hiddenMs: 9_000 });
    expect(
      judge(10_000, { harness: saturated, produce: { ...produce, longestThrottledMs: 12_000 } }),
    ).toEqual({
      kind: 'throttled',
      hiddenMs: 12_000,
    });
  });

  test.each([
    [0.92, 0.08, 'inconclusive'],
    [0.9, 0.07, 'inconclusive'],
    [0.92, 0.04, 'failed'],
    [0.92, null, 'failed'],
  ])('about a time counts steal time as busy: %s busy and %s stolen is %s', (busy, stolen, expected) => {
    const loaded = run({ harness: { ...run().harness, processors: { busy, stolen } } });
    expect(outcome('produce.longestMs', { atMost: 8_000 }, loaded)).toBe(expected);
  });

  test('compares the number at its path with the bound', () => {
    expect(
      judgeExpectations([{ name: 'short outage', measure: 'produce.longestMs', atMost: 8000 }], run()),
    ).toEqual([
      {
        name: 'short outage',
        measure: 'produce.longestMs',
        bound: '≤ 8000',
        measured: 9000,
        outcome: 'failed',
      },
    ]);
  });

  test('passes at the bound itself', () => {
    expect(outcome('produce.longestMs', { atMost: 9000 })).toBe('passed');
    expect(outcome('produce.longestMs', { atLeast: 9000 })).toBe('passed');
    expect(outcome('safety.lost', { equals: 0 })).toBe('passed');
    expect(outcome('safety.skipped', { equals: 0 })).toBe('passed');
    expect(outcome('safety.offsetRewinds', { atLeast: 1 })).toBe('failed');
  });

  test('passes only if both bounds are kept', () => {
    const both = { atLeast: 8000, atMost: 10_000 };
    expect(outcome('produce.longestMs', both)).toBe('passed');
    expect(outcome('recovery.firstAckMs', { atLeast: 9200, atMost: 9900 })).toBe('failed');
    expect(judgeExpectations([{ name: 'n', measure: 'durationMs', ...both }], run())[0]!.bound).toBe(
      '≥ 8000 and ≤ 10000',
    );
  });

  test('is inconclusive if the value is unknown', () => {
    expect(outcome('safety.undelivered', { equals: 0 })).toBe('inconclusive');
    expect(outcome('safety.divergent', { equals: 0 })).toBe('inconclusive');
    expect(outcome('consume.longestMs', { atMost: 1 })).toBe('inconclusive');
    expect(outcome('latencyMs.after.p99', { atMost: 100 })).toBe('inconclusive');
  });

  test('fails for a recovery step that never happened', () => {
    expect(outcome('recovery.electedMs', { atMost: 1e9 })).toBe('failed');
    expect(outcome('recovery.electedMs', { equals: 0 })).toBe('failed');
  });

  test('fails if there was never a new controller', () => {
    expect(outcome('controllers.electedMs', { atMost: 1e9 })).toBe('failed');
    // Where administration was not probed nobody knows; and where it was served before the election was seen,
    // nothing was loaded.
    expect(outcome('controllers.servesMs', { atMost: 1e9 })).toBe('inconclusive');
    expect(outcome('controllers.loadingMs', { atMost: 1e9 })).toBe('inconclusive');
    const { produce } = run();
    expect(outcome('controllers.servesMs', { atMost: 1e9 }, run({ admin: produce }))).toBe('failed');
    expect(outcome('controllers.changes', { equals: 2 })).toBe('passed');
  });

  test('works for all parts of run.json', () => {
    expect(outcome('replication.isrShrinks', { atLeast: 7 })).toBe('failed');
    expect(outcome('replication.leaderChanges', { equals: 0 })).toBe('inconclusive');
    expect(outcome('replication.decisiveElections', { atLeast: 2 })).toBe('passed');
    expect(outcome('replication.electedFirstInList', { atMost: 1 })).toBe('failed');
    expect(outcome('replication.electedSmallestId', { equals: 0 })).toBe('passed');
    expect(outcome('processes.crashes', { equals: 0 })).toBe('failed');
    expect(outcome('processes.down', { equals: 0 })).toBe('passed');
    expect(outcome('heap.liveBytes', { atMost: 40_000_000 })).toBe('passed');
    expect(outcome('heap.grownBytes', { atMost: 1 })).toBe('inconclusive');
    expect(outcome('ensemble.first.processors', { atMost: 0.01 })).toBe('passed');
    expect(outcome('ensemble.last.processors', { atLeast: 0.5 })).toBe('failed');
    expect(outcome('ensemble.last.writesPerSecond', { atLeast: 1 })).toBe('inconclusive');
    expect(outcome('safety.kept', { equals: 100 })).toBe('passed');
    expect(outcome('safety.kept', { atMost: 2 }, withLost(98))).toBe('passed');
    expect(outcome('safety.kept', { atMost: 2 }, withLost(null))).toBe('inconclusive');
  });

  test('uses the sum of all topic creations', () => {
    expect(outcome('actions.createTopicsMs', { equals: 2_000 })).toBe('passed');
    expect(outcome('actions.createTopicsMs', { atMost: 2_000 }, run({ actions: [] }))).toBe('inconclusive');
  });

  test('works for new clients as for other requests', () => {
    const open = run({ newClients: run({}, true).produce });
    expect(outcome('newClients.longestMs', { atLeast: 5_000 }, open)).toBe('passed');
    expect(outcome('newClients.longestMs', { atMost: 20_000 }, open)).toBe('inconclusive');
    expect(outcome('newClients.ok', { atLeast: 100 }, open)).toBe('passed');
  });

  test('an ongoing outage can break an upper bound, but not prove it', () => {
    const open = run({}, true);
    expect(outcome('produce.longestMs', { atMost: 8000 }, open)).toBe('failed');
    expect(outcome('produce.longestMs', { atMost: 20_000 }, open)).toBe('inconclusive');
    expect(outcome('produce.longestMs', { atLeast: 5000 }, open)).toBe('passed');
    expect(outcome('produce.longestMs', { atLeast: 20_000 }, open)).toBe('inconclusive');
    expect(outcome('produce.longestMs', { equals: 9000 }, open)).toBe('inconclusive');
    expect(outcome('produce.fail', { atMost: 3 }, open)).toBe('passed');
  });

  test('is inconclusive if a stall may have hidden a longer outage', () => {
    const blind = run({ produce: { ...run().produce, longestMaskedMs: 9_500 } });
    const atMost = (bound: number) =>
      judgeExpectations([{ name: 'short', measure: 'produce.longestMs', atMost: bound }], blind)[0]!.outcome;
    expect([8_000, 9_200, 9_500].map(atMost)).toEqual(['failed', 'inconclusive', 'passed']);
    const often = run({ produce: { ...run().produce, longestMaskedMs: 400, totalMaskedMs: 1_500 } });
    const inAll = { name: 'in all', measure: 'produce.unavailableMs' } as const;
    expect(judgeExpectations([{ ...inAll, atMost: 10_000 }], often)[0]!.outcome).toBe('inconclusive');
    expect(judgeExpectations([{ ...inAll, atMost: 10_500 }], often)[0]!.outcome).toBe('passed');
    const felt = { name: 'felt', measure: 'produce.longestMs', atLeast: 9_200 } as const;
    expect(judgeExpectations([felt], blind)[0]!.outcome).toBe('inconclusive');
  });

  test('is inconclusive if the bound is broken only because the test machine stalled in an outage', () => {
    const stalls = [{ fromMs: 4_000, toMs: 5_500 }];
    const stalled = run({ harness: { ...run().harness, stalls } });
    expect(outcome('produce.longestMs', { atMost: 7_000 }, stalled)).toBe('failed');
    expect(outcome('produce.longestMs', { atMost: 8_000 }, stalled)).toBe('inconclusive');
    expect(outcome('produce.unavailableMs', { atMost: 8_000 }, stalled)).toBe('inconclusive');
    expect(outcome('produce.longestMs', { atLeast: 9_000 }, stalled)).toBe('passed');
  });

  test.each([
    [0, 269, 'inconclusive'],
    [50, 269, 'failed'],
    [0, 501, 'failed'],
  ])('"no outage" after an outage of %i to %i ms is %s', (atLeastMs, atMostMs, expected) => {
    const lengths = { longestMs: atMostMs, unavailableMs: atMostMs };
    const windows = [{ fromMs: 17_000, toMs: 17_000 + atMostMs, atLeastMs, atMostMs, ongoing: false }];
    const partitions = [{ partition: 0, windows, ...lengths }];
    const delayed = run({ produce: { ...run().produce, thresholdMs: 250, partitions, ...lengths } });
    expect(outcome('produce.longestMs', { equals: 0 }, delayed)).toBe(expected);
  });

  test('"no outage" is inconclusive if the run could not notice an outage of 3 s', () => {
    const blind = (thresholdMs: number) => run({ produce: { ...literalRun({}, 0).produce, thresholdMs } });
    expect(outcome('produce.longestMs', { equals: 0 }, blind(3_000))).toBe('passed');
    expect(outcome('produce.longestMs', { equals: 0 }, blind(5_000))).toBe('inconclusive');
    expect(outcome('produce.longestMs', { atLeast: 300 }, blind(500))).toBe('inconclusive');
  });

  test('is inconclusive if a recovery may have begun shortly before the end', () => {
    const { recovery } = run();
    const late = run({
      recovery: { ...recovery, lagDrainedMs: null, steadyMs: null },
      phases: [
        { name: 'catch-up', atMs: 50_000 },
        { name: 'final-read', atMs: 53_000 },
      ],
    });
    // The fault was injected at 10 s.
    expect(outcome('recovery.lagDrainedMs', { atMost: 39_000 }, late)).toBe('failed');
    expect(outcome('recovery.lagDrainedMs', { atMost: 41_000 }, late)).toBe('inconclusive');
    expect(outcome('recovery.steadyMs', { atMost: 38_000 }, late)).toBe('inconclusive');
  });

  test('knows that an application had no error', () => {
    const { produce } = run();
    const java = { produce, errors: { TIMEOUT: 2 } } as unknown as MeasuredRun['clients'][string];
    const numbers = run({ clients: { java } });
    expect(outcome('clients.java.errors.TIMEOUT', { equals: 0 }, numbers)).toBe('failed');
    expect(outcome('clients.java.errors.NOT_ENOUGH_REPLICAS', { equals: 0 }, numbers)).toBe('passed');
    expect(outcome('clients.kafkajs.errors.TIMEOUT', { equals: 0 }, numbers)).toBe('inconclusive');
  });

  test('a bound below the threshold of outages is raised to the threshold', () => {
    const coarse = (longestMs: number) =>
      run({ produce: { ...run().produce, longestMs, thresholdMs: 2_500 } });
    const outcome = (bound: Partial<Expectation>, longestMs: number) =>
      judgeExpectations([{ name: 'x', measure: 'produce.longestMs', ...bound }], coarse(longestMs))[0]!
        .outcome;
    expect(outcome({ atMost: 1_000 }, 0)).toBe('passed');
    expect(outcome({ atMost: 1_000 }, 3_000)).toBe('failed');
    expect(outcome({ atMost: 2_500 }, 0)).toBe('passed');
    // That there was no window, which says what it means.
    expect(outcome({ equals: 0 }, 0)).toBe('passed');
  });

  test('does not fail in a disturbed run, unless records are damaged', () => {
    const outcomes = (...expectations: Omit<Expectation, 'name'>[]) =>
      judgeExpectations(
        expectations.map((each) => ({ name: 'x', ...each })),
        run({ safety: { ...run().safety, lost: 2, duplicates: 0 } }),
        { isComplete: false },
      ).map(({ outcome }) => outcome);
    const elected = { measure: 'recovery.electedMs', atMost: 9_000 } as const;
    const short = { measure: 'produce.longestMs', atMost: 1_000 } as const;
    const planted = { measure: 'safety.duplicates', atLeast: 1 } as const;
    expect(outcomes(elected, short, planted)).toEqual(['inconclusive', 'inconclusive', 'inconclusive']);
    expect(outcomes({ measure: 'safety.lost', equals: 0 })).toEqual(['failed']);
    const { produce, errors, latencyMs, recovery } = run();
    const java = { produce, errors, latencyMs, recovery, longestSendMs: 1 };
    for (const client of ['java', 'my-client']) {
      const clients = { [client]: { ...java, safety: { lost: 1, dropped: 0, duplicates: 0, reordered: 0 } } };
      const lost = { name: 'x', measure: `clients.${client}.safety.lost`, equals: 0 } as const;
      expect(judgeExpectations([lost], run({ clients }), { isComplete: false })[0]!.outcome).toBe('failed');
    }
  });

  test('fails if no value is between the bounds, which can happen with a predicted bound', () => {
    const empty = { name: 'x', measure: 'produce.longestMs', atLeast: 6_000, atMost: 5_400 } as const;
    expect(judgeExpectations([empty], run())[0]!.outcome).toBe('failed');
  });

  test('an error that did not occur counts as 0, if there were any writes', () => {
    expect(outcome('errors.NOT_ENOUGH_REPLICAS', { atLeast: 1 })).toBe('passed');
    expect(outcome('errors.NOT_LEADER_OR_FOLLOWER', { equals: 0 })).toBe('passed');
    const idle = run({ errors: {}, produce: { ...run().produce, ok: 0, fail: 0, unknown: 0 } });
    expect(outcome('errors.NOT_LEADER_OR_FOLLOWER', { equals: 0 }, idle)).toBe('inconclusive');
  });

  test.each([
    [
      'a measure that does not exist',
      { measure: 'produce.longest' as Measure, atMost: 1 },
      'produce.longestMs',
    ],
    ['an object instead of a number', { measure: 'produce' as Measure, atMost: 1 }, 'no metric "produce"'],
    ['no bound', { measure: 'safety.lost' as const }, 'no limit'],
    ['a bound that is no number', { measure: 'safety.lost' as const, atMost: Number.NaN }, 'no limit'],
    ['an empty range', { measure: 'safety.lost' as const, atLeast: 2, atMost: 1 }, 'can never pass'],
  ])('is refused for %s', (_, fields, sentence) => {
    const check = () => checkExpectation({ name: 'it', ...fields });
    expect(check).toThrow(UsageError);
    expect(check).toThrow(sentence);
  });
});
