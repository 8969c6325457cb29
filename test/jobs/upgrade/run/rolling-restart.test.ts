import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { restartOneByOne } from '../../../../src/jobs/upgrade/run/rolling-restart.ts';
import type { Mode } from '../../../../src/model/cluster/mode.ts';
import { findNodes, type Role } from '../../../../src/model/cluster/topology.ts';
import { useSimulatedTime } from '../../../faults/simulated-cluster.ts';
import { UpgradeScene } from './scene.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

/** @param findOutOfSync returns the out-of-sync partitions at the nth request */
function createContext(mode: Mode, active: string, findOutOfSync: (request: number) => string[] = () => []) {
  const scene = Object.assign(new UpgradeScene(mode), { active });
  const { context, operations } = scene;
  let requests = 0;
  context.admin.outOfSync = async () => {
    const found = findOutOfSync(requests++);
    const state = found.length === 0 ? 'in sync' : `out of sync: ${found}`;
    if (state !== operations.at(-1)) scene.record(state);
    return found;
  };
  context.recordAction = ({ detail }) => scene.record(detail);
  const restart = (role: Role, options = {}) =>
    restartOneByOne(
      context,
      findNodes(scene.topology, role),
      { kafkaVersion: '4.3.1' },
      { what: 'roll', kafka: '4.3.1', result: 'runs Kafka 4.3.1' },
      options,
    );
  return { restart, operations, scene };
}

const findRestarts = (operations: readonly string[]) => operations.filter((each) => each.includes('→'));

describe('restartOneByOne', () => {
  test('restarts one node at a time, after the previous one serves and all replicas are in sync', async () => {
    const { restart, operations } = createContext('kraft', 'controller-2');
    await restart('broker');
    expect(operations).toEqual(
      ['broker-1', 'broker-2', 'broker-3'].flatMap((name) => [
        `${name} → 4.3.1`,
        `${name} serves`,
        'in sync',
        `${name} runs Kafka 4.3.1, and all replicas are in sync`,
      ]),
    );
  });

  test.each([
    ['zk', 'broker', 'broker-1', [2]],
    ['kraft', 'broker', 'controller-1', []],
    ['kraft', 'controller', 'controller-1', []],
  ] as const)(
    '%s: the last %s hands the role of %s over, if it is a broker',
    async (mode, role, active, expected) => {
      const { restart, operations } = createContext(mode, active);
      const upgraded: number[] = [];
      const afterHandover = () => upgraded.push(operations.filter((each) => each.endsWith('→ 4.3.1')).length);
      await restart(role, { afterHandover });
      expect(upgraded).toEqual(expected);
    },
  );

  test('background work waits only from the start of a node until it serves', async () => {
    const { restart, operations, scene } = createContext('kraft', 'controller-1');
    scene.context.pauseWork = () => {
      scene.record('pause');
      return { [Symbol.dispose]: () => scene.record('resume') };
    };
    await restart('broker');
    expect(operations.slice(0, 5)).toEqual([
      'broker-1 → 4.3.1',
      'pause',
      'broker-1 serves',
      'resume',
      'in sync',
    ]);
  });

  test('restarts the active controller last', async () => {
    const { restart, operations } = createContext('kraft', 'controller-1');
    await restart('controller');
    expect(findRestarts(operations)).toEqual([
      'controller-2 → 4.3.1',
      'controller-3 → 4.3.1',
      'controller-1 → 4.3.1',
    ]);
  });

  test('waits until all replicas are in sync', async () => {
    const { restart, operations } = createContext('kraft', 'controller-1', (request) =>
      request < 20 ? ['topic-0'] : [],
    );
    await restart('broker');
    expect(operations.slice(0, 5)).toEqual([
      'broker-1 → 4.3.1',
      'broker-1 serves',
      'out of sync: topic-0',
      'in sync',
      'broker-1 runs Kafka 4.3.1, and all replicas are in sync',
    ]);
  });

  test('continues only after replicas have stayed in sync for a while', async () => {
    const { restart, operations } = createContext('kraft', 'controller-1', (request) =>
      request === 1 ? ['topic-0'] : [],
    );
    await restart('broker');
    const first = operations.slice(
      2,
      operations.indexOf('broker-1 runs Kafka 4.3.1, and all replicas are in sync'),
    );
    expect(first).toEqual(['in sync', 'out of sync: topic-0', 'in sync']);
  });

  test('stops if a node does not serve', async () => {
    const { restart, operations, scene } = createContext('kraft', 'controller-1');
    scene.node('broker-1').diskFilled = true;
    await expect(restart('broker')).rejects.toThrow('broker-1 exited before it was ready');
    expect(operations).toEqual(['broker-1 → 4.3.1']);
  });

  test('names the partitions that stay out of sync', async () => {
    const { restart, operations } = createContext('kraft', 'controller-1', () => ['topic-0', 'topic-2']);
    await expect(restart('broker')).rejects.toThrow(
      'replicas still out of sync 120 s after broker-1 restarted: topic-0, topic-2',
    );
    expect(findRestarts(operations)).toEqual(['broker-1 → 4.3.1']);
  });

  test('restarts a ZooKeeper server that is out of the ensemble, but not while another one is', async () => {
    const { restart, operations, scene } = createContext('zk', 'broker-1');
    scene.end('zookeeper-2', 143);
    await expect(restart('zookeeper')).rejects.toThrow(
      'cannot restart zookeeper-1 while zookeeper-2 is down',
    );
    scene.start('zookeeper-2');
    scene.end('zookeeper-1', 143);
    await restart('zookeeper');
    expect(findRestarts(operations)).toEqual([1, 2, 3].map((n) => `zookeeper-${n} → 4.3.1`));
  });

  test('restarts no node while a node with the same role is down, or the node itself', async () => {
    const { restart, operations, scene } = createContext('kraft', 'controller-1');
    for (const name of ['broker-1', 'broker-3']) {
      scene.end(name, 137);
      await expect(restart('broker')).rejects.toThrow(`cannot restart broker-1 while ${name} is down`);
      scene.start(name);
    }
    expect(findRestarts(operations)).toEqual([]);

    await restart('broker');
    expect(operations.slice(0, 3)).toEqual(['broker-1 serves', 'broker-3 serves', 'broker-1 → 4.3.1']);
    expect(findRestarts(operations)).toEqual(['broker-1 → 4.3.1', 'broker-2 → 4.3.1', 'broker-3 → 4.3.1']);
  });

  test('starts a broker again while ZooKeeper has the session of its predecessor', async () => {
    const { restart, operations, scene } = createContext('zk', 'broker-3');
    scene.node('broker-1').sessionUntil = performance.now() + 1_500;
    await restart('broker');
    expect(operations.slice(0, 4)).toEqual([
      'broker-1 → 4.3.1',
      'start broker-1',
      'start broker-1',
      'broker-1 serves',
    ]);
  });

  test('restarts no node when the run is interrupted', async () => {
    const { restart, operations, scene } = createContext('kraft', 'controller-1');
    scene.interruption.abort();
    await expect(restart('broker')).rejects.toThrow();
    expect(operations).toEqual([]);
  });
});
