/** What a test cluster takes from a team's files. Unlike `--set`, it is no part of the names of runs. */
export interface Setup {
  /** Missing if the files say nothing about the brokers. */
  brokerSettings?: Readonly<Record<string, string>> | undefined;
  topics: readonly SetupTopic[];
}

export interface SetupTopic {
  name: string;
  partitions: number;
  replicationFactor: number;
  config: Readonly<Record<string, string>>;
}
