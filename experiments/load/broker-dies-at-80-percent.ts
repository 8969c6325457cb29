import { defineExperiment, intact } from 'kafka-chaos';
import halfLoaded from './broker-dies-at-50-percent.ts';

export default defineExperiment({
  ...halfLoaded,
  name: 'broker-dies-at-80-percent',
  shows:
    'Kills a broker for 25 s while the load takes 80 % of the network capacity. When it returns, the two leaders cannot serve it and the load together, and the producers fall further and further behind.',
  workload: { load: { rate: '4MB/s', capacity: '5MB/s' } },
  healAtMostMs: 45_000,
  expectations: [
    { name: 'the brokers cannot carry the load', measure: 'load.overload.forMs', atLeast: 20_000 },
    { name: 'something is still behind at the end', measure: 'load.stillBehind', atLeast: 1 },
    ...intact,
  ],
});
