/**
 * What an operator does with Kafka's command line tools, without the start of a JVM. Calls return when their
 * effect is visible.
 */
import { isDeepStrictEqual } from 'node:util';
import { type Acl, ScramMechanisms } from '@platformatic/kafka';
import {
  alterClientQuotasV1,
  alterUserScramCredentialsV0,
  createPartitionsV3,
  createTopicsV7,
  deleteGroupsV2,
  deleteRecordsV2,
  deleteTopicsV6,
  listOffsetsV7,
  offsetCommitV8,
  produceV7,
  updateFeaturesV1,
} from '@platformatic/kafka/apis';
import { createAcls, deleteAcls } from '../../../../src/kafka/requests/acls.ts';
import { openAdmin } from '../../../../src/kafka/requests/admin.ts';
import {
  describeController,
  electPreferred,
  isReassigning,
  reassign,
  unregisterBroker,
} from '../../../../src/kafka/requests/administration.ts';
import {
  alterConfig,
  type ConfigResource,
  describeConfig,
} from '../../../../src/kafka/requests/configuration.ts';
import { fetchFeatures } from '../../../../src/kafka/requests/features.ts';
import {
  countMembers,
  fetchOffsets,
  listGroups,
  sendToCoordinator,
} from '../../../../src/kafka/requests/group-offsets.ts';
import { fetchQuorum } from '../../../../src/kafka/requests/quorum.ts';
import { acceptOnRetry, fetchMetadata, type Request } from '../../../../src/kafka/requests/request.ts';
import { setScramPassword } from '../../../../src/kafka/requests/scram.ts';
import type { Login } from '../../../../src/model/cluster/access.ts';
import { brokenPartition, brokers, getAccess, getAddress, reassignment, type Topic } from './layout.ts';
import { waitFor } from './wait-for.ts';

export type Operator = ReturnType<typeof connectOperator>;
type Position = 'earliest' | 'latest';

const timeoutMs = 4_000;
const isSame = (a: readonly number[], b: readonly number[]) => a.join() === b.join();

export function connectOperator(login: Login) {
  const admin = openAdmin(getAccess(login), login.username);
  const { connections } = admin;
  const send = <T>(what: string, request: Request<T>) => waitFor(what, () => connections.sendToAny(request));
  const sendToLeader = <T>(topic: string, partition: number, request: Request<T>) =>
    waitFor(`the leader of ${topic}-${partition} answers`, async () => {
      const { leader } = (await admin.topicState(topic)).partitions[partition]!;
      return leader !== null && (await connections.send(getAddress(leader), request));
    });
  const sendToGroup = <T>(group: string, request: Request<T>) =>
    waitFor(`the coordinator of ${group} answers`, () => sendToCoordinator(connections, group, request));

  async function describeCluster() {
    const metadata = await send('a broker answers', (connection) => fetchMetadata(connection, null));
    return {
      brokers: metadata.brokers.map(({ nodeId }) => nodeId).sort(),
      partitions: metadata.topics
        .flatMap(({ name, partitions }) =>
          partitions.map(({ partitionIndex, leaderId, replicaNodes, isrNodes }) => ({
            ...{ topic: name!, partition: partitionIndex },
            ...{ leader: leaderId, replicas: replicaNodes, isr: isrNodes },
          })),
        )
        .sort((a, b) => a.partition - b.partition),
    };
  }
  const listPartitions = async (topic: string) =>
    (await describeCluster()).partitions.filter((each) => each.topic === topic);

  async function findOffset(topic: string, partition: number, position: Position): Promise<number> {
    const wanted = {
      partitionIndex: partition,
      currentLeaderEpoch: -1,
      timestamp: position === 'latest' ? -1n : -2n,
    };
    const { topics } = await sendToLeader(topic, partition, (connection) =>
      listOffsetsV7.api.async(connection, -1, 0, [{ name: topic, partitions: [wanted] }]),
    );
    return Number(topics[0]!.partitions[0]!.offset);
  }
  const fetchCommitted = (group: string, topic: string) =>
    sendToGroup(group, (connection) => fetchOffsets(connection, group, topic));
  const waitForOffsets = (
    what: string,
    [group, topic, position]: [string, string, Position],
    isReached: (committed: number, offset: number) => boolean,
  ) =>
    waitFor(what, async () => {
      for (const { partition, offset } of await fetchCommitted(group, topic))
        if (!isReached(offset, await findOffset(topic, partition, position))) return false;
      return true;
    });

  const configure = (resource: ConfigResource, changes: Record<string, string | null>) =>
    alterConfig(admin, resource, changes);
  const isMoving = (topic: string) => isReassigning(admin, topic, 0);
  const removeValues = (settings: object) =>
    Object.fromEntries(Object.keys(settings).map((key) => [key, null]));

  return {
    describeCluster,
    listPartitions,
    findOffset,
    close: admin.close,

    // Brokers and controllers

    /** Waits until exactly these brokers are in the cluster, and have all replicas in sync that can be. */
    waitUntilInSync: (ids: readonly number[] = brokers) =>
      waitFor(`brokers ${ids} are in sync`, async () => {
        const cluster = await describeCluster();
        const lagging = cluster.partitions.filter(({ topic, partition, leader, replicas, isr }) => {
          if (topic.startsWith('ci-')) return false;
          if (topic === brokenPartition.topic && partition === brokenPartition.partition) return false;
          const needed = topic === reassignment.topic ? replicas.filter((id) => id !== 3) : replicas;
          return leader < 0 || needed.some((id) => ids.includes(id) && !isr.includes(id));
        });
        if (lagging.length > 0) throw new Error(JSON.stringify(lagging));
        return isSame(cluster.brokers, ids);
      }),
    waitUntilFenced: (id: number) =>
      waitFor(`broker ${id} is fenced`, async () => !(await describeCluster()).brokers.includes(id)),
    unregister: (id: number) => unregisterBroker(admin, id),
    findController: () =>
      waitFor(
        'a controller is active',
        async () =>
          (await connections.sendToAny((connection) => describeController(connection, 'kraft'))) ?? false,
      ),
    async waitForQuorum() {
      const { highWatermark } = await waitFor('a controller is active', () => fetchQuorum(connections));
      await waitFor('all controllers follow', async () =>
        (await fetchQuorum(connections)).voters.every(({ logEndOffset }) => logEndOffset > highWatermark),
      );
    },
    async upgradeFeature(feature: string, level: number) {
      const update = { feature, maxVersionLevel: level, upgradeType: 1 } as const;
      await send(`${feature} is upgraded`, (connection) =>
        updateFeaturesV1.api.async(connection, timeoutMs, [update], false),
      );
      await waitFor(
        `${feature} is ${level}`,
        async () => (await fetchFeatures(connections)).get(feature) === level,
      );
    },

    // Settings

    configure,
    /** Makes these the only dynamic settings of a topic. */
    async replaceConfig(topic: string, wanted: Record<string, string>) {
      const now = [...(await describeConfig(admin, { topic }))].filter(([, each]) => each.isOverridden);
      if (isDeepStrictEqual(Object.fromEntries(now.map(([key, { value }]) => [key, value])), wanted)) return;
      await configure({ topic }, { ...removeValues(Object.fromEntries(now)), ...wanted });
    },

    // Topics

    async createTopic(name: string, { replicas, config }: Topic) {
      const topic = {
        ...{ name, numPartitions: -1, replicationFactor: -1 },
        assignments: replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds })),
        configs: Object.entries(config).map(([name, value]) => ({ name, value })),
      };
      await send(
        `${name} is created`,
        acceptOnRetry('TOPIC_ALREADY_EXISTS', (connection) =>
          createTopicsV7.api.async(connection, [topic], timeoutMs, false),
        ),
      );
      await waitFor(`${name} exists`, async () => (await listPartitions(name)).length > 0);
    },
    /** One attempt. Kafka chooses the brokers. */
    tryToCreateTopic: (name: string) =>
      connections.sendToAny((connection) => {
        const topic = { name, numPartitions: 1, replicationFactor: 3, assignments: [], configs: [] };
        return createTopicsV7.api.async(connection, [topic], timeoutMs, false);
      }),
    deleteTopic: (name: string) =>
      waitFor(`${name} is deleted`, async () => {
        if ((await listPartitions(name)).length === 0) return true;
        await connections.sendToAny((connection) =>
          deleteTopicsV6.api.async(connection, [{ name }], timeoutMs),
        );
        return false;
      }),
    async addPartitions(name: string, count: number) {
      await send(`${name} has more partitions`, (connection) =>
        createPartitionsV3.api.async(connection, [{ name, count, assignments: null }], timeoutMs, false),
      );
      await waitFor(`${name} has more partitions`, async () => (await listPartitions(name)).length === count);
    },

    // Replicas and leaders

    /** @param assignment the brokers of the first partitions */
    async move(topic: string, assignment: readonly number[][]) {
      const listUnmoved = async () =>
        (await listPartitions(topic)).filter(
          ({ partition, replicas }) => !isSame(replicas, assignment[partition] ?? replicas),
        );
      for (const { partition } of await listUnmoved())
        await reassign(admin, topic, partition, assignment[partition]!);
      await waitFor(`${topic} is moved`, async () => (await listUnmoved()).length === 0);
    },
    electPreferredLeaders: () =>
      waitFor('the preferred replicas lead', async () => {
        const misplaced = (await describeCluster()).partitions.filter(
          ({ topic, leader, replicas, isr }) =>
            !topic.startsWith('ci-') && leader >= 0 && leader !== replicas[0] && isr.includes(replicas[0]!),
        );
        // Kafka refuses an election that has happened since. The next round shows whether one is missing.
        for (const { topic, partition } of misplaced)
          await electPreferred(admin, topic, partition).catch(() => {});
        return misplaced.length === 0;
      }),
    waitForLeader: (topic: string, partition: number, id: number) =>
      waitFor(
        `broker ${id} leads ${topic}-${partition}`,
        async () => (await listPartitions(topic))[partition]?.leader === id,
      ),
    isReassignmentRunning: () => isMoving(reassignment.topic),
    async startReassignment() {
      const { topic, to, topicThrottles, brokerThrottles } = reassignment;
      for (const broker of brokers) await configure({ broker }, brokerThrottles);
      await configure({ topic }, topicThrottles);
      await reassign(admin, topic, 0, to);
    },
    /** Raises the throttle, waits, and then removes all throttles as `--verify` does. */
    async finishReassignment() {
      const { topic, topicThrottles, brokerThrottles } = reassignment;
      await configure({ broker: 3 }, { 'follower.replication.throttled.rate': '100000000' });
      await waitFor(`${topic} is moved`, async () => !(await isMoving(topic)));
      for (const broker of brokers) await configure({ broker }, removeValues(brokerThrottles));
      await configure({ topic }, removeValues(topicThrottles));
    },

    // Records

    /** Writes batches of records of 50 bytes, with acks=all. 1,000 records fill one fetch of a follower. */
    async write(topic: string, partition: number, { records = 1_000, batches = 1 }) {
      const batch = Array.from({ length: records }, () => ({
        topic,
        partition,
        value: Buffer.alloc(50, 'x'),
      }));
      for (let sent = 0; sent < batches; sent++)
        await sendToLeader(topic, partition, (connection) =>
          produceV7.api.async(connection, -1, timeoutMs, batch),
        );
    },
    async deleteRecords(name: string, partitionIndex: number, before: number | 'all') {
      const partitions = [{ partitionIndex, offset: before === 'all' ? -1n : BigInt(before) }];
      await sendToLeader(name, partitionIndex, (connection) =>
        deleteRecordsV2.api.async(connection, [{ name, partitions }], timeoutMs),
      );
    },

    // Groups

    fetchOffsets: fetchCommitted,
    /** Commits as a consumer that uses assign(). The group must have no members. */
    async resetOffsets(group: string, topic: string, position: Position) {
      const partitions = await Promise.all(
        (await listPartitions(topic)).map(async ({ partition }) => ({
          partitionIndex: partition,
          committedOffset: BigInt(await findOffset(topic, partition, position)),
          committedLeaderEpoch: -1,
        })),
      );
      await sendToGroup(group, (connection) =>
        offsetCommitV8.api.async(connection, group, -1, '', null, [{ name: topic, partitions }]),
      );
    },
    deleteGroup: (group: string) =>
      sendToGroup(group, (connection) => deleteGroupsV2.api.async(connection, [group])),
    waitForMembers: (group: string, count: number) =>
      waitFor(
        `${group} has ${count} members`,
        async () => (await sendToGroup(group, (connection) => countMembers(connection, group))) === count,
      ),
    /** Unlike `waitForMembers`, this works for share groups. */
    waitUntilStable: (group: string) =>
      waitFor(`${group} is stable`, async () =>
        (await sendToGroup(group, (connection) => listGroups(connection, ['Stable']))).includes(group),
      ),
    /** Waits until the group lags by less than three seconds of traffic. */
    waitUntilCaughtUp: (group: string, topic: string) =>
      waitForOffsets(`${group} has caught up`, [group, topic, 'latest'], (at, end) => end - at < 30),
    /** Waits until records are deleted that the group has not read. */
    waitUntilOvertaken: (group: string, topic: string) =>
      waitForOffsets(`${group} has lost records`, [group, topic, 'earliest'], (at, start) => at < start),

    // Access

    createAcls: (acls: Acl[]) => createAcls(admin, acls),
    deleteAcls: (acls: Acl[]) => deleteAcls(admin, acls),
    setPassword: (user: Login) => setScramPassword(admin, user),
    deleteUser: ({ username: name }: Login) =>
      send(`${name} is deleted`, (connection) =>
        alterUserScramCredentialsV0.api.async(
          connection,
          [{ name, mechanism: ScramMechanisms.SCRAM_SHA_256 }],
          [],
        ),
      ),
    /** @param bytesPerSecond null removes the quota */
    async setWriteQuota(user: string, bytesPerSecond: number | null) {
      const key = 'producer_byte_rate';
      const change =
        bytesPerSecond === null
          ? ({ key, remove: true } as const)
          : ({ key, value: bytesPerSecond, remove: false } as const);
      await send(`the quota of ${user} is changed`, (connection) =>
        alterClientQuotasV1.api.async(
          connection,
          [{ entities: [{ entityType: 'user', entityName: user }], ops: [change] }],
          false,
        ),
      );
    },
  };
}
