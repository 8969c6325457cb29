import type { KafkaProcesses } from './kafka-process.ts';

/**
 * Errors in the requests that brokers send to each other, whenever any topic is created or deleted, or a
 * controller resigns.
 */
const betweenBrokers = [
  /ERROR \[(ReplicaFetcher|RequestSendThread) /,
  /ERROR \[Controller \d\] (processBrokerHeartbeat|registerBroker|alterPartition): .* NotControllerException/,
  /ERROR \[ControllerApis .*apiKey=(CONTROLLER_REGISTRATION|BROKER_REGISTRATION|BROKER_HEARTBEAT|ALTER_PARTITION),/,
  // A new controller of Kafka 2.4 tries to elect preferred leaders that are not in sync yet.
  /Failed to elect leader .* under strategy PreferredReplicaPartitionLeaderElectionStrategy/,
  // If the killed broker was the controller, its successor first announces the partitions of the dead leader.
  /Received LeaderAndIsrRequest .* cannot become follower .* leader -1 is unavailable/,
];

/**
 * The errors that the brokers have logged, and the warnings about requests that they could not parse, each
 * with its stack trace.
 */
export function listBrokerErrors({ brokers }: KafkaProcesses): string[] {
  return brokers.flatMap(({ id, readLog }) =>
    readLog()
      .split(/^(?=\[\d{4}-)/m)
      .filter((entry) =>
        /^\[.*?\] (ERROR|FATAL) |InvalidRequestException|UnsupportedVersionException/.test(entry),
      )
      .filter((entry) => !betweenBrokers.some((pattern) => pattern.test(entry)))
      .map((entry) => `broker ${id}: ${entry.slice(0, 500)}`),
  );
}
