/** Successful migrations from ZooKeeper to KRaft as plain data. Tests change what they are about. */

import type { MigrationRequest } from '../../../../src/jobs/upgrade/model/upgrade-json.ts';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import {
  type MigrationPhase,
  migrationPhases,
  type ReversiblePhase,
} from '../../../../src/model/cluster/migration.ts';
import { actionsOf, brokers, controllers, finalized, literalUpgrade } from './literal-upgrade.ts';

export const request: MigrationRequest = {
  from: '3.9.2',
  to: '3.9.2',
  mode: 'zk-to-kraft',
  maxOutageMs: 10_000,
};

type Action = Run['actions'][number];

/** An action without its time. */
export type UntimedAction = Pick<Action, 'what' | 'phase' | 'node'>;

const evidence: Record<MigrationPhase, string> = {
  controllers: 'ZkMigrationState is 2',
  'migration-mode': 'MigratingZkBrokerCount is 3',
  copied: 'ZkMigrationState is 1',
  'dual-write': 'a new topic is in ZooKeeper',
  'kraft-brokers': 'MigratingZkBrokerCount is 0',
  finalized: 'ZkMigrationState is 3; ZooKeeper is shut down',
};

/** All actions of a phase. */
export function migrate(phase: MigrationPhase): UntimedAction[] {
  const restarted: Partial<Record<MigrationPhase, string[]>> = {
    'migration-mode': brokers,
    'kraft-brokers': brokers,
    finalized: controllers,
  };
  const nodes = restarted[phase] ?? [];
  return [
    ...nodes.map((node): UntimedAction => ({ what: 'migrate', phase, node })),
    { what: 'migrate', phase },
  ];
}

/** All actions of the phase and of those before. */
export function migrateUntil(phase: MigrationPhase): UntimedAction[] {
  return migrationPhases.slice(0, migrationPhases.indexOf(phase) + 1).flatMap(migrate);
}

export const fullMigration = migrateUntil('finalized');

export function rollBack(phase: ReversiblePhase): UntimedAction[] {
  const once = brokers.map((node): UntimedAction => ({ what: 'revert', phase, node }));
  const restarts = { controllers: [], 'kraft-brokers': [...once, ...once] };
  return [...((restarts as Record<string, UntimedAction[]>)[phase] ?? once), { what: 'revert', phase }];
}

/** Actions without pauses, from 10 s on: a restart takes ten seconds, the end of a phase two. */
export function timed(actions: readonly UntimedAction[]): Action[] {
  let atMs = 10_000;
  return actions.map((each) => {
    const tookMs = each.node === undefined ? 2_000 : 10_000;
    atMs += tookMs;
    const end = each.what === 'migrate' ? evidence[each.phase!] : 'a broker is the controller';
    const detail = each.node === undefined ? end : `${each.node} serves, and all replicas are in sync`;
    return { ...each, atMs, tookMs, detail };
  });
}

/** Adds a complete upgrade. */
export function addUpgrade(actions: readonly Action[], kafka: string): Action[] {
  const laterMs = actions.at(-1)!.atMs - 10_000;
  const rolls = finalized(actionsOf([[...controllers, ...brokers], kafka]));
  return [...actions, ...rolls.map((each) => ({ ...each, atMs: each.atMs + laterMs }))];
}

export const unchanged = {
  comparisons: 2,
  compared: '6 topics, 12 configurations, 4 offsets, 3 ACLs',
  differences: 0,
  found: [],
} satisfies Run['inventory'];

/** A successful migration. */
export function literalMigration(changes: Partial<Run> = {}): Run {
  const base = literalUpgrade();
  const ofRole = (role: string) => base.cluster.nodes.filter(({ roles }) => roles.includes(role));
  const zookeepers = [1, 2, 3].map((n) => ({ name: `zookeeper-${n}`, id: n, roles: ['zookeeper'] }));
  return {
    ...base,
    experiment: 'zk-to-kraft-3-9-2',
    mode: 'zk-to-kraft',
    durationMs: 200_000,
    cluster: { ...base.cluster, nodes: [...zookeepers, ...ofRole('broker'), ...ofRole('controller')] },
    actions: timed(fullMigration),
    inventory: unchanged,
    ...changes,
  };
}
