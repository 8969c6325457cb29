import { defaultPauseMs, defineEssential, defineExperiment, intact, untilClientsResume } from 'kafka-chaos';

const base = defineEssential({
  name: 'broker-pauses',
  shows:
    'Pauses a broker that is also the group coordinator three times, for as long as --longest-pause. No timeout may expire.',
  suites: ['timeout-advice'],
  method: [
    {
      do: 'repeat',
      times: 3,
      steps: [
        { do: 'inject', fault: 'pause', target: 'group-coordinator' },
        { do: 'wait', durationMs: defaultPauseMs, isLongestPause: true },
        { do: 'heal' },
        untilClientsResume,
      ],
    },
  ],
});

// Unlike the outage of a failure, that of a pause is meant to last until the broker is back.
export default defineExperiment({
  ...base,
  expectations: [
    { name: 'a pause causes no leader election', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'a pause does not shrink the ISR', measure: 'replication.isrShrinks', equals: 0 },
    { name: 'a pause causes no rebalance', measure: 'rebalances', equals: 0 },
    { name: 'a pause causes no failed write', measure: 'libraries.failedWrites', equals: 0 },
    ...intact,
  ],
});
