import { defineExperiment, intact, untilClientsResume } from 'kafka-chaos';

export default defineExperiment({
  name: 'stalled-disk',
  shows:
    'Stalls the disk of a leader for 60 s. The broker hangs, but still sends heartbeats, so it stays the leader. Its partitions are unavailable until the disk works again, and no timeout helps.',
  suites: ['disks', 'essentials'],
  method: [
    { do: 'inject', fault: 'slow-disk', target: { leaderOf: 0 } },
    // Longer than the default replica.lag.time.max.ms, after which the partitions of other leaders recover.
    { do: 'wait', durationMs: 60_000 },
    { do: 'heal' },
    untilClientsResume,
  ],
  outlastsTimeouts: true,
  expectations: [
    {
      name: 'no new leader is elected',
      measure: 'replication.leaderChanges',
      equals: 0,
      onlyWithDefaults: true,
    },
    {
      name: 'the partition of the stalled leader is unavailable until the disk works again',
      measure: 'produce.longestMs',
      atLeast: 60_000,
      onlyWithDefaults: true,
    },
    {
      name: 'the replicas on the stalled broker leave the ISR',
      measure: 'replication.isrShrinks',
      atLeast: 1,
      onlyWithDefaults: true,
    },
    ...intact,
  ],
});
