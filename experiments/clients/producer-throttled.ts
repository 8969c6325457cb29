import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'producer-throttled',
  shows:
    'Gives the Java producer a quota that is far too small for 15 s. Its writes wait for seconds without any error, while the cluster serves other clients as usual.',
  suites: [],
  workload: { applications: [{ client: 'java', reads: false }] },
  // The length of a throttle depends on how the batches fall into the broker's quota windows.
  variesByChance: true,
  method: [{ do: 'inject', fault: 'quota' }, { do: 'wait', durationMs: 15_000 }, { do: 'heal' }],
  expectations: [
    { name: 'the throttled producer waits', measure: 'clients.java.produce.longestMs', atLeast: 2_000 },
    { name: 'none of its writes is rejected', measure: 'clients.java.produce.fail', equals: 0 },
    { name: 'other clients keep writing', measure: 'produce.longestMs', atMost: 2_000 },
    ...intact,
  ],
});
