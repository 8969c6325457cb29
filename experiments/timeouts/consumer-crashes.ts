import { defineEssential, untilClientsResume } from '../../src/runner/experiment/essential.ts';

export default defineEssential({
  name: 'consumer-crashes',
  shows: 'Kills one of two instances of your pipeline, and keeps it down until the other has taken over.',
  suites: ['timeout-advice'],
  workload: { pipeline: { known: 'java-loop', matchesClient: true, instances: 2 } },
  method: [{ do: 'inject', fault: 'kill-app' }, untilClientsResume, { do: 'heal' }],
});
