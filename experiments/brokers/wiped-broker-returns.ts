import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'wiped-broker-returns',
  shows:
    'Kills the leader of partition 0 and restarts it with an empty disk. Checks that no acknowledged record is lost while the broker fetches all records again.',
  method: [
    { do: 'inject', fault: 'wipe', target: { leaderOf: 0 } },
    { do: 'await-writable', atMostMs: 90_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  prediction: 'broker-death',
  expectations: [
    // In KRaft, the outage ends when the broker registers again (2.9 s), because the new registration ends
    // its old leadership. No session has to expire.
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 1_000 },
    {
      name: 'the outage is no longer than predicted',
      measure: 'produce.longestMs',
      atMost: 'predicted',
    },
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 45_000 },
    ...intact,
  ],
});
