/**
 * Boots the cluster, and gives it the past that `restoreCluster` cannot: a broken partition, and data that
 * takes long to move.
 */
import { unregisterBrokerV0 } from '@platformatic/kafka/apis';
import { openAdmin } from '../../../../src/kafka/requests/admin.ts';
import {
  brokenPartition,
  brokers,
  controllers,
  deadBroker,
  getAddress,
  logins,
  reassignment,
  topics,
} from './layout.ts';
import { createNodes, type Nodes } from './nodes.ts';
import { connectOperator, type Operator } from './operator.ts';
import { manageUsers, type Users } from './users.ts';
import { waitFor } from './wait-for.ts';

export interface Cluster {
  nodes: Nodes;
  kafka: Operator;
  users: Users;
  remove(): Promise<void>;
}

export async function bootCluster(version: string): Promise<Cluster> {
  const nodes = await createNodes(version);
  const [kafka, users] = [connectOperator(logins.operator), await manageUsers()];
  const remove = async () => {
    await users.killAll();
    await nodes.remove();
    await kafka.close();
  };
  const cluster = { nodes, kafka, users, remove };
  try {
    await Promise.all([...controllers, ...brokers, deadBroker].map(nodes.start));
    await kafka.waitUntilInSync([...brokers, deadBroker]);
    await breakPartition(cluster);
    await kafka.createTopic(reassignment.topic, topics.archive);
    await kafka.write(reassignment.topic, 0, { batches: 100 });
    return cluster;
  } catch (error) {
    console.error(await nodes.readLogs());
    await remove();
    throw error;
  }
}

/** The followers drop out of the ISR, and then the leader goes for good. */
async function breakPartition({ nodes, kafka }: Cluster): Promise<void> {
  const { topic, replicas } = brokenPartition;
  await kafka.createTopic(topic, { ...topics.ledger, replicas: [...topics.ledger.replicas, replicas] });
  const followers = replicas.slice(1);
  // The operator would wait for the frozen brokers.
  await using observer = openAdmin({ bootstrapServers: [getAddress(3)], login: logins.operator }, 'boot');
  await Promise.all(followers.map(nodes.pause));
  await waitFor('the followers are fenced', async () => (await observer.topicState('')).brokers.length === 2);
  await nodes.kill(deadBroker);
  await waitFor('the broker is unregistered', () =>
    observer.connections.sendToAny((connection) => unregisterBrokerV0.api.async(connection, deadBroker)),
  );
  await Promise.all(followers.map(nodes.resume));
  await kafka.waitUntilInSync();
}
