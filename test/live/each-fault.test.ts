/**
 * Every fault takes effect on a real cluster and is healed. This is short enough for every commit. The tests
 * in faults/ check what each fault does to Kafka.
 */

import { expect, test } from 'vitest';
import { intact, runExperiments } from '../../src/index.ts';
import type { ExperimentInput } from '../../src/runner/experiment/experiment.ts';
import { listResources } from './engine.ts';
import { groups } from './fault-groups.ts';
import { resultsFolder } from './program.ts';
import { soonGivenUp } from './soon-given-up.ts';

test.each(groups)(
  'the faults of $name take effect, and are healed',
  async ({ injections, afterHealing = [], ...group }) => {
    const experiment = {
      shows: 'Injects and heals one fault after the other.',
      allowOtherRoles: true,
      settings: soonGivenUp('kraft'),
      workload: { consumer: false },
      method: injections.flatMap((injection) => [
        { do: 'inject', ...injection },
        { do: 'heal' },
        ...afterHealing,
      ]),
      expectations: intact,
      ...group,
    } as ExperimentInput;
    const [result] = await runExperiments([experiment], {
      kafka: '3.9.2',
      retry: false,
      out: resultsFolder(),
    });
    expect(result).toMatchObject({ outcome: 'passed', reason: '' });
    const healed = result!.run!.faults.filter(({ healingEvidence }) => healingEvidence !== null);
    expect(healed.map(({ kind }) => kind)).toEqual(injections.map(({ fault }) => fault));
    expect(await listResources()).toEqual([]);
  },
);
