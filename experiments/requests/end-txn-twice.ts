import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'end-txn-twice',
  shows:
    'Delivers a duplicate EndTxn request during the next transaction, ten times. The duplicate ends that transaction, so aborted records become visible.',
  suites: ['requests'],
  workload: { transactions: { intervalMs: 1_500, abortEvery: 2 } },
  method: [
    // The first transaction of a cluster can take ten seconds. The others catch up after it.
    {
      do: 'inject',
      fault: 'request',
      with: { api: 'EndTxn', client: 'transactions', do: 'delay-answer', delayMs: 1, times: 1 },
    },
    { do: 'heal' },
    { do: 'wait', durationMs: 5_000 },
    // Keeps each transaction open for so long that the copy meets it.
    {
      do: 'inject',
      fault: 'request',
      with: { api: 'EndTxn', client: 'transactions', do: 'delay-request', delayMs: 900 },
    },
    {
      do: 'repeat',
      times: 10,
      steps: [
        {
          do: 'inject',
          fault: 'request',
          with: { api: 'EndTxn', client: 'transactions', do: 'repeat-request', delayMs: 1_000, times: 1 },
        },
        { do: 'heal', only: 'request' },
        // Three transactions later, so that copies of commits and of aborts take turns.
        { do: 'wait', durationMs: 2_700 },
      ],
    },
  ],
  expectations: [
    { name: 'aborted records are visible', measure: 'safety.phantom', atLeast: 1 },
    ...intact.filter(({ measure }) => measure !== 'safety.phantom'),
  ],
});
