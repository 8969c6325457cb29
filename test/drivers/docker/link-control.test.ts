import { expect, test } from 'vitest';
import { controlToxics, type ToxicServers } from '../../../src/drivers/docker/link-control.ts';
import type { Link } from '../../../src/model/cluster/topology.ts';

test('a fault of requests reads responses before an earlier fault cuts them into pieces', async () => {
  const chain: string[] = [];
  const proxies: ToxicServers = {
    async addToxic(_, { type }) {
      if (chain.includes(type) && type !== 'slicer') throw new Error('status code 409');
      chain.push(type);
    },
    removeToxic: async () => {},
    readToxic: async () => undefined,
  };
  const slicer = { type: 'slicer', attributes: { average_size: 2, size_variation: 0, delay: 1 } } as const;
  const slice = () =>
    controlToxics(proxies, '')
      .add([{ name: 'link' } as Link], slicer, 'answers')
      .on();
  await slice();
  await slice();
  expect(chain).toEqual(['answers', 'slicer', 'slicer']);
});
