/**
 * Requests that arrive long after their client has ended: TCP sends them again once the network of the broker
 * is back.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { startCluster } from '../../../src/index.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import {
  deleteOwnResources,
  nameResources,
  waitUntilForgotten,
} from '../../../src/kafka/requests/own-resources.ts';
import { rawProducer } from '../../../src/kafka/requests/raw-producer.ts';
import { eventually } from '../scene.ts';

/** Then TCP tries again only after as long a time. */
const downMs = 14_000;

test('a record can arrive in a topic that was created after it was sent', async () => {
  await using cluster = await startCluster({ kafka: '3.9.2', brokers: 1, controllers: 1 });
  const admin = openAdmin(cluster.access, 'late');
  const { topic: name } = nameResources();
  const create = () => admin.createTopic({ name, partitions: 1, replicationFactor: 1, config: {} });
  await create();
  const producer = await rawProducer({
    access: cluster.access,
    topic: name,
    clientId: 'late',
    giveUpAfterMs: 30_000,
  });
  await eventually(
    'the leader takes a record',
    async () => (await producer.send(0, 'early')).outcome === 'ok',
  );
  const fault = await cluster.inject('disconnect', { node: 'broker-1' });
  const sent = producer.send(0, 'late');
  await sleep(downMs);
  await producer.close();
  expect(await sent).toMatchObject({ outcome: 'unknown' });

  await fault.heal();
  await deleteOwnResources(admin);
  expect(await waitUntilForgotten(admin)).toBeUndefined();
  await create();
  expect(await cluster.records(name)).toEqual([]);
  await eventually('the old record is there', async () => (await cluster.records(name)).length === 1);
  await admin.close();
});
