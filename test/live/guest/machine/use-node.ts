/** One Kafka node in the guest, for a group of tests. */
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect } from 'vitest';
import { clients, createTopology } from '../../../../src/model/cluster/topology.ts';
import type { UsedGuest } from './use-guest.ts';

export const node = 'node-1';
export const toNode = { from: 'clients', to: { node } } as const;
export const diskBytes = 64 * 2 ** 20;

const mode = 'kraft-combined';
const sizes = { brokers: 1, controllers: 1 };
const { links } = createTopology(mode, { ...sizes, zookeepers: 0 });
const clientPort = links.find(({ source }) => source === clients)!.port;

export function useNode({ call, run, findContainer }: UsedGuest) {
  beforeAll(() => call('startCluster', { mode, ...sizes, diskBytes }));
  afterAll(async () => {
    await call('removeCluster');
    expect(await run('docker ps --all --quiet; docker volume ls --quiet')).toBe('');
  });
  return {
    async expectToServe(): Promise<void> {
      const value = randomUUID();
      expect(await call('writeAndRead', value)).toContain(value);
    },
    async countLostConnections(attempts: number): Promise<number> {
      // The published port would accept every connection by itself.
      const { address } = await findContainer('toxiproxy');
      return await call('countLostConnections', address, clientPort, attempts);
    },
  };
}
