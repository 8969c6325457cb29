/**
 * Observes the topics and consumer groups of the user: what the team's own services feel of a fault. It reads metadata and offsets, and no
 * record.
 */
import { waitUntil } from '../../base/promises.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { compareVersions } from '../../cluster/mode.ts';
import type { EventBody } from '../../history/entry.ts';
import { type Admin, openAdmin } from '../../kafka/admin.ts';
import { readLags } from '../../kafka/lag.ts';
import { fetchMinIsr } from '../../kafka/min-isr.ts';
import { isOwn } from '../../kafka/own-resources.ts';
import { fetchMetadata } from '../../kafka/request.ts';
import { type Observation, pause } from './observation.ts';

const pollMs = 500;
const calmPollMs = 2_000;
const lagPollMs = 5_000;
const watchedLagPollMs = 15_000;
const requestTimeoutMs = 2_000;
/** The metadata of a large cluster takes long. */
const watchedTimeoutMs = 10_000;
/** A restart can change the brokers' default of min.insync.replicas. */
const rereadAfterMs = 3_000;
/** With more groups, their offsets would take the brokers much time. */
const mostGroups = 50;

interface Others {
  /** The topic of the run. */
  topic: string;
  /** Topics that will be created later. */
  seeded: readonly string[];
  /** Only of a watched cluster: how often its brokers and leaders have changed. It is asked seldom while they stay the same. */
  countChanges?(): number;
}

/** Emits an event whenever the number of partitions in trouble changes, in all and by topic, or the lag of a group. */
export async function watchOtherTopics(
  { access, kafkaVersion }: Pick<Cluster, 'access' | 'kafkaVersion'>,
  { topic, seeded, countChanges }: Others,
  observation: Observation,
): Promise<void> {
  const isWatched = countChanges !== undefined;
  const admin = openAdmin(access, 'kafka-chaos-topics-observer', {
    requestTimeoutMs: isWatched ? watchedTimeoutMs : requestTimeoutMs,
  });
  try {
    const existing = (await fetchTopics(admin, isWatched))
      .map(({ name }) => name!)
      .filter((name) => name !== topic);
    // A cluster that kafka-chaos has booted has none.
    if (existing.length + seeded.length === 0) return;
    await Promise.all([
      watchPartitions(admin, { existing, seeded, kafkaVersion, countChanges }, observation),
      watchLags(admin, isWatched ? watchedLagPollMs : lagPollMs, observation),
    ]);
  } finally {
    await admin.close();
  }
}

/** @param withInternal without the topics of offsets and transactions, no group and no transaction goes on */
async function fetchTopics({ connections }: Admin, withInternal: boolean) {
  const { topics } = await connections.sendToAny((connection) => fetchMetadata(connection, null));
  return topics.filter(({ name, isInternal }) => (withInternal || !isInternal) && !isOwn(name ?? ''));
}
type Topic = Awaited<ReturnType<typeof fetchTopics>>[number];

interface Watched {
  existing: readonly string[];
  seeded: readonly string[];
  kafkaVersion: string;
  countChanges: Others['countChanges'];
}

async function watchPartitions(
  admin: Admin,
  { existing, seeded, kafkaVersion, countChanges }: Watched,
  { emit, signal }: Observation,
): Promise<void> {
  // Without the permission to read a topic's configuration, only its leaders count.
  const minIsr = new Map([
    ...existing.map((name) => [name, 1] as const),
    ...(await fetchMinIsr(admin, existing)),
  ]);
  const wanted = new Set(seeded);
  /** A new topic counts from the moment when all its replicas are in sync. */
  const addNewTopics = async (topics: readonly Topic[]) => {
    const isComplete = ({ partitions }: Topic) =>
      partitions.every(({ isrNodes, replicaNodes }) => isrNodes.length === replicaNodes.length);
    const complete = topics.filter((topic) => wanted.has(topic.name!) && isComplete(topic));
    const found = await fetchMinIsr(
      admin,
      complete.map(({ name }) => name!),
    );
    for (const [name, value] of found) {
      minIsr.set(name, value);
      wanted.delete(name);
    }
  };
  // Since Kafka 3.7, a topic never needs more replicas in sync than it has.
  const isCapped = compareVersions(kafkaVersion, '3.7') >= 0;
  const inspect = ({ name, partitions }: Topic) => {
    const replicationFactor = Math.max(...partitions.map(({ replicaNodes }) => replicaNodes.length));
    const configured = minIsr.get(name!) ?? 1;
    const needed = isCapped ? Math.min(configured, replicationFactor) : configured;
    const find = (is: (each: Topic['partitions'][number]) => boolean) =>
      partitions
        .filter(is)
        .map(({ partitionIndex }) => partitionIndex)
        .sort((a, b) => a - b);
    return {
      topic: { topic: name!, replicationFactor, minIsr: needed },
      partitions: partitions.length,
      offline: find(({ leaderId }) => leaderId < 0),
      underReplicated: find(({ isrNodes, replicaNodes }) => isrNodes.length < replicaNodes.length),
      underMinIsr: find(({ isrNodes }) => isrNodes.length < needed),
    };
  };

  const emitChange = onChange(emit);
  let lastRead = { changes: countChanges?.(), atMs: performance.now() };
  while (!signal.aborted) {
    const seenChanges = countChanges?.();
    if (seenChanges !== lastRead.changes && performance.now() - lastRead.atMs > rereadAfterMs) {
      lastRead = { changes: seenChanges, atMs: performance.now() };
      for (const [name, value] of await fetchMinIsr(admin, existing).catch(() => [])) minIsr.set(name, value);
    }
    const topics = await fetchTopics(admin, countChanges !== undefined).catch(() => undefined);
    if (topics !== undefined && wanted.size > 0) await addNewTopics(topics).catch(() => {});
    const states = (topics ?? []).filter(({ name }) => minIsr.has(name!)).map(inspect);
    if (topics !== undefined && minIsr.size > 0 && !signal.aborted) {
      const count = (kind: 'offline' | 'underReplicated' | 'underMinIsr') =>
        states.reduce((total, state) => total + state[kind].length, 0);
      emitChange('', {
        kind: 'other-topics',
        partitions: states.reduce((total, { partitions }) => total + partitions, 0),
        offline: count('offline'),
        underReplicated: count('underReplicated'),
        underMinIsr: count('underMinIsr'),
      });
      for (const { topic, offline, underMinIsr } of states) {
        const refusing = underMinIsr.filter((partition) => !offline.includes(partition));
        emitChange(topic.topic, { kind: 'other-topic', ...topic, offline, refusing });
      }
    }
    const partitions =
      countChanges === undefined ? 0 : states.reduce((total, each) => total + each.partitions, 0);
    await pause(Math.min(calmPollMs, Math.max(pollMs, partitions / 3)), signal);
    const isCalm =
      topics !== undefined && states.every((each) => each.offline.length + each.underMinIsr.length === 0);
    if (countChanges === undefined || !isCalm) continue;
    const hasChanged = async () => countChanges() !== seenChanges;
    await waitUntil(hasChanged, { atMostMs: Math.max(calmPollMs, 3 * partitions), pollMs, signal }).catch(
      () => {},
    );
  }
}

/** Leaves out what is the same as the last event of this name. A topic that has no trouble at first has no event. */
function onChange(emit: (body: EventBody) => void) {
  const last = new Map<string, string>();
  return (name: string, body: EventBody) => {
    const now = JSON.stringify(body);
    const isQuiet =
      body.kind === 'other-topic' && body.offline.length + body.refusing.length === 0 && !last.has(name);
    if (isQuiet || last.get(name) === now) return;
    last.set(name, now);
    emit(body);
  };
}

async function watchLags(admin: Admin, everyMs: number, { emit, signal }: Observation): Promise<void> {
  const last = new Map<string, number>();
  while (!signal.aborted) {
    const lags = await readLags(admin, mostGroups).catch(() => new Map<string, number>());
    for (const [group, lag] of signal.aborted ? [] : lags) {
      if (last.get(group) === lag) continue;
      last.set(group, lag);
      emit({ kind: 'lag', group, lag });
    }
    await pause(everyMs, signal);
  }
}
