/**
 * A small team's use of a cluster of any version: a topic with traffic, a consumer group, a quiet topic, and
 * rolling restarts.
 */
import '../../with-kafkajs-fixes.ts';
import { metadataV9 } from '@platformatic/kafka/apis';
import kafkajs from 'kafkajs';
import { waitFor } from '../in-use/cluster/wait-for.ts';
import { startIndependentClient } from '../in-use/independent-client.ts';
import type { Broker, KafkaProcesses } from './kafka-process.ts';

export type Shop = Awaited<ReturnType<typeof openShop>>;

/**
 * Returns when the group has committed offsets. None of its clients shares code with kafka-chaos, except for
 * the fixes of kafkajs.
 */
export async function openShop({ brokers, bootstrapServers }: KafkaProcesses) {
  await using stack = new AsyncDisposableStack();
  const client = new kafkajs.Kafka({
    brokers: bootstrapServers,
    clientId: 'shop',
    logLevel: kafkajs.logLevel.NOTHING,
    retry: { retries: 5, initialRetryTime: 200, maxRetryTime: 1_000 },
  });
  /** On new connections, because a restart leaves those of kafkajs unusable. */
  const administer = async <T>(work: (admin: kafkajs.Admin) => Promise<T>): Promise<T> => {
    const admin = client.admin();
    await admin.connect();
    return await work(admin).finally(() => admin.disconnect());
  };
  const waitUntilInSync = () =>
    waitFor(
      'all replicas are in sync',
      () =>
        administer(async (admin) => {
          const { topics } = await admin.fetchTopicMetadata();
          const isInSync = topics.every(({ partitions }) =>
            partitions.every(({ isr, replicas }) => isr.length === replicas.length),
          );
          // With ZooKeeper, a broker that has just started knows no topics.
          return isInSync && topics.length > 0;
        }),
      500,
    );

  const ids = brokers.map(({ id }) => id);
  const replicas = ids.map((_, leader) => [...ids.slice(leader), ...ids.slice(0, leader)]);
  const createTopic = async (topic: string) => {
    const replicaAssignment = replicas.map((each, partition) => ({ partition, replicas: each }));
    const topics = [
      { topic, replicaAssignment, configEntries: [{ name: 'retention.ms', value: '86400000' }] },
    ];
    await waitFor(`${topic} is created`, () =>
      administer((admin) => admin.createTopics({ topics, waitForLeaders: false })),
    );
  };
  await waitFor('all brokers are registered', () =>
    administer(async (admin) => (await admin.describeCluster()).brokers.length === brokers.length),
  );
  await createTopic('orders');
  await createTopic('archive');
  await waitUntilInSync();
  const producer = client.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  await producer.connect();
  await producer.send({ topic: 'archive', messages: Array.from({ length: 30 }, () => ({ value: 'old' })) });
  await producer.disconnect();

  const ports = brokers.map(({ ports }) => ports.PLAINTEXT!);
  const independent = stack.use(
    startIndependentClient({ ports, topics: { orders: { replicas } }, metadataApi: metadataV9.api }),
  );
  const consumer = client.consumer({
    groupId: 'billing',
    maxWaitTimeInMs: 500,
    minBytes: 100_000,
    retry: { restartOnFailure: async () => true },
  });
  stack.defer(() => consumer.disconnect());
  await consumer.connect();
  await consumer.subscribe({ topics: ['orders'], fromBeginning: true });
  await consumer.run({ eachBatch: async () => {} });
  await waitFor('billing has committed', async () => {
    const [orders] = await administer((admin) =>
      admin.fetchOffsets({ groupId: 'billing', topics: ['orders'] }),
    );
    return orders!.partitions.every(({ offset }) => Number(offset) > 0);
  });

  const owned = stack.move();
  return {
    independent,
    administer,
    createTopic,
    waitUntilInSync,
    /** Restarts one broker after the other, each when all replicas are in sync. */
    async roll(changes?: Parameters<Broker['start']>[0]) {
      for (const broker of brokers) {
        await broker.stop();
        await broker.start(changes);
        await waitUntilInSync();
      }
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}
