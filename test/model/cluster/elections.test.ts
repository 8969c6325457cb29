import { describe, expect, test } from 'vitest';
import type { ClusterWith } from '../../../src/model/cluster/cluster.ts';
import { findElectedController, parseElection } from '../../../src/model/cluster/elections.ts';
import { defaultSizes, type Mode } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';

const byZooKeeper = (second: number, epoch: number) =>
  `[2026-11-24T10:00:0${second},250] INFO [Controller id=1] 1 successfully elected as the controller. Epoch incremented to ${epoch} and epoch zk version is now ${epoch}`;
const byQuorum = (second: number, epoch: number) =>
  `[2026-11-24T10:00:0${second},250] INFO [QuorumController id=101] Becoming the active controller at epoch ${epoch} (x)`;

describe('parseElection', () => {
  test.each([
    ['a broker elected by ZooKeeper', byZooKeeper(1, 12), 12],
    ['a KRaft controller elected by the quorum', byQuorum(1, 3), 3],
  ])('parses the log line of %s', (_, line, epoch) => {
    expect(parseElection(line)).toEqual({ atMs: Date.parse('2026-11-24T10:00:01.250Z'), epoch });
  });

  test('ignores other lines, and lines without a time', () => {
    expect(parseElection('Becoming the active controller at epoch 3')).toBeUndefined();
    expect(parseElection('[2026-11-24T10:00:01,250] INFO Resigned')).toBeUndefined();
  });
});

/** Docker puts a header of eight bytes before each line. */
const clusterOf = (mode: Mode, logs: Record<string, string[]>) =>
  ({
    topology: createTopology(mode, defaultSizes),
    isMember: ({ name }: { name: string }) => name in logs,
    logs: {
      read: async ({ name }: { name: string }) =>
        logs[name]!.map((line) => `\u0001\0\0\0\0\0\0z${line}\n`).join(''),
    },
  }) as unknown as ClusterWith<'logs'>;

describe('findElectedController', () => {
  test('returns the broker with the highest epoch before the quorum exists', async () => {
    const cluster = clusterOf('zk-to-kraft', {
      'broker-1': [byZooKeeper(1, 1), byZooKeeper(5, 3)],
      'broker-2': ['[2026-11-24T10:00:00,000] INFO nothing', byZooKeeper(3, 2)],
    });
    expect((await findElectedController(cluster))?.name).toBe('broker-1');
  });

  test('returns the leader of the quorum once it exists', async () => {
    const cluster = clusterOf('zk-to-kraft', {
      'broker-1': [byZooKeeper(9, 99)],
      'controller-1': [byQuorum(2, 1)],
      'controller-3': [byQuorum(4, 2)],
    });
    expect((await findElectedController(cluster))?.name).toBe('controller-3');
  });

  test('returns undefined if no log has an election', async () => {
    expect(await findElectedController(clusterOf('zk-to-kraft', { 'broker-1': [] }))).toBeUndefined();
  });
});
