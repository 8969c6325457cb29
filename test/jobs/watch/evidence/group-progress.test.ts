import { expect, test } from 'vitest';
import { trackGroupProgress } from '../../../../src/jobs/watch/evidence/group-progress.ts';
import { Restrictions } from '../../../../src/jobs/watch/evidence/restrictions.ts';
import { compareAcls } from '../../../../src/jobs/watch/observers/restriction-rules.ts';
import type { GroupState } from '../../../../src/model/cluster/partitions.ts';
import { toAcl } from '../../../kafka/requests/written-inventory.ts';
import { createContext, recordInto } from './context.ts';

/**
 * The topic gets 10 records a second, and the change ends at second 10.
 * @param getState the group's offset and whether it has members, by second
 */
function follow(
  getState: (second: number) => [offset: number, hasMembers: boolean],
  name = 'billing',
  perSecond = 10,
  restrictions = new Restrictions(),
) {
  const { context, time, said } = createContext();
  const ends = new Map([['orders-0', { offset: 100, leaderEpoch: 0 }]]);
  const read = () => {
    const [offset, hasMembers] = getState(time.second);
    return new Map([
      [name, { hasMembers, isSubscriber: name !== 'flink', offsets: new Map([['orders-0', offset]]) }],
    ]);
  };
  // The records from offset 50 on were written in the last minutes.
  const progress = trackGroupProgress(context, ends, new Map([['orders-0', 50]]), restrictions);
  progress.add(read(), 0, true);
  while (time.second++ < 69) {
    ends.set('orders-0', { offset: 100 + perSecond * time.second, leaderEpoch: 0 });
    progress.add(read(), time.second * 1e9, false);
  }
  const backlog = { ends, openTransactions: new Map() };
  progress.conclude(10e9, backlog);
  return { said: said(), awaited: progress.findAwaited(10e9, backlog) };
}

const upTo = (second: number) => 100 + 10 * second;

test('a consumer that restarts and resumes is fine', () => {
  const result = follow((second) => (second > 5 && second < 30 ? [upTo(5), false] : [upTo(second), true]));
  expect(result).toEqual({ said: [], awaited: [] });
});

test('a group that has lost its members fails if records wait for it', () => {
  const dies = (second: number): [number, boolean] => [upTo(Math.min(second, 5)), second <= 5];
  expect(follow(dies).said).toEqual([
    'broken: group billing lost all of its members, with 639 records waiting',
  ]);
  expect(follow((second) => [100, second <= 5], 'job', 0).said).toEqual([
    'noted: group job lost all of its members',
  ]);
  expect(follow(dies, 'console-consumer-4711').said).toEqual([]);
});

test('a group that committed regularly and has stopped fails, with or without members', () => {
  for (const hasMembers of [true, false]) {
    expect(follow((second) => [upTo(Math.min(second, 5)), hasMembers]).said).toEqual([
      'broken: group billing has not committed in the 60.0 s since the change, with 639 records waiting',
    ]);
  }
});

test('a group that was never seen to commit is in doubt, if it had kept up until the change', () => {
  expect(follow(() => [90, true]).said).toEqual([
    expect.stringMatching(/^unknown: group billing has not committed/),
  ]);
});

test('finds a reset to an offset that the group had passed during the watch', () => {
  const restarts = (second: number): [number, boolean] => [second === 31 ? 200 : upTo(second), second !== 31];
  expect(follow(restarts).said).toEqual([expect.stringMatching(/^broken: .* moved back from 400 to 200$/)]);
});

test('finds a consumer that was stopped, moved forward twice, and started again', () => {
  const offsets = [100, 110, 110, 125, 140];
  expect(follow((second) => [offsets[second] ?? upTo(second), second < 2 || second > 4]).said).toEqual([
    'broken: group billing skipped 30 records: its offsets moved forward while it had no members',
  ]);
});

test('groups that may have been idle or stuck before are not awaited, but named', () => {
  const unchecked = { said: ['not-checked: whether group billing still reads'], awaited: [] };
  expect(follow(() => [100, false])).toEqual(unchecked);
  expect(follow(() => [7, true])).toEqual(unchecked);
});

test('an abandoned group, and a group without new records, need no word', () => {
  expect(follow(() => [7, false])).toEqual({ said: [], awaited: [] });
  expect(follow(() => [100, false], 'job', 0)).toEqual({ said: [], awaited: [] });
});

test('finds an offset that went back, although the group has caught up again', () => {
  expect(follow((second) => [second === 6 ? 0 : upTo(second), true]).said).toEqual([
    'broken: group billing is reading records again: its offset for orders-0 moved back from 150 to 0',
  ]);
});

test('the offsets of an idle group can move forward for several reasons', () => {
  const jumps = (second: number): [number, boolean] => [second < 6 ? 7 : upTo(6), false];
  expect(follow(jumps).said).toEqual([
    'unknown: group billing may have skipped 153 records: its offsets moved forward while it had no members',
  ]);
  expect(follow(jumps, 'flink').said).toEqual(['not-checked: whether group flink skipped records']);
});

/**
 * The group keeps reading orders-1.
 * @param getState the end of orders-0 and the group's offset there, by second
 */
function followPartitions(
  getState: (second: number) => [end: number, offset: number],
  { openAt, ...fields }: Partial<GroupState> & { openAt?: number } = {},
) {
  const { context, time, said } = createContext();
  const ends = new Map<string, { offset: number; leaderEpoch: number }>();
  const progress = trackGroupProgress(context, ends, new Map([['orders-0', 50]]), new Restrictions());
  for (; time.second < 70; time.second++) {
    const [end, offset] = getState(time.second);
    ends.set('orders-0', { offset: end, leaderEpoch: 0 });
    ends.set('orders-1', { offset: upTo(time.second), leaderEpoch: 0 });
    const offsets = new Map(Object.entries({ 'orders-0': offset, 'orders-1': upTo(time.second) }));
    const state = { hasMembers: true, isSubscriber: true, offsets, ...fields };
    progress.add(new Map([['billing', state]]), time.second * 1e9, time.second < 3);
  }
  progress.conclude(10e9, { ends, openTransactions: new Map(openAt ? [['orders-0', openAt]] : []) });
  return said();
}

test('a group has to resume on each of its partitions', () => {
  expect(followPartitions((second) => [upTo(second), upTo(Math.min(second, 5))])).toEqual([
    'broken: group billing has not committed for orders-0 in the 60.0 s since the change, with 639 records waiting',
  ]);
});

test('an open transaction blocks a group, even if the group reaches it only after the change', () => {
  expect(followPartitions((second) => [upTo(second), upTo(Math.min(second, 13))], { openAt: 230 })).toEqual([
    'broken: group billing is blocked by an open transaction in orders-0 at offset 230, with 559 records waiting',
  ]);
  expect(followPartitions((second) => [upTo(second), upTo(second)], { openAt: 230 })).toEqual([]);
});

test('transaction markers at the end of a quiet partition are not blamed on the group', () => {
  expect(followPartitions(() => [102, 100])).toEqual([]);
  expect(followPartitions((second) => (second < 5 ? [100, 100] : [104, 102]))).toEqual([
    'not-checked: whether group billing still reads orders-0',
  ]);
});

test('a share group is judged by its lag, and is not checked without offsets', () => {
  const grows = (second: number): [number, number] => [upTo(second), 100];
  expect(followPartitions(grows, { isShareGroup: true, caughtUp: new Set(['orders-0']) })).toEqual([]);
  expect(followPartitions(grows, { isShareGroup: true, offsets: new Map() })).toEqual([
    'not-checked: share group billing',
  ]);
});

test('a scheduled job that comes and goes during the change is not awaited', () => {
  const visits = (second: number): [number, boolean] => [upTo(Math.min(second, 5)), second > 0 && second < 7];
  expect(follow(visits)).toEqual({ said: ['not-checked: whether group billing still reads'], awaited: [] });
});

test('one late commit does not prove that a group still reads', () => {
  expect(follow((second) => [upTo(second < 12 ? Math.min(second, 7) : 9), true]).said).toEqual([
    'broken: group billing has not committed in the last 59.0 s, with 599 records waiting',
  ]);
});

test('a sink that has not flushed one of its partitions yet is not blamed', () => {
  expect(followPartitions((second) => [upTo(second), 90])).toEqual([
    'not-checked: whether group billing still reads orders-0',
  ]);
});

test('a group that was far behind is in doubt if it loses its members', () => {
  expect(follow((second) => [7, second < 5]).said).toEqual([expect.stringMatching(/^unknown: .* lost all/)]);
});

test.each([
  ['READ on GROUP billing', 5, true],
  ['READ on TOPIC orders', 5, true],
  ['READ on GROUP audit', 5, false],
  ['WRITE on TOPIC orders', 5, false],
  ['READ on GROUP billing', 30, false],
])('%s is removed at second %i; it is blamed for a stop at second 5: %s', (right, second, isBlamed) => {
  const acl = `User:a from host * ALLOW ${right} (LITERAL)`;
  const restrictions = new Restrictions();
  const { context, time } = createContext();
  const record = recordInto(restrictions, context, [{ topic: 'orders', group: 'billing' }]);
  record('ACLs', [], second * 1e9);
  time.second = second + 1;
  record('ACLs', compareAcls([toAcl(acl)], []), (second + 1) * 1e9);
  const [said] = follow((now) => [upTo(Math.min(now, 5)), true], 'billing', 10, restrictions).said;
  expect(said).toMatch(/^broken: group billing has not committed/);
  expect(said!.endsWith(`(likely cause: ACL ${acl} was removed)`)).toBe(isBlamed);
});
