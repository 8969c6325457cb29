import { describe, expect, test } from 'vitest';
import { explainDamage, findDamage } from '../../../src/features/service/failure.ts';
import { droppedSyns } from '../../../src/model/history/fault-effects.ts';
import { atOnce, commit, measure, type Outputs, signal, stalled, type Timed } from './timed-history.ts';
import {
  client,
  dials,
  explain,
  failure,
  fetch,
  fetchesOfOthers,
  lose,
  offline,
  request,
  sentCommit,
  told,
  toldOffset,
} from './wire-events.ts';

describe('a stall', () => {
  test('is explained by the requests that ended it, one after the other', () => {
    const waits = [request(10, 40, 'Produce', 'gave-up'), request(40, 50, 'ApiVersions', 'gave-up')];
    expect(explain(stalled(10, 51), ...waits).causes).toMatchObject([
      { kind: 'silent-broker', broker: 'b1', api: 'Produce', waitedMs: 30_000, attempts: 2 },
    ]);
  });

  test('names the error with which a running broker ended each slow request', () => {
    const error = 'COORDINATOR_LOAD_IN_PROGRESS';
    const waits = [20, 30, 40].map((at) => request(at, at + 10, 'TxnOffsetCommit', error, 'b2'));
    expect(explain(stalled(10, 51), ...waits).causes).toEqual([
      { kind: 'slow-error', broker: 'b2', api: 'TxnOffsetCommit', error, waitedMs: 30_000, attempts: 3 },
    ]);
    expect(explain(stalled(10, 51), waits[2]!, ...fetchesOfOthers).kinds).toEqual([]);
  });

  test('is not blamed on a broker that is back, and holds a JoinGroup for the old members', () => {
    const events = [client({ sessionMs: 20_000 }), request(55.5, 75, 'JoinGroup', 'ok')];
    expect(measure([stalled(10, 76)], [...failure(55), ...events]).kinds).toEqual(['slow-rebalance']);
  });

  test('is not blamed on a broker that was restarted earlier in a rolling restart', () => {
    const events: Timed[] = [
      [10, { kind: 'fault-injected', fault: 'restart', nodes: ['b1'], links: [], evidence: {} }],
      client({ sessionMs: 30_000 }),
      request(20, 47, 'JoinGroup', 'ok'),
    ];
    expect(measure([stalled(15, 48)], events).kinds).toEqual(['slow-rebalance']);
  });

  test('is not blamed on a request that hung in the background', () => {
    expect(
      explain(stalled(10, 35), request(10, 50, 'Metadata', 'gave-up'), ...fetchesOfOthers).kinds,
    ).toEqual([]);
  });

  test('has no cause in the service if its topic was unavailable for as long', () => {
    expect(measure([stalled(10, 57)], [...failure(56), ...dials(10, 56)]).kinds).toEqual([]);
  });

  test('shows a consumer that waits for its own session, although a broker failed too', () => {
    const events = [
      client({ sessionMs: 30_000 }),
      request(19, 49, 'JoinGroup', 'ok', 'b2'),
      ...dials(10, 56),
    ];
    expect(explain(stalled(10, 50), ...events).causes).toEqual([
      { kind: 'slow-rebalance', waitedMs: 30_000, sessionMs: 30_000 },
    ]);
  });

  test('is not blamed on the session if the rebalance took much longer', () => {
    const events = [client({ sessionMs: 10_000 }), request(19, 49, 'JoinGroup', 'ok', 'b2')];
    expect(explain(stalled(10, 50), ...events).kinds).toEqual([]);
  });

  test('that ends only with the return of the broker says so', () => {
    expect(explain(stalled(10, 57), offline(10, [0], 'unrelated'), ...dials(20, 50)).causes).toMatchObject([
      { kind: 'needs-broker', broker: 'b1', attempts: 270 },
    ]);
  });

  describe('while a broker answers no SYN', () => {
    const machineIsOff: Timed[] = [
      [10, { kind: 'fault-injected', fault: 'partition', nodes: ['b1'], links: [], evidence: droppedSyns }],
      [80, { kind: 'fault-healed', fault: 'partition', nodes: ['b1'], links: [], evidence: {} }],
    ];

    test('is blamed on connecting if no request explains it', () => {
      expect(
        measure([stalled(10, 81)], [...machineIsOff, request(10, 13, 'Produce', 'gave-up')]).causes,
      ).toMatchObject([{ kind: 'connect-wait', broker: 'b1' }]);
    });

    test('is blamed on the request timeout if only a shorter attempt to connect follows it', () => {
      const events = [...machineIsOff, request(10, 40, 'Produce', 'gave-up')];
      expect(measure([stalled(10, 51)], events).kinds).toEqual(['silent-broker']);
    });
  });

  test('is not blamed on a timeout if the service asks only the silent broker for its coordinator', () => {
    const lookups = [20, 30, 40].map((at) => request(at, at + 5, 'FindCoordinator', 'gave-up'));
    const events = [...lookups, request(25, 25.1, 'Metadata', 'ok', 'b2'), ...fetchesOfOthers];
    expect(explain(stalled(10, 72), ...events).causes).toMatchObject([
      { kind: 'needs-broker', broker: 'b1', api: 'FindCoordinator', attempts: 3 },
    ]);
    const answered = request(46, 46.1, 'FindCoordinator', 'ok', 'b2');
    expect(explain(stalled(10, 72), ...events, answered).kinds).not.toContain('needs-broker');
  });

  test('is blamed on old metadata only if the client did not ask', () => {
    const events = [...dials(10, 40), told(39.5, 'in-0', 'b2'), ...fetchesOfOthers];
    expect(explain(stalled(10, 40), ...events).kinds).toEqual(['stale-broker']);
    expect(explain(stalled(10, 40), ...events, request(25, 25.1, 'Metadata', 'ok', 'b2')).kinds).toEqual([]);
  });

  test('is not blamed on old metadata if the client only limits how often it asks', () => {
    const events = [...dials(10, 26), told(25.5, 'in-0', 'b2'), ...fetchesOfOthers];
    expect(explain(stalled(10, 26), ...events).kinds).toEqual([]);
  });

  test('without any request is a backoff, but only after an error, and if the evidence has no gap', () => {
    const error = request(17, 17.1, 'Fetch', 'closed');
    expect(explain(stalled(10, 40), error).kinds).toEqual(['backoff']);
    expect(explain(stalled(10, 40)).kinds).toEqual(['frozen']);
    expect(explain(stalled(10, 40), error, [20, { kind: 'wire-gap' }]).kinds).toEqual([]);
  });

  test('that never ends, without any request, is a stopped consumer', () => {
    const service = measure([lose(10, 60)], failure(), { state: 'stuck' });
    expect(findDamage(service).causes).toMatchObject([{ kind: 'consumer-stopped' }]);
  });

  test('names the crashes of the service first', () => {
    const exit: Timed = [10.5, { kind: 'pipeline-restarted', instance: 1, reason: 'status 1' }];
    expect(explain(stalled(10, 20), request(10, 10.1, 'Produce', 'closed'), exit).causes).toEqual([
      { kind: 'crashed', exits: 1, api: 'Produce' },
    ]);
  });

  test('is not blamed on a crash that came when most of it was over', () => {
    const exitAt = (at: number): Timed => [
      at,
      { kind: 'pipeline-restarted', instance: 1, reason: 'status 1' },
    ];
    const events = [...dials(10, 40), told(39.5, 'in-0', 'b2'), ...fetchesOfOthers];
    expect(explain(stalled(10, 43), ...events, exitAt(40)).kinds).toEqual(['stale-broker']);
    expect(explain(stalled(10, 85), ...events, exitAt(40)).kinds).toContain('crashed');
  });
});

describe('a loss', () => {
  const unanswered = [request(10, 15, 'Produce', 'gave-up'), sentCommit(14.9, 150)];

  test('after a commit with an open write asks Spring to wait, and for no setting', () => {
    const service = explain(lose(10, 15), ...unanswered, signal(14.95, 'SIGKILL'));
    expect(service.causes).toMatchObject([{ kind: 'early-commit', committedOffset: 150, outputOffset: 100 }]);
    const advice = explainDamage(findDamage(service, 'spring')).advice.join();
    expect(advice).toContain('.join()');
    expect(advice).not.toMatch(/set enable.auto.commit/i);
  });

  test('while writes fail and the service keeps running is an ignored error', () => {
    expect(explain(lose(10, 15), ...unanswered).causes).toMatchObject([{ kind: 'dropped-send', inputs: 50 }]);
  });

  test('of records that were fetched a second time points at a filter for duplicates', () => {
    const advise = (...fetches: Timed[]) =>
      explainDamage(findDamage(explain(lose(10, 15), ...unanswered, ...fetches))).advice.join();
    expect(advise(fetch(10, 100), fetch(11, 110), fetch(14, 100))).toContain('skips duplicates');
    expect(advise(fetch(10, 100), fetch(11, 110))).not.toContain('skips duplicates');
  });

  test('of the one record whose commit failed is told from any other skipped record', () => {
    const skip = (offset: number) =>
      explain(lose(10, 10.05), sentCommit(10, offset, 'closed'), sentCommit(11, 110));
    expect(skip(101).causes).toMatchObject([{ kind: 'skipped-after-commit-error', offset: 100 }]);
    expect(skip(105).kinds).toEqual(['skipped-record']);
  });

  test.each([
    [1, ['weak-acks']],
    [-1, []],
  ])('of acknowledged writes with acks=%i has the causes %j', (acks, kinds) => {
    const events = [told(0, 'out-0', 'b1'), request(9.8, 9.9, 'Produce', 'ok'), told(19, 'out-0', 'b2')];
    expect(explain(lose(9.8, 10), client({ acks }), ...events).kinds).toEqual(kinds);
  });

  test('of records that were never fetched names the offset at which the consumer began', () => {
    expect(
      explain(lose(10, 15), client({ group: 'billing' }), toldOffset(14.9, -1), fetch(15, 150)).causes,
    ).toMatchObject([{ kind: 'skipped-offsets', committedOffset: -1, offset: 150 }]);
  });
});

describe('a loss after a committed offset that is out of range', () => {
  const refused = [
    client({ group: 'billing' }),
    toldOffset(14.5, 50),
    fetch(14.6, 50),
    request(14.6, 14.7, 'Fetch', 'OFFSET_OUT_OF_RANGE'),
  ];

  test('is blamed on the reset to the latest offset', () => {
    const service = explain(lose(10, 15), ...refused, fetch(15, 150));
    expect(service.causes).toMatchObject([
      { kind: 'skipped-offsets', error: 'OFFSET_OUT_OF_RANGE', committedOffset: 50, offset: 150 },
    ]);
  });

  test('is not blamed on a reset to the earliest offset', () => {
    expect(explain(lose(10, 15), ...refused, fetch(14.8, 100), fetch(15, 150)).kinds).toEqual([]);
  });
});

describe('a broker that refuses connections, so that no attempt is seen,', () => {
  const idle = { kind: 'wire-connections', broker: 'b1', opened: 0, failed: 0, open: 0 } as const;
  const refusal = (from: number, to: number): Timed[] => [
    [from, { ...idle, isRefusing: true }],
    [to, idle],
  ];

  test('is stale only if it refused throughout the stall, and the client did not ask', () => {
    const stall = (...events: Timed[]) =>
      explain(stalled(10, 40), told(39.5, 'in-0', 'b2'), ...fetchesOfOthers, ...events).causes;
    expect(stall(...refusal(10, 56))).toMatchObject([{ kind: 'stale-broker', broker: 'b1' }]);
    expect(stall(...refusal(10, 25))).toEqual([]);
    expect(stall(...refusal(10, 56), request(25, 25.1, 'Metadata', 'ok', 'b2'))).toEqual([]);
  });

  test('is not stale for a frozen service, which sent nothing to any broker', () => {
    const before = request(9, 9.1, 'Fetch', 'ok', 'b2');
    expect(explain(stalled(10, 40), told(39.5, 'in-0', 'b2'), before, ...refusal(10, 56)).causes).toEqual([]);
  });

  test('explains a dropped send only until the producer knows the new leader', () => {
    const events = [request(5, 5.1, 'Produce', 'ok'), ...refusal(10, 56), sentCommit(36, 360)];
    expect(explain(lose(30, 35), ...events).causes).toMatchObject([{ kind: 'dropped-send', broker: 'b1' }]);
    expect(explain(lose(30, 35), ...events, told(19, 'out-0', 'b2')).kinds).toEqual(['skipped-record']);
  });

  test('rules out a backoff only while it refuses', () => {
    const error = request(17, 17.1, 'Fetch', 'closed');
    expect(explain(stalled(10, 40), error, ...refusal(10, 56)).kinds).toEqual([]);
    expect(explain(stalled(10, 40), error, ...refusal(10, 15)).kinds).toEqual(['backoff']);
  });
});

describe('a fetch behind the committed offset', () => {
  const again: Outputs = (second) => (second < 12 ? [second, 12.5] : [second]);
  const committed = [commit(9, 90), sentCommit(11, 110)];

  test('fails a service that may duplicate records', () => {
    expect(explain(again, ...committed, fetch(12, 0))).toMatchObject({
      rewound: 110,
      violations: 110,
      kinds: ['rewind'],
    });
  });

  test('is left open if a store can hide the duplicates', () => {
    const service = explain(atOnce, ...committed, fetch(12, 0), [
      5,
      { kind: 'output-queried', startedNs: 5e9 },
    ]);
    expect([service.rewound, service.mayHaveRewound]).toEqual([undefined, true]);
  });

  test('is left open if the log was truncated', () => {
    const service = explain(
      again,
      ...committed,
      request(11.8, 11.9, 'Fetch', 'OFFSET_OUT_OF_RANGE'),
      fetch(12, 0),
    );
    expect([service.rewound, service.mayHaveRewound, service.violations]).toEqual([undefined, true, 0]);
  });

  test.each<[string, Outputs, Timed[]]>([
    ['Kafka has lost the commit', again, [toldOffset(11.9, -1), fetch(12, 0)]],
    ['another consumer only fills a cache', atOnce, [fetch(12, 0)]],
    ['a member has not noticed that it lost the partition', again, [fetch(12, 100)]],
  ])('is no violation if %s', (_, outputs, events) => {
    expect(explain(outputs, ...committed, ...events)).toMatchObject({ rewound: 0, violations: 0 });
  });
});

test.each([
  [10, false, ['retried-out-of-order']],
  [10, true, []],
  [30, false, []],
])('an input of second %i that is overtaken, with idempotence %s, shows %j', (at, isIdempotent, kinds) => {
  const sameKey = [1, 0].flatMap((place, i): Timed[] => {
    const input = { number: 2_000 + i, source: 'in-2', key: 0, sentNs: at * 1e9 + i, offset: i };
    return [
      [at, { kind: 'input', role: 'judged', outcome: 'ok', ...input }],
      [at + 1, { kind: 'output', numbers: [input.number], partition: 2, offset: place, key: 0 }],
    ];
  });
  const service = explain(
    atOnce,
    client({ isIdempotent }),
    request(10, 10.5, 'Produce', 'closed'),
    ...sameKey,
  );
  expect(service).toMatchObject({ reordered: 1, kinds });
});

test("a neighbour in Compose does not replace the settings of the service's consumer", () => {
  const neighbour: Timed = [
    1,
    { kind: 'wire-client', clientId: 'a', sessionMs: 45_000, acks: 1, isOther: true },
  ];
  expect(explain(atOnce, client({ sessionMs: 10_000 }), neighbour).clients).toEqual([
    { clientId: 'a', sessionMs: 10_000 },
    { clientId: 'a', acks: 1, isOther: true },
  ]);
});
