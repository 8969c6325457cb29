import { expect, test } from 'vitest';
import { trackGroupProgress } from '../../../src/watch/evidence/group-progress.ts';
import { createScene } from './scene.ts';

/**
 * The topic gets 10 records a second, and the change ends at second 10.
 * @param getState the group's offset and whether it has members, by second
 */
function follow(
  getState: (second: number) => [offset: number, hasMembers: boolean],
  name = 'billing',
  perSecond = 10,
) {
  const { scene, time, said } = createScene();
  const ends = new Map([['orders-0', { offset: 100, leaderEpoch: 0 }]]);
  const read = () => {
    const [offset, hasMembers] = getState(time.second);
    return new Map([
      [name, { hasMembers, isSubscriber: name !== 'flink', offsets: new Map([['orders-0', offset]]) }],
    ]);
  };
  // The records from offset 50 on were written in the last minutes.
  const progress = trackGroupProgress(scene, ends, new Map([['orders-0', { offset: 50, leaderEpoch: 0 }]]));
  progress.add(read(), 0, true);
  while (time.second++ < 69) {
    ends.set('orders-0', { offset: 100 + perSecond * time.second, leaderEpoch: 0 });
    progress.add(read(), time.second * 1e9, false);
  }
  progress.conclude(10e9);
  return { said: said(), awaited: progress.findAwaited(10e9) };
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

test('groups that were idle or stuck before are not awaited', () => {
  expect(follow(() => [100, false])).toEqual({ said: [], awaited: [] });
  expect(follow(() => [7, true])).toEqual({ said: [], awaited: [] });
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
