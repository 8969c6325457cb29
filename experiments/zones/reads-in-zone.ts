import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'reads-in-zone',
  shows:
    'Cuts the clients in one of three zones off from the other zones for 20 s. A consumer with client.rack keeps reading from the replica in its own zone.',
  modes: ['zk', 'kraft'],
  suites: ['zones'],
  sizes: { zones: 3 },
  workload: { applications: [{ client: 'java', zone: 'b' }] },
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { isolate: { zone: 'b' }, clients: false, service: 'client' },
    },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
  ],
  expectations: [
    { name: 'the consumer group keeps reading', measure: 'groups.java.longestMs', atMost: 2_000 },
    ...intact,
  ],
});
