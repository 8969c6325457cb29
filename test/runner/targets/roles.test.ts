import '../../faults/mocks.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { findTargetedLeaders, separateRoles } from '../../../src/runner/targets/roles.ts';
import { useSimulatedTime } from '../../faults/simulated-cluster.ts';
import { stageOf } from '../stage.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

describe('a partition leader that gets a fault', () => {
  test('is found in targets of nodes and of links', () => {
    const uses = [
      { fault: 'kill', target: { leaderOf: 1 }, with: {} },
      { fault: 'cut', target: { from: 'clients', to: { leaderOf: 2 } }, with: {} },
      { fault: 'pause', target: 'active-controller', with: {} },
      { fault: 'kill', target: { leaderOf: 1 }, with: {} },
    ] as const;
    expect(findTargetedLeaders(uses)).toEqual([1, 2]);
  });

  test('stays the leader if it has no other role', async () => {
    const { scene, view, world } = stageOf('zk', { controller: 'broker-2', coordinator: 'broker-3' });
    expect(await separateRoles(0, view, scene)).toBeUndefined();
    expect(world.state.partitions[0]!.leader).toBe(1);
  });

  test('hands the leadership to a replica that is neither active controller nor group coordinator', async () => {
    const { scene, view, world } = stageOf('zk', { controller: 'broker-1', coordinator: 'broker-2' });
    expect(await separateRoles(0, view, scene)).toBe(
      'moved the leadership of partition 0 from broker-1 to broker-3 (broker-1 is also the active controller, and the fault is meant to hit only a partition leader)',
    );
    expect(world.state.partitions[0]).toMatchObject({ leader: 3, replicas: [3, 1, 2] });
  });

  test('ignores controllers that are not brokers', async () => {
    const { scene, view } = stageOf('kraft', { controller: 'controller-1' });
    expect(await separateRoles(0, view, scene)).toBeUndefined();
  });
});
