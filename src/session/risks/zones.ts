/**
 * What follows from `--zones` if the files do not have the rack of each node. It tells how many nodes share a
 * zone, but not which, so the replicas count as placed in the best possible way.
 */

import type { RealNodes } from '../../kafka/setup/real-nodes.ts';
import type { SetupFiles } from '../../kafka/setup/setup-files.ts';
import type { Mode } from '../../model/cluster/mode.ts';
import { chooseZone, readZones, type Zones } from '../../model/cluster/zones.ts';
import type { DeclaredZones } from './rule.ts';

export interface ZoneOptions {
  zones?: string | undefined;
  mode?: readonly Mode[] | undefined;
}

type Role = Parameters<typeof chooseZone>[1];

const voterRoles: Partial<Record<Mode, Role>> = { zk: 'zookeepers', 'kraft-combined': 'brokers' };

/** @throws UsageError if `zones` is not valid */
export function readDeclaredZones(
  options: ZoneOptions,
  nodes: RealNodes,
  { provider }: SetupFiles,
): DeclaredZones | undefined {
  if (options.zones === undefined) return undefined;
  const zones = readZones(options.zones);
  const role = voterRoles[nodes.mode ?? options.mode?.[0] ?? 'kraft'] ?? 'controllers';
  return {
    listBrokers: (replicas) =>
      spread(zones, 'brokers', Math.max(replicas, nodes.brokers ?? 0, count(zones, 'brokers'))),
    ...(provider === undefined && { voters: spread(zones, role, nodes.voters ?? count(zones, role)) }),
  };
}

/** The number of nodes, if only `--zones` tells it. */
const count = (zones: Zones, role: Role): number =>
  Math.max(3, typeof zones === 'number' ? 0 : (zones[role]?.length ?? 0));

const spread = (zones: Zones, role: Role, length: number): string[] =>
  Array.from({ length }, (_, index) => chooseZone(zones, role, index));
