import { expect, test, vi } from 'vitest';
import { fetchGroupStates } from '../../../../src/kafka/requests/group-states.ts';
import type { GroupState } from '../../../../src/model/cluster/partitions.ts';
import { observeLogs, partition, snapshot } from '../evidence/context.ts';

vi.mock('../../../../src/kafka/requests/group-states.ts', () => ({ fetchGroupStates: vi.fn() }));
vi.mock('../../../../src/kafka/requests/topic-limits.ts', () => ({
  fetchRetention: async () => new Map([['orders', { ms: 86_400_000, bytes: Infinity }]]),
}));
vi.mock('../../../../src/kafka/requests/partition-offsets.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  listOffsets: async (_: unknown, wanted: Iterable<{ name: string }>) =>
    new Map(Array.from(wanted, ({ name }) => [name, { offset: 1, leaderEpoch: 0 }])),
}));

/** How often the first samples look at the offsets of a group. */
async function countLooks(groups: number): Promise<number> {
  let looks = 0;
  const state: GroupState = {
    hasMembers: false,
    isSubscriber: true,
    get offsets() {
      looks++;
      return new Map([['orders-0', 1]]);
    },
  };
  vi.mocked(fetchGroupStates).mockResolvedValue(
    new Map(Array.from({ length: groups }, (_, n) => [`group-${n}`, state])),
  );
  await observeLogs({} as never, () => snapshot(0, [partition('orders-0')])).start();
  return looks;
}

test('ten times as many groups are at most ten times as much work', async () => {
  expect(await countLooks(500)).toBeLessThanOrEqual(10 * (await countLooks(50)));
});

test.each([
  [100, []],
  [3_000, ['not-checked: whether the offsets of a group were reset during the change']],
])('with %i groups, the verdict says if polls are too rare to see a reset', async (count, expected) => {
  const state: GroupState = { hasMembers: false, isSubscriber: true, offsets: new Map([['orders-0', 1]]) };
  vi.mocked(fetchGroupStates).mockResolvedValue(
    new Map(Array.from({ length: count }, (_, n) => [`group-${n}`, state])),
  );
  const { context, start, said } = observeLogs({} as never, () => snapshot(0, [partition('orders-0')]));
  const groupPauseMs = (await start()).getGroupPauseMs();
  context.emit({ kind: 'awaited', what: 'all', isHealthy: true, groupPauseMs });
  expect(said().filter((line) => line.includes('reset'))).toEqual(expected);
});

test('a history has only the offsets that changed, and they are enough to find a rewind', async () => {
  const commit = (offset: number) =>
    vi
      .mocked(fetchGroupStates)
      .mockResolvedValue(
        new Map(
          Array.from({ length: 100 }, (_, n) => [
            `group ${n}`,
            { hasMembers: false, isSubscriber: true, offsets: new Map([['orders-0', n === 7 ? offset : 1]]) },
          ]),
        ),
      );
  commit(1);
  const { context, start, events, said } = observeLogs({} as never, () =>
    snapshot(0, [partition('orders-0')]),
  );
  const observer = await start();
  context.emit({ kind: 'change-began', command: null, maxOutageMs: null, allowed: [] });
  vi.mocked(fetchGroupStates).mockResolvedValueOnce(new Map(await commit(0)({} as never, [])));
  commit(1);
  await observer.conclude(1, () => {});
  const changed = events.flatMap((each) => (each.kind === 'group-states' ? each.commits.set.length : []));
  expect(changed.filter(Boolean)).toEqual([100, 1, 1]);
  expect(said('groups-resume')).toContain(
    'broken: group group 7 is reading records again: its offset for orders-0 moved back from 1 to 0',
  );
});
