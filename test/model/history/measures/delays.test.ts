import { describe, expect, test } from 'vitest';
import type { Event, EventBody } from '../../../../src/model/history/entry.ts';
import { collectDelayEvidence } from '../../../../src/model/history/measures/delays/evidence.ts';
import { explainDelay } from '../../../../src/model/history/measures/delays/explain.ts';
import type { ClientOutages } from '../../../../src/model/history/measures/delays/outage.ts';
import type { Availability } from '../../../../src/model/history/measures/windows.ts';

/** An outage of partition 0, in seconds; null without one. */
function availability(outage: readonly [from: number, to: number] | null): Availability {
  const windows = outage === null ? [] : [toWindow(...outage)];
  const longestMs = windows[0]?.atMostMs ?? 0;
  return {
    thresholdMs: 250,
    partitions: [{ partition: 0, windows, longestMs, unavailableMs: longestMs }],
    longestMs,
    unavailableMs: longestMs,
    longestMaskedMs: 0,
    totalMaskedMs: 0,
    ok: 1,
    fail: 0,
    unknown: 0,
    notSent: 0,
  };
}

function toWindow(from: number, to: number) {
  const lengthMs = (to - from) * 1_000;
  return { fromMs: from * 1_000, toMs: to * 1_000, atLeastMs: lengthMs, atMostMs: lengthMs, ongoing: false };
}

type At = readonly [seconds: number, event: EventBody];

/** The cluster is unavailable from second 10 to 20; the leader moves from broker 1 to 2 at 19. */
function explain(
  client: Partial<ClientOutages> & { outage: readonly [number, number] },
  events: readonly At[],
) {
  const evidence = collectDelayEvidence();
  const leadership = { kind: 'leadership' as const, partition: 0, leaderEpoch: 0, isr: [1, 2] };
  const all: At[] = [
    [0, { ...leadership, leader: 1 }],
    [18, { kind: 'node-log', node: 'controller-1', what: 'fenced', line: 'Fencing broker 1' }],
    [19, { ...leadership, leader: 2 }],
    ...events,
  ];
  for (const [seconds, body] of all) {
    evidence.add({ type: 'event', timeNs: seconds * 1e9, ...body } as Event);
  }
  const timeouts = {
    'request.timeout.ms': 30_000,
    'session.timeout.ms': 45_000,
    'retry.backoff.max.ms': 1_000,
    'metadata.max.age.ms': 300_000,
  };
  const delay = explainDelay(
    {
      client: 'java',
      does: 'writes',
      timeouts,
      names: {},
      logsTimeouts: true,
      isOwn: (name) => name === 'kafka-chaos-java',
      felt: availability(client.outage),
      cluster: availability([10, 20]),
      ...client,
    },
    evidence.result(),
  );
  return delay?.parts.map(({ cause, ms, setting }) => [cause, ms / 1_000, setting]);
}

const ofCluster = [
  ['detection', 8, null],
  ['election', 2, null],
];

describe('the outage of a client', () => {
  test('is no delay if only the cluster is to blame', () => {
    expect(explain({ outage: [10, 21] }, [])).toBeUndefined();
  });

  test('is no delay while the fault has cut off this client alone', () => {
    const cut = { fault: 'cut-consumer', nodes: [], links: [], evidence: {} };
    const events: At[] = [
      [30, { kind: 'fault-injected', ...cut }],
      [40, { kind: 'fault-healed', ...cut }],
    ];
    const consumer = { client: 'kafkajs', does: 'reads' } as const;
    const cluster = availability(null);
    expect(explain({ ...consumer, cluster, outage: [30, 41] }, events)).toBeUndefined();
    expect(explain({ ...consumer, cluster, outage: [30, 60] }, events)).toEqual([
      ['cut', 10, null],
      ['unknown', 20, null],
    ]);
  });

  test('names a quota only for the producer that it throttled, while no other fault let requests wait', () => {
    const quota = {
      fault: 'quota',
      nodes: [],
      links: [],
      evidence: { 'client ids': 'shop, kafka-chaos-java' },
    };
    const events: At[] = [
      [30, { kind: 'fault-injected', ...quota }],
      [40, { kind: 'fault-healed', ...quota }],
    ];
    const unexplained = [['unknown', 6, null]];
    expect(explain({ outage: [38, 44] }, events)).toEqual([['quota', 6, null]]);
    expect(explain({ outage: [41, 47] }, events)).toEqual(unexplained);
    expect(explain({ outage: [38, 44], does: 'reads' }, events)).toEqual(unexplained);
    expect(explain({ outage: [38, 44], isOwn: () => false }, events)).toEqual(unexplained);
    const pause: At = [41, { kind: 'fault-injected', ...quota, fault: 'pause' }];
    expect(explain({ outage: [38, 44] }, [...events, pause])).toEqual(unexplained);
  });

  test('blames neither the cluster nor the client while DNS is broken for the clients', () => {
    const dns = { fault: 'client-dns', nodes: [], links: [], evidence: {} };
    const events: At[] = [
      [29, { kind: 'fault-injected', ...dns }],
      [40, { kind: 'fault-healed', ...dns }],
    ];
    const explainAt = (from: number) =>
      explain({ cluster: availability([from, from + 10]), outage: [from, from + 30] }, events)?.[0];
    expect(explainAt(30)).toEqual(['dns', 10, null]);
    expect(explainAt(50)).toEqual(['cluster', 10, null]);
    // The probe had an open connection, and this client had none.
    expect(explain({ cluster: availability(null), outage: [30, 41] }, events)).toBeUndefined();
  });

  describe('that begins before the outage of the cluster', () => {
    const app = { client: 'app', does: 'serves' } as const;

    test('blames the cluster only for the time in which it did not serve', () => {
      expect(explain({ ...app, cluster: availability([32, 34.5]), outage: [22, 48] }, [])).toEqual([
        ['unknown', 10, null],
        ['cluster', 2.5, null],
        ['unknown', 13.5, null],
      ]);
    });

    test('counts no time before the kill as detection', () => {
      expect(explain({ ...app, outage: [6.5, 20] }, [])).toEqual([['unknown', 3.5, null], ...ofCluster]);
      expect(explain({ ...app, outage: [8.5, 25] }, [])).toEqual([
        ['unknown', 1.5, null],
        ...ofCluster,
        ['unknown', 5, null],
      ]);
    });

    test('tolerates that the last success of a client is a little earlier', () => {
      expect(explain({ ...app, outage: [9.5, 21.5] }, [])).toBeUndefined();
      expect(explain({ ...app, outage: [9.5, 25] }, [])?.[0]).toEqual(['detection', 8.5, null]);
    });

    test('keeps a logged wait on both sides of it', () => {
      const wait = {
        kind: 'app-wait',
        cause: 'retries',
        ms: 25_000,
        isAhead: true,
        setting: 'initialRetryTime',
        value: null,
      } as const;
      expect(explain({ ...app, outage: [5, 30] }, [[5, wait]])).toEqual([
        ['retries', 5, 'initialRetryTime'],
        ...ofCluster,
        ['retries', 10, 'initialRetryTime'],
      ]);
    });
  });

  test('has each outage of the cluster as a part of its own, except brief ones', () => {
    const cluster = availability([10, 20]);
    cluster.partitions[0]!.windows.push(toWindow(25, 25.5), toWindow(30, 38));
    expect(explain({ cluster, outage: [10, 43] }, [])).toEqual([
      ...ofCluster,
      ['unknown', 10, null],
      ['cluster', 8, null],
      ['unknown', 5, null],
    ]);
  });

  test('waits for a dead broker as long as the log of the client says', () => {
    const timeout = { kind: 'request-timeout', client: 'java', does: 'writes' } as const;
    expect(explain({ outage: [10, 41] }, [[40, timeout]])).toEqual([
      ...ofCluster,
      ['answer', 20, 'request.timeout.ms'],
      ['retries', 1, 'retry.backoff.max.ms'],
    ]);
  });

  test('blames no setting for a time that only looks like a timeout', () => {
    expect(explain({ outage: [10, 40] }, [])).toEqual([...ofCluster, ['unknown', 20, null]]);
    const ofAnother = { kind: 'request-timeout', client: 'java', does: 'reads' } as const;
    expect(explain({ outage: [10, 40] }, [[40, ofAnother]])).toEqual([...ofCluster, ['unknown', 20, null]]);
  });

  test('compares the time with the timeout if the client logs none', () => {
    const silent = { logsTimeouts: false };
    expect(explain({ ...silent, outage: [10, 41] }, [])?.at(-1)).toEqual([
      'answer',
      21,
      'request.timeout.ms',
    ]);
    // A timeout cannot be too early.
    expect(explain({ ...silent, outage: [10, 39] }, [])?.at(-1)).toEqual(['unknown', 19, null]);
  });

  test.each(['writes', 'reads', 'serves'] as const)(
    'names the setting as its library does, for a client that %s',
    (does) => {
      const names = { 'request.timeout.ms': 'socket.timeout.ms' };
      const parts = explain({ does, names, logsTimeouts: false, outage: [10, 41] }, []);
      expect(parts?.at(-1)).toEqual(['answer', 21, 'socket.timeout.ms']);
    },
  );

  test('pauses as long as the log of the application says', () => {
    const wait = {
      kind: 'app-wait',
      cause: 'retries',
      ms: 9_000,
      isAhead: true,
      setting: 'initialRetryTime',
      value: null,
    } as const;
    expect(explain({ client: 'app', does: 'serves', outage: [10, 29] }, [[19, wait]])).toEqual([
      ...ofCluster,
      ['retries', 9, 'initialRetryTime'],
    ]);
  });

  describe('of a client program', () => {
    const timeout = {
      kind: 'app-wait',
      cause: 'answer',
      ms: null,
      isAhead: false,
      setting: 'Net.ReadTimeout',
      value: null,
    } as const;
    const explainSarama = (seconds: number, client: string, does: 'writes' | 'reads') =>
      explain({ client: 'sarama', timeouts: {}, logsTimeouts: false, outage: [10, 40] }, [
        [seconds, { ...timeout, client, does }],
      ]);

    test('lasts until the timeout that the program has logged', () => {
      expect(explainSarama(40, 'sarama', 'writes')).toEqual([
        ...ofCluster,
        ['answer', 20, 'Net.ReadTimeout'],
      ]);
    });

    test('is divided between two different timeouts', () => {
      const own = { ...timeout, client: 'sarama', does: 'writes' } as const;
      const events: At[] = [
        [35, { ...own, setting: 'Net.DialTimeout' }],
        [40, own],
      ];
      expect(explain({ client: 'sarama', timeouts: {}, outage: [10, 40] }, events)).toEqual([
        ...ofCluster,
        ['answer', 15, 'Net.DialTimeout'],
        ['answer', 5, 'Net.ReadTimeout'],
      ]);
    });

    test.each([
      ['another program', 40, 'kafka_go', 'writes'],
      ['the consumer of the same program', 40, 'sarama', 'reads'],
      ['a later outage', 90, 'sarama', 'writes'],
    ] as const)('is not explained by a timeout of %s', (_, seconds, client, does) => {
      expect(explainSarama(seconds, client, does)).toEqual([...ofCluster, ['unknown', 20, null]]);
    });
  });

  test('is no silence of the application if it lasts as long as a pause that its library has logged before', () => {
    const events: At[] = [
      [
        10,
        {
          kind: 'app-wait',
          cause: 'retries',
          ms: 8_000,
          isAhead: true,
          setting: 'initialRetryTime',
          value: null,
        },
      ],
      [19, { kind: 'foreign-requests', fromNs: 0, toNs: 19e9 }],
    ];
    const lastPart = (to: number) =>
      explain({ client: 'app', does: 'serves', outage: [10, to] }, events)?.at(-1);
    expect(lastPart(27.1)).toEqual(['retries', 7.1, 'initialRetryTime']);
    expect(lastPart(35)).toEqual(['silence', 15, null]);
  });

  test('waits for a paused broker if it came back together with it, before its timeout', () => {
    const resumed: At = [
      35,
      { kind: 'fault-healed', fault: 'pause', nodes: ['broker-1'], links: [], evidence: {} },
    ];
    expect(explain({ outage: [10, 35.2] }, [resumed])?.at(-1)).toEqual([
      'answer',
      15.2,
      'request.timeout.ms',
    ]);
    expect(explain({ outage: [10, 38] }, [resumed])?.at(-1)).toEqual(['unknown', 18, null]);
  });

  test('waits for the end of an empty fetch of kafkajs, if the group read on just then', () => {
    const kafkajs = { client: 'kafkajs', does: 'reads', timeouts: { 'fetch.max.wait.ms': 5_000 } } as const;
    const lastPart = (to: number, fetchEnds: number) =>
      explain({ ...kafkajs, outage: [10, to] }, [[fetchEnds, { kind: 'idle-fetch' }]])?.at(-1);
    expect(lastPart(27, 26.9)).toEqual(['idle-fetch', 7, 'fetch.max.wait.ms']);
    expect(lastPart(27, 25)).toEqual(['unknown', 7, null]);
    // Empty fetches end all the time, so a long wait can end with one by chance.
    expect(lastPart(50, 49.9)).toEqual(['unknown', 30, null]);
  });

  test('is time of the application itself if it asked Kafka nothing', () => {
    const requests = (from: number, to: number) =>
      ({ kind: 'foreign-requests', fromNs: from * 1e9, toNs: to * 1e9 }) as const;
    const silent: At[] = [
      [11, requests(0, 11)],
      [60, requests(40, 60)],
    ];
    expect(explain({ does: 'serves', outage: [10, 40] }, silent)).toEqual([
      ...ofCluster,
      ['silence', 20, null],
    ]);
    const frozen: EventBody = { kind: 'fault-injected', fault: 'pause', nodes: [], links: [], evidence: {} };
    expect(explain({ does: 'serves', outage: [10, 40] }, [[9, frozen], ...silent])?.at(-1)?.[0]).toBe(
      'unknown',
    );
    const busy: At[] = [[60, requests(0, 60)]];
    expect(explain({ does: 'serves', outage: [10, 40] }, busy)?.at(-1)?.[0]).toBe('unknown');
  });

  test("waits for the session of the group's old member", () => {
    const log = (what: 'rebalance-began' | 'member-expired' | 'group-stable') =>
      ({ kind: 'node-log', node: 'broker-2', what, line: `… group kafka-chaos-java …` }) as const;
    expect(
      explain({ does: 'reads', outage: [10, 60] }, [
        [21, log('rebalance-began')],
        [55, log('member-expired')],
        [58, log('group-stable')],
      ]),
    ).toEqual([
      ...ofCluster,
      ['retries', 1, 'retry.backoff.max.ms'],
      ['session', 34, 'session.timeout.ms'],
      ['rebalancing', 3, null],
      ['retries', 2, 'retry.backoff.max.ms'],
    ]);
  });

  describe('in a group of the new protocol', () => {
    const log = (what: 'rebalance-began' | 'member-expired' | 'group-stable', text: string) =>
      ({ kind: 'node-log', node: 'broker-2', what, line: `… [GroupId kafka-chaos-java] ${text}` }) as const;
    const joins = log('rebalance-began', 'Member b joins the consumer group using the consumer protocol.');
    const assigns = log('group-stable', 'Computed a new target assignment for epoch 3 with …');
    const expires = log(
      'member-expired',
      'Member a fenced from the group because the member session expired.',
    );

    test('waits for the session of the old member, which no setting of the client decides', () => {
      expect(
        explain({ does: 'reads', outage: [10, 60] }, [
          [21, joins],
          [21, assigns],
          [55, expires],
          [58, assigns],
        ]),
      ).toEqual([
        ...ofCluster,
        ['retries', 1, 'retry.backoff.max.ms'],
        ['session', 34, null],
        ['rebalancing', 3, null],
        ['retries', 2, 'retry.backoff.max.ms'],
      ]);
    });

    test('does not wait for its own session, after which it joins again', () => {
      const parts = explain({ does: 'reads', outage: [10, 60] }, [
        [2, joins],
        [2, assigns],
        [55, expires],
        [59, joins],
        [59, assigns],
      ]);
      expect(parts?.map(([cause]) => cause)).not.toContain('session');
    });
  });

  test('sends to the old leader, which still answers', () => {
    const contact = { kind: 'contact', client: 'kafka-chaos-java', does: 'reads', partition: 0 } as const;
    expect(
      explain({ does: 'reads', outage: [10, 61] }, [
        [60, { ...contact, broker: 1, fromNs: 0, toNs: 60e9 }],
        [70, { ...contact, broker: 2, fromNs: 61e9, toNs: 70e9 }],
      ]),
    ).toEqual([
      ...ofCluster,
      ['metadata', 40, 'metadata.max.age.ms'],
      ['retries', 1, 'retry.backoff.max.ms'],
    ]);
  });
});
