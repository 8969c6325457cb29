/** The options of kafkajs, by the names of Kafka's Java client. */
import type { ConsumerConfig, KafkaConfig, ProducerConfig, RequestTimeoutEvent, RetryOptions } from 'kafkajs';
import type { ClientSettings, LibrarySettings } from './library.ts';
import { pickNumbers } from './library-settings.ts';

const ofClient = {
  'request.timeout.ms': ['requestTimeout', 30_000],
  'socket.connection.setup.timeout.ms': ['connectionTimeout', 1_000],
} satisfies Record<string, [keyof KafkaConfig, number]>;

const ofRetries = {
  retries: ['retries', 5],
  'retry.backoff.ms': ['initialRetryTime', 300],
  'retry.backoff.max.ms': ['maxRetryTime', 30_000],
} satisfies Record<string, [keyof RetryOptions, number]>;

const ofMetadata = {
  'metadata.max.age.ms': ['metadataMaxAge', 300_000],
} satisfies Record<string, [keyof ConsumerConfig, number]>;

export const defaultMaxWaitMs = 5_000;

const ofGroup = {
  'session.timeout.ms': ['sessionTimeout', 30_000],
  'heartbeat.interval.ms': ['heartbeatInterval', 3_000],
  'rebalance.timeout.ms': ['rebalanceTimeout', 60_000],
  'fetch.max.wait.ms': ['maxWaitTimeInMs', defaultMaxWaitMs],
} satisfies Record<string, [keyof ConsumerConfig, number]>;

const ofTransactions = {
  'transaction.timeout.ms': ['transactionTimeout', 60_000],
} satisfies Record<string, [keyof ProducerConfig, number]>;

const ofBothRoles = { ...ofClient, ...ofRetries, ...ofMetadata };
export const kafkajsProducerSettings: LibrarySettings = { ...ofBothRoles, ...ofTransactions };
export const kafkajsConsumerSettings: LibrarySettings = { ...ofBothRoles, ...ofGroup };

/** kafkajs reports timeouts as events, which become lines like this. */
export const requestTimeout = /^request timeout/;
export const describeTimeout = ({ payload }: RequestTimeoutEvent): string =>
  `request timeout: ${payload.apiName} to ${payload.broker} after ${payload.pendingDuration} ms`;

/** @returns options of the client, and of its producer or consumer */
export function kafkajsSettings(settings: ClientSettings): {
  client: Partial<KafkaConfig>;
  own: Partial<ConsumerConfig>;
} {
  const retry = pickNumbers(settings, ofRetries);
  return {
    client: pickNumbers(settings, ofClient),
    own: {
      ...pickNumbers(settings, { ...ofMetadata, ...ofGroup, ...ofTransactions }),
      ...(settings['client.rack'] !== undefined && { rackId: settings['client.rack'] }),
      ...(Object.keys(retry).length > 0 && { retry }),
    },
  };
}
