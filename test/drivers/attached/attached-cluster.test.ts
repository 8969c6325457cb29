/** What kafka-chaos may do to the containers of somebody else, and what it has to reach there. */
import type Docker from 'dockerode';
import { expect, test, vi } from 'vitest';
import { createAttachedCluster } from '../../../src/drivers/attached/attached-cluster.ts';
import { noJournal } from '../../../src/drivers/attached/damage-file.ts';
import { explainDataLoss } from '../../../src/drivers/attached/temporary-data.ts';
import { startContainer } from '../../../src/drivers/docker/container.ts';
import { combinedFile } from '../../entry/commands/combined-file.ts';

vi.mock('../../../src/drivers/docker/container.ts', () => ({ startContainer: vi.fn(async () => ({})) }));
vi.mock('../../../src/drivers/docker/logs.ts', () => ({
  followLog: async function* () {
    yield '{"lost":0}';
  },
}));

const file = combinedFile(2, (n) => ({ container: `${n}` }));

/** @param removed the container that was started with --rm */
async function attachTo(removed?: string) {
  const inspect = (name: string) => ({
    HostConfig: { AutoRemove: name === removed, NetworkMode: 'shop' },
    Mounts: [],
    NetworkSettings: {
      Networks: {
        inner: { NetworkID: 'inner', IPAddress: `10.0.0.${name}` },
        shop: { NetworkID: 'shop', IPAddress: `10.1.0.${name}` },
      },
    },
  });
  const docker = {
    getContainer: (name: string) => ({ inspect: async () => inspect(name) }),
  } as unknown as Docker;
  const engine = { docker, image: 'host', kafkaImages: new Map() };
  const temporary = await explainDataLoss(docker, file);
  return createAttachedCluster('a', file, { bootstrapServers: [] }, engine, {
    journal: noJournal,
    temporary,
  });
}

test('no process is ended whose container Docker would delete', async () => {
  const { processes, explainMissing } = await attachTo('2');
  expect(processes).toBeUndefined();
  expect(explainMissing!('processes')).toMatch(/deletes the container of node-2 and its data/);
  expect((await attachTo()).processes).toBeDefined();
});

test('a client certificate counts as authentication', () => {
  const plain = combinedFile(2, () => ({}));
  const tls = { ca: '', checksHostName: true, certificate: 'certificate', key: 'key' };
  const cluster = createAttachedCluster('a', plain, { bootstrapServers: [], tls }, undefined, {
    journal: noJournal,
  });
  expect(cluster.explainMissing!('acls')).toContain('which Kafka user its client certificate stands for');
});

test('a link is cut in all networks that its nodes share', async () => {
  const { links, topology } = await attachTo();
  const link = topology.links.find(({ name }) => name === 'node-1->node-2')!;
  await links!.silence([link], 'requests').on();
  expect(vi.mocked(startContainer).mock.calls[0]![3].Cmd).toEqual([
    'packets',
    'input lose=100 to-port=19092 from=10.0.0.1',
    'input lose=100 to-port=19092 from=10.1.0.1',
    // Also if it goes through a proxy.
    'input lose=100 to-port=27401 from=10.0.0.1',
    'input lose=100 to-port=27401 from=10.1.0.1',
  ]);
});
