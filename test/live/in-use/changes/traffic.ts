/**
 * Whether the team's traffic comes back, on the cluster that also has Streams, a share group and a bursty
 * producer.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '../cluster/cluster.ts';
import { idleGroups, newestVersion, plainTopic, topics } from '../cluster/layout.ts';
import { waitFor } from '../cluster/wait-for.ts';
import { connectProducer, createProducer, shopClient } from '../users/shop-client.ts';
import { allowClicks, allowLongOutages, broken, type Change } from './change.ts';
import { restartCarefully } from './procedures.ts';

/** Longer than the pauses of the bursty producer. */
const waitBriefly = ['--recover-within', '15s'];

/** The clients that a change has opened for itself. */
const clients: { disconnect(): Promise<void> }[] = [];
const disconnectClients = () => Promise.all(clients.splice(0).map((each) => each.disconnect()));

async function beginTransaction(transactionalId: string, topic: string) {
  const producer = createProducer({ transactionalId, transactionTimeout: 600_000, retry: { retries: 10 } });
  clients.push(producer);
  await connectProducer(producer, topic);
  const transaction = await producer.transaction();
  await transaction.send({ topic, messages: [{ partition: 0, value: transactionalId }] });
  return transaction;
}
let openTransaction: Awaited<ReturnType<typeof beginTransaction>>;

async function startUploads({ kafka, users }: Cluster): Promise<void> {
  await kafka.createTopic('uploads', plainTopic);
  users.start('uploader');
  await waitFor('uploads arrive', async () => (await kafka.findOffset('uploads', 0, 'latest')) > 5);
}

const changes: Change[] = [
  {
    id: 'T1',
    name: 'nothing changes',
    verdict: 'no change',
    why: 'Bursts, transactions and purged topics are normal use.',
    neverFinds: [
      // Nothing can show whether the idle groups would still read.
      { statement: 'groups-resume', states: ['not-checked'], otherThan: Object.keys(idleGroups) },
      { statement: 'unread-records', states: ['not-checked'], otherThan: Object.keys(idleGroups) },
      { statement: 'writes-resume', states: ['not-checked'] },
      { statement: 'brokers-measured', states: ['not-checked'] },
    ],
    make: () => sleep(3_000),
  },
  {
    id: 'F5',
    name: 'nothing changes, and a quiet topic ends with two commit markers',
    verdict: 'no change',
    why: 'The group has read every record. Markers are no records.',
    neverFinds: [{ states: ['not-checked'], names: ['refunds'] }],
    async prepare({ kafka }) {
      await kafka.createTopic('refunds', plainTopic);
      const both = [await beginTransaction('shop-a', 'refunds'), await beginTransaction('shop-b', 'refunds')];
      for (const transaction of both) await transaction.commit();
      const consumer = shopClient.consumer({ groupId: 'refunds', maxWaitTimeInMs: 500 });
      clients.push(consumer);
      await consumer.subscribe({ topic: 'refunds', fromBeginning: true });
      await consumer.run({ autoCommit: false, eachMessage: async () => {} });
      await consumer.commitOffsets([{ topic: 'refunds', partition: 0, offset: '2' }]);
    },
    make: () => sleep(1_000),
    repair: disconnectClients,
  },
  {
    id: 'F6',
    name: 'nothing changes, and Streams purges its internal topics',
    verdict: 'no change',
    why: 'Streams deletes only the records that it has processed.',
    neverFinds: [
      { statement: 'topic-records', states: ['noted'] },
      { statement: 'unread-records', names: ['shop-streams'] },
    ],
    async make({ kafka }) {
      const { partitions } = await kafka.describeCluster();
      const purged = partitions.filter(({ topic }) => /^shop-streams-(?!.*changelog)/.test(topic));
      if (purged.length !== 3) throw new Error(`Streams purges ${purged.length} topics instead of 3`);
      const waitForPurge = async ({ topic }: { topic: string }) => {
        const end = await kafka.findOffset(topic, 0, 'latest');
        await waitFor(`${topic} is purged`, async () => (await kafka.findOffset(topic, 0, 'earliest')) > end);
      };
      await Promise.all(purged.map(waitForPurge));
    },
  },
  {
    id: 'F3',
    staysLive: 'The watch finds where an open transaction begins.',
    name: 'a transaction stays open on one partition of orders',
    verdict: 'no-go',
    why: 'billing reads only committed records, so it never reads orders-0 again. It still commits for its other partitions.',
    finds: [broken('groups-resume', 'billing', 'orders-0', 'transaction')],
    options: waitBriefly,
    async make() {
      openTransaction = await beginTransaction('shop-stuck', 'orders');
    },
    repair: () => openTransaction.abort().then(disconnectClients),
  },
  {
    id: 'F4',
    staysLive: 'The watch reads the members and offsets of a share group.',
    name: 'the only consumer of a share group ends',
    verdict: 'no-go',
    why: 'Nobody packs the orders any more.',
    finds: [broken('groups-resume', 'packing')],
    options: waitBriefly,
    make: ({ users }) => users.stop('packing'),
  },
  {
    id: 'T2',
    name: 'a batch job ends in the middle of a careful rolling restart',
    verdict: 'go',
    why: 'The job has finished its work. Streams, the share group and all other clients resume.',
    finds: [{ statement: 'writes-resume', states: ['not-checked'], names: ['uploads'] }],
    options: allowClicks,
    prepare: startUploads,
    async make(cluster) {
      await restartCarefully(cluster, [1]);
      await sleep(4_000);
      await cluster.users.stop('uploader');
      await sleep(4_000);
      await restartCarefully(cluster, [2, 3]);
    },
  },
  {
    id: 'F1',
    name: 'the leader of refunds is stopped right after a write, and its stopped follower is elected',
    verdict: 'no-go',
    why: '500 acknowledged records are lost, although no poll may have seen them, and the log grows past them again.',
    finds: [{ statement: 'topic-records', states: ['broken', 'unknown'], names: ['refunds'] }],
    options: [...allowLongOutages, ...waitBriefly],
    loses: ['payments'],
    incomparable:
      'The last running broker can report the election 10 s late, so the outage depends on which broker a client asks.',
    async prepare({ kafka }) {
      await kafka.upgradeFeature('eligible.leader.replicas.version', 1);
      await kafka.createTopic('refunds', topics.payments);
    },
    async make({ nodes, kafka }) {
      await nodes.stop(2);
      await kafka.write('refunds', 0, { records: 500 });
      await nodes.stop(1);
      await nodes.start(2);
      await kafka.waitForLeader('refunds', 0, 2);
      await nodes.start(1);
      await kafka.write('refunds', 0, { batches: 2 });
      await kafka.waitUntilInSync();
    },
  },
  {
    id: 'F2',
    name: 'a careful restart lowers message.max.bytes',
    verdict: 'no-go',
    why: 'The records of uploads are too large now, so the topic never gets another one.',
    finds: [broken('writes-resume', 'uploads')],
    options: waitBriefly,
    prepare: startUploads,
    async make(cluster) {
      cluster.nodes.configure(1, { 'message.max.bytes': '20000' });
      await restartCarefully(cluster, [1]);
    },
    repair: ({ users }) => users.stop('uploader'),
  },
];

export const traffic = changes.map((change): Change => ({ ...change, kafka: newestVersion }));
