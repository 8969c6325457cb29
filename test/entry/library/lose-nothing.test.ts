/** `toLoseNothing` with a watch that is still running. The topic is an array. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { operateCluster } from '../../../src/entry/library/cluster.ts';
import '../../../src/vitest.ts';

const topic = vi.hoisted((): string[] => []);
vi.mock('../../../src/kafka/requests/final-reader.ts', () => ({
  async readAll(_admin: unknown, _topic: string, add: (record: object) => void) {
    const { length } = topic;
    for (const value of topic) add({ partition: 0, offset: 0, value });
    // Further orders arrive before the read returns.
    await vi.waitUntil(() => topic.length > length + 1);
    return [];
  },
}));

async function placeOrders() {
  topic.length = 0;
  const access = { bootstrapServers: [] };
  const cluster = operateCluster({ topology: { nodes: [] }, access, clientAccess: access } as never, {
    seed: 1,
  });
  let count = 0;
  const order = () => {
    topic.push(`order-${++count}`);
    return topic.at(-1);
  };
  const orders = cluster.watch('orders', order, { intervalMs: 10 });
  onTestFinished(async () => void (await orders.stop()));
  await vi.waitUntil(() => orders.acknowledged.length > 1);
  return { cluster, orders };
}

test('an order that is acknowledged during the read is not lost, but an earlier one is', async () => {
  const { cluster, orders } = await placeOrders();
  expect(orders).toLoseNothing(await cluster.records('orders'));
  topic.shift();
  expect(orders).not.toLoseNothing(await cluster.records('orders'));
});

test('an order that is missing from another source is lost only if the watch has stopped', async () => {
  const { orders } = await placeOrders();
  expect(() => expect(orders).not.toLoseNothing(['order-1'])).toThrow('inconclusive');
  await orders.stop();
  expect(orders).not.toLoseNothing(['order-1']);
});
