import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'consumer-crashes-in-transaction',
  shows:
    'Kills one of two instances of your service while it is writing. If it has an open transaction, all output waits until Kafka aborts the hanging transaction.',
  suites: ['timeout-advice'],
  workload: { service: { known: 'java-transactions', matchesClient: true, instances: 2 } },
  method: [
    // A transaction whose commit is held back stays open, so the kill cannot fall between two transactions.
    {
      do: 'inject',
      fault: 'request',
      with: { api: 'EndTxn', do: 'lose-request', client: 'service', waits: false, mayMiss: true },
    },
    { do: 'wait', durationMs: 1_000 },
    { do: 'inject', fault: 'kill-service' },
    { do: 'heal', only: 'request' },
    untilClientsResume,
    { do: 'heal' },
  ],
});
