import { defineExperiment, intact } from 'kafka-chaos';

/*
  New clients should not notice the outage. Brokers answer their requests (metadata, log end offsets) from memory, and need
  ZooKeeper only for changes. Sessions cannot expire without an ensemble, and a restarted ensemble gives each session its full
  timeout again. Only clients before Kafka 0.9 connected to ZooKeeper themselves.
*/
export default defineExperiment({
  name: 'zk-all-down-new-clients',
  shows:
    'Kills all ZooKeeper servers for 25 s, longer than the session timeout. Checks that new clients, which know only the bootstrap servers, can still connect.',
  modes: ['zk'],
  workload: { newClients: { intervalMs: 500 } },
  method: [
    { do: 'inject', fault: 'kill', target: { allOf: 'zookeeper' } },
    { do: 'wait', durationMs: 25_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    { name: 'new clients connect', measure: 'newClients.ok', atLeast: 30 },
    { name: 'new clients can always connect', measure: 'newClients.longestMs', equals: 0 },
    { name: 'no new client is rejected', measure: 'newClients.fail', equals: 0 },
    { name: 'every new client gets a response', measure: 'newClients.unknown', equals: 0 },
    { name: 'writes of connected clients continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    ...intact,
  ],
});
