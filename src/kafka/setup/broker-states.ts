import { listHosts, listLagging } from '../../model/cluster/description.ts';
import type { SetupFiles } from './read-setup.ts';

/** A broker is in neither set if the files do not tell. */
export interface BrokerStates {
  running: ReadonlySet<string>;
  /** Only brokers that have replicas. */
  down: ReadonlySet<string>;
}

/** Which of the team's brokers were running when its files were made. */
export function findBrokerStates({
  brokerConfig,
  partitions = [],
  origin,
  racks = {},
}: SetupFiles): BrokerStates {
  const hosts = new Set<string>();
  const inSync = new Set<string>();
  const lagging = new Set<string>();
  for (const partition of partitions) {
    for (const id of listHosts(partition)) hosts.add(id);
    for (const id of partition.inSync) inSync.add(id);
    for (const id of listLagging(partition)) lagging.add(id);
  }
  // Both `init` and kafka-configs.sh list only the brokers that are running.
  const listed = new Set(Object.keys(origin?.cluster.racks ?? brokerConfig?.racks ?? {}));
  const unlisted = listed.size > 0 ? hosts.difference(listed) : new Set<string>();
  const fenced = new Set(origin?.state?.fencedBrokers?.map(String));
  const down = lagging.union(unlisted).union(fenced).difference(inSync);
  return {
    running: (listed.size > 0 ? listed : inSync.union(new Set(Object.keys(racks)))).difference(
      down.union(fenced),
    ),
    down: down.intersection(hosts),
  };
}
