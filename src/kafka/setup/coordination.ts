import type { StandingMode } from '../../model/cluster/mode.ts';
import { isHidden } from './check-values.ts';

/** What the settings of one broker say about the controllers or ZooKeeper. */
export function findCoordination(settings: Readonly<Record<string, string>>): {
  mode?: StandingMode;
  voters?: number | undefined;
} {
  const count = (key: string): number | undefined =>
    isHidden(key, settings[key] ?? '') ? undefined : settings[key]?.match(/[^\s,][^,]*/g)?.length;
  // A single address is often a DNS name for all servers, so it says nothing about their number.
  const countAddresses = (key: string): number | undefined => (count(key) === 1 ? undefined : count(key));
  const roles = settings['process.roles']?.trim();
  if (!roles)
    return settings['zookeeper.connect'] ? { mode: 'zk', voters: countAddresses('zookeeper.connect') } : {};
  return {
    mode: roles.includes('broker') && roles.includes('controller') ? 'kraft-combined' : 'kraft',
    voters: count('controller.quorum.voters') ?? countAddresses('controller.quorum.bootstrap.servers'),
  };
}
