/**
 * Tells committed offsets that Kafka may have expired from those that somebody has deleted. Kafka does not
 * say when an offset was committed, but that cannot have been before the last record that the group has read
 * was written.
 */

import type { Admin } from '../../kafka/requests/admin.ts';
import { describeConfig } from '../../kafka/requests/configuration.ts';
import { listOffsets } from '../../kafka/requests/partition-offsets.ts';
import { fetchClusterState } from '../../kafka/requests/partitions.ts';
import { ifAvailable } from '../../kafka/requests/request.ts';
import type { ClusterDescription } from '../../model/cluster/description.ts';
import { namePartition } from '../../model/cluster/partitions.ts';

const defaultRetentionMinutes = 10_080;

/**
 * @returns the groups that have lost offsets, all of which may have been older than
 *   `offsets.retention.minutes`
 */
export async function findExpiredGroups(
  admin: Admin,
  before: ClusterDescription,
  after: ClusterDescription,
): Promise<string[]> {
  const missing = Object.entries(before.groups).flatMap(([group, offsets]) => {
    const now = Object.hasOwn(after.groups, group) ? after.groups[group] : undefined;
    // The offsets of a group with members expire only for topics that it no longer reads.
    if (now === undefined && !before.idleGroups.includes(group)) return [];
    const kept = new Set(now?.map(({ topic, partition }) => namePartition(topic, partition)));
    return offsets
      .map(({ topic, partition, offset }) => ({ group, partition: namePartition(topic, partition), offset }))
      .filter(({ partition }) => !kept.has(partition));
  });
  if (missing.length === 0) return [];
  const { connections } = admin;
  const { brokers, partitions } = await connections.sendToAny(fetchClusterState);
  const settings = await ifAvailable(describeConfig(admin, { broker: [...brokers.keys()][0]! }));
  const minutes = Number(settings?.get('offsets.retention.minutes')?.value ?? defaultRetentionMinutes);
  const wanted = new Set(missing.flatMap(({ partition }) => partitions.get(partition) ?? []));
  const firstRecent = await listOffsets({ connections, brokers }, wanted, () =>
    Math.max(0, Date.now() - minutes * 60_000),
  );
  const isRecent = ({ partition, offset }: (typeof missing)[number]) => {
    const first = firstRecent.get(partition)?.offset ?? -1;
    return first >= 0 && offset > first;
  };
  return [...Map.groupBy(missing, ({ group }) => group)].flatMap(([group, all]) =>
    all.some(isRecent) ? [] : group,
  );
}
