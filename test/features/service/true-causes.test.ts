/** Pairs of histories that differ in one fact, which decides whether a cause may be named. */
import { describe, expect, test } from 'vitest';
import { explainDamage, findDamage } from '../../../src/features/service/failure.ts';
import type { WireOutcome } from '../../../src/model/cluster/wire.ts';
import { atOnce, commit, fault, group, measure, signal, stalled, type Timed } from './timed-history.ts';
import { client, eachSecond, fetch, lose, request, sentCommit, toldOffset } from './wire-events.ts';

const start = [group(0, { a: [0, 1] }), fault({ of: 'service', api: 'Produce' })];
const exit: Timed = [10.6, { kind: 'pipeline-restarted', instance: 1, reason: 'status 1' }];

test.each<[WireOutcome, number, string]>([
  ['TOPIC_AUTHORIZATION_FAILED', 10.1, 'dropped-send'],
  ['TOPIC_AUTHORIZATION_FAILED', 10.4, 'early-commit'],
  ['NOT_LEADER_OR_FOLLOWER', 10.1, 'early-commit'],
])('a commit at 10.2 s and an exit, with %s at %d s, show %s', (error, at, kind) => {
  const events = [request(10, at, 'Produce', error), sentCommit(10.2, 110), commit(10.3, 110), exit];
  expect(measure([lose(10, 11)], [...start, ...events]).kinds).toEqual([kind]);
});

test('the evidence is about the partition of the first lost input', () => {
  const ofOther: Timed = [9, { kind: 'pipeline-committed', source: 'in-1', offset: 140 }];
  const events = [...start, commit(9, 100), ofOther, signal(9.95, 'SIGKILL')];
  const { causes, firstAffected } = measure([lose(8, 10), lose(8.5, 14)], events);
  expect([causes[0]!.source, firstAffected![0]!.source]).toEqual(['in-0', 'in-0']);
});

describe('a service whose counts are wrong', () => {
  const crash = [sentCommit(8, 80), fetch(9.5, 95), signal(10, 'SIGKILL')];
  const written = request(9, 9.1, 'Produce', 'ok');
  const count = (problems: string[], ...events: Timed[]) =>
    measure([atOnce], [...start, request(1, 1.1, 'Fetch', 'ok'), ...crash, ...events], { problems });

  test('has read records again after a crash', () => {
    const service = count(['14 instead of 12'], written, toldOffset(20, 80));
    expect(service.causes).toMatchObject([{ kind: 'crash-before-commit', committedOffset: 80, offset: 95 }]);
    expect(explainDamage(findDamage(service)).advice.join()).not.toContain('--expect');
  });

  test.each<[string, string[], Timed[]]>([
    ['the counts are right after all', [], [written, toldOffset(20, 80)]],
    ['it uses transactions', ['wrong'], [written, toldOffset(20, 80), client({ transactionMs: 10_000 })]],
    ['it wrote nothing after its commit', ['wrong'], [toldOffset(20, 80)]],
    ['it resumed where it had stopped', ['wrong'], [written, sentCommit(9.6, 95), toldOffset(20, 95)]],
  ])('has no cause if %s', (_, problems, events) => {
    expect(count(problems, ...events).kinds).toEqual([]);
  });
});

test.each<[string, Timed[], string[]]>([
  ['it was killed', [signal(14.9, 'SIGKILL')], ['early-answer']],
  ['it skipped what came while it was down', [signal(9.95, 'SIGKILL')], ['early-answer']],
  [
    'its writes failed',
    eachSecond(10, 15, (at) => request(at, at + 0.1, 'Produce', 'closed')),
    ['dropped-send'],
  ],
  ['it was killed much later', [signal(40, 'SIGKILL')], []],
  ['it also consumes', [signal(14.9, 'SIGKILL'), fetch(1, 1)], []],
])('an API that writes to the output topic loses inputs, and %s', (_, events, kinds) => {
  const all = [fault({ of: 'service', api: 'Produce' }), request(1, 1.1, 'Produce', 'ok'), ...events];
  expect(measure([lose(10, 15), lose(10, 15)], all, { isHttp: true }).kinds).toEqual(kinds);
});

describe('a service that sends no request during its stall', () => {
  const beat = (from: number, to: number): Timed[] =>
    eachSecond(from, to, (second) => request(second, second + 0.1, 'Heartbeat', 'ok'));
  const stall = (...events: Timed[]) =>
    measure([stalled(10, 40)], [...start, fetch(1, 1), ...beat(0, 11), ...beat(40, 60), ...events]).causes;

  test('is frozen, and no slow handler, although it drops out of its group', () => {
    const events = [group(20, {}, false), group(40, { b: [0, 1] })];
    expect(stall(...events)).toEqual([{ kind: 'frozen', waitedMs: 29_900 }]);
  });

  test('names the instance that a fault has frozen', () => {
    expect(stall(signal(10, 'SIGSTOP'))).toMatchObject([{ kind: 'frozen', instance: 1 }]);
  });

  test.each<[string, Timed[]]>([
    ['its heartbeats continue', beat(11, 40)],
    ['a request had just failed', [request(10, 10.2, 'Fetch', 'closed')]],
    ['it has left its group', [request(10, 10.2, 'LeaveGroup', 'ok')]],
    ['it was killed', [signal(10, 'SIGKILL')]],
    [
      'a broker has long been refusing connections, which leaves no trace of an attempt',
      [[2, { kind: 'wire-connections', broker: 'b9', open: 0, opened: 0, failed: 0, isRefusing: true }]],
    ],
  ])('is not frozen if %s', (_, events) => {
    expect(stall(...events).map(({ kind }) => kind)).not.toContain('frozen');
  });
});
