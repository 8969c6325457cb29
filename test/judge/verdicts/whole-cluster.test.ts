/** From the events of a history to the state of each check of the whole cluster. */
import { describe, expect, test } from 'vitest';
import { type CheckedRun, runChecks } from '../../../src/judge/extensions/check.ts';
import { measureHistory } from '../../../src/judge/numbers/measure-history.ts';
import { commonChecks } from '../../../src/judge/verdicts/checks/index.ts';
import type { MisplacedReplica } from '../../../src/model/cluster/partitions.ts';
import type { BodyOf, Entry, EventBody } from '../../../src/model/history/entry.ts';
import { consume, event, inTime, operation, phase, read } from '../../model/history/literals.ts';

const nodes = [
  { name: 'controller-1', id: 101, roles: ['controller'] },
  { name: 'controller-2', id: 102, roles: ['controller'] },
  { name: 'broker-1', id: 1, roles: ['broker'] },
  { name: 'broker-2', id: 2, roles: ['broker'] },
];
const unchanged = { set: [], removed: [] };
const s = (seconds: number, body: EventBody) => event(seconds * 1_000, body);
const brokers = (at: number, ids: number[]) =>
  s(at, { kind: 'cluster-state', askedNs: 0, brokers: ids, topics: unchanged, partitions: unchanged });
const start = (at: number, node = 'broker-2') =>
  s(at, { kind: 'process', node, running: true, exitCode: null });
const exit = (at: number, exitCode: number, more = {}) =>
  s(at, { kind: 'process', node: 'broker-2', running: false, exitCode, ...more });
const error = (at: number, cause: string, more = {}) =>
  s(at, {
    kind: 'node-error',
    node: 'broker-2',
    count: 1,
    logger: 'kafka.A',
    message: 'Failed',
    cause,
    ...more,
  });
const fault = (from: number, to: number, name: string, nodes: string[], links: string[] = []) => [
  s(from, { kind: 'fault-began', fault: name, nodes, links }),
  s(to, { kind: 'fault-healed', fault: name, nodes, links, evidence: {} }),
];
const starved = (from: number, to: number) =>
  s(to, { kind: 'processors', fromNs: from * 1e9, toNs: to * 1e9, idle: 0, stolen: 0 });
const controller = (at: number, node: string, epoch: number) => s(at, { kind: 'controller', node, epoch });

async function judge(id: string, entries: Entries, facts = {}) {
  const healthy = [start(0), brokers(0, [1, 2]), controller(0, 'controller-1', 1), phase(1_000, 'steady')];
  const history = inTime(healthy, entries.flat(), [phase(500_000, 'final-read'), phase(501_000, 'end')]);
  const measured = await measureHistory(history, { intervalMs: 100, nodes, hasWholeCluster: true });
  const workload = { acks: 'all', isolation: 'committed' };
  const run = {
    ...measured,
    kafkaVersion: '3.9.2',
    breaks: [],
    cluster: {},
    workload,
    expectations: [],
    ...facts,
  };
  return runChecks(commonChecks, run as unknown as CheckedRun).find((each) => each.id === id);
}

type Entries = (Entry | Entry[])[];

describe('processes', () => {
  const killed = [fault(10, 200, 'kill', ['broker-2']), exit(10, 137, { isRequested: true }), start(20)];
  const rolled = [exit(10, 143, { isRequested: true }), start(20)];
  const crash = (cause: string) => [error(22, cause, { isFatal: true }), exit(23, 1)];
  const timeout = crash('java.util.concurrent.TimeoutException');

  test.for<[string, Entries, string]>([
    ['a kill', killed, 'held'],
    ['a crash while a kill is healed', [...killed, crash('java.lang.IllegalStateException')], 'broken'],
    [
      'the same on a starved machine',
      [...killed, crash('java.lang.IllegalStateException'), starved(0, 23)],
      'broken',
    ],
    ['a segmentation fault', [exit(23, 139)], 'broken'],
    ['a shutdown with a bad exit code', [exit(23, 1, { isRequested: true })], 'held'],
    [
      'a full disk',
      [fault(10, 30, 'disk-full', ['broker-2']), crash('java.io.IOException: No space left')],
      'held',
    ],
    [
      "another node's full disk",
      [fault(10, 30, 'disk-full', ['broker-1']), crash('java.lang.Error')],
      'broken',
    ],
    ['a full disk of the test machine', crash('java.io.IOException: No space left'), 'inconclusive'],
    [
      'an id that is still taken',
      [...killed, crash('org.apache.zookeeper.KeeperException$NodeExistsException')],
      'held',
    ],
    ['a timeout without a reason', [...rolled, timeout], 'broken'],
    ['a timeout on a starved machine', [...rolled, timeout, starved(19, 23)], 'inconclusive'],
    ['a timeout without a controller', [...rolled, timeout, fault(5, 99, 'pause', ['controller-1'])], 'held'],
    ['a dead thread', [error(22, 'java.lang.Error', { deadThread: 'cleaner' })], 'broken'],
    ['any other error', [error(22, 'java.lang.Error')], 'held'],
  ])('%s', async ([, entries, state]) => {
    expect((await judge('no-crash', entries))!.state).toBe(state);
  });

  test('the first fatal error is quoted once, also if the machine is to blame', async () => {
    const later = [error(22.5, 'java.lang.InterruptedException', { isFatal: true }), start(24), exit(26, 1)];
    expect((await judge('no-crash', [...killed, crash('java.lang.Error: why'), later]))!.reasons).toEqual([
      'broker-2 crashed after its restart, and logged "Failed: Error: why"',
    ]);
    expect((await judge('no-crash', [...rolled, timeout, starved(19, 23)]))!.reasons![0]).toContain(
      'TimeoutException',
    );
  });

  test('a routine error is not the cause of what the JVM prints', async () => {
    const lastWords = s(22, {
      kind: 'node-error',
      node: 'broker-2',
      count: 1,
      logger: '',
      message: 'SIGSEGV',
      isFatal: true,
    });
    const entries = [
      fault(10, 30, 'pause', ['broker-1']),
      error(21, 'java.util.concurrent.TimeoutException'),
      lastWords,
      exit(23, 134),
    ];
    expect((await judge('no-crash', entries))!.reasons).toEqual(['broker-2 crashed, and logged "SIGSEGV"']);
  });

  test('an experiment can crash a node on purpose', async () => {
    expect((await judge('no-crash', [exit(23, 1)], { breaks: ['processes'] }))!.state).toBe('not-checked');
  });
});

describe('replicas', () => {
  const lagging = [{ name: 'orders-0', leader: 1, replicas: [1, 2], isr: [1] }];
  const end = (more = {}) =>
    s(140, { kind: 'unrecovered', waitedMs: 120_000, silentNodes: [], damagedLinks: [], lagging, ...more });
  const why = error(20, 'java.lang.Error: wrong id of orders-0');
  const existing = { cluster: { isExisting: true } };

  test.for<[string, Entries, object, string]>([
    ['out of sync', [end()], {}, 'broken'],
    ['behind a damaged link', [end({ damagedLinks: ['broker-2->broker-1'] })], {}, 'inconclusive'],
    ['on a starved machine', [end(), starved(20, 140)], {}, 'inconclusive'],
    ['on a starved machine, with an error', [end(), starved(20, 140), why], {}, 'broken'],
    [
      'with much data, and an error before a restart',
      [end(), why, exit(30, 143), start(31)],
      existing,
      'inconclusive',
    ],
    ['with much data', [end()], existing, 'inconclusive'],
    ['with much data, and an error', [end(), why], existing, 'broken'],
    ['a node that runs and does not answer', [end({ silentNodes: ['broker-2'] })], {}, 'broken'],
    ['a node that was never started', [exit(9, 137), end({ silentNodes: ['broker-2'] })], {}, 'inconclusive'],
  ])('%s', async ([, entries, facts, state]) => {
    expect((await judge('replicas-recover', entries, facts))!.state).toBe(state);
  });

  test('only an error about that partition explains it', async () => {
    const other = error(30, 'java.lang.Error: wrong id of old-orders-0');
    expect((await judge('replicas-recover', [why, other, end()]))!.reasons).toEqual([
      'broker-2 did not rejoin the ISR of orders-0 within 120 s, and logged "Failed: Error: wrong id of orders-0"',
    ]);
  });

  test('a stray replica fails, and a broker that does not tell gets no tick', async () => {
    const disks = (misplaced: MisplacedReplica[], unasked: number[]) => [
      s(99, { kind: 'disks', misplaced, unasked }),
    ];
    expect(
      (await judge('replicas-on-disks', disks([{ broker: 2, partition: 'orders-0', is: 'stray' }], [])))!
        .reasons,
    ).toEqual(['broker-2 kept orders-0 on its disk without being assigned to it']);
    expect((await judge('replicas-on-disks', disks([], [2])))!.state).toBe('not-checked');
  });

  test.for([
    ['zk', 'broker-2', 'not-checked'],
    ['zk', 'broker-1', 'broken'],
    ['kraft', 'broker-2', 'broken'],
  ])('a stray replica of broker-2 in mode %s, after a fault of %s, is %s', async ([mode, node, state]) => {
    const stray = s(99, {
      kind: 'disks',
      misplaced: [{ broker: 2, partition: 'orders-0', is: 'stray' }],
      unasked: [],
    });
    expect(await judge('replicas-on-disks', [stray], { mode, faults: [{ nodes: [node] }] })).toMatchObject({
      state,
    });
  });
});

describe('membership', () => {
  const absence = (from: number, to: number) => [brokers(from, [1]), brokers(to, [1, 2])];
  const restart = [absence(10, 15), exit(11, 143, { isRequested: true }), start(12)].flat();
  const expiry = s(20, { kind: 'node-log', node: 'controller-1', what: 'fenced', line: 'Fencing broker 2' });
  const election = controller(20, 'controller-2', 2);

  test.for<[string, Entries, string]>([
    ['a fenced broker', absence(20, 22), 'broken'],
    ['one stale answer', absence(20, 20.5), 'held'],
    ['a restart', restart, 'held'],
    ['a restart does not explain the next absence', [restart, absence(20, 22)], 'broken'],
    ['its own fault', [fault(10, 30, 'pause', ['broker-2']), absence(20, 31)], 'held'],
    ['its own fault, long ago', [fault(10, 30, 'pause', ['broker-2']), absence(100, 110)], 'broken'],
    ["another broker's fault", [fault(10, 30, 'kill', ['broker-1']), absence(20, 22)], 'broken'],
    ["a controller's fault", [fault(10, 30, 'pause', ['controller-1']), absence(20, 22), election], 'held'],
    ['a fault of the whole cluster', [fault(10, 30, 'reformat', []), absence(20, 22), election], 'held'],
    [
      'its link to a controller',
      [fault(10, 30, 'cut', [], ['broker-2->controller-1']), absence(20, 31)],
      'held',
    ],
    ['a link of clients', [fault(10, 30, 'cut', [], ['clients->broker-2']), absence(20, 31)], 'broken'],
    ['an expired session on a starved machine', [absence(20, 22), expiry, starved(10, 20)], 'not-checked'],
    ['a starved machine without an expired session', [absence(20, 22), starved(10, 20)], 'broken'],
    ['an election', [election], 'broken'],
    ['an election on a starved machine', [election, starved(10, 20)], 'not-checked'],
    ["an election after a controller's restart", [election, exit(21, 143, { node: 'controller-1' })], 'held'],
  ])('%s', async ([, entries, state]) => {
    expect((await judge('stable-membership', entries))!.state).toBe(state);
  });

  test('somebody else can restart a node of an existing cluster', async () => {
    const result = await judge('stable-membership', absence(20, 22), { cluster: { isExisting: true } });
    expect(result!.state).toBe('inconclusive');
  });
});

describe('records', () => {
  const write = (value: string, more: object) => operation(2_000, 2_010, { value, ...more });
  const kept = [write('probe-0/1', { offset: 0 }), read(500_100, 'probe-0/1', 0)];
  const lost = [kept, write('probe-0/2', { offset: 1 })];
  const vanished = [kept, write('probe-0/2', { outcome: 'unknown' }), consume(2_020, 'probe-0/2', 1)];
  const expecting = (measure: string) => ({ expectations: [{ measure }] });

  test.for<[string, Entries, object, string | undefined]>([
    ['no damage', [kept], {}, 'held'],
    ['a loss', lost, {}, 'broken'],
    ['a loss with acks=1', lost, { workload: { acks: '1' } }, undefined],
    ['a loss that an expectation judges', lost, expecting('safety.lost'), undefined],
    ['a vanished record', vanished, expecting('safety.lost'), 'broken'],
    ['a vanished record on purpose', vanished, { breaks: ['records'] }, 'not-checked'],
  ])('%s', async ([, entries, facts, state]) => {
    expect((await judge('consistent-records', entries, facts))?.state).toBe(state);
  });
});

test('an upgrade notices the errors that are neither old nor routine', async () => {
  const result = await judge('no-new-errors', [
    error(5, 'java.lang.IllegalStateException: old'),
    error(21, 'java.lang.IllegalStateException: old', { node: 'broker-1' }),
    error(21, 'java.net.ConnectException: refused'),
    error(22, 'java.lang.IllegalArgumentException: new', { count: 3 }),
    s(30, { kind: 'action', what: 'roll', tookMs: 10_000, detail: '', node: 'broker-1', kafka: '4.4.0' }),
  ]);
  expect(result!.notices).toEqual([
    'after the upgrade to 4.4.0 had begun, broker-2 logged a new kind of error 3 times: "Failed: IllegalArgumentException: new"',
  ]);
});

test.each([
  ['a long wait in a rolling restart', 40, 'broker-2', 'register broker-2 for 18.0 s'],
  ['a short wait', 24, 'broker-2', undefined],
  ['the wait of a broker that no step has shut down', 40, 'broker-1', undefined],
])(
  'a refused registration gets a notice only if it delays a planned restart: %s',
  async (_, at, node, text) => {
    const log = (seconds: number, what: 'registration-refused' | 'registered') =>
      s(seconds, { kind: 'node-log', node: 'broker-2', what, line: what });
    const result = await judge('prompt-restarts', [
      phase(10_000, 'fault'),
      [exit(15, 143), start(16), log(22, 'registration-refused'), log(23, 'registration-refused')],
      log(at, 'registered'),
      s(45, { kind: 'action', what: 'roll', tookMs: 34_000, detail: '', node, kafka: '4.4.0' }),
    ]);
    expect(result?.notices).toEqual(text && [expect.stringContaining(text)]);
  },
);

test.each([
  [81, ['broker-2 waited 61.0 s until the controller approved its controlled shutdown']],
  [24, undefined],
])('a controlled shutdown from 20 s to %i s gets the notices %j', async (at, notices) => {
  const log = (seconds: number, what: 'shutdown-began' | 'shutdown-approved') =>
    s(seconds, { kind: 'node-log', node: 'broker-2', what, line: what });
  const result = await judge('prompt-restarts', [log(20, 'shutdown-began'), log(at, 'shutdown-approved')]);
  expect(result?.notices).toEqual(notices);
});

describe('the past', () => {
  const entry = (partition: number, key: string) => ({ topic: 'work', partition, key, value: 'first' });
  const write = (more: Partial<BodyOf<'past-write'>>) =>
    s(5, { kind: 'past-write', origin: 'transaction', entries: [entry(0, 'a')], outcome: 'ok', ...more });
  const found = (partition: number, broker: number | null, values = {}) =>
    s(400, { kind: 'past-read', topic: 'work', partition, broker, values });
  const kept = found(0, 1, { a: 'first' });

  test.for<[string, Entries, string, string]>([
    ['everything is there', [write({}), kept], 'held', 'intact'],
    [
      'a replica cannot be read',
      [write({}), kept, s(400, { kind: 'past-unread', topic: 'work', why: 'X' })],
      'inconclusive',
      'work could not be read: X',
    ],
    [
      'a transaction hangs',
      [write({}), s(400, { kind: 'past-hanging', topic: 'work', partition: 0, offset: 7 })],
      'broken',
      'never got its marker in work-0',
    ],
    ['nothing was read', [write({})], 'not-checked', 'the run ended early'],
    [
      'a follower lacks a record',
      [write({ origin: 'old record' }), kept, found(0, 2)],
      'broken',
      'broker-2 lost 1 old record',
    ],
    [
      'a partition is gone',
      [write({ origin: 'added partition' }), found(0, null)],
      'broken',
      'the cluster lost 1 record',
    ],
    [
      'half of a transaction without an outcome is visible',
      [write({ entries: [entry(0, 'a'), entry(1, 'b')], outcome: 'unknown' }), kept, found(1, 2)],
      'broken',
      'broker-2 lacked 1 record of transactions',
    ],
    [
      'none of it is visible',
      [write({ entries: [entry(0, 'a'), entry(1, 'b')], outcome: 'unknown' }), found(0, 1), found(1, 2)],
      'held',
      'intact',
    ],
    [
      'two producers get one id',
      [write({ producerId: 7 }), write({ producerId: 7 }), kept],
      'broken',
      'producer id 7',
    ],
  ])('%s', async ([, entries, state, finding]) => {
    expect(await judge('past-is-kept', entries)).toMatchObject({
      state,
      finding: expect.stringContaining(finding),
    });
  });

  const stalled = (failures: number, when: string | null = 'later') => [
    write({}),
    s(40, { kind: 'work-stalled', work: 'transactions', when, failures, error: 'X', fromNs: 10e9 }),
  ];

  test.for<[string, Entries, string]>([
    ['work stalls', stalled(3), 'broken'],
    ['it has never worked', [stalled(50, null), stalled(50)], 'not-checked'],
    ['during a fault', [stalled(3), fault(20, 30, 'kill', ['broker-1'])], 'held'],
    ['on a starved machine', [stalled(3), starved(0, 40)], 'inconclusive'],
    ['on a starved machine that refuses it promptly', [stalled(50), starved(0, 40)], 'broken'],
  ])('%s', async ([, entries, state]) => {
    expect(await judge('work-continues', entries)).toMatchObject({ state });
  });

  test('a run without a past has neither check', async () => {
    expect([await judge('past-is-kept', []), await judge('work-continues', [])]).toEqual([
      undefined,
      undefined,
    ]);
  });
});
