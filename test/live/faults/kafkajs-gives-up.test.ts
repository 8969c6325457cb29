/** kafkajs stops its consumer for good if no broker answers its FindCoordinator request. */
import { expect, test } from 'vitest';
import { defineExperiment, runExperiments } from '../../../src/index.ts';
import { resultsFolder } from '../program.ts';

test('the group of the run is restarted, and receives all records', async () => {
  const experiment = defineExperiment({
    name: 'coordinator-is-hidden',
    shows: 'The group must look for its coordinator while no broker answers that request.',
    method: [
      { do: 'inject', fault: 'request', with: { api: 'FindCoordinator', do: 'lose-request', waits: false } },
      { do: 'inject', fault: 'request', with: { api: 'Heartbeat', do: 'error', error: 'NOT_COORDINATOR' } },
      { do: 'wait', durationMs: 4_000 },
      { do: 'heal' },
    ],
    expectations: [{ name: 'every record is delivered', measure: 'safety.undelivered', equals: 0 }],
  });
  const options = { mode: 'kraft-combined', retry: false, out: resultsFolder() } as const;
  const [result] = await runExperiments([experiment], options);
  expect(result).toMatchObject({ outcome: 'passed', reason: '', run: { safety: { undelivered: 0 } } });
});
