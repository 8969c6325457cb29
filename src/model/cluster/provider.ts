/** Results store these names, and the advice on timeouts looks them up, so they cannot be reworded. */
export type Provider =
  | 'Amazon MSK'
  | 'Amazon MSK Serverless'
  | 'Azure Event Hubs'
  | 'Confluent Cloud'
  | 'Redpanda';
