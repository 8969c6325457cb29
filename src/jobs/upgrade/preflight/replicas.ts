/** Reports the replicas that are out of sync in the user's cluster. In the test cluster, all are in sync. */
import type { DescribedPartition } from '../../../kafka/setup/described-partitions.ts';
import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { type Finding, listNames, type Upgrade } from './finding.ts';

export function checkReplicas(files: SetupFiles, { mode }: Upgrade): Finding[] {
  const { partitions = [] } = files;
  const running = new Set(partitions.flatMap(({ inSync }) => inSync));
  const absent = new Set(partitions.flatMap(({ replicas }) => replicas)).difference(running);
  const onRunningBrokers = partitions.filter(({ replicas }) => replicas.every((id) => running.has(id)));
  return [
    ...Array.from(absent, (id) => describeAbsentBroker(id, partitions, mode === 'zk-to-kraft')),
    ...findPartitionsAtMinIsr(onRunningBrokers, files),
  ];
}

/** A broker that is in no ISR seems to be down or retired. */
function describeAbsentBroker(
  id: string,
  partitions: readonly DescribedPartition[],
  isMigration: boolean,
): Finding {
  const topics = new Set(partitions.flatMap(({ topic, replicas }) => (replicas.includes(id) ? topic : [])));
  const consequence = isMigration
    ? 'a migration does not begin until every broker with a replica is running'
    : 'the rehearsal assumes that all replicas are in sync';
  return {
    severity: isMigration ? 'blocking' : 'required',
    problem: `broker ${id} has replicas of ${listNames(topics)} but seems to be down (none is in sync), and ${consequence}`,
    remedy: `start broker ${id} or reassign its replicas, and then update the file of --topics`,
  };
}

/** The file shows a single moment, and the replicas may have caught up since. So the rehearsal can go on. */
function findPartitionsAtMinIsr(
  partitions: readonly DescribedPartition[],
  { brokerConfig, topics = [], internalTopics = [] }: SetupFiles,
): Finding[] {
  const configs = new Map([...topics, ...internalTopics].map(({ name, config }) => [name, config]));
  const getMinIsr = (topic: string): number =>
    Number(configs.get(topic)!['min.insync.replicas'] ?? brokerConfig?.settings['min.insync.replicas'] ?? 1);
  // The list of topics leaves out those that are marked for deletion.
  const names = partitions
    .filter(({ topic }) => configs.has(topic))
    .filter(
      ({ topic, replicas, inSync }) => inSync.length < replicas.length && inSync.length <= getMinIsr(topic),
    )
    .map(({ topic, index }) => `${topic}-${index}`);
  if (names.length === 0) return [];
  return [
    {
      severity: 'required',
      problem: `the ISR of ${listNames(names)} has shrunk to min.insync.replicas or below, so writes will fail when a broker restarts`,
      remedy: 'do not begin until kafka-topics.sh --describe --under-replicated-partitions prints nothing',
    },
  ];
}
