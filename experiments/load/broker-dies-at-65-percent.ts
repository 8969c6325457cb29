import { defineExperiment, intact } from 'kafka-chaos';
import halfLoaded from './broker-dies-at-50-percent.ts';

export default defineExperiment({
  ...halfLoaded,
  name: 'broker-dies-at-65-percent',
  shows:
    'Kills a broker for 25 s while the load takes 65 % of the network capacity. Almost nothing is spare, so the catch-up takes its bandwidth from the producers.',
  workload: { load: { rate: '3.25MB/s', capacity: '5MB/s' } },
  healAtMostMs: 60_000,
  expectations: [
    { name: 'something is still behind a minute later', measure: 'load.stillBehind', atLeast: 1 },
    ...intact,
  ],
});
