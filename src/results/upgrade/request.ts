/** What the user requested of a rehearsal. `upgrade.json` has it. */
import type { ReversiblePhase } from '../../cluster/migration.ts';
import type { Run } from '../run-json.ts';
import type { RollbackPoint } from '../../cluster/upgrade-plan.ts';

interface CommonRequest {
  from: string;
  /** The version at the end. */
  to: string;
  /** The longest tolerated outage of writes to a partition. */
  maxOutageMs: number;
  /** The same for reads. Default: the limit of writes. */
  maxReadOutageMs?: number | undefined;
  /** The longest time that a consumer group may receive nothing. Without it, groups do not decide: much depends on their library. */
  maxGroupWaitMs?: number | undefined;
  configuration?: ConfigurationSummary | undefined;
  /** The same experiments before and after the upgrade, if they were run. */
  beforeAfter?: FailureComparison | undefined;
}

export interface RollingUpgradeRequest extends CommonRequest {
  mode: Exclude<Run['mode'], 'zk-to-kraft'>;
  /** Rehearse a rollback to the old version once these nodes are upgraded. */
  rollbackAfter?: RollbackPoint | undefined;
}

/** From ZooKeeper to KRaft on version `from`, then to version `to` if it differs. */
export interface MigrationRequest extends CommonRequest {
  mode: 'zk-to-kraft';
  /** Rehearse a rollback to ZooKeeper after this phase. */
  rollbackAfter?: ReversiblePhase | undefined;
}

export type UpgradeRequest = RollingUpgradeRequest | MigrationRequest;

export interface ConfigurationSummary {
  replaced: string[];
  leftOut: string[];
  security?: string;
  newDefaults: { key: string; before: string | null; after: string | null }[];
  /** The user's configuration file; null if the brokers had Kafka's defaults. */
  file: string | null;
  /** How many settings of the file the test cluster used. */
  kept: number;
  /** What to change in the file before the upgrade, as phrases. Missing in earlier files. */
  preparations?: string[];
  /** The user's topics, and their settings that the test cluster did not use. */
  topics?: { count: number; leftOut: string[] };
}

/** Texts for the report. */
export interface FailureComparison {
  before: string;
  after: string;
  /** Guarantees and expectations that failed only after the upgrade. */
  alarms: string[];
  /** Significant differences, the worst first: experiment, measure, before, after, difference, verdict. */
  news: string[][];
  /** "2 worse, 1 better, 97 inconclusive". */
  counts: string;
  remarks: string[];
}
