import type Docker from 'dockerode';
import { expect, test, vi } from 'vitest';
import { causes } from '../../../src/base/errors.ts';
import { bootCluster } from '../../../src/drivers/docker/boot.ts';
import type { BootOptions } from '../../../src/drivers/docker/boot-options.ts';
import { removeCluster } from '../../../src/drivers/docker/engine/leftovers.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';

vi.mock('../../../src/drivers/docker/proxies.ts', () => ({
  startProxies: async () => ({ clientPorts: new Map(), open: async () => {} }),
}));
vi.mock('../../../src/drivers/docker/hosts.ts', () => ({
  startHost: () => Promise.reject(new Error('no host')),
}));
vi.mock('../../../src/drivers/docker/engine/leftovers.ts', () => ({ removeCluster: vi.fn(async () => {}) }));

const boot = (signal: AbortSignal) => {
  const options: BootOptions = {
    topology: createTopology('zk', { brokers: 1, controllers: 1, zookeepers: 1 }),
    image: { reference: 'kafka', id: 'sha256:0', kafkaVersion: '3.9.2', source: 'local', javaArguments: [] },
    toxiproxyImage: 'toxiproxy',
    settings: {},
  };
  return bootCluster({} as Docker, 'x', options, signal);
};

test('does not boot after an abort', async () => {
  await expect(boot(AbortSignal.abort(new Error('interrupted')))).rejects.toThrow('interrupted');
});

test('throws the cause of a failed boot even if the cleanup fails too', async () => {
  vi.mocked(removeCluster).mockRejectedValueOnce(new Error('not removed'));
  const error = await boot(new AbortController().signal).catch((error) => error);
  expect(causes(error)[0].message).toBe('no host');
});
