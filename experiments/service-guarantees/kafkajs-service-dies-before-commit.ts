import { defineExperiment } from 'kafka-chaos';
import serviceDiesBeforeCommit from './streams-service-dies-before-commit.ts';

export default defineExperiment({
  ...serviceDiesBeforeCommit,
  name: 'kafkajs-service-dies-before-commit',
  shows:
    'Kills an at-least-once kafkajs service after it has written its output, but before it commits its offsets. It may write duplicates, but must not lose a record.',
  // The other service experiments download and build a Java program, which this suite should not need.
  suites: ['extended'],
  workload: { consumer: false, service: { known: 'kafkajs-loop' } },
});
