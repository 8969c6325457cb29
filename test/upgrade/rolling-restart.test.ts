import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../src/base/errors.ts';
import type { NodeChange } from '../../src/cluster/abilities.ts';
import { defaultSizes, type Mode } from '../../src/cluster/mode.ts';
import { createTopology, type Node } from '../../src/cluster/topology.ts';
import { restartOneByOne } from '../../src/upgrade/rolling-restart.ts';
import type { UpgradeContext } from '../../src/upgrade/upgrade-context.ts';
import { useSimulatedTime } from '../faults/simulated-cluster.ts';

const waitUntilServing = vi.hoisted(() => vi.fn());
vi.mock('../../src/cluster/node-start.ts', () => ({ waitUntilServing }));
const isServing = vi.hoisted(() => vi.fn());
vi.mock('../../src/cluster/process-life.ts', () => ({
  async findDownNodes(cluster: unknown, nodes: readonly Node[]) {
    const serving = await Promise.all(nodes.map((node) => isServing(cluster, node)));
    return nodes.filter((_, index) => !serving[index]);
  },
}));

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

/** @param findOutOfSync returns the out-of-sync partitions at the nth request */
function createContext(mode: Mode, active: string, findOutOfSync: (request: number) => string[] = () => []) {
  const topology = createTopology(mode, defaultSizes);
  const operations: string[] = [];
  const end = new AbortController();
  let requests = 0;
  isServing.mockReset().mockResolvedValue(true);
  waitUntilServing.mockReset().mockImplementation(async ({ name }) => void operations.push(`${name} serves`));
  const context: UpgradeContext = {
    cluster: {
      topology,
      isMember: () => true,
      processes: { start: async () => {} },
      coordinatedBy: () => 'quorum',
      replacement: {
        exchange: async ({ name }: Node, change: NodeChange) =>
          void operations.push(`${name} → ${change.kafkaVersion}`),
      },
    } as unknown as UpgradeContext['cluster'],
    admin: {
      async outOfSync() {
        const found = findOutOfSync(requests++);
        const state = found.length === 0 ? 'in sync' : `out of sync: ${found}`;
        if (state !== operations.at(-1)) operations.push(state);
        return found;
      },
    } as Partial<UpgradeContext['admin']> as UpgradeContext['admin'],
    signal: end.signal,
    activeController: async () => topology.nodes.find(({ name }) => name === active),
    recordAction: ({ detail }) => void operations.push(detail),
  };
  const restart = (role: 'broker' | 'controller' | 'zookeeper') =>
    restartOneByOne(
      context,
      topology.nodes.filter(({ roles }) => roles.includes(role)),
      { kafkaVersion: '4.3.1' },
      { what: 'roll', kafka: '4.3.1', result: 'runs Kafka 4.3.1' },
    );
  return { restart, operations, end };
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
      request < 2 ? ['topic-0'] : [],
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
    const { restart, operations } = createContext('kraft', 'controller-1');
    waitUntilServing.mockRejectedValueOnce(new EnvironmentError('broker-1 stopped before it served'));
    await expect(restart('broker')).rejects.toThrow('broker-1 stopped');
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
    const { restart, operations } = createContext('zk', 'broker-1');
    const restarted = () => findRestarts(operations).map((each) => each.split(' ')[0]);
    isServing.mockImplementation(
      async (_, { name }: Node) => name !== 'zookeeper-2' || restarted().includes(name),
    );
    await expect(restart('zookeeper')).rejects.toThrow(
      'cannot restart zookeeper-1 while zookeeper-2 is down',
    );
    isServing.mockImplementation(
      async (_, { name }: Node) => name !== 'zookeeper-1' || restarted().includes(name),
    );
    await restart('zookeeper');
    expect(restarted()).toEqual(['zookeeper-1', 'zookeeper-2', 'zookeeper-3']);
  });

  test('restarts no node while a node with the same role is down, or the node itself', async () => {
    const { restart, operations } = createContext('kraft', 'controller-1');
    isServing.mockImplementation(async (_, { name }: Node) => name !== 'broker-1');
    await expect(restart('broker')).rejects.toThrow('cannot restart broker-1 while broker-1 is down');
    isServing.mockImplementation(async (_, { name }: Node) => name !== 'broker-3');
    await expect(restart('broker')).rejects.toThrow('cannot restart broker-1 while broker-3 is down');
    expect(findRestarts(operations)).toEqual([]);

    let requests = 0;
    isServing.mockImplementation(async (_, { name }: Node) => name !== 'broker-3' || requests++ > 2);
    await restart('broker');
    expect(requests).toBeGreaterThan(3);
    expect(findRestarts(operations)).toEqual(['broker-1 → 4.3.1', 'broker-2 → 4.3.1', 'broker-3 → 4.3.1']);
  });

  test('restarts no node when the run is interrupted', async () => {
    const { restart, operations, end } = createContext('kraft', 'controller-1');
    end.abort();
    await expect(restart('broker')).rejects.toThrow();
    expect(operations).toEqual([]);
  });
});
