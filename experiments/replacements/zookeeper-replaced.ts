import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zookeeper-replaced',
  shows:
    'Kills a ZooKeeper server permanently and replaces it. Every ZooKeeper server and every broker restarts once with the new server list.',
  modes: ['zk'],
  suites: ['replacements'],
  sizes: { spares: ['zookeeper'] },
  workload: { administer: {} },
  // Its outages depend on which ZooKeeper server each broker happens to try next.
  variesByChance: true,
  method: [
    { do: 'inject', fault: 'kill', target: 'zookeeper-follower' },
    { do: 'await-writable', atMostMs: 60_000 },
    { do: 'replace', role: 'zookeeper' },
  ],
  expectations: [
    { name: 'writes recover soon', measure: 'produce.longestMs', atMost: 15_000 },
    { name: 'admin requests recover', measure: 'admin.longestMs', atMost: 60_000 },
    ...intact,
  ],
});
