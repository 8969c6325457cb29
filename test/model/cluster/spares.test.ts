import { expect, test } from 'vitest';
import { isInitialNode } from '../../../src/model/cluster/migration.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import {
  createTopology,
  findBroker,
  findNodes,
  findSpare,
  getPort,
} from '../../../src/model/cluster/topology.ts';

test('a spare is a further machine that changes nothing for the others', () => {
  const before = createTopology('kraft', defaultSizes);
  const topology = createTopology('kraft', { ...defaultSizes, spares: ['controller', 'broker'] });
  expect(findNodes(topology, 'controller')).toEqual(findNodes(before, 'controller'));
  for (const node of before.nodes) {
    expect(getPort(topology.nodes, findBrokerOrNode(topology, node.name), 'quorum')).toBe(
      getPort(before.nodes, node, 'quorum'),
    );
  }
  const spare = findSpare(topology, 'controller')!;
  expect(spare).toMatchObject({ name: 'controller-4', id: 104 });
  expect(isInitialNode(topology, spare)).toBe(false);
  expect(findBroker(topology, 4).name).toBe('broker-4');
});

const findBrokerOrNode = ({ nodes }: ReturnType<typeof createTopology>, name: string) =>
  nodes.find((node) => node.name === name)!;
