import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'controller-wiped',
  shows:
    'Restarts a standby controller with an empty disk. It fetches all metadata again, and can then vote for a new controller when the active one dies.',
  modes: ['kraft'],
  workload: { administer: { intervalMs: 200 } },
  method: [
    { do: 'inject', fault: 'wipe', target: 'standby-controller' },
    { do: 'wait', durationMs: 6_000 },
    { do: 'heal' },
    // Now the quorum needs this controller: without it, the killed one leaves no majority.
    { do: 'inject', fault: 'kill', target: 'active-controller' },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    // The other controllers continue without it. They detect a dead active controller after
    // controller.quorum.fetch.timeout.ms (2 s), less up to 0.5 s for a fetch in flight.
    { name: 'admin requests wait for the new controller', measure: 'admin.longestMs', atLeast: 1_000 },
    // The killed controller is down for at least 10 s, so a shorter outage proves that the quorum did not
    // wait for it.
    {
      name: 'admin requests do not wait for the killed controller',
      measure: 'admin.longestMs',
      atMost: 10_000,
    },
    { name: 'a new controller is elected', measure: 'controllers.changes', atLeast: 1 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
