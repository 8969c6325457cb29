import { defineExperiment, intact } from '../../src/index.ts';

export default defineExperiment({
  name: 'app-coordinator-dies',
  shows: 'Kills the broker that coordinates the transactions of a pipeline, or else its consumer group.',
  suites: ['pipelines'],
  workload: { consumer: false, pipeline: { known: 'streams-exactly-once' } },
  method: [
    { do: 'inject', fault: 'kill', target: 'pipeline-coordinator' },
    { do: 'await-output', atMostMs: 120_000 },
    { do: 'heal' },
  ],
  expectations: intact,
});
