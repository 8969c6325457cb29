/** The timeouts of the client libraries that get advice: their names and their defaults. */
import type { Settings } from './settings.ts';

export const advisedLibraries = ['java', 'librdkafka', 'kafkajs'] as const;
export type AdvisedLibrary = (typeof advisedLibraries)[number];
export const advisedClients = [...advisedLibraries, 'spring'] as const;

/** What each library calls itself in ApiVersions requests. */
export const softwareNames: Record<AdvisedLibrary, RegExp> = {
  java: /^apache-kafka-java$/,
  librdkafka: /rdkafka|^confluent-kafka/,
  kafkajs: /^kafkajs$/,
};

type ClientRole = 'producer' | 'consumer';
/** By the names of the Java client. */
type LibraryTimeouts = Record<ClientRole, Record<string, readonly [name: string, byDefault: number]>>;

const ofJava = {
  'request.timeout.ms': ['request.timeout.ms', 30_000],
  'socket.connection.setup.timeout.ms': ['socket.connection.setup.timeout.ms', 10_000],
  'retry.backoff.ms': ['retry.backoff.ms', 100],
  'retry.backoff.max.ms': ['retry.backoff.max.ms', 1_000],
  'metadata.max.age.ms': ['metadata.max.age.ms', 300_000],
} as const;
const ofJavaGroup = {
  'session.timeout.ms': ['session.timeout.ms', 45_000],
  'heartbeat.interval.ms': ['heartbeat.interval.ms', 3_000],
  'max.poll.interval.ms': ['max.poll.interval.ms', 300_000],
} as const;

const ofLibrdkafka = {
  'request.timeout.ms': ['socket.timeout.ms', 60_000],
  'socket.connection.setup.timeout.ms': ['socket.connection.setup.timeout.ms', 30_000],
  'retry.backoff.ms': ['retry.backoff.ms', 100],
  'retry.backoff.max.ms': ['retry.backoff.max.ms', 1_000],
  'metadata.max.age.ms': ['topic.metadata.refresh.interval.ms', 300_000],
} as const;

const librdkafka: LibraryTimeouts = {
  producer: {
    ...ofLibrdkafka,
    retries: ['message.send.max.retries', 2_147_483_647],
    'delivery.timeout.ms': ['message.timeout.ms', 300_000],
  },
  consumer: {
    ...ofLibrdkafka,
    'session.timeout.ms': ['session.timeout.ms', 45_000],
    'heartbeat.interval.ms': ['heartbeat.interval.ms', 3_000],
    'max.poll.interval.ms': ['max.poll.interval.ms', 300_000],
    'fetch.max.wait.ms': ['fetch.wait.max.ms', 500],
  },
};

/**
 * In librdkafka, these are how long a broker may wait for its replicas, and how long metadata stays in the
 * cache.
 */
export const librdkafkaHomonyms: readonly string[] = ['request.timeout.ms', 'metadata.max.age.ms'];

/** By the place that takes them. */
export const kafkajsOptions = {
  ofClient: {
    'request.timeout.ms': ['requestTimeout', 30_000],
    'socket.connection.setup.timeout.ms': ['connectionTimeout', 1_000],
  },
  ofRetries: {
    retries: ['retries', 5],
    'retry.backoff.ms': ['initialRetryTime', 300],
    'retry.backoff.max.ms': ['maxRetryTime', 30_000],
  },
  ofMetadata: { 'metadata.max.age.ms': ['metadataMaxAge', 300_000] },
  ofGroup: {
    'session.timeout.ms': ['sessionTimeout', 30_000],
    'heartbeat.interval.ms': ['heartbeatInterval', 3_000],
    'rebalance.timeout.ms': ['rebalanceTimeout', 60_000],
    'fetch.max.wait.ms': ['maxWaitTimeInMs', 5_000],
  },
  ofTransactions: { 'transaction.timeout.ms': ['transactionTimeout', 60_000] },
} as const;

const ofKafkajs = { ...kafkajsOptions.ofClient, ...kafkajsOptions.ofRetries, ...kafkajsOptions.ofMetadata };

export const clientTimeouts: Record<AdvisedLibrary, LibraryTimeouts> = {
  java: { producer: ofJava, consumer: { ...ofJava, ...ofJavaGroup } },
  librdkafka,
  kafkajs: {
    producer: { ...ofKafkajs, ...kafkajsOptions.ofTransactions },
    consumer: { ...ofKafkajs, ...kafkajsOptions.ofGroup },
  },
};

/** A name with the prefix `producer.` or `consumer.` overrides the plain name, and `--set` overrides both. */
export function splitByRole(
  clientSettings: Readonly<Record<string, string>> | undefined,
  { producer, consumer }: Settings,
): Record<ClientRole, Record<string, string>> {
  const read = (role: ClientRole) => {
    const all = Object.entries(clientSettings ?? {});
    const own = all.filter(([name]) => name.startsWith(`${role}.`));
    return Object.fromEntries([
      ...all.filter(([name]) => !/^(producer|consumer)\./.test(name)),
      ...own.map(([name, value]) => [name.slice(role.length + 1), value]),
    ]);
  };
  return { producer: { ...read('producer'), ...producer }, consumer: { ...read('consumer'), ...consumer } };
}
