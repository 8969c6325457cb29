import { expect, test, vi } from 'vitest';
import { createFormatter } from '../../../src/drivers/docker/formatting.ts';
import { formatDataDirectory } from '../../../src/drivers/docker/image-facts.ts';
import type { KafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology, findNode } from '../../../src/model/cluster/topology.ts';

vi.mock('../../../src/drivers/docker/image-facts.ts', () => ({ formatDataDirectory: vi.fn(async () => []) }));

/** With ZooKeeper, a cluster id can begin with a dash, which the formatting tool takes for an option. */
test('controllers that join upgraded brokers get the shared files of their own version', async () => {
  const [image, newer] = ['3.6.2', '3.9.2'].map((kafkaVersion) => ({ kafkaVersion }) as KafkaImage);
  const topology = createTopology('zk-to-kraft', defaultSizes);
  const context = { topology, settings: {}, clientPorts: new Map() };
  const { format } = createFormatter({} as never, { ...context, image, users: Promise.resolve([]) } as never);
  await format(findNode(topology, 'controller-1'), '-id', context, newer);
  expect(formatDataDirectory).toHaveBeenLastCalledWith({}, newer, { users: [], options: [] });
});
