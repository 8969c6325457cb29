import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'pause-controller',
  shows:
    'Pauses the active controller for 10 s. The quorum elects another controller, but admin requests wait until the paused one resumes. Writes and reads continue.',
  // In the other modes the controller is also a broker, so a pause would affect partitions too.
  modes: ['kraft'],
  workload: { administer: { intervalMs: 200 } },
  method: [
    { do: 'inject', fault: 'pause', target: 'active-controller' },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    // controller.quorum.fetch.timeout.ms is 2 s. Add 1 s for an election, 1 s for a backoff, and 2 s for a
    // busy machine.
    { name: 'a new controller is elected', measure: 'recovery.electedMs', atMost: 6_000 },
    {
      name: 'admin requests wait until the paused controller resumes',
      measure: 'admin.longestMs',
      atLeast: 8_000,
    },
    // Brokers wait for the paused controller for up to 30 s (controller.socket.timeout.ms). When it resumes,
    // it answers NOT_CONTROLLER.
    { name: 'admin requests continue after the pause', measure: 'admin.longestMs', atMost: 15_000 },
    // A busy machine can delay a request for a moment. A request that waits for a controller takes seconds.
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
