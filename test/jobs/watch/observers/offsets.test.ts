import { expect, test, vi } from 'vitest';
import { Restrictions } from '../../../../src/jobs/watch/evidence/restrictions.ts';
import { trackTruncation } from '../../../../src/jobs/watch/evidence/truncation.ts';
import { observeOffsets } from '../../../../src/jobs/watch/observers/offsets.ts';
import type { Snapshots } from '../../../../src/jobs/watch/observers/snapshots.ts';
import { fetchGroupStates } from '../../../../src/kafka/requests/group-states.ts';
import type { GroupState } from '../../../../src/model/cluster/partitions.ts';
import { createScene, partition, snapshot } from '../evidence/scene.ts';

vi.mock('../../../../src/kafka/requests/group-states.ts', () => ({ fetchGroupStates: vi.fn() }));
vi.mock('../../../../src/kafka/requests/topic-limits.ts', () => ({
  fetchRetention: async () => new Map([['orders', { ms: 86_400_000, bytes: Infinity }]]),
}));
vi.mock('../../../../src/kafka/requests/partition-offsets.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  listOffsets: async () => new Map([['orders-0', { offset: 1, leaderEpoch: 0 }]]),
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
  const { scene } = createScene();
  const snapshots = { latest: () => snapshot(0, [partition('orders-0')]) } as Snapshots;
  await observeOffsets(scene, snapshots, trackTruncation(scene), new Restrictions());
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
  const { scene, said } = createScene();
  const snapshots = { latest: () => snapshot(0, [partition('orders-0')]), hurry() {} } as Snapshots;
  const observer = await observeOffsets(scene, snapshots, trackTruncation(scene), new Restrictions());
  await observer.conclude({ beganNs: 0, endedNs: 0 }, 1_000, () => {});
  expect(said().filter((line) => line.includes('reset'))).toEqual(expected);
});
