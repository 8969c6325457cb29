import { beforeEach, expect, test, vi } from 'vitest';
import type { AttachedNode } from '../../../src/drivers/attached/cluster-file.ts';
import { createPings } from '../../../src/drivers/attached/pings.ts';
import type { Node } from '../../../src/model/cluster/topology.ts';

const pingInside = vi.fn(async (_node: string, _ping: object) => ({ answer: 'bytes' }));
beforeEach(() => void pingInside.mockClear());

const node: Node = { name: 'controller-1', id: 1, roles: ['controller'] };

/** Pings a controller whose container has this address. */
function ping(host: string | undefined, ports: AttachedNode['ports'] = { quorum: 9093 }) {
  const readAddresses = async () => new Map(host === undefined ? [] : [['shop', host]]);
  const attached: AttachedNode = { ...node, roles: ['controller'], container: 'controller1', ports };
  return createPings(() => attached, { readAddresses, pingInside } as never, []).node(node);
}

test('a controller is pinged at the address of its container', async () => {
  expect(await ping('172.18.0.2')).toMatchObject({ answer: 'bytes' });
  expect(pingInside.mock.calls[0]![1]).toMatchObject({ address: '172.18.0.2:9093' });
});

test('a dead controller has no address, and is unreachable without a ping', async () => {
  expect(await ping(undefined)).toMatchObject({ answer: 'unreachable' });
  expect(pingInside).not.toHaveBeenCalled();
});

test('a controller without a port is not pinged', async () => {
  await expect(ping('172.18.0.2', {})).rejects.toThrow('add its "quorum" port to cluster.yaml');
  expect(pingInside).not.toHaveBeenCalled();
});
