import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'old-leader-answers',
  shows:
    'Cuts the leader of partition 0 off from the controllers for 60 s. Another broker becomes the leader, but the old leader keeps responding to consumers. They find the new leader only at their next metadata refresh.',
  // With ZooKeeper, the old leader also goes on naming itself as the leader.
  modes: ['kraft'],
  method: [
    { do: 'inject', fault: 'partition', target: { from: { leaderOf: 0 }, to: { allOf: 'controller' } } },
    { do: 'wait', durationMs: 60_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    { name: 'a new leader is elected', measure: 'replication.leaderChanges', atLeast: 1 },
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 90_000 },
    ...intact,
  ],
});
