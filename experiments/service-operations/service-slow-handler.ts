import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'service-slow-handler',
  shows:
    "Delays the responses to a service's writes by 10 s, for 25 s. A handler that waits for them becomes slow, and its consumer leaves the group if a batch takes longer than max.poll.interval.ms. This can cause a rebalance storm.",
  suites: ['service-operations'],
  workload: {
    consumer: false,
    service: { known: 'java-loop' },
    // The default of five minutes would only make the run longer.
    clientSettings: { 'consumer.max.poll.interval.ms': '7000' },
  },
  method: [
    {
      do: 'inject',
      fault: 'request',
      with: { api: 'Produce', do: 'delay-answer', delayMs: 10_000, client: 'service' },
    },
    { do: 'wait', durationMs: 25_000 },
    { do: 'heal' },
    { do: 'await-output', atMostMs: 120_000 },
  ],
  expectations: intact,
});
