import '../../../with-extensions.ts';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../../../src/base/installation.ts';
import { migrationExperiment } from '../../../../src/jobs/upgrade/rehearsal/migration-experiment.ts';
import { upgradeExperiment } from '../../../../src/jobs/upgrade/rehearsal/upgrade-experiment.ts';
import { readResults } from '../../../../src/judge/storage/read-results.ts';
import { wantCluster } from '../../../../src/model/cluster/wanted-cluster.ts';
import { estimateActionEndsMs, estimateMs } from '../../../../src/runner/suite/estimate.ts';
import { plan } from '../../../../src/runner/suite/plan.ts';

test.for([
  ['upgrade', upgradeExperiment({ from: '3.9.2', to: '4.3.1', mode: 'kraft', rollbackAfter: 'brokers' })],
  [
    'migration',
    migrationExperiment({ kafka: '3.9.2', rollbackAfter: 'kraft-brokers', thenUpgradeTo: '4.3.1' }),
  ],
  ['runbook', migrationExperiment({ kafka: '3.9.2', thenUpgradeTo: '4.4.0' })],
  ['teams/logistics/whole-way', migrationExperiment({ kafka: '3.6.2', thenUpgradeTo: '4.4.0' })],
] as const)('the estimate has the steps of the stored run %s, and about its time', ([folder, experiment]) => {
  const { run, tookMs } = readResults(join(packageFolder, 'results/reference', folder)).results[0]!;
  const [planned] = plan([experiment], wantCluster(experiment.modes, { kafka: run!.kafkaVersion }, {}));
  expect(estimateActionEndsMs(planned!, 1)).toHaveLength(run!.actions.length);
  // These runs did not prove any work after their restarts yet.
  const ratio = estimateMs(planned!, 1) / tookMs;
  expect(ratio).toBeGreaterThan(0.9);
  expect(ratio).toBeLessThan(1.4);
});
