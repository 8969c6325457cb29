/** Everyday administration. It gives a new cluster its past, and experiments repeat it. */

import { range } from 'd3-array';
import { allSettledOrThrow } from '../../base/promises.ts';
import { pluralize } from '../../base/text/words.ts';
import { rotateReplicas } from '../../model/cluster/partitions.ts';
import type { Admin } from '../requests/admin.ts';
import { isReassigning, reassign, registeredBrokers } from '../requests/administration.ts';
import { alterConfig, type Config, fetchConfigs } from '../requests/configuration.ts';
import { deleteTopics, findTopics } from '../requests/own-resources.ts';
import { errorNamesOf, retryRequest, sendTo } from '../requests/request.ts';
import { addPartitions, type TopicSpec } from '../requests/topics.ts';
import { createEntries, type Ledger, pastTopics, store } from './ledger.ts';

export interface Office {
  admin: Admin;
  ledger: Ledger;
}

/** The place of the brokers' dynamic settings in the ledger. */
export const settingsPlace = { topic: 'settings', partition: 0 } as const;

/** Lowers a setting of all brokers by one, which no client notices. */
export async function changeSetting({ admin, ledger }: Office, key: string): Promise<string> {
  const value = String(Number((await describeAnyBroker(admin)).get(key)!.value) - 1);
  await ledger.record({ origin: 'dynamic setting', entries: [{ ...settingsPlace, key, value }] }, () =>
    alterConfig(admin, 'all-brokers', { [key]: value }),
  );
  return `set ${key}=${value} for all brokers`;
}

/** Each attempt chooses anew, because a broker that has just shut down is still listed for a moment. */
export const describeAnyBroker = (admin: Admin): Promise<Config> =>
  retryRequest('the configuration of the brokers cannot be read', async () => {
    const broker = (await registeredBrokers(admin))[0]!;
    const [config] = await sendTo(admin.connections, broker, (connection) =>
      fetchConfigs(connection, [{ broker }]),
    );
    return config!;
  });

/** @returns what was done; it has not necessarily ended */
type Operation = (office: Office) => Promise<string>;

export const operations = {
  async 'move-replicas'({ admin }) {
    const brokers = await registeredBrokers(admin);
    const moves = (await listMovedPartitions(admin, { isMoving: false })).map(({ partition, replicas }) => ({
      partition,
      to: rotateReplicas(replicas, brokers),
    }));
    // ZooKeeper's controller refuses a broker that is down, even if it has a replica already.
    const begun = await allSettledOrThrow(
      moves.map(({ partition, to }) =>
        unlessRefused(reassign(admin, pastTopics.moved, partition, to), 'INVALID_REPLICA_ASSIGNMENT'),
      ),
    );
    return `began to move the replicas of ${pluralize(begun.filter(Boolean).length, 'partition')}`;
  },

  async 'cancel-moves'({ admin }) {
    const moving = await listMovedPartitions(admin, { isMoving: true });
    for (const { partition } of moving)
      await unlessRefused(reassign(admin, pastTopics.moved, partition, null), 'NO_REASSIGNMENT_IN_PROGRESS');
    return `cancelled ${pluralize(moving.length, 'reassignment')}`;
  },

  async 'add-partition'({ admin, ledger }) {
    const partitions = await listPartitions(admin, pastTopics.moved);
    const existing = partitions.length;
    const replicas = (await registeredBrokers(admin)).slice(0, 2);
    if (replicas.length < Math.min(2, partitions[0]!.replicas.length))
      return 'too few brokers for a new partition';
    await addPartitions(admin.connections, pastTopics.moved, existing, [replicas]);
    await store(admin, ledger, 'added partition', createEntries(ledger, pastTopics.moved, [existing]));
    return `added partition ${existing}`;
  },

  async 'create-topic-again'({ admin, ledger }) {
    const topic = pastTopics.createdAgain;
    const replicas = (await listPartitions(admin, topic)).map((each) => each.replicas);
    const entries = ledger.entries.flatMap((each) =>
      each.topic === topic && each.value ? { ...each, value: null } : [],
    );
    let isRefused = false;
    const remove = async (): Promise<void> => {
      isRefused = !(await unlessRefused(deleteTopics(admin, [topic]), 'TOPIC_DELETION_DISABLED'));
    };
    await ledger.record({ origin: 'topic created again', entries }, remove, () => isRefused);
    if (isRefused) return 'the brokers do not delete topics';
    const spec = { ...describeTopic(topic, replicas.length, replicas[0]!.length), replicas };
    // A leader that lags would acknowledge records for the old topic. ZooKeeper also keeps the name taken.
    await retryRequest(`topic ${topic} was not deleted`, async () => {
      if ((await findTopics(admin)).includes(topic)) throw new Error('a broker still has it');
      await admin.createTopic(spec);
    });
    await store(admin, ledger, 'topic created again', createEntries(ledger, topic, range(replicas.length)));
    return 'deleted a topic, and created it again on the same brokers';
  },

  // The brokers then apply all of their log settings again.
  'change-setting': (office) => changeSetting(office, 'log.index.interval.bytes'),
} satisfies Record<string, Operation>;

export type OperationName = keyof typeof operations;

/** Its settings let Kafka remove nothing, whatever the defaults of the brokers are. */
export const describeTopic = (name: string, partitions: number, replicationFactor: number): TopicSpec => ({
  name,
  partitions,
  replicationFactor,
  config: {
    'min.insync.replicas': String(Math.max(1, replicationFactor - 1)),
    'unclean.leader.election.enable': 'false',
    'cleanup.policy': 'delete',
    'retention.ms': '-1',
    'retention.bytes': '-1',
  },
});

export async function listMovedPartitions(admin: Admin, { isMoving }: { isMoving: boolean }) {
  const partitions = await listPartitions(admin, pastTopics.moved);
  const states = await Promise.all(
    partitions.map(({ partition }) => isReassigning(admin, pastTopics.moved, partition)),
  );
  return partitions.filter((_, index) => states[index] === isMoving);
}

const listPartitions = (admin: Admin, topic: string) =>
  retryRequest(`topic ${topic} cannot be described`, async () => {
    const { partitions } = await admin.topicState(topic);
    if (partitions.length === 0) throw new Error('the broker does not know it');
    return partitions;
  });

/** @returns false if Kafka has responded with this error */
export async function unlessRefused(request: Promise<void>, name: string): Promise<boolean> {
  try {
    await request;
    return true;
  } catch (error) {
    if (errorNamesOf((error as Error).cause).includes(name)) return false;
    throw error;
  }
}
