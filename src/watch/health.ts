/** Whether a watched cluster is as healthy as at the start, by what its brokers say. */
import { nameBroker } from '../cluster/watched.ts';
import type { Admin } from '../kafka/admin.ts';
import { fetchQuorum, type Quorum } from '../kafka/quorum.ts';
import { fetchMetadata, formatServer } from '../kafka/request.ts';
import { pluralize, shortenList } from '../text/words.ts';

interface Health {
  /** Partitions that lack a leader or a replica at the start. They need not recover. */
  degradedBefore: number;
  findProblems(): Promise<string[]>;
}

/** @param hasQuorum whether there are KRaft controllers, and the login may describe them */
export async function rememberHealth(admin: Admin, hasQuorum: boolean): Promise<Health> {
  const before = await describeCluster(admin);
  const findLagging = trackVoters();
  const laggingBefore = hasQuorum ? findLagging(await fetchQuorum(admin.connections)) : [];
  return {
    degradedBefore: before.degraded.size,
    async findProblems() {
      const now = await describeCluster(admin).catch(() => undefined);
      if (now === undefined) return ['no broker answers'];
      // A broker whose replicas were moved away was removed on purpose.
      const isRemoved = (id: number) => before.holders.has(id) && !now.holders.has(id);
      const missing = [...before.brokers.keys()].filter((id) => !now.brokers.has(id) && !isRemoved(id));
      const degraded = [...now.degraded].filter((partition) => !before.degraded.has(partition));
      const quorum = hasQuorum ? await fetchQuorum(admin.connections).catch(() => null) : undefined;
      const lagging = (quorum ? findLagging(quorum) : []).filter((id) => !laggingBefore.includes(id));
      const name = (ids: readonly number[]) => shortenList(ids.map(nameBroker).join(', '));
      const silent = await findSilent(admin, now.brokers);
      return [
        ...(missing.length === 0 ? [] : [`${name(missing)} not back`]),
        ...(silent.length === 0 ? [] : [`${name(silent)} not answering`]),
        ...(quorum === null ? ['no active controller'] : []),
        // In a combined cluster, that is the same node.
        ...lagging
          .filter((id) => ![...missing, ...silent].includes(id))
          .map((id) => `controller-${id} not back`),
        ...(degraded.length === 0 ? [] : [`${pluralize(degraded.length, 'partition')} out of sync`]),
      ];
    },
  };
}

async function describeCluster({ connections }: Admin) {
  const { brokers, topics } = await connections.sendToAny((connection) => fetchMetadata(connection, null));
  const partitions = topics.flatMap(({ name, partitions }) =>
    partitions.map((each) => ({ name: `${name}-${each.partitionIndex}`, ...each })),
  );
  const degraded = partitions.filter(
    ({ leaderId, isrNodes, replicaNodes }) => leaderId < 0 || isrNodes.length < replicaNodes.length,
  );
  return {
    brokers: new Map(brokers.map((broker) => [broker.nodeId, formatServer(broker)])),
    /** The brokers that have a replica. */
    holders: new Set(partitions.flatMap(({ replicaNodes }) => replicaNodes)),
    degraded: new Set(degraded.map(({ name }) => name)),
  };
}

/** A dead broker stays in the metadata until its session ends, and a live one can advertise a wrong address. */
async function findSilent({ connections }: Admin, brokers: ReadonlyMap<number, string>): Promise<number[]> {
  const silent = await Promise.all(
    Array.from(brokers, ([id, server]) =>
      connections
        .send(server, (connection) => fetchMetadata(connection, []))
        .then(
          () => [],
          () => [id],
        ),
    ),
  );
  return silent.flat();
}

/** The metadata log grows twice a second, so a live voter is never far behind. */
const mostRecordsBehind = 4;

/** Returns a function that finds the voters which lack what was committed when it was called before. */
function trackVoters(): (quorum: Quorum) => number[] {
  let committed: number | undefined;
  return ({ voters, highWatermark }) => {
    const needed = committed ?? highWatermark - mostRecordsBehind;
    committed = highWatermark;
    return voters.filter(({ logEndOffset }) => logEndOffset < needed).map(({ id }) => id);
  };
}
