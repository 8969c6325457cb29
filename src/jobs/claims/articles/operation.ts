import { isReversible, migrationPhases } from '../../../model/cluster/migration.ts';
import type { Claim } from '../claim.ts';

/** Most clients give up after a longer outage. */
const downtimeMs = 10_000;
/** A controlled shutdown of a leader, including the election and the clients' metadata refresh. */
const electionMs = 3_000;

/** Claims about repairing, migrating and configuring a cluster. */
export const operation: readonly Claim[] = [
  {
    id: 'metadata-corrupt-controller',
    says: 'A controller with a damaged metadata log does not start, but it can be restored from the other controllers.',
    evidence: [
      { experiment: 'metadata-log-corrupt', measure: 'processes.crashes', atLeast: 1 },
      { experiment: 'metadata-log-corrupt', measure: 'processes.down', atMost: 0 },
    ],
  },
  {
    id: 'metadata-copy-newest',
    says: 'A lost quorum is recovered by copying the newest metadata log to the other controllers.',
    evidence: [
      { experiment: 'quorum-lost-for-good', measure: 'admin.longestMs', atMost: 60_000 },
      { experiment: 'quorum-lost-for-good', measure: 'safety.lost', atMost: 0 },
    ],
  },
  {
    id: 'metadata-backup',
    says: 'A tar backup of the metadata log directory restores a lost quorum, but changes made after the backup are lost.',
    evidence: [
      { experiment: 'metadata-backup', measure: 'admin.longestMs', atMost: 120_000 },
      { experiment: 'metadata-backup', measure: 'safety.lost', atMost: 0 },
    ],
  },
  {
    id: 'reformat-loses-all',
    says: 'Reformatting the storage loses all records.',
    evidence: [
      { experiment: 'reformat', measure: 'safety.lost', atLeast: 1 },
      { experiment: 'reformat', measure: 'safety.kept', atMost: 0 },
    ],
  },
  {
    id: 'migration-downtime',
    says: 'Migrating from ZooKeeper to KRaft needs downtime.',
    evidence: [{ experiment: 'migration', measure: 'produce.longestMs', atLeast: downtimeMs }],
  },
  {
    id: 'migration-without-downtime',
    says: 'Migrating from ZooKeeper to KRaft needs no downtime, apart from the leader elections of a rolling restart.',
    evidence: [
      { experiment: 'migration', measure: 'produce.longestMs', atMost: electionMs },
      { experiment: 'migration', measure: 'safety.lost', atMost: 0 },
    ],
  },
  {
    id: 'migration-no-way-back',
    says: 'After the brokers are migrated to KRaft, a rollback to ZooKeeper is impossible.',
    // The first comparison is after the rollback, so without a rollback there is none.
    evidence: [
      { experiment: 'migration-rollback-kraft-brokers', measure: 'inventory.comparisons', atMost: 0 },
    ],
  },
  {
    id: 'migration-way-back',
    says: 'Until a migration to KRaft is finalized, a rollback to ZooKeeper is possible and loses nothing.',
    evidence: migrationPhases.filter(isReversible).flatMap((phase) => [
      { experiment: `migration-rollback-${phase}`, measure: 'inventory.comparisons', atLeast: 2 },
      { experiment: `migration-rollback-${phase}`, measure: 'inventory.differences', atMost: 0 },
      { experiment: `migration-rollback-${phase}`, measure: 'safety.lost', atMost: 0 },
    ]),
  },
  {
    id: 'topic-churn-load',
    says: 'Frequent creation and deletion of topics puts load on ZooKeeper.',
    // Compared with an idle cluster, while topics are created and deleted one after the other.
    evidence: [
      { experiment: 'zk-topic-churn', measure: 'ensemble.first.writesPerSecond', atMost: 1 },
      { experiment: 'zk-topic-churn', measure: 'ensemble.last.writesPerSecond', atLeast: 10 },
    ],
  },
  {
    id: 'cluster-size',
    says: 'ZooKeeper supports about 200 brokers and 200,000 partitions; KRaft supports 1,000 brokers and millions of partitions.',
    evidence: [],
    undecidable: 'cannot be tested on a single machine',
  },
  {
    id: 'settings-exist',
    says: 'The settings and tools that the articles mention exist.',
    evidence: [{ experiment: 'settings-exist', measure: 'trials.failed', atMost: 0 }],
  },
  {
    id: 'example-config-boots',
    says: "The articles' example configuration of three KRaft nodes starts without changes.",
    evidence: [{ experiment: 'example-config-boots', measure: 'trials.failed', atMost: 0 }],
  },
];
