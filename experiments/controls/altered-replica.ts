import { defineExperiment } from 'kafka-chaos';

export default defineExperiment({
  name: 'altered-replica',
  shows:
    'Shuts down a follower cleanly, so that Kafka trusts its log, and then changes a record on its disk. kafka-chaos must detect that the replicas differ.',
  suites: ['controls'],
  method: [
    {
      do: 'inject',
      fault: 'corrupt',
      target: { followerOf: 0 },
      with: { file: 'partition', after: 'clean-stop' },
    },
    { do: 'await-writable', atMostMs: 60_000 },
    { do: 'heal' },
  ],
  expectations: [
    { name: 'the replicas hold different records', measure: 'safety.divergent', atLeast: 1 },
    { name: 'no acknowledged record is lost', measure: 'safety.lost', equals: 0 },
    { name: 'no duplicates', measure: 'safety.duplicates', equals: 0 },
  ],
});
