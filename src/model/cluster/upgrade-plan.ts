/**
 * What an upgrade or a migration does, in order, rollbacks included. The method of a rehearsal and its
 * judgement both follow from this plan.
 */
import { type MigrationPhase, migrationPhases, type ReversiblePhase } from './migration.ts';
import type { Mode } from './mode.ts';

/** As a method executes it. */
export type Part =
  | { do: 'roll'; role: 'controller' | 'broker'; kafka: string }
  | { do: 'finalize' }
  | { do: 'migrate'; phase: MigrationPhase }
  | { do: 'revert'; from: ReversiblePhase };

export interface UpgradePlan {
  /** What is done to be undone; empty without a rehearsed rollback. */
  attempt: Part[];
  rollback: Part[];
  final: Part[];
}

/** A rollback can begin when all controllers have the new version, or when all nodes have it. */
export const rollbackPoints = ['controllers', 'brokers'] as const;
export type RollbackPoint = (typeof rollbackPoints)[number];

export function planRollingUpgrade({
  mode,
  from,
  to,
  rollbackAfter,
}: {
  mode: Mode;
  from: string;
  to: string;
  rollbackAfter?: RollbackPoint | undefined;
}): UpgradePlan {
  const upgrade = roll(mode, to);
  const counts = { controllers: 1, brokers: upgrade.length };
  const attempt = rollbackAfter === undefined ? [] : upgrade.slice(0, counts[rollbackAfter]);
  return {
    attempt,
    // The role that was upgraded last is rolled back first.
    rollback: attempt.map((part) => ({ ...part, kafka: from })).reverse(),
    final: [...upgrade, { do: 'finalize' }],
  };
}

export function planMigration({
  rollbackAfter,
  thenUpgradeTo,
}: {
  rollbackAfter?: ReversiblePhase | undefined;
  /** The version of an upgrade after the migration. */
  thenUpgradeTo?: string | undefined;
}): UpgradePlan {
  const phases = migrationPhases.map((phase): Part => ({ do: 'migrate', phase }));
  const upgrade: Part[] =
    thenUpgradeTo === undefined ? [] : [...roll('kraft', thenUpgradeTo), { do: 'finalize' }];
  return {
    attempt: rollbackAfter === undefined ? [] : phases.slice(0, migrationPhases.indexOf(rollbackAfter) + 1),
    rollback: rollbackAfter === undefined ? [] : [{ do: 'revert', from: rollbackAfter }],
    final: [...phases, ...upgrade],
  };
}

/**
 * Controllers first, then brokers, as Kafka's documentation does it; other orders work too. In mode
 * `kraft-combined` every node is both.
 */
function roll(mode: Mode, kafka: string) {
  const roles = mode === 'kraft-combined' ? (['broker'] as const) : (['controller', 'broker'] as const);
  return roles.map((role) => ({ do: 'roll' as const, role, kafka }));
}

/**
 * What happens to one node. In a migration, a step without a node is the end of a phase or of its rollback.
 */
export type PlannedStep =
  | { what: 'roll'; node: string; kafka: string }
  | { what: 'finalize' }
  | { what: 'migrate'; phase: MigrationPhase; node?: string | undefined }
  | { what: 'revert'; phase: MigrationPhase; node?: undefined }
  | { what: 'revert'; phase: MigrationPhase; node: string; into: 'migration mode' | 'ZooKeeper' };

/** @returns groups of steps; those of a group may come in any order */
export function listSteps(
  parts: readonly Part[],
  nodes: readonly { name: string; roles: readonly string[] }[],
): PlannedStep[][] {
  const namesOf = (role: string) => nodes.filter(({ roles }) => roles.includes(role)).map(({ name }) => name);
  const restarted: Partial<Record<MigrationPhase, string>> = {
    'migration-mode': 'broker',
    'kraft-brokers': 'broker',
    finalized: 'controller',
  };
  const list = (part: Part): PlannedStep[][] => {
    if (part.do === 'finalize') return [[{ what: 'finalize' }]];
    if (part.do === 'roll')
      return [namesOf(part.role).map((node) => ({ what: 'roll', node, kafka: part.kafka }))];
    if (part.do === 'revert') return listRollback(part.from, namesOf('broker'));
    const { phase } = part;
    return [
      namesOf(restarted[phase] ?? '').map((node) => ({ what: 'migrate', phase, node })),
      [{ what: 'migrate', phase }],
    ];
  };
  return parts.flatMap(list).filter((group) => group.length > 0);
}

/**
 * KRaft brokers restart twice: with ZooKeeper alone they would not find the KRaft controllers, which still
 * run then.
 */
export function listRollback(phase: ReversiblePhase, brokers: readonly string[]): PlannedStep[][] {
  const restart = (into: 'migration mode' | 'ZooKeeper') =>
    brokers.map((node): PlannedStep => ({ what: 'revert', phase, node, into }));
  return [
    phase === 'kraft-brokers' ? restart('migration mode') : [],
    phase === 'controllers' ? [] : restart('ZooKeeper'),
    [{ what: 'revert', phase }],
  ];
}
