/** The experiments that break no broker must not blame a correct service, whatever its library does. */
import { expect, test } from 'vitest';
import { runProject } from './run-project.ts';
import { withTriggers } from './selection.ts';

const experiments = [
  'send-is-rejected',
  'fetch-is-rejected',
  'records-are-unusual',
  'instance-joins-and-leaves',
  'service-restarts-at-rest',
  'offsets-are-out-of-range',
];

test.for(withTriggers)('%s passes, and each fault reaches it', async (library) => {
  const keys = { brokers: 1, 'input-rate': 10 };
  const { results } = await runProject(`${library}-triggers`, { library, experiments, keys });
  expect(results.map(({ experiment, outcome }) => `${experiment} ${outcome}`)).toEqual(
    experiments.map((name) => `${name} passed`),
  );
  const missed = results
    .flatMap(({ run }) => run!.faults)
    .filter(
      ({ evidence, healingEvidence }) => evidence.of === 'nothing' || healingEvidence?.service === 'never',
    );
  expect(missed).toEqual([]);
});
