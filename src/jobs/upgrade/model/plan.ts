/**
 * What an upgrade or a migration does, in order, rollbacks included. The method of a rehearsal and its
 * judgement both follow from this plan.
 */
import {
  isReversible,
  type MigrationPhase,
  migrationPhases,
  type ReversiblePhase,
} from '../../../model/cluster/migration.ts';
import { compareVersions, getRelease, type Mode } from '../../../model/cluster/mode.ts';

/** As a method executes it. */
export type Part = ForwardPart | { do: 'revert'; from: ReversiblePhase };

export type ForwardPart =
  | { do: 'roll'; role: 'controller' | 'broker'; kafka: string }
  | { do: 'finalize' }
  | { do: 'raise-protocol'; protocol: string }
  | { do: 'migrate'; phase: MigrationPhase; kafka?: string };

export interface UpgradePlan {
  /** The stages before the last one that is rolled back, such as the upgrade that a migration needs. */
  preparation: Part[];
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
  const upgrade = roll(mode, from, to);
  const counts = { controllers: 1, brokers: upgrade.length };
  const attempt = rollbackAfter === undefined ? [] : upgrade.slice(0, counts[rollbackAfter]);
  return {
    preparation: [],
    attempt,
    // The role that was upgraded last is rolled back first.
    rollback: attempt.map((part) => ({ ...part, kafka: from })).reverse(),
    final: [...upgrade, ...completeUpgrade(mode, from, to)],
  };
}

/** `brokers` is in the upgrade after the migration. `all` is the last reversible point of every stage. */
export const migrationRollbacks = [...migrationPhases.filter(isReversible), 'brokers', 'all'] as const;
export type MigrationRollback = (typeof migrationRollbacks)[number];

export function planMigration({
  from,
  via,
  rollbackAfter,
  thenUpgradeTo,
}: {
  /** The version at the start. Only the rollback of an upgrade needs it. */
  from?: string | undefined;
  /** The version of an upgrade before the migration. */
  via?: string | undefined;
  rollbackAfter?: MigrationRollback | undefined;
  /** The version of an upgrade after the migration. */
  thenUpgradeTo?: string | undefined;
}): UpgradePlan {
  const isAll = rollbackAfter === 'all';
  const upgrade = (mode: Mode, old: string | undefined, to: string | undefined, isRolledBack: boolean) =>
    to === undefined
      ? []
      : [planRollingUpgrade({ mode, from: old!, to, rollbackAfter: isRolledBack ? 'brokers' : undefined })];
  const phases = migrationPhases.map(
    (phase): Part => ({ do: 'migrate', phase, ...(via && phase === 'controllers' && { kafka: via }) }),
  );
  const last = isAll ? 'kraft-brokers' : rollbackAfter === 'brokers' ? undefined : rollbackAfter;
  return joinStages([
    ...upgrade('zk', from, via, isAll),
    {
      preparation: [],
      attempt: last === undefined ? [] : phases.slice(0, migrationPhases.indexOf(last) + 1),
      rollback: last === undefined ? [] : [{ do: 'revert', from: last }],
      final: phases,
    },
    ...upgrade('kraft', via ?? from, thenUpgradeTo, isAll || rollbackAfter === 'brokers'),
  ]);
}

function joinStages(stages: readonly UpgradePlan[]): UpgradePlan {
  const index = Math.max(
    0,
    stages.findLastIndex(({ rollback }) => rollback.length > 0),
  );
  const list = (some: readonly UpgradePlan[]): Part[] =>
    some.flatMap(({ attempt, rollback, final }) => [...attempt, ...rollback, ...final]);
  const { attempt, rollback, final } = stages[index]!;
  return {
    preparation: list(stages.slice(0, index)),
    attempt,
    rollback,
    final: [...final, ...list(stages.slice(index + 1))],
  };
}

/** Within a release, there is neither a new protocol nor a new feature, so old ones stay as they are. */
function completeUpgrade(mode: Mode, from: string | undefined, to: string): ForwardPart[] {
  if (from !== undefined && getRelease(from) === getRelease(to)) return [];
  return [mode === 'zk' ? { do: 'raise-protocol', protocol: getRelease(to) } : { do: 'finalize' }];
}

/**
 * Controllers first, then brokers, as Kafka's documentation does it; other orders work too. Only the mode
 * `kraft` has separate controllers, and they need no restart for new broker settings.
 */
function roll(mode: Mode, from: string | undefined, kafka: string) {
  const roles =
    mode === 'kraft' && from !== kafka ? (['controller', 'broker'] as const) : (['broker'] as const);
  return roles.map((role) => ({ do: 'roll' as const, role, kafka }));
}

/**
 * What happens to one node. In a migration, a step without a node is the end of a phase or of its rollback.
 */
export type PlannedStep =
  | { what: 'roll'; node: string; kafka: string; isRollback?: true }
  | { what: 'finalize'; node?: undefined }
  | { what: 'raise-protocol'; node?: undefined }
  | { what: 'migrate'; phase: MigrationPhase; node?: string | undefined }
  | { what: 'revert'; phase: MigrationPhase; node?: undefined }
  | { what: 'revert'; phase: MigrationPhase; node: string; into: 'migration mode' | 'ZooKeeper' };

/**
 * The version alone does not show a rollback, because the upgrade before a migration can have the same one.
 * @param earlier what was planned or done before
 */
export function createRoll(node: string, kafka: string, earlier: readonly object[]): PlannedStep {
  const isRollback = earlier.some(
    (each) => 'kafka' in each && typeof each.kafka === 'string' && compareVersions(each.kafka, kafka) > 0,
  );
  return { what: 'roll', node, kafka, ...(isRollback && { isRollback }) };
}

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
  const list = (part: Part, index: number): PlannedStep[][] => {
    if (part.do === 'finalize' || part.do === 'raise-protocol') return [[{ what: part.do }]];
    if (part.do === 'roll')
      return [namesOf(part.role).map((node) => createRoll(node, part.kafka, parts.slice(0, index)))];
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
