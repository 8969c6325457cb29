import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'isolated-leader',
  shows:
    'Drops all packets to and from the leader of partition 0 for 30 s, like a failed switch. No connection is closed, either when the network fails or when it recovers.',
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { isolate: { leaderOf: 0 }, clients: true },
      with: { as: 'lost-packets' },
    },
    { do: 'wait', durationMs: 30_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  prediction: 'broker-death',
  expectations: [
    { name: 'a new leader is elected', measure: 'replication.leaderChanges', atLeast: 1 },
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 6_000 },
    { name: 'the outage is no longer than predicted', measure: 'produce.longestMs', atMost: 'predicted' },
    ...intact,
  ],
});
