/** The consumer groups and transactional ids of other programs. Brokers that do not answer are left out. */
import type { Connection } from '@platformatic/kafka';
import type { Admin } from './admin.ts';
import { sendRequest } from './apis.ts';
import { listGroups } from './group-offsets.ts';
import { isOwn } from './own-resources.ts';

interface ForeignGroup {
  id: string;
  /** The ids of its members; none during a rebalance. */
  members: string[];
}

export function listForeignGroups(admin: Admin): Promise<ForeignGroup[]> {
  return askEachBroker(admin, async (connection) => {
    const ids = (await listGroups(connection)).filter((id) => !isOwn(id));
    const { groups } = await sendRequest(connection, 'DescribeGroups', ids, false).catch(() => ({
      groups: [],
    }));
    // This request does not describe groups of KIP-848.
    const stable = groups.filter(({ groupState }) => groupState === 'Stable');
    return ids.map((id) => ({
      id,
      members: stable.find(({ groupId }) => groupId === id)?.members.map(({ memberId }) => memberId) ?? [],
    }));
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
