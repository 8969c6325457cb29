/** Whether a watched cluster is as healthy as at the start, by what its brokers say. */

import { matchPatterns } from '../../base/text/patterns.ts';
import { pluralize, shortenList } from '../../base/text/words.ts';
import type { Admin } from '../../kafka/requests/admin.ts';
import { fetchOffer } from '../../kafka/requests/apis.ts';
import { explainRefusal } from '../../kafka/requests/explain-refusal.ts';
import { hasQuorum } from '../../kafka/requests/kafka-version.ts';
import { fetchClusterState } from '../../kafka/requests/partitions.ts';
import { fetchQuorum, trackVoters } from '../../kafka/requests/quorum.ts';
import { fetchMetadata, ifAllowed } from '../../kafka/requests/request.ts';
import type { Access } from '../../model/cluster/access.ts';
import {
  type ClusterState,
  findWorsePartitions,
  isOwn,
  type Partition,
} from '../../model/cluster/partitions.ts';
import { nameBroker } from '../../model/cluster/watched.ts';
import type { WatchPlan } from './plan.ts';

export async function rememberHealth(admin: Admin, access: Access, plan: WatchPlan) {
  const hadQuorum = plan.cluster.topology.nodes.some(({ roles }) => roles.includes('controller'));
  const before = await admin.connections.sendToAny(fetchClusterState);
  // This also opens the connections with which the topic can be deleted after a change of the password.
  await findSilent(admin, access, before.brokers);
  const findLagging = trackVoters();
  const laggingBefore = hadQuorum ? findLagging(await fetchQuorum(admin.connections)) : [];
  // A migration from ZooKeeper adds a quorum.
  const findQuorum = async () => {
    if (hadQuorum) return await fetchQuorum(admin.connections);
    const offer = await admin.connections.sendToAny(fetchOffer).catch(() => []);
    const isMigrated = hasQuorum(offer) && !hasQuorum(plan.cluster.offer);
    return isMigrated ? await ifAllowed(fetchQuorum(admin.connections)) : undefined;
  };
  const isDegraded = ({ leader, isr, replicas }: Partition) =>
    leader === null || isr.length < replicas.length;
  return {
    /** Partitions that lack a leader or a replica at the start. They need not recover. */
    degradedBefore: [...before.partitions.values()].filter(isDegraded).length,
    async findProblems(): Promise<string[]> {
      const now = await admin.connections.sendToAny(fetchClusterState).catch((error: Error) => error);
      if (now instanceof Error) return [explainSilence(now, access)];
      const { missing, worse } = compareHealth(before, now, plan);
      const quorum = await findQuorum().catch(() => null);
      const lagging = (quorum ? findLagging(quorum) : []).filter((id) => !laggingBefore.includes(id));
      const name = (ids: readonly number[]) => shortenList(ids.map(nameBroker).join(', '));
      const silent = await findSilent(admin, access, now.brokers);
      return [
        ...(missing.length === 0 ? [] : [`${name(missing)} still down`]),
        ...(silent.length === 0 ? [] : [`${name(silent)} not responding`]),
        ...(quorum === null ? ['no active controller'] : []),
        // In a combined cluster, that is the same node.
        ...lagging
          .filter((id) => ![...missing, ...silent].includes(id))
          .map((id) => `controller-${id} still down or lagging`),
        ...(worse.length === 0 ? [] : [`${pluralize(worse.length, 'partition')} out of sync`]),
      ];
    },
  };
}

/**
 * @returns the brokers that are still needed and have not come back, and the partitions that are worse off
 *   than before
 */
export function compareHealth(
  before: ClusterState,
  now: ClusterState,
  { allowed, visible }: Pick<WatchPlan, 'allowed' | 'visible'>,
): { missing: number[]; worse: string[] } {
  const isAllowed = matchPatterns(allowed);
  const judged = [...now.partitions.values()].filter(({ topic }) => !isAllowed(topic));
  const ofUser = judged.filter(({ topic }) => !isOwn(topic));
  // Without a view of the user's topics, only the test topic shows whether a broker was drained.
  const needed = new Set(
    (visible.allTopics && ofUser.length > 0 ? ofUser : judged).flatMap(({ replicas }) => replicas),
  );
  const gone = [...before.brokers.keys()].filter((id) => !now.brokers.has(id));
  const removed = gone.filter((id) => !needed.has(id));
  return {
    missing: gone.filter((id) => needed.has(id)),
    worse: findWorsePartitions(before, now, removed).flatMap(({ name, topic }) =>
      isAllowed(topic) ? [] : name,
    ),
  };
}

export function explainSilence(error: Error, access: Access): string {
  const refusal = explainRefusal(error, access);
  return refusal === undefined ? 'no broker responds' : `the cluster ${refusal}`;
}

/**
 * A dead broker stays in the metadata until its session ends, and a live one can advertise a wrong address. A
 * broker that refuses the login does answer; the check of new clients reports it.
 */
async function findSilent(
  { connections }: Admin,
  access: Access,
  brokers: ClusterState['brokers'],
): Promise<number[]> {
  const silent = await Promise.all(
    Array.from(brokers, ([id, server]) =>
      connections
        .send(server, (connection) => fetchMetadata(connection, []))
        .then(
          () => [],
          (error: Error) => (explainRefusal(error, access) === undefined ? [id] : []),
        ),
    ),
  );
  return silent.flat();
}
