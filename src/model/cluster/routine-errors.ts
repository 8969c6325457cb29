/** The errors that a healthy cluster logs when it is restarted or disturbed. They explain nothing. */

import type { LoggedError } from './logged-errors.ts';

/** What follows when a node or a link is away, a leader moves, or a client is refused. */
const ofKafka = [
  'BrokerNotAvailable',
  'ClusterAuthorization',
  'ControllerMoved',
  'CoordinatorLoadInProgress',
  'CoordinatorNotAvailable',
  'Disconnect',
  'FencedLeaderEpoch',
  'InvalidProducerEpoch',
  'Network',
  'NotController',
  'NotCoordinator',
  'NotEnoughReplicas\\w*',
  'NotLeader\\w*',
  'OutOfOrderSequence',
  'ProducerFenced',
  'StaleBrokerEpoch',
  'StateChangeFailed',
  'Timeout',
  'UnknownLeaderEpoch',
  'UnknownTopic\\w*',
  'ZooKeeperClient\\w*',
];

const causes = [
  new RegExp(`^[\\w.]+\\.(?:${ofKafka.join('|')})Exception\\b`),
  /^java\.(?:net\.|nio\.channels\.|io\.EOF|lang\.Interrupted|util\.concurrent\.(?:Cancellation|RejectedExecution))/,
  /^org\.apache\.zookeeper\./,
  // A controller of Kafka 4 asks an older one for a pre-vote, and then falls back to a vote (KIP-996).
  /non-default preVote/,
];

const loggers = [
  // ZooKeeper cannot parse the health checks on its quorum ports.
  /^org\.apache\.zookeeper\.server\.quorum\./,
  // It reports a slow machine.
  /\.EventPerformanceMonitor$/,
];

/** A broker that restarts logs these about what has changed while it was down. */
const messages = [
  /to exist, but it was missing\. Creating/,
  /the new leader -1 is unavailable/,
  /STALE_BROKER_EPOCH/,
  // The controller of Kafka 3.3 prints only the name of the exception.
  /because of NotControllerException/,
  // The group coordinator prints only the text of NOT_LEADER_OR_FOLLOWER.
  /failed due to: For requests intended only for the leader/,
];

export function isRoutineError({ logger, message, cause = '', isFatal, deadThread }: LoggedError): boolean {
  if (isFatal || deadThread !== undefined) return false;
  const matches = (patterns: readonly RegExp[], text: string): boolean =>
    patterns.some((each) => each.test(text));
  return matches(causes, cause) || matches(loggers, logger) || matches(messages, message);
}
