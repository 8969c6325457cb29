import { defineExperiment, intact, recoversAfterHealing, untilClientsResume } from 'kafka-chaos';

// Combined nodes are brokers too, so they take their replicas with them.
const ofSeparateQuorum = { modes: ['zk', 'kraft'] as ['zk', 'kraft'], onlyWithDefaults: true };

export default defineExperiment({
  name: 'drop-quorum',
  shows:
    'Kills a majority of the ZooKeeper servers or KRaft controllers for 22 s. Without a quorum, topics cannot be created and no leader can be elected. Writes and reads continue, unless the controllers are also brokers.',
  suites: ['core', 'essentials', 'extended'],
  // In ZooKeeper mode, each waiting request blocks one of the controller's request handlers. More requests
  // would stop its partitions (zk-majority-down-administered).
  workload: { administer: { intervalMs: 500, isSequential: true } },
  method: [
    { do: 'inject', fault: 'kill', target: { majorityOf: 'quorum' } },
    // Longer than the default session of a broker in both modes, which is up to 20 s with ZooKeeper.
    { do: 'wait', durationMs: 22_000 },
    { do: 'heal' },
    untilClientsResume,
  ],
  forcesOutage: true,
  expectations: [
    { name: 'admin requests are blocked', measure: 'admin.longestMs', atLeast: 11_500 },
    // Several JVMs that start at once can block two CPUs for more than 1 s.
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000, ...ofSeparateQuorum },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000, ...ofSeparateQuorum },
    // No session can expire without a quorum, and every session starts again when the quorum is back.
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0, ...ofSeparateQuorum },
    {
      name: 'every replica stays in sync',
      measure: 'replication.isrShrinks',
      equals: 0,
      ...ofSeparateQuorum,
    },
    recoversAfterHealing,
    ...intact,
  ],
});
