/** The settings that belong to one cluster, and that the test cluster therefore never takes from a file. */
import { hasAuthorizer } from '../../model/cluster/cluster-settings.ts';
import { getSecurity } from '../../model/cluster/security.ts';
import { reservedKafkaKeys } from '../../model/cluster/settings.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import { securitySettings } from './broker-security.ts';

export type TestCluster = Pick<WantedCluster, 'modes' | 'sizes' | 'settings'>;

/** A migration is switched on phase by phase. */
const migrationKey = 'zookeeper.metadata.migration.enable';

/** One broker's rack would put all brokers into one zone. */
export const belongsToCluster = (key: string): boolean =>
  reservedKafkaKeys.has(key) || securitySettings.test(key) || key === 'broker.rack' || key === migrationKey;

const withoutCounterpart = ['metadata.log.dir', 'control.plane.listener.name', 'early.start.listeners'];

/**
 * Whether the test cluster has its own value for a setting that belongs to a cluster. Otherwise it runs
 * without the setting.
 */
export function hasOwnValue(key: string, { modes, sizes, settings }: TestCluster): boolean {
  const { protocol, mechanism } = getSecurity(settings);
  const name = key.replace(/^listener\.name\.[^.]+\.([^.]+\.(?=sasl\.))?/, '');
  if (/^(authorizer\.class\.name|super\.users)$/.test(name))
    return modes.some((mode) => hasAuthorizer(mode, settings));
  if (/^ssl\.(key|keystore|truststore)\./.test(name)) return protocol.endsWith('SSL');
  if (/^ssl\.(client\.auth|principal\.mapping\.rules)$/.test(name)) return protocol === 'SSL';
  if (/^sasl\.(enabled\.mechanisms|jaas\.config|mechanism\.)/.test(name)) return mechanism !== undefined;
  if (key === 'zookeeper.set.acl') return protocol !== 'PLAINTEXT';
  if (key === 'broker.rack') return sizes.zones !== undefined;
  return !securitySettings.test(key) && !withoutCounterpart.includes(key);
}
