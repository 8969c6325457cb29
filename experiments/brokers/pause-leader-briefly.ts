import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'pause-leader-briefly',
  shows:
    'Pauses the leader of partition 0 for 5 s, like a long garbage collection. This is shorter than its session timeout, so writes are only delayed: none is rejected, and no leader changes.',
  // The check that the pause works makes it slightly longer than 5 s. Of a KRaft session of 9 s, up to 2 s
  // have passed before the pause.
  method: [
    { do: 'inject', fault: 'pause', target: { leaderOf: 0 } },
    { do: 'wait', durationMs: 4_500 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    { name: 'writes wait during the pause', measure: 'produce.longestMs', atLeast: 4_500 },
    { name: 'writes recover soon after the fault is healed', measure: 'produce.longestMs', atMost: 8_000 },
    // `produce.fail` also counts the attempts that time out while they wait for a new connection.
    { name: 'no write is rejected for a wrong leader', measure: 'errors.NOT_LEADER_OR_FOLLOWER', equals: 0 },
    { name: 'no write is rejected for too few replicas', measure: 'errors.NOT_ENOUGH_REPLICAS', equals: 0 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
