import type { ConsumerConfig, KafkaConfig, ProducerConfig, RequestTimeoutEvent, RetryOptions } from 'kafkajs';
import { kafkajs as described, kafkajsOptions } from '../../model/cluster/libraries/kafkajs.ts';
import type { ClientSettings, LibrarySettings } from './library.ts';
import { pickNumbers } from './library-settings.ts';

type Options<Config> = Record<string, readonly [keyof Config, number]>;

const { ofClient, ofRetries, ofMetadata, ofGroup, ofTransactions } = kafkajsOptions satisfies {
  ofClient: Options<KafkaConfig>;
  ofRetries: Options<RetryOptions>;
  ofMetadata: Options<ConsumerConfig>;
  ofGroup: Options<ConsumerConfig>;
  ofTransactions: Options<ProducerConfig>;
};

export const defaultMaxWaitMs: number = ofGroup['fetch.max.wait.ms'][1];

export const kafkajsProducerSettings: LibrarySettings = described.settings.producer;
export const kafkajsConsumerSettings: LibrarySettings = described.settings.consumer;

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
