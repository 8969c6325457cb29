import { expect, test } from 'vitest';
import type { Cluster } from '../../../src/model/cluster/cluster.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology, type Node } from '../../../src/model/cluster/topology.ts';
import { measureEnsembleWork } from '../../../src/model/cluster/zookeeper.ts';

const answers = new Map<string, string>();

/** A cluster of three servers. Those in `processorMs` have a process, with this CPU time. */
function clusterOf(processorMs: Record<string, number>): Cluster {
  return {
    topology: createTopology('zk', defaultSizes),
    isMember: ({ name }: Node) => name in processorMs,
    pings: { node: async ({ name }: Node) => ({ text: answers.get(name) ?? '' }) },
    cpus: { getUsedMs: async ({ name }: Node) => processorMs[name]! },
  } as unknown as Cluster;
}

const srvr = (mode: string, zxid: string) =>
  `Zookeeper version: 3.8.4\nReceived: 12\nOutstanding: 0\nZxid: ${zxid}\nMode: ${mode}\nNode count: 31\n`;

test('reads the transactions from the leader, and adds the CPU time of all servers', async () => {
  answers.clear();
  answers.set('zookeeper-1', srvr('follower', '0x2000000ff'));
  answers.set('zookeeper-2', srvr('leader', '0x300000101'));
  answers.set('zookeeper-3', srvr('follower', '0x300000100'));
  const cluster = clusterOf({ 'zookeeper-1': 1_000, 'zookeeper-2': 2_500, 'zookeeper-3': 500 });
  expect(await measureEnsembleWork(cluster)).toEqual({ epoch: 3, writes: 257, processorMs: 4_000 });
});

test('ignores servers without a process', async () => {
  answers.clear();
  answers.set('zookeeper-2', srvr('leader', '0x100000005'));
  expect(await measureEnsembleWork(clusterOf({ 'zookeeper-2': 40 }))).toEqual({
    epoch: 1,
    writes: 5,
    processorMs: 40,
  });
});

test('fails while the ensemble has no leader', async () => {
  answers.clear();
  answers.set('zookeeper-1', 'This ZooKeeper instance is not currently serving requests\n');
  await expect(measureEnsembleWork(clusterOf({ 'zookeeper-1': 1 }))).rejects.toThrow(
    'the ZooKeeper ensemble has no leader',
  );
});
