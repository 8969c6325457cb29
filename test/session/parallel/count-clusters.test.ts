import { expect, test } from 'vitest';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';
import { loadExperiment } from '../../../src/runner/experiment/load.ts';
import { divideQueue } from '../../../src/runner/suite/divide-queue.ts';
import { plan } from '../../../src/runner/suite/plan.ts';
import { planSharing } from '../../../src/runner/suite/share-clusters.ts';
import { countClusters, needsWholeMachine } from '../../../src/session/parallel/count-clusters.ts';
import '../../with-extensions.ts';

const cluster = wantCluster(['zk', 'kraft'], { kafka: '3.9.2' }, {});
const planRuns = async (names: string[], repeat = 1) =>
  plan(await Promise.all(names.map((name) => loadExperiment(name))), cluster, { repeat });

test.each([
  ['kill-leader', 6, 64, 1],
  ['kill-leader', 8, 64, 4],
  ['kill-leader', 12, 64, 6],
  ['kill-leader', 12, 6, 2],
  ['kill-leader', 12, 2, 1],
  // It never waits for a timeout, so only as many clusters help as can be busy at once.
  ['brokers-restart', 8, 64, 2],
  ['brokers-restart', 12, 64, 3],
  ['service-crashes', 12, 64, 1],
])('%s with %i processors and %i GB: %i clusters', async (name, processors, gigabytes, clusters) => {
  const machine = { processors, memoryBytes: gigabytes * 1024 ** 3 };
  expect(countClusters(await planRuns([name], 10), 1, machine)).toBe(clusters);
});

test('each executor stays with its cluster, and leaves the runs that need the whole machine', async () => {
  const queue = planSharing(await planRuns(['service-crashes', 'kill-leader', 'drop-quorum'])).planned;
  const openLane = divideQueue(queue, { isShared: true, isAlone: needsWholeMachine });
  const [first, second] = [openLane(), openLane()];
  const taken = [first, second, second, first, first].map((takeNext) => takeNext()?.mode);
  expect(taken).toEqual(['zk', 'kraft', 'kraft', 'zk', undefined]);
  expect(queue.map(({ experiment }) => experiment.name)).toEqual(['service-crashes', 'service-crashes']);
});
