import { defineExperiment, intact } from 'kafka-chaos';
import unthrottled from './empty-broker-unthrottled.ts';

export default defineExperiment({
  ...unthrottled,
  name: 'empty-broker-throttled-too-much',
  shows:
    'A broker returns with an empty disk, with a replication throttle below the rate of writes. It never catches up, but the producers do.',
  workload: { load: { rate: '1.5MB/s', data: '50MB', capacity: '5MB/s', replicationThrottle: '1MB/s' } },
  healAtMostMs: 40_000,
  expectations: [
    { name: 'only the broker is still behind at the end', measure: 'load.stillBehind', equals: 1 },
    // Their writes can wait for the broker until replica.lag.time.max.ms (30 s) has passed, and then they
    // have a backlog.
    { name: 'the producers catch up', measure: 'load.producers.caughtUpMs', atMost: 50_000 },
    ...intact,
  ],
});
