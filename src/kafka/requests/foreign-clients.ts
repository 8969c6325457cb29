/**
 * The topics, consumer groups and transactional ids of other programs. Brokers that do not answer are left
 * out.
 */
import type { Connection } from '@platformatic/kafka';
import { isOwn } from '../../model/cluster/partitions.ts';
import type { Admin } from './admin.ts';
import { sendRequest } from './apis.ts';
import { describeGroups, type GroupMembers } from './group-members.ts';
import { listGroups } from './group-offsets.ts';
import { fetchMetadata } from './request.ts';

/** @throws Error if no broker answers */
export async function listForeignTopics({ connections }: Admin): Promise<string[]> {
  const { topics } = await connections.sendToAny((connection) => fetchMetadata(connection, null));
  return topics.flatMap(({ name, isInternal }) => (!name || isInternal || isOwn(name) ? [] : name));
}

export function listForeignGroups(admin: Admin): Promise<GroupMembers[]> {
  return askEachBroker(admin, async (connection) => {
    const ids = (await listGroups(connection)).filter((id) => !isOwn(id));
    return await describeGroups(connection, ids);
  });
}

/** Those with an open transaction first. */
export async function listForeignTransactionalIds(admin: Admin): Promise<string[]> {
  const states = await askEachBroker(
    admin,
    async (connection) =>
      (await sendRequest(connection, 'ListTransactions', [], [], -1n, null)).transactionStates,
  );
  const rank = (state: string) => (state === 'Ongoing' ? 0 : state === 'Empty' ? 2 : 1);
  return states
    .toSorted((a, b) => rank(a.transactionState) - rank(b.transactionState))
    .map(({ transactionalId }) => transactionalId)
    .filter((id) => !isOwn(id));
}

async function askEachBroker<T>(admin: Admin, ask: (connection: Connection) => Promise<T[]>): Promise<T[]> {
  const { brokers } = await admin.topicState('').catch(() => ({ brokers: [] }));
  const answers = brokers.map(({ server }) => admin.connections.send(server, ask).catch(() => []));
  return (await Promise.all(answers)).flat();
}
