import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { surveyNodes } from '../../../src/entry/library/survey-nodes.ts';
import type { Cluster } from '../../../src/model/cluster/cluster.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology, type Link, type Node } from '../../../src/model/cluster/topology.ts';

test('returns in time although brokers and pings hang, and pings only links with a fault', async () => {
  const silent = createServer((socket) => socket.resume()).listen(0, '127.0.0.1');
  onTestFinished(() => void silent.close());
  await once(silent, 'listening');
  const cluster = {
    topology: createTopology('kraft-combined', defaultSizes),
    access: { bootstrapServers: Array(3).fill(`127.0.0.1:${(silent.address() as AddressInfo).port}`) },
    isMember: () => true,
    processes: { state: async ({ id }: Node) => ({ running: true, paused: id === 1 }) },
    links: {
      damaged: async () =>
        new Map([
          ['node-1->node-2', ''],
          ['node-3->node-2', ''],
        ]),
    },
    pings: {
      node: ({ id }: Node) =>
        id === 2 ? Promise.resolve({ answer: 'bytes', text: '' }) : new Promise(() => {}),
      links: async (links: Link[]) =>
        links.map(({ source }) => ({ answer: source === 'node-1' ? 'bytes' : 'silent' })),
    },
  };
  const { answers, links } = await surveyNodes(cluster as unknown as Cluster);
  expect(answers.map(({ ping }) => ping)).toEqual(['paused', 'answers', 'no answer']);
  expect(answers.flatMap(({ partitions }) => partitions ?? [])).toEqual([]);
  expect(links.filter(({ isBlocked }) => isBlocked).map(({ name }) => name)).toEqual(['node-3->node-2']);
});
