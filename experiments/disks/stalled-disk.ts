import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'stalled-disk',
  shows:
    'Stalls the disk of a leader for 60 s, longer than replica.lag.time.max.ms. Partitions with other leaders recover during the stall. The partitions that this broker leads stay unavailable until the disk works again.',
  suites: ['disks'],
  method: [
    { do: 'inject', fault: 'slow-disk', target: { leaderOf: 0 } },
    { do: 'wait', durationMs: 60_000 },
    { do: 'heal' },
  ],
  recoveryMs: 30_000,
  expectations: [
    { name: 'no new leader is elected', measure: 'replication.leaderChanges', equals: 0 },
    {
      name: 'the partition of the stalled leader is unavailable until the disk works again',
      measure: 'produce.longestMs',
      atLeast: 60_000,
    },
    {
      name: 'the replicas on the stalled broker leave the ISR',
      measure: 'replication.isrShrinks',
      atLeast: 1,
    },
    ...intact,
  ],
});
