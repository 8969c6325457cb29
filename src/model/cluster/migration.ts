import type { Node, Topology } from './topology.ts';

/** What coordinates a Kafka node: ZooKeeper, the KRaft quorum, or both during a migration. */
export type Coordination = 'zookeeper' | 'both' | 'quorum';

export function getInitialCoordination({ mode }: Pick<Topology, 'mode'>, { roles }: Node): Coordination {
  if (mode === 'zk') return 'zookeeper';
  if (mode !== 'zk-to-kraft') return 'quorum';
  return roles.includes('controller') ? 'both' : 'zookeeper';
}

/**
 * Whether the node is part of the cluster at boot. The controllers of a migrating cluster join later, and so
 * do spares.
 */
export function isInitialNode({ mode }: Pick<Topology, 'mode'>, { roles, isSpare }: Node): boolean {
  if (isSpare) return false;
  return mode !== 'zk-to-kraft' || !roles.includes('controller');
}

/**
 * The phases in order. At the end of each phase:
 * - `controllers`: the KRaft controllers run;
 * - `migration-mode`: every broker runs in migration mode;
 * - `copied`: the metadata was copied from ZooKeeper;
 * - `dual-write`: the controllers write every change to ZooKeeper too;
 * - `kraft-brokers`: every broker runs in KRaft mode;
 * - `finalized`: the controllers no longer use ZooKeeper, and it is shut down.
 */
export const migrationPhases = [
  'controllers',
  'migration-mode',
  'copied',
  'dual-write',
  'kraft-brokers',
  'finalized',
] as const;
export type MigrationPhase = (typeof migrationPhases)[number];

interface Gate {
  metric: 'ZkMigrationState' | 'MigratingZkBrokerCount';
  value: number | 'the number of brokers';
}

/**
 * What the active controller reports at the end of a phase. The rehearsal waits for it, and so does the
 * runbook. `dual-write` has no metric: a new topic in ZooKeeper proves it.
 */
export const migrationGates: Readonly<Record<Exclude<MigrationPhase, 'dual-write'>, Gate>> = {
  controllers: { metric: 'ZkMigrationState', value: 2 },
  'migration-mode': { metric: 'MigratingZkBrokerCount', value: 'the number of brokers' },
  copied: { metric: 'ZkMigrationState', value: 1 },
  'kraft-brokers': { metric: 'MigratingZkBrokerCount', value: 0 },
  finalized: { metric: 'ZkMigrationState', value: 3 },
};

/** The phases after which a rollback to ZooKeeper is possible. */
export type ReversiblePhase = Exclude<MigrationPhase, 'finalized'>;

export function isReversible(phase: MigrationPhase): phase is ReversiblePhase {
  return phase !== 'finalized';
}

/** A broker needs these settings until it restarts in KRaft mode. */
export const zooKeeperKeys =
  /^(zookeeper|inter\.broker\.protocol|log\.message\.format|password\.encoder|control\.plane)\.|^(broker\.id|reserved\.broker)/;

export const zooKeeperAuthorizer = 'kafka.security.authorizer.AclAuthorizer';
export const kraftAuthorizer = 'org.apache.kafka.metadata.authorizer.StandardAuthorizer';
