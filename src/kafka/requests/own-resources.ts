/**
 * The topics and groups that kafka-chaos creates in a cluster that others use, too. Their names begin alike.
 */
import { randomInt } from 'node:crypto';
import type { Connection } from '@platformatic/kafka';
import { waitUntil } from '../../base/promises.ts';
import { isOwn } from '../../model/cluster/partitions.ts';
import { groupOfRun } from '../../model/history/measures/workload.ts';
import type { Admin } from './admin.ts';
import { sendRequest } from './apis.ts';
import { listGroups, removeMembers, sendToCoordinator } from './group-offsets.ts';
import { errorNamesOf, fetchMetadata, requestTimeoutMs, sendWithRetries } from './request.ts';

/** The topic of a watch, which may run beside other watches and runs. */
export const watchPrefix = 'kafka-chaos-watch';
/** How long a busy broker may list a deleted topic. */
const deletedWithinMs = 15_000;

/**
 * The topic and the consumer group of a run, with new names. Requests of an earlier run can arrive half a
 * minute after a network is healed: under the same names, its records would look like duplicates, and its
 * consumer like a lost member.
 */
export function nameResources(topicPrefix = 'kafka-chaos') {
  const number = randomInt(1e9);
  return { topic: `${topicPrefix}-${number}`, group: `${groupOfRun}-${number}` };
}

/** Leaves out the topics of watches. */
export const findOwnTopics = async (admin: Admin): Promise<string[]> =>
  (await findTopics(admin)).filter((name) => isOwn(name) && !name.startsWith(watchPrefix));

/** Asks every broker that answers. Leaves out Kafka's internal topics. */
export async function findTopics(admin: Admin): Promise<string[]> {
  const { brokers } = await admin.topicState('');
  const answers = await Promise.all(
    brokers.map(({ server }) =>
      admin.connections.send(server, (connection) => fetchMetadata(connection, null)).catch(() => undefined),
    ),
  );
  const topics = answers.flatMap((answer) => answer?.topics ?? []).filter(({ isInternal }) => !isInternal);
  return [...new Set(topics.map(({ name }) => name ?? ''))];
}

export async function findGroups(admin: Admin): Promise<string[]> {
  const { brokers } = await admin.topicState('');
  const groups: string[] = [];
  for (const { server } of brokers) groups.push(...(await admin.connections.send(server, listGroups)));
  return groups;
}

/**
 * Waits until no broker lists a topic of kafka-chaos: a busy broker still lists topics that were deleted.
 * @returns the name of one that remains
 */
export async function waitUntilForgotten(admin: Admin, signal?: AbortSignal): Promise<string | undefined> {
  let topic: string | undefined;
  const isDeleted = async () => {
    [topic] = await findOwnTopics(admin);
    return topic === undefined;
  };
  await waitUntil(isDeleted, { atMostMs: deletedWithinMs, signal });
  return topic;
}

/**
 * Deletes them. Clients that lost their connection are still members of their groups, and would delay the
 * next run by their session timeout, so they are removed before.
 * @throws EnvironmentError if a topic cannot be deleted
 */
export async function deleteOwnResources(admin: Admin): Promise<void> {
  await deleteTopics(admin, await findOwnTopics(admin));
  await deleteGroups(admin, (await findGroups(admin)).filter(isOwn));
  // Even an idle KRaft broker can learn of the deletion half a second after the controller has confirmed it.
  await waitUntilForgotten(admin);
}

/** @throws EnvironmentError if a topic exists, and cannot be deleted */
export async function deleteTopics({ connections }: Admin, names: readonly string[]): Promise<void> {
  if (names.length === 0) return;
  const topics = names.map((name) => ({ name }));
  await sendWithRetries(
    connections,
    'controller',
    `topic ${names.join(', ')} cannot be deleted`,
    (connection) =>
      sendRequest(connection, 'DeleteTopics', topics, requestTimeoutMs).catch((error: unknown) => {
        if (new Set(errorNamesOf(error)).values().toArray().join() !== 'UNKNOWN_TOPIC_OR_PARTITION')
          throw error;
      }),
  );
}

/** Ignores errors: Kafka forgets a group without members by itself. */
export async function deleteGroups({ connections }: Admin, groups: readonly string[]): Promise<void> {
  for (const group of groups) {
    await sendToCoordinator(connections, group, (connection) => deleteGroup(connection, group)).catch(
      () => {},
    );
  }
}

async function deleteGroup(coordinator: Connection, group: string): Promise<void> {
  // The new group protocol of Kafka 4 refuses this request.
  await removeMembers(coordinator, group).catch(() => {});
  await sendRequest(coordinator, 'DeleteGroups', [group]);
}
