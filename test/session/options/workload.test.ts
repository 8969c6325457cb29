import '../../with-extensions.ts';
import { expect, test } from 'vitest';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import { readWorkloadFlags } from '../../../src/session/options/workload.ts';

test('--service-command replicates topics of new clusters, and demands no settings of one that runs already', async () => {
  const experiment = checkExperiment(
    { name: 'a', shows: 'b', method: [], expectations: [{ name: 'c', measure: 'safety.lost', equals: 0 }] },
    'here',
  );
  const serviceCommand = { serviceCommand: 'node shop.js', serviceHealth: 'http://127.0.0.1:3000' };
  const settingsWith = async (flags: Parameters<typeof readWorkloadFlags>[0]) =>
    (await readWorkloadFlags(flags)).addWorkload(experiment).settings;
  expect((await settingsWith(serviceCommand)).broker).toHaveProperty('default.replication.factor', '3');
  expect(await settingsWith({ ...serviceCommand, cluster: 'cluster.yaml' })).toEqual(experiment.settings);
});
