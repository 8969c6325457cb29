import { beforeAll, expect, test } from 'vitest';
import { loadExtensions } from '../../src/entry/extensions.ts';
import { faults } from '../../src/faults/index.ts';
import { podAbilities } from '../../src/model/cluster/cluster.ts';
import { groups } from '../live/fault-groups.ts';

beforeAll(loadExtensions);

test('every fault is in a group of the live test', () => {
  const tested = groups.flatMap(({ injections }) => injections.map(({ fault }) => fault));
  // test/live/kubernetes has the faults of pods, test/live/regions that of MirrorMaker, and
  // test/live/services and test/corpus those of services, their stores and their topics.
  const elsewhere = [
    ...['kill-mirror', 'stop-store', 'pause-store', 'odd-record', 'change-address', 'cut-dependencies'],
    ...['add-partitions', 'move-leaders', 'expire-inputs', 'delete-input-topic', 'hold-output'],
    ...['add-instance', 'lose-store-answers', 'lose-dependency-answers'],
  ];
  const ofDocker = faults.filter(
    ({ kind, needs }) => !elsewhere.includes(kind) && !needs.some((each) => podAbilities.includes(each)),
  );
  expect(tested.sort()).toEqual(ofDocker.map(({ kind }) => kind).sort());
});
