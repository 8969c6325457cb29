/** Makes the experiment for a migration from ZooKeeper to KRaft, with rollbacks and failures on request. */

import { UsageError } from '../../../base/errors.ts';
import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import {
  type MigrationPhase,
  migrationPhases,
  type ReversiblePhase,
} from '../../../model/cluster/migration.ts';
import {
  compareVersions,
  defaultKafkaVersion,
  explainUnsupported,
  getRelease,
} from '../../../model/cluster/mode.ts';
import {
  type Experiment,
  type ExperimentInput,
  parseExperiment,
} from '../../../runner/experiment/experiment.ts';
import type { StepInput } from '../../../runner/method.ts';
import { type MigrationRollback, planMigration, type UpgradePlan } from '../model/plan.ts';
import { createMethod } from './rehearsal-method.ts';
import {
  awaitAftermath,
  keepProtocol,
  patientWarmUpMs,
  rehearsalWorkload,
  unchangedInventory,
  upgradeExpectations,
  usualTopic,
} from './upgrade-experiment.ts';

export interface MigrationOptions {
  /** The version of Kafka at the start. */
  kafka: string;
  /** The version to upgrade to before the migration. */
  via?: string | undefined;
  /** Roll back to ZooKeeper after this phase, then migrate completely. */
  rollbackAfter?: ReversiblePhase | undefined;
  /** The version to upgrade to after the migration. */
  thenUpgradeTo?: string | undefined;
  /** Steps to execute during a phase of the final migration. */
  meanwhile?: Partial<Record<MigrationPhase, StepInput[]>>;
  /** Steps to execute during a phase before the rollback. */
  meanwhileFirst?: Partial<Record<ReversiblePhase, StepInput[]>>;
  /** Nodes that are not restarted in a phase, so that it gets stuck. */
  skippedNodes?: Partial<Record<MigrationPhase, string[]>>;
  /** Begin with a migration that gets stuck in this phase, because nodes are not restarted. */
  stuck?: { phase: ReversiblePhase; skippedNodes: string[]; withinMs: number } | undefined;
  /** Topics to seed the cluster with, instead of the default ones. */
  topics?: TopicSpec[] | undefined;
  /** The longest acceptable time without writes, in addition to the limits of the run. */
  maxOutageMs?: number | undefined;
  /** How many nodes have to crash because of the injected faults; 0 by default. */
  crashes?: number;
}

/**
 * Only the last release with ZooKeeper can do the whole migration.
 * @returns the version to which an older cluster has to be upgraded first
 */
export const findBridgeVersion = (kafka: string): string | undefined =>
  getRelease(kafka) === getRelease(defaultKafkaVersion) ? undefined : defaultKafkaVersion;

type RehearsalOptions = Omit<MigrationOptions, 'rollbackAfter'> & {
  rollbackAfter?: MigrationRollback | undefined;
};

function planRehearsal({ kafka, rollbackAfter, thenUpgradeTo }: RehearsalOptions): UpgradePlan {
  if (rollbackAfter === 'brokers' && thenUpgradeTo === undefined)
    throw new UsageError(
      '--rollback-after brokers rolls back the upgrade after the migration, but there is none; add --then, or choose a phase of the migration, such as kraft-brokers',
    );
  return planMigration({ from: kafka, via: findBridgeVersion(kafka), rollbackAfter, thenUpgradeTo });
}

/** @throws UsageError if Kafka does not support the migration */
export function migrationExperiment(options: RehearsalOptions): Experiment {
  const { kafka, rollbackAfter, ...request } = options;
  refuseUnsupported(kafka, request.thenUpgradeTo);
  const via = findBridgeVersion(kafka);
  const shows =
    'Migrates a cluster under load from ZooKeeper to KRaft, as an operator would, and checks that no data is lost.';
  return parseExperiment(
    describeMigration(planRehearsal(options), {
      name: 'rehearsed-migration',
      shows,
      suites: [],
      ...(via && { via, settings: keepProtocol(kafka) }),
      ...request,
    }),
    'upgrade',
  );
}

export type MigrationInput = Pick<ExperimentInput, 'name' | 'shows' | 'suites' | 'workload' | 'settings'> &
  Omit<MigrationOptions, 'kafka'>;

/** The same for the default export of an experiment file. */
export function migration(input: MigrationInput): ExperimentInput {
  return describeMigration(planMigration(input), input);
}

function describeMigration(plan: UpgradePlan, input: MigrationInput): ExperimentInput {
  const {
    rollbackAfter,
    via,
    thenUpgradeTo,
    meanwhile = {},
    meanwhileFirst = {},
    skippedNodes = {},
    stuck,
    topics,
    maxOutageMs,
    crashes,
    ...about
  } = input;
  const method = createMethod(plan, {
    first: { meanwhile: meanwhileFirst },
    meanwhile,
    skippedNodes,
    isCompared: true,
  });
  return {
    suites: ['upgrades'],
    ...about,
    modes: ['zk-to-kraft'],
    // A fault can strike at any moment of a phase.
    variesByChance: Object.keys({ ...meanwhile, ...meanwhileFirst }).length > 0,
    workload: { ...rehearsalWorkload, ...about.workload },
    warmUpAtMostMs: patientWarmUpMs,
    ...(topics !== undefined && { topic: usualTopic }),
    method: [
      { do: 'seed', ...(topics !== undefined && { topics }) },
      ...(stuck === undefined ? [] : getStuck(stuck)),
      ...method,
      awaitAftermath,
    ],
    expectations: [...upgradeExpectations(maxOutageMs, crashes), unchangedInventory],
  };
}

function getStuck({ phase, ...stuck }: NonNullable<MigrationOptions['stuck']>): StepInput[] {
  const before = migrationPhases.slice(0, migrationPhases.indexOf(phase));
  return [
    ...before.map((phase): StepInput => ({ do: 'migrate', phase })),
    { do: 'migrate', phase, ...stuck, expectStuck: true },
    { do: 'compare-inventory' },
  ];
}

function refuseUnsupported(kafka: string, thenUpgradeTo: string | undefined): void {
  const reason =
    explainUnsupported('zk-to-kraft', kafka) ??
    (thenUpgradeTo === undefined ? undefined : explainUnsupported('kraft', thenUpgradeTo));
  if (reason !== undefined) throw new UsageError(reason);
  if (compareVersions(getRelease(kafka), getRelease(defaultKafkaVersion)) > 0)
    throw new UsageError(`a migration needs Kafka 3.9, the last release with ZooKeeper, not ${kafka}`);
  if (thenUpgradeTo !== undefined && !/^4\./.test(thenUpgradeTo)) {
    throw new UsageError(
      `--then ${thenUpgradeTo}: after the migration on Kafka ${findBridgeVersion(kafka) ?? kafka}, only an upgrade to 4.x is possible`,
    );
  }
}
