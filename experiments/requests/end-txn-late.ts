import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'end-txn-late',
  shows: 'Delays an EndTxn request by 3 s, ten times. Consumers with read_committed have to wait for it.',
  suites: ['requests'],
  workload: { transactions: { intervalMs: 200 } },
  method: [
    {
      do: 'repeat',
      times: 10,
      steps: [
        {
          do: 'inject',
          fault: 'request',
          with: { api: 'EndTxn', client: 'transactions', do: 'delay-request', delayMs: 3_000, times: 1 },
        },
        { do: 'heal' },
        { do: 'wait', durationMs: 1_000 },
      ],
    },
  ],
  expectations: [
    {
      name: 'reads are delayed only until the transaction ends',
      measure: 'consume.longestMs',
      atLeast: 2_500,
      atMost: 4_500,
    },
    ...intact,
  ],
});
