/** What a test cluster takes from a team's files. Unlike `--set`, it is no part of the names of runs. */
export interface Setup {
  /** Missing if the files say nothing about the brokers. */
  brokerSettings?: Readonly<Record<string, string>> | undefined;
  topics: readonly SetupTopic[];
  differences?: readonly Difference[];
}

/** A part of the team's cluster that the test cluster lacks, and that is therefore not checked. */
export interface Difference {
  subject: string;
  /** Completes "because …". */
  reason: string;
}

export interface SetupTopic {
  name: string;
  partitions: number;
  replicationFactor: number;
  config: Readonly<Record<string, string>>;
}
