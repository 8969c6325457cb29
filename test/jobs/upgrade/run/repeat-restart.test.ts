import '../../../faults/mocks.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { HarnessError } from '../../../../src/base/errors.ts';
import { restartOneByOne } from '../../../../src/jobs/upgrade/run/rolling-restart.ts';
import { namePartition } from '../../../../src/model/cluster/partitions.ts';
import { findNode } from '../../../../src/model/cluster/topology.ts';
import { topic, useSimulatedTime } from '../../../faults/simulated-cluster.ts';
import { UpgradeScene } from './scene.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

/** The first attempt is disturbed. @param successors the active controller after each restart of it */
function stage(successors: string[] = []) {
  const scene = new UpgradeScene('kraft');
  const { context } = scene;
  const { exchange } = context.cluster.replacement;
  const ledAtRestart: number[][] = [];
  context.cluster.replacement.exchange = async (node, change) => {
    const led = scene.state.partitions.flatMap(({ leader }, index) => (leader === node.id ? index : []));
    ledAtRestart.push(led);
    for (const index of led) scene.state.partitions[index]!.leader = 3;
    if (node.name === scene.active) scene.active = successors.shift()!;
    await exchange(node, change);
  };
  const listPartitions = async () =>
    (await context.admin.topicState(topic)).partitions.map((each) => ({
      ...each,
      name: namePartition(topic, each.partition),
      topic,
      index: each.partition,
    }));
  context.admin.connections = { sendToAny: listPartitions } as never;
  let attempts = 0;
  context.observeStep = () => ({
    needsRepetition: async () => ++attempts === 1,
    waitForCalm: async () => {},
  });
  const restart = (name: string) =>
    restartOneByOne(
      context,
      [findNode(scene.topology, name)],
      { kafkaVersion: '4.3.1' },
      { what: 'roll', result: '' },
      { isRepeatable: true },
    );
  return { scene, restart, ledAtRestart };
}

test('a broker gets its old version and its partitions back before its step is repeated', async () => {
  const { scene, restart, ledAtRestart } = stage();
  // As after the restart of the preferred leader.
  scene.state.partitions[1]!.leader = 1;
  const replicas = scene.state.partitions.map((each) => [...each.replicas]);
  await restart('broker-1');
  expect(scene.changes.filter((each) => each.includes('→'))).toEqual(
    ['4.3.1', '3.9.2', '4.3.1'].map((version) => `broker-1 → ${version}`),
  );
  expect(ledAtRestart).toEqual([[0, 1], [], [0, 1]]);
  expect(scene.state.partitions.map((each) => each.replicas)).toEqual(replicas);
  expect(scene.actions.map(({ what }) => what)).toEqual(['roll', 'undo', 'roll']);
});

test.for([
  [[2, 3, 1, 2], undefined],
  [[2, 3, 2, 3, 2], true],
] as const)('with the active controllers %j, lostRole is %s', async ([elected, lostRole]) => {
  const { scene, restart } = stage(elected.map((n) => `controller-${n}`));
  await restart('controller-1');
  expect(scene.actions.map((each) => each.lostRole)).toEqual([undefined, lostRole, undefined]);
});

test('a node that cannot be put back is no failure of the upgrade', async () => {
  const { scene, restart } = stage();
  scene.context.recordAction = () => {
    scene.node('broker-1').diskFilled = true;
  };
  await expect(restart('broker-1')).rejects.toThrow(HarnessError);
});
