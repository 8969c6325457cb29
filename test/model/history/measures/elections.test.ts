import { describe, expect, it } from 'vitest';
import type { Entry } from '../../../../src/model/history/entry.ts';
import { measureControllers, measureReplication } from '../../../../src/model/history/measures/elections.ts';
import { administer } from '../checkers/literals.ts';
import { controller, event, fold, healed, injected, leadership, phase } from '../literals.ts';

const measure = (...entries: Entry[]) => fold(entries, measureControllers());
const before = controller(100, 'controller-1', 3);

describe('controllers', () => {
  it('lists every epoch, and counts changes since the method began', () => {
    expect(
      measure(
        controller(50, 'controller-3', 2),
        before,
        phase(990, 'fault'),
        injected(1000),
        controller(2500, 'controller-2', 4),
        controller(4000, 'controller-1', 7),
      ),
    ).toEqual({
      changes: 2,
      electedMs: 1500,
      servesMs: null,
      loadingMs: null,
      epochs: [
        { atMs: 50, node: 'controller-3', epoch: 2 },
        { atMs: 100, node: 'controller-1', epoch: 3 },
        { atMs: 2500, node: 'controller-2', epoch: 4 },
        { atMs: 4000, node: 'controller-1', epoch: 7 },
      ],
    });
  });

  it('counts the epochs of ZooKeeper and of the KRaft quorum separately during a migration', () => {
    const found = measure(
      controller(50, 'broker-1', 4),
      phase(990, 'fault'),
      controller(2000, 'controller-1', 1),
      controller(3000, 'broker-2', 5),
      controller(4000, 'controller-3', 2),
    );
    expect(found).toMatchObject({ changes: 3 });
    expect(found.epochs.map(({ node }) => node)).toEqual([
      'broker-1',
      'controller-1',
      'broker-2',
      'controller-3',
    ]);
  });

  it('accepts the low epochs of a new quorum after a rollback to ZooKeeper', () => {
    const back = event(5000, {
      kind: 'action',
      what: 'revert',
      phase: 'dual-write',
      tookMs: 900,
      detail: '',
    });
    const found = measure(
      controller(50, 'broker-1', 4),
      controller(1000, 'controller-1', 2),
      { ...back, node: 'broker-1' } as Entry,
      controller(2000, 'controller-2', 1),
      back,
      controller(6000, 'controller-2', 1),
      phase(7000, 'fault'),
      injected(7010, ['controller-2']),
      controller(8010, 'controller-3', 2),
    );
    expect(found).toMatchObject({ changes: 1, electedMs: 1000 });
    expect(found.epochs.map(({ node, epoch }) => `${node}:${epoch}`)).toEqual([
      ...['broker-1:4', 'controller-1:2', 'controller-2:1', 'controller-3:2'],
    ]);
  });

  it('ignores known and older epochs, and reports without a controller or an epoch', () => {
    const found = measure(
      before,
      injected(1000),
      controller(1100, null, null),
      controller(1200, 'controller-2', null),
      controller(1300, 'controller-1', 3),
      controller(1400, 'controller-3', 2),
    );
    expect(found).toMatchObject({ changes: 0, electedMs: null });
    expect(found.epochs).toHaveLength(1);
  });

  it('counts an election before the effect was confirmed as 0 ms', () => {
    const early = controller(1200, 'controller-2', 4);
    expect(measure(before, phase(1000, 'fault'), early, injected(1500))).toMatchObject({
      changes: 1,
      electedMs: 0,
    });
  });

  it('does not count an election of an earlier step as a result of the fault', () => {
    const [creating, killing] = [phase(1000, 'fault'), phase(5000, 'fault')];
    const history = [before, creating, controller(2000, 'controller-2', 4), killing, injected(5100)];
    expect(measure(...history)).toMatchObject({ changes: 1, electedMs: null });
    expect(measure(...history, controller(6100, 'controller-3', 5))).toMatchObject({
      changes: 2,
      electedMs: 1000,
    });
  });

  it('does not count the first observed epoch as a change', () => {
    expect(measure(injected(1000), controller(1100, 'controller-1', 3))).toMatchObject({
      changes: 0,
      electedMs: null,
    });
  });

  it('is unknown without a method, and without any epoch', () => {
    expect(measure(before, controller(2000, 'controller-2', 4)).changes).toBeNull();
    expect(measure(injected(1000), controller(1100, 'broker-1', null))).toEqual({
      changes: null,
      electedMs: null,
      servesMs: null,
      loadingMs: null,
      epochs: [],
    });
  });

  describe('serve admin requests again', () => {
    const found = (windows: [fromMs: number, toMs: number | null][], ...entries: Entry[]) =>
      fold(
        entries,
        measureControllers({
          administration: () => ({
            partition: 0,
            longestMs: 0,
            unavailableMs: 0,
            windows: windows.map(([fromMs, toMs]) => ({
              fromMs,
              toMs,
              atLeastMs: 0,
              atMostMs: 0,
              ongoing: toMs === null,
            })),
          }),
        }),
      );
    const serving = (...of: Parameters<typeof found>) => found(...of).servesMs;

    it('at the end of the outage, after loading metadata', () => {
      const elected = [
        controller(50, 'controller-1', 3),
        injected(1000),
        controller(2500, 'controller-2', 4),
      ];
      expect(found([[900, 4200]], ...elected)).toMatchObject({
        electedMs: 1500,
        servesMs: 3200,
        loadingMs: 1700,
      });
      expect(found([[900, null]], ...elected)).toMatchObject({ servesMs: null, loadingMs: null });
    });

    it('at the end of the outage of the fault, not of an earlier outage or one of the healing', () => {
      const run = [administer(990), injected(1000), administer(1001), healed(9000)];
      expect(
        serving(
          [
            [200, 800],
            [1003, 3500],
            [9100, 9900],
          ],
          ...run,
        ),
      ).toBe(2500);
    });

    it('with the first success of a later request if there was no outage', () => {
      const early = administer(999);
      expect(serving([[9100, 9900]], injected(1000), early, administer(1040), healed(9000))).toBe(42);
    });

    it('never if the outage is ongoing or no request succeeds', () => {
      expect(serving([[990, null]], injected(1000))).toBeNull();
      expect(serving([], injected(1000), administer(1100, { outcome: 'fail' }))).toBeNull();
    });
  });
});

const measureReplicas = (...entries: Entry[]) => fold(entries, measureReplication());
const unknownElections = { decisiveElections: null, electedFirstInList: null, electedSmallestId: null };
const baseline = [leadership(0, 1, 5, [1, 2, 3], 0), leadership(0, 2, 3, [2, 3, 1], 1)];

describe('replication', () => {
  it('counts ISR shrinks and leader changes on all partitions', () => {
    expect(
      measureReplicas(
        ...baseline,
        leadership(500, 2, 3, [2, 3], 1),
        leadership(600, 2, 3, [2, 3, 1], 1),
        phase(990, 'fault'),
        leadership(995, 2, 3, [2, 3], 1),
        injected(1000),
        leadership(1500, null, 6, [2, 3], 0),
        leadership(2000, 2, 7, [2, 3], 0),
        leadership(3000, 2, 7, [2, 3, 1], 0),
        leadership(4000, 1, 8, [2, 3, 1], 0),
      ),
    ).toMatchObject({ isrShrinks: 2, leaderChanges: 2 });
  });

  it('ignores the same leader in a new epoch, and outdated metadata', () => {
    expect(
      measureReplicas(
        ...baseline,
        injected(1000),
        leadership(1100, null, 6, [1, 2, 3], 0),
        leadership(1200, 1, 7, [1, 2, 3], 0),
        leadership(1300, 3, 6, [1, 2, 3], 0),
        leadership(1400, 1, 7, [1, 2, 3], 0),
      ),
    ).toMatchObject({ isrShrinks: 0, leaderChanges: 0 });
  });

  it('is unknown without a method, and without leadership events', () => {
    const unknown = { isrShrinks: null, leaderChanges: null, ...unknownElections };
    expect(measureReplicas(...baseline, leadership(2000, 2, 6, [2], 0))).toEqual(unknown);
    expect(measureReplicas(injected(1000))).toEqual(unknown);
  });
});

describe('the rule by which a leader is elected', () => {
  /** The leader is the first replica in the list. It leaves the ISR, and `leader` is elected. */
  const elected = (list: number[], leader: number, isr = list.slice(1), epoch = 1) =>
    measureReplicas(
      leadership(0, list[0]!, 0, list, 0, list),
      injected(1000),
      leadership(2000, leader, epoch, isr, 0, list),
    );
  const elections = (decisiveElections: number, electedFirstInList: number, electedSmallestId: number) => ({
    decisiveElections,
    electedFirstInList,
    electedSmallestId,
  });

  it('shows if the first in-sync replica in the list does not have the smallest id', () => {
    expect(elected([2, 3, 1], 3)).toMatchObject(elections(1, 1, 0));
    expect(elected([2, 3, 1], 1)).toMatchObject(elections(1, 0, 1));
    expect(elected([1, 4, 2, 3], 3)).toMatchObject(elections(1, 0, 0));
  });

  it('depends on the order of the list, not of the ISR', () => {
    expect(elected([2, 3, 1], 3, [1, 3])).toMatchObject(elections(1, 1, 0));
  });

  it('does not show if both rules elect the same replica, or only one is in sync', () => {
    expect(elected([3, 1, 2], 1)).toMatchObject(elections(0, 0, 0));
    expect(elected([2, 3, 1], 3, [3])).toMatchObject(elections(0, 0, 0));
    expect(
      measureReplicas(
        leadership(0, 2, 0, [2, 3], 0, [2, 3, 1]),
        injected(1000),
        leadership(2000, 3, 1, [3, 1], 0, [2, 3, 1]),
      ),
    ).toMatchObject(elections(0, 0, 0));
  });

  it('does not show if the old leader is still in sync', () => {
    expect(elected([2, 3, 1], 3, [2, 3, 1])).toMatchObject({ leaderChanges: 1, ...elections(0, 0, 0) });
  });

  it('does not show if an earlier election was missed', () => {
    expect(elected([2, 3, 1], 3, [3, 1], 2)).toMatchObject({ leaderChanges: 1, ...elections(0, 0, 0) });
  });

  it('shows after a period without a leader', () => {
    expect(
      measureReplicas(
        leadership(0, 2, 0, [2, 3, 1], 0, [2, 3, 1]),
        injected(1000),
        leadership(1500, null, 0, [2, 3, 1], 0, [2, 3, 1]),
        leadership(2000, 3, 1, [3, 1], 0, [2, 3, 1]),
      ),
    ).toMatchObject(elections(1, 1, 0));
  });

  it('uses the replica list from before the election', () => {
    expect(
      measureReplicas(
        leadership(0, 2, 0, [2, 3, 1], 0, [2, 3, 1]),
        injected(1000),
        leadership(1500, 2, 0, [2, 3, 1], 0, [2, 1, 3]),
        leadership(2000, 1, 1, [3, 1], 0, [2, 1, 3]),
      ),
    ).toMatchObject(elections(0, 0, 0));
  });

  it('counts only elections since the method began', () => {
    const early = leadership(500, 3, 1, [3, 1], 0, [2, 3, 1]);
    expect(
      measureReplicas(leadership(0, 2, 0, [2, 3, 1], 0, [2, 3, 1]), early, injected(1000)),
    ).toMatchObject(elections(0, 0, 0));
  });

  it('is unknown if the history has no replica lists', () => {
    expect(measureReplicas(...baseline, injected(1000), leadership(2000, 2, 6, [2, 3]))).toEqual({
      isrShrinks: 1,
      leaderChanges: 1,
      ...unknownElections,
    });
  });
});
