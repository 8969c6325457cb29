/** A change that a team makes to its cluster, and the answer that `watch` owes it. */
import type { Finding, StatementName } from '../../../../src/jobs/watch/evidence/finding.ts';
import type { Cluster } from '../cluster/cluster.ts';

export type Verdict = 'go' | 'no-go' | 'no change' | 'inconclusive';

export interface FindingPattern {
  statement?: StatementName;
  states?: Finding['state'][];
  /** It is about all of these topics, groups or brokers. */
  names?: string[];
  /** It is about none of these. */
  otherThan?: string[];
}

export interface Change {
  /** Selects the test, and names its files. */
  id: string;
  name: string;
  /** The right verdict. There are two if the change is harmless, and Kafka may show no trace of it. */
  verdict: Verdict | Verdict[];
  /** What is true for the team. */
  why: string;
  /** Why Kafka cannot prove the right verdict. `watch` must then answer "inconclusive", and never "go". */
  undecidable?: string;
  /** The ids of checks that must fail. */
  fails?: string[];
  /** Names that the reasons of the verdict must have, such as a topic or a setting. */
  blames?: string[];
  /** Each must match one of the findings. */
  finds?: FindingPattern[];
  /** No finding may match any of these. */
  neverFinds?: FindingPattern[];
  /** The name of something that must be listed as a harmless difference. */
  lists?: string;
  /** What only a real cluster can show. Without it, the change is made only until it has a history. */
  staysLive?: string;

  /** Options of `watch`, besides `--allow 'ci-*'`. */
  options?: string[];
  /** The login of `watch`. The default is `admin`. */
  login?: 'admin' | 'minimal';
  /** The version of Kafka, if the change needs a certain one. */
  kafka?: string;

  /**
   * The topics in which the independent client must miss acknowledged records. It must miss none in other
   * topics.
   */
  loses?: string[];
  /** Why the outages of `watch` and of the independent client cannot be compared. */
  incomparable?: string;
  /**
   * How long the change makes every write wait. Offsets advance in such steps, and show a pause less exactly.
   */
  writeLatencyMs?: number;
  /** The active controller must be the same afterwards, in the same epoch. */
  keepsController?: boolean;
  /** The topic of the watch must show an outage of at least this length. */
  probedOutageMs?: number;

  /** Runs before `watch` starts. */
  prepare?(cluster: Cluster): Promise<unknown>;
  /** The command of `watch` runs until this returns. */
  make(cluster: Cluster): Promise<unknown>;
  /** Undoes what `restoreCluster` does not know of. */
  repair?(cluster: Cluster): Promise<unknown>;
}

/** `clicks` has its only replica on broker 3. The team knows that it stops when this broker restarts. */
export const allowClicks = ['--allow', 'clicks'];
/** For changes that must be a no-go for another reason than the length of an outage. */
export const allowLongOutages = ['--max-outage', '2m'];
export const allowOverlaps = ['--allow', 'overlapping-restarts'];
/** For changes after which the cluster does not recover. */
export const giveUpSoon = ['--recover-within', '8s'];
/** The session of a broker ends after 4 s, so a dead leader exceeds this limit. */
export const strictLimit = ['--max-outage', '2s'];

/** The check that fails if a topic of the team stops for longer than the limit. */
export const topicLimit = 'limit:topics.longestOutageMs';

export const broken = (statement: StatementName, ...names: string[]): FindingPattern => ({
  statement,
  states: ['broken'],
  names,
});
