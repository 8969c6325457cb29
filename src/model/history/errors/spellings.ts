import { errorsByException } from './kafka-errors.ts';
import { recordedNames } from './recorded-names.ts';

const otherSpellings: Readonly<Record<string, string>> = {
  ...errorsByException,
  // Kafka's outdated names, which some libraries still use.
  UNKNOWN: 'UNKNOWN_SERVER_ERROR',
  NOT_LEADER_FOR_PARTITION: 'NOT_LEADER_OR_FOLLOWER',
  GROUP_LOAD_IN_PROGRESS: 'COORDINATOR_LOAD_IN_PROGRESS',
  GROUP_COORDINATOR_NOT_AVAILABLE: 'COORDINATOR_NOT_AVAILABLE',
  NOT_COORDINATOR_FOR_GROUP: 'NOT_COORDINATOR',
  // The names of librdkafka and kafka-python.
  INVALID_MSG: 'CORRUPT_MESSAGE',
  UNKNOWN_TOPIC_OR_PART: 'UNKNOWN_TOPIC_OR_PARTITION',
  MSG_SIZE_TOO_LARGE: 'MESSAGE_TOO_LARGE',
  MessageSizeTooLarge: 'MESSAGE_TOO_LARGE',
  // Errors of clients for which kafka-chaos has its own name.
  MSG_TIMED_OUT: 'CLIENT_TIMEOUT',
  KafkaJSRequestTimeoutError: 'CLIENT_TIMEOUT',
  KafkaJSConnectionClosedError: 'CONNECTION_CLOSED',
  KafkaJSBrokerNotFound: 'LEADER_UNKNOWN_TO_CLIENT',
  KafkaJSSASLAuthenticationError: 'SASL_AUTHENTICATION_FAILED',
  BufferExhaustedException: 'EXPIRED',
  IllegalStateException: 'EXPIRED',
};

/** Drops what spellings differ in: the Java package, case, underscores and the suffix `Exception`. */
export const simplifyError = (spelling: string): string =>
  spelling
    .replace(/^.*\.|_/g, '')
    .toLowerCase()
    .replace(/(?<=.)exception$/, '');

const namesBySpelling = new Map([
  ...Object.values(recordedNames).flatMap((names) =>
    names.map((name) => [simplifyError(name), name] as const),
  ),
  ...Object.entries(otherSpellings).map(([spelling, name]) => [simplifyError(spelling), name] as const),
]);

/** Returns the usual name of an error, or undefined if it is no error of Kafka or of a built-in client. */
export function findErrorName(spelling: string): string | undefined {
  const simple = simplifyError(spelling);
  // Libraries write ErrNotEnoughReplicas, RD_KAFKA_RESP_ERR_NOT_ENOUGH_REPLICAS or NotEnoughReplicasError.
  const bare = simple.replace(/^(rdkafkaresp)?err|error$/, '');
  return namesBySpelling.get(simple) ?? namesBySpelling.get(bare);
}

/** "NotEnoughReplicasException" becomes "NOT_ENOUGH_REPLICAS". */
export const toKafkaStyle = (className: string): string =>
  className
    .replace(/^.*\.|Exception$/g, '')
    .replace(/(?<=[a-z])(?=[A-Z])/g, '_')
    .toUpperCase();
