/** Results store these names, and the advice on timeouts looks them up, so they cannot be reworded. */
export type Provider =
  'Amazon MSK' | 'Amazon MSK Serverless' | 'Azure Event Hubs' | 'Confluent Cloud' | 'Redpanda';

/** The managed services that run Apache Kafka itself. */
const kafkaProviders = ['Amazon MSK', 'Aiven', 'Google Cloud'] as const;
export type KafkaProvider = (typeof kafkaProviders)[number];

/** Whether a provider only speaks Kafka's protocol. */
export const isOtherService = (provider: string | undefined): boolean =>
  provider !== undefined && kafkaProviders.every((each) => each !== provider);
