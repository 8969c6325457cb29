import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'consumer-crashes-in-transaction',
  shows:
    'Kills one of two instances of your pipeline while it is writing. If it has an open transaction, all output waits until Kafka aborts that transaction.',
  suites: ['timeout-advice'],
  workload: { pipeline: { known: 'java-transactions', matchesClient: true, instances: 2 } },
  method: [
    // With slow responses, the instance is almost always inside a transaction.
    {
      do: 'inject',
      fault: 'request',
      with: { api: 'Produce', do: 'delay-answer', delayMs: 300, client: 'pipeline' },
    },
    { do: 'inject', fault: 'kill-app' },
    { do: 'heal', only: 'request' },
    untilClientsResume,
    { do: 'heal' },
  ],
});
