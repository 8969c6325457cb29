import { defineExperiment, intact } from 'kafka-chaos';
import unthrottled from './empty-broker-unthrottled.ts';

export default defineExperiment({
  ...unthrottled,
  name: 'empty-broker-throttled',
  shows:
    'A broker returns with an empty disk, with a replication throttle between the rate of writes and the network capacity. It catches up, but needs longer.',
  workload: { load: { rate: '1.5MB/s', data: '50MB', capacity: '5MB/s', replicationThrottle: '3.5MB/s' } },
  expectations: [
    { name: 'the broker catches up, but slowly', measure: 'load.catchUpMs', atLeast: 30_000, atMost: 90_000 },
    ...intact,
  ],
});
