/** Observes the copy of the topic in the standby cluster: its records, its settings, and its groups. */

import type { Admin } from '../../../kafka/requests/admin.ts';
import { describeConfig } from '../../../kafka/requests/configuration.ts';
import { followTopic } from '../../../kafka/requests/follow-topic.ts';
import { fetchOffsets, sendToCoordinator } from '../../../kafka/requests/group-offsets.ts';
import { fetchEndOffset, findLeaders } from '../../../kafka/requests/log-requests.ts';
import { findTopics } from '../../../kafka/requests/own-resources.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { Emit } from '../../../model/history/clock.ts';
import type { TopicDifference } from '../events.ts';
import { type GroupName, groupNames, mirrorPartitions } from '../model.ts';
import { clientId, collectInto, decodeId, firstOffsets, partitionNumbers } from './records.ts';

type Offsets = Record<GroupName, (number | null)[]>;

export interface Copy extends AsyncDisposable {
  name: string;
  /** The ids of the records that have arrived. */
  arrived: ReadonlySet<number>;
  /** Whether a record has arrived with another value than it was written with. */
  hasChangedRecords(): boolean;
  hasReached(offsets: ReadonlyMap<number, number>): boolean;
  /** @returns undefined if the standby cluster does not respond at the moment */
  fetchOffsets(): Promise<{ offsets: Offsets; ends: number[] } | undefined>;
}

/** Each replication policy has its own way to name a copy. @returns undefined until the copy has records */
export async function findCopyName(admin: Admin, topic: string): Promise<string | undefined> {
  try {
    const name = (await findTopics(admin)).find((each) => each.includes(topic));
    const ends = name === undefined ? [] : await fetchEnds(admin, name);
    return ends.length === mirrorPartitions && ends.every((end) => end > 0) ? name : undefined;
  } catch {
    return undefined;
  }
}

async function fetchEnds(admin: Admin, topic: string): Promise<number[]> {
  const leaders = await findLeaders(admin, topic);
  return await Promise.all(leaders.map((leader) => fetchEndOffset(admin, leader, 'read_uncommitted')));
}

export async function followCopy(
  { access, admin, name }: { access: Access; admin: Admin; name: string },
  groupIds: Record<GroupName, string>,
  emit: Emit,
): Promise<Copy> {
  const arrived = new Set<number>();
  let hasChangedRecords = false;
  const report = collectInto<[number, number, number]>((records) =>
    emit({ kind: 'mirror-arrived', records }),
  );
  const follower = await followTopic(
    { access, topic: name, clientId },
    firstOffsets,
    ({ offset, value }, partition) => {
      const id = decodeId(value);
      hasChangedRecords ||= id === undefined;
      if (id === undefined) return;
      arrived.add(id);
      report([partition, offset, id]);
    },
    () => {},
  );
  const fetchOfGroup = async (group: GroupName) => {
    const groupId = groupIds[group];
    const found = await sendToCoordinator(admin.connections, groupId, (connection) =>
      fetchOffsets(connection, groupId, name),
    );
    const findOffset = (number: number) =>
      found.find(({ partition }) => partition === number)?.offset ?? null;
    return [group, partitionNumbers.map(findOffset)];
  };
  return {
    name,
    arrived,
    hasChangedRecords: () => hasChangedRecords,
    hasReached: follower.hasReached,
    async fetchOffsets() {
      try {
        const offsets = Object.fromEntries(await Promise.all(groupNames.map(fetchOfGroup)));
        // In this order, a correct offset is never beyond the end.
        return { offsets, ends: await fetchEnds(admin, name) };
      } catch {
        return undefined;
      }
    },
    [Symbol.asyncDispose]: follower.stop,
  };
}

/** Compares the effective settings of two topics, and their replication factors. */
export async function compareTopics(
  ...topics: [primary: [Admin, string], standby: [Admin, string]]
): Promise<TopicDifference[]> {
  const describe = async ([admin, topic]: [Admin, string]) => {
    const [{ partitions }, config] = await Promise.all([
      admin.topicState(topic),
      describeConfig(admin, { topic }),
    ]);
    const values = Array.from(config, ([name, { value }]) => [name, value ?? ''] as const);
    return new Map([['replication.factor', String(partitions[0]?.replicas.length)], ...values]);
  };
  const [ofPrimary, ofStandby] = await Promise.all(topics.map(describe));
  return Array.from(ofPrimary!, ([name, primary]) => ({
    name,
    primary,
    standby: ofStandby!.get(name) ?? '',
  })).filter(({ primary, standby }) => primary !== standby);
}

export interface Sampler extends AsyncDisposable {
  /** Takes a last sample. */
  finish(): Promise<void>;
}

const sampleEveryMs = 500;

/** Records the offsets of the groups in the standby cluster, from which the worst moment is computed. */
export function startSampler(copy: Copy, emit: Emit): Sampler {
  const end = new AbortController();
  const sample = async () => {
    const found = await copy.fetchOffsets();
    if (found !== undefined) emit({ kind: 'mirror-offsets', ...found });
  };
  const repeat = async () => {
    for (;;) {
      await pause(sampleEveryMs, end.signal);
      if (end.signal.aborted) return;
      await sample();
    }
  };
  const repeating = repeat();
  const stop = async () => {
    end.abort();
    await repeating;
  };
  return { finish: () => stop().then(sample), [Symbol.asyncDispose]: stop };
}
