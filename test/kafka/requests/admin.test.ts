import { expect, test, vi } from 'vitest';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';

async function listOutOfSync(metadata: object, ofOtherBroker = metadata) {
  await using admin = openAdmin({ bootstrapServers: ['down:9092', 'other:9092'] }, 'test');
  vi.spyOn(admin.connections, 'send').mockRejectedValueOnce(new Error()).mockResolvedValue(ofOtherBroker);
  vi.spyOn(admin.connections, 'sendToAny').mockResolvedValue(metadata);
  return await admin.outOfSync(2);
}

const brokers = [{ nodeId: 1 }, { nodeId: 2 }];

test('a partition is out of sync if its ISR is not full, or a broker is missing', async () => {
  const partitions = [
    { partitionIndex: 0, replicaNodes: [1, 2], isrNodes: [1, 2] },
    { partitionIndex: 1, replicaNodes: [1, 2], isrNodes: [1] },
  ];
  const topics = [{ name: 'orders', partitions }];
  expect(await listOutOfSync({ brokers, topics })).toEqual(['orders-1']);
  expect(await listOutOfSync({ brokers: brokers.slice(1), topics })).toEqual(['orders-0', 'orders-1']);
});

test('a restarted broker without metadata is not taken for a cluster without topics', async () => {
  expect(await listOutOfSync({ brokers: [], topics: [] })).toEqual(['a broker has no metadata yet']);
  expect(await listOutOfSync({ brokers, topics: [] })).toEqual([]);
});

test('a response with brokers but no topics counts only if no other broker has topics', async () => {
  const ofOtherBroker = { brokers, topics: [{ name: 'orders', partitions: [] }] };
  expect(await listOutOfSync({ brokers, topics: [] }, ofOtherBroker)).toEqual([
    'a broker has no metadata yet',
  ]);
});
