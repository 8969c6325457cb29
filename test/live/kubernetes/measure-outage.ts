/** Measures an outage independently of kafka-chaos, with a client that writes to a topic of another team. */
import { metadataV12 } from '@platformatic/kafka/apis';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { electPreferred } from '../../../src/kafka/requests/administration.ts';
import { type Access, splitAddress } from '../../../src/model/cluster/access.ts';
import { waitFor } from '../in-use/cluster/wait-for.ts';
import { startIndependentClient, type TopicTruth } from '../in-use/independent-client.ts';

const topic = 'orders';

/**
 * Writes to the topic `orders` while `work` runs. Every broker leads one of its partitions, so the client
 * notices the loss of any broker.
 * @param access with the NodePorts of all brokers, and with TLS and a login if the brokers require them
 * @param work may call `startCounting`, so that earlier gaps do not count
 */
export async function measureOutage<T>(
  access: Access,
  work: (startCounting: () => void) => Promise<T>,
): Promise<{ result: T; truth: TopicTruth }> {
  const replicas = await prepareTopic(access);
  const addresses = access.bootstrapServers.map(splitAddress);
  const { tls, login } = access;
  await using client = startIndependentClient({
    host: addresses[0]!.host,
    ports: addresses.map(({ port }) => port),
    topics: { [topic]: { replicas } },
    metadataApi: metadataV12.api,
    ...(tls && { tls: { ca: tls.ca, ...(!tls.checksHostName && { checkServerIdentity: () => undefined }) } }),
    ...(login && { writer: login, reader: login }),
  });
  await waitFor('the independent client writes', async () => client.isWriting());
  let sinceMs = performance.now();
  const result = await work(() => {
    sinceMs = performance.now();
  });
  const [truth] = await client.finish(sinceMs);
  return { result, truth: truth! };
}

/** @returns the replicas of each partition */
async function prepareTopic(access: Access): Promise<number[][]> {
  await using admin = openAdmin(access, 'independent-admin');
  const { brokers, partitions } = await admin.topicState(topic);
  const ids = brokers.map(({ id }) => id).sort((a, b) => a - b);
  const replicas = ids.map((_, leader) => [...ids.slice(leader), ...ids.slice(0, leader)]);
  if (partitions.length === 0) {
    const size = { partitions: ids.length, replicationFactor: ids.length };
    await admin.createTopic({ name: topic, ...size, replicas, config: {} });
  }
  // An earlier fault has moved the leaders.
  await waitFor(`every broker leads a partition of ${topic}`, async () => {
    const state = await admin.topicState(topic);
    const moved = state.partitions.filter(({ leader, replicas }) => leader !== replicas[0]);
    for (const { partition } of moved) await electPreferred(admin, topic, partition);
    return state.partitions.length > 0 && moved.length === 0;
  });
  return replicas;
}
