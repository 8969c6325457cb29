import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'kafkajs-missing-partition',
  shows:
    'Returns metadata in which one partition is missing, ten times. kafkajs 2.2.4 reports the records for that partition as written, but never sends them.',
  suites: ['requests'],
  workload: {
    // @platformatic/kafka 2.12 can throw in a callback then, which ends the process.
    applications: ['kafkajs', 'java'].map((client) => ({
      client,
      reads: false,
      intervalMs: 250,
    })),
  },
  method: [
    {
      do: 'repeat',
      times: 10,
      steps: [
        {
          do: 'inject',
          fault: 'request',
          with: { api: 'Metadata', do: 'old-answer', withoutPartition: 2, client: 'each-library' },
        },
        // Makes the clients ask for metadata.
        {
          do: 'inject',
          fault: 'request',
          with: {
            api: 'Produce',
            do: 'error',
            error: 'NOT_LEADER_OR_FOLLOWER',
            client: 'each-library',
            times: 1,
          },
        },
        { do: 'wait', durationMs: 1_000 },
        { do: 'heal' },
        {
          do: 'inject',
          fault: 'request',
          with: {
            api: 'Produce',
            do: 'error',
            error: 'NOT_LEADER_OR_FOLLOWER',
            client: 'each-library',
            times: 1,
          },
        },
        { do: 'heal' },
        { do: 'wait', durationMs: 1_000 },
      ],
    },
  ],
  expectations: [
    { name: 'kafkajs loses records each time', measure: 'clients.kafkajs.safety.lost', atLeast: 10 },
    { name: 'the Java client loses no records', measure: 'clients.java.safety.lost', equals: 0 },
    ...intact.filter(({ measure }) => measure !== 'safety.lost'),
  ],
});
