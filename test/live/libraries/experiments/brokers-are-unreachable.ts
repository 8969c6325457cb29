import away from '../../../../experiments/service-operations/kafka-is-away.ts';

export default {
  ...away,
  name: 'brokers-are-unreachable',
  shows: 'Makes all brokers unreachable for longer than kafkajs retries.',
  method: [away.method[0], { do: 'wait', durationMs: 45_000 }, { do: 'heal' }],
};
