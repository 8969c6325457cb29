/** Topics that cannot be written during a restart, beside topics that follow the advice of upgrade.md. */

import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { expect, test, vi } from 'vitest';
import '../../with-kafkajs-fixes.ts';
import { startCluster } from '../../../src/index.ts';
import { advisedShapes, type Shape } from '../../jobs/upgrade/pages/topic-shapes.ts';

const nameTopic = (shape: Shape): string => `advice-${shape.join('-')}`;

/** Each of the three brokers has a replica of at least one partition. */
async function writeToAllPartitions(brokers: string[], shape: Shape): Promise<void> {
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING, retry: { retries: 2 } });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  try {
    await producer.connect();
    const messages = [0, 1, 2].map((partition) => ({ partition, value: 'order' }));
    await producer.send({ topic: nameTopic(shape), messages });
  } finally {
    await producer.disconnect();
  }
}

test('topics with the advised replicas and min.insync.replicas are writable without a broker', async () => {
  await using cluster = await startCluster({ mode: 'kraft-combined' });
  // kafkajs never gets past a bootstrap address at which a proxy closes the connection.
  const write = (shape: Shape) => writeToAllPartitions(cluster.bootstrapServers.slice(1), shape);
  const fragile = advisedShapes.map((each) => each.fragile);
  const corrected = advisedShapes.map((each) => each.advised);
  // The advice for several shapes leads to the same one.
  const byName = new Map([...fragile, ...corrected].map((shape) => [nameTopic(shape), shape]));
  for (const [name, shape] of byName) {
    const config = { 'min.insync.replicas': String(shape[1]) };
    await cluster.createTopic(name, { replicationFactor: shape[0], config });
  }
  await cluster.inject('stop', { node: cluster.nodes[0]! });

  for (const shape of corrected) await vi.waitFor(() => write(shape), 60_000);
  for (const shape of fragile)
    await expect(write(shape), nameTopic(shape)).rejects.toThrow(/in-sync replicas|no leader/);
});
