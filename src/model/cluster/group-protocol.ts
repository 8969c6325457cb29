import { compareVersions, type Mode } from './mode.ts';
import type { Settings } from './settings.ts';
import type { WantedCluster } from './wanted-cluster.ts';

export const hasZooKeeper = (mode: Mode): boolean => mode === 'zk' || mode === 'zk-to-kraft';

/** @returns why consumers cannot use this `group.protocol` with the cluster; undefined if they can */
export function explainMissingGroupProtocol(
  protocol: string | undefined,
  broker: Settings['broker'],
  mode: Mode,
  { kafkaVersion, running }: Pick<WantedCluster, 'kafkaVersion' | 'running'>,
): string | undefined {
  if (protocol?.toLowerCase() !== 'consumer') return undefined;
  if (hasZooKeeper(mode))
    return `group.protocol=consumer needs Kafka 4.0 or newer in KRaft mode, not ${kafkaVersion} in ${mode} mode`;
  // From 3.7 on, brokers can enable it as a preview. The settings of an existing cluster are not known yet.
  const mayHavePreview =
    running !== undefined || /consumer/i.test(broker?.['group.coordinator.rebalance.protocols'] ?? '');
  const isTooOld = compareVersions(kafkaVersion, mayHavePreview ? '3.7' : '4.0') < 0;
  return isTooOld ? `group.protocol=consumer needs Kafka 4.0 or newer, not ${kafkaVersion}` : undefined;
}
