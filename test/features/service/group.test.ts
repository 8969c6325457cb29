import { describe, expect, test } from 'vitest';
import { explainCause } from '../../../src/features/service/causes/explain-cause.ts';
import { explainDamage, findDamage, findWaits } from '../../../src/features/service/failure.ts';
import { describeGuarantee } from '../../../src/features/service/matchers.ts';
import { commit, fault, group, measure, type Outputs, signal, stalled, type Timed } from './timed-history.ts';

const start = group(0, { a: [0], b: [1] });

describe('a deployment', () => {
  test('with an eager assignor also stalls the partitions that do not move', () => {
    const events = [
      start,
      signal(10, 'SIGTERM'),
      group(10.1, { b: [] }, false),
      group(14, { c: [0], b: [1] }),
    ];
    const service = measure([stalled(10, 14), stalled(12, 14)], events);
    expect(service.group).toEqual({ id: 'billing', rebalances: 1, movedMs: 4_100, keptMs: 2_100 });
    expect(service.partitions.map(({ totalMs }) => totalMs)).toEqual([4_100, 2_100]);
    expect(service.kinds).toEqual([]);
  });

  test('with a cooperative assignor counts the two rounds as one rebalance', () => {
    const rounds = [group(10, { a: [], b: [1], c: [] }), group(11, { a: [], b: [], c: [] }, false)];
    const service = measure([stalled(10, 13)], [start, ...rounds, group(13, { a: [], b: [1], c: [0] })]);
    expect(service.group).toMatchObject({ rebalances: 1, movedMs: 3_100, keptMs: 0 });
  });

  test('with static members needs no rebalance, and a slow restart is no late leave', () => {
    const events = [
      group(0, { 'a/1': [0], b: [1] }),
      signal(10, 'SIGTERM'),
      group(18, { 'a/2': [0], b: [1] }),
    ];
    expect(measure([stalled(10, 18)], events)).toMatchObject({
      group: { rebalances: 0, movedMs: 8_100 },
      kinds: [],
    });
  });

  test('has no group figures and no cause if the group is unknown', () => {
    expect(measure([stalled(10, 55)], [signal(10, 'SIGKILL')])).toMatchObject({ group: null, kinds: [] });
  });
});

describe('lost inputs', () => {
  const swallowed: Outputs = (second) => (second >= 5 && second < 9 ? [] : stalled(9, 20)(second));
  const events = [start, commit(4, 40), commit(9, 90), signal(10, 'SIGKILL'), group(20, { b: [0, 1] })];

  test('are explained by a committed offset that was ahead of the output', () => {
    const { causes } = measure([swallowed], [...events, fault({ of: 'service', api: 'Produce' })]);
    expect(causes.map((cause) => explainCause(cause).evidence)).toEqual([
      expect.stringContaining('had committed offset 90 of in-0, although offset 50 had no result'),
    ]);
  });

  test.each([
    ['exactly-once', 'Exactly-once needs transactions', true],
    ['at-least-once', 'Commit only after', false],
  ] as const)('get the advice that achieves %s in one round', (guarantee, advice, needsTransactions) => {
    const service = measure([swallowed], events, { expect: guarantee });
    expect(describeGuarantee({ ...service, answer: '' }).message()).toContain(`What to do: ${advice}`);
    expect(explainDamage(findDamage(service)).advice.join().includes('transactions')).toBe(needsTransactions);
  });

  test('are not blamed on the application if a broker failed', () => {
    expect(measure([swallowed], [...events, fault()]).kinds).toEqual([]);
  });

  test('are not blamed on commits if the application drops single records', () => {
    const dropping: Outputs = (second) => (Math.round(second * 10) % 10 === 9 ? [] : stalled(9, 20)(second));
    expect(measure([dropping], events)).toMatchObject({ lost: 60, kinds: [] });
  });
});

describe('duplicates', () => {
  const repeated: Outputs = (second) => (second >= 6 && second < 10 ? [second, 12] : stalled(10, 12)(second));
  const moved = [start, commit(6, 60), group(12, { b: [0, 1] })];

  test('from the committed offset on are explained by the way in which the partition moved', () => {
    expect(measure([repeated], [...moved, signal(10, 'SIGTERM')]).causes).toEqual([
      { kind: 'no-commit-on-shutdown', source: 'in-0', committedOffset: 60, outputOffset: 100 },
    ]);
    const revoked = [start, commit(6, 60), group(12, { a: [], b: [1], c: [0] })];
    expect(measure([repeated], revoked).kinds).toEqual(['no-commit-on-rebalance']);
  });

  test('belong to the shutdown, even if the next instance joins at once', () => {
    const events = [
      ...moved,
      signal(10, 'SIGTERM'),
      group(12.2, { b: [], c: [] }, false),
      group(13, { b: [0], c: [1] }),
    ];
    expect(measure([repeated], events).kinds).toEqual(['no-commit-on-shutdown']);
  });

  test('after a crash are a mistake only if exactly once is expected', () => {
    const events = [...moved, signal(10, 'SIGKILL')];
    expect(measure([repeated], events).kinds).toEqual([]);
    expect(measure([repeated], events, { expect: 'exactly-once' }).kinds).toEqual(['crash-before-commit']);
  });

  test('after a crash call for transactions, also if the commits were blocked', () => {
    const blocked = fault({ of: 'service', api: 'OffsetCommit' });
    const events = [...moved, blocked, signal(10, 'SIGKILL')];
    expect(measure([repeated], events, { expect: 'exactly-once' }).kinds).toEqual(['crash-before-commit']);
  });

  test('have no cause if they do not begin at a committed offset, or if commits were blocked', () => {
    const shutdown = [start, signal(10, 'SIGTERM'), group(12, { b: [0, 1] })];
    expect(measure([repeated], [...shutdown, commit(3, 30)]).kinds).toEqual([]);
    const blocked = fault({ of: 'service', api: 'OffsetCommit' });
    expect(measure([repeated], [...shutdown, commit(6, 60), blocked]).kinds).toEqual([]);
  });
});

describe('a stall', () => {
  const takeOver = (second: number) => group(second, { b: [0, 1] });

  test.each([
    ['SIGKILL', 55, ['long-session']],
    ['SIGKILL', 20, []],
    ['SIGTERM', 20, ['no-leave']],
    ['SIGTERM', 13, []],
  ] as const)(
    'from %s at 10 s until the member is removed at %d s has the causes %j',
    (name, second, kinds) => {
      expect(measure([stalled(10, second)], [start, signal(10, name), takeOver(second)]).kinds).toEqual(
        kinds,
      );
    },
  );

  test('for a long session gets no fixed values, which recommend would contradict', () => {
    expect(explainCause({ kind: 'long-session' }).advice).toMatch(/^[^=]*"recommend"[^=]*$/);
  });

  test('of a member that drops out and returns points to a slow handler, unless its instance was frozen', () => {
    const events = [start, takeOver(17), group(22, { c: [0], b: [1] })];
    expect(measure([stalled(10, 17)], events).kinds).toEqual(['slow-handler']);
    expect(measure([stalled(10, 17)], [...events, signal(10, 'SIGSTOP')]).kinds).toEqual([]);
  });

  test('is no sign of a slow handler if it begins when the consumer leaves', () => {
    expect(measure([stalled(17, 25)], [start, takeOver(17), group(25, { c: [0], b: [1] })]).kinds).toEqual(
      [],
    );
  });

  test('that does not end is explained by an empty group', () => {
    const stopped: Outputs = (second) => (second < 10 ? [second] : []);
    const events = [start, fault(), group(10, {}, false)];
    expect(measure([stopped, stopped], events, { state: 'stuck' }).kinds).toEqual(['consumer-stopped']);
  });
});

describe('an open transaction', () => {
  const blocked = (from: number, to: number): Timed => [
    to,
    { kind: 'output-blocked', partition: 0, waitedMs: (to - from) * 1_000 },
  ];
  const crash = (leftAt: number, ...events: Timed[]) =>
    measure(
      [stalled(10, 75), stalled(10, 75)],
      [start, signal(10, 'SIGKILL'), group(leftAt, { b: [0, 1] }), ...events],
    );

  test('of a killed instance is named before its long session', () => {
    const service = crash(55, blocked(10.5, 75));
    expect(service.causes[0]).toEqual({ kind: 'open-transaction', instance: 1, waitedMs: 65_000 });
    expect(findWaits(service).causes).toMatchObject([{ kind: 'open-transaction' }, { kind: 'long-session' }]);
    expect(findDamage(service).causes).toEqual([]);
  });

  test('is the only cause if the session is short, also after a lost commit', () => {
    const lostCommit = fault({ of: 'service', api: 'EndTxn' });
    expect(crash(20, lostCommit, blocked(4, 75)).kinds).toEqual(['open-transaction']);
  });

  test.each([
    ['the history shows none', []],
    ['it expired after a timeout of 10 s', [blocked(10, 30)]],
    ['it began long after the crash', [blocked(25, 75)]],
    ['a broker failed', [fault(), blocked(10, 75)]],
  ])('is not named if %s', (_, events) => {
    expect(crash(20, ...events).kinds).toEqual([]);
  });
});
