import { expect, test } from 'vitest';
import { defaultDiskBytes } from '../../../src/model/cluster/driver.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import { parseExperiment } from '../../../src/runner/experiment/experiment.ts';
import { requestCluster } from '../../../src/runner/loop/cluster-request.ts';

test.each([
  ['kill', {}],
  ['disk-full', { diskBytes: defaultDiskBytes }],
  ['slow-disk', { slowDisks: ['broker-2'] }],
])('the cluster gets the disks that %s needs', (fault, expected) => {
  const method = [{ do: 'inject', fault, target: { node: 'broker-2' } }];
  const expectations = [{ name: 'writes work', measure: 'produce.longestMs', atMost: 1 }];
  const experiment = parseExperiment({ name: 'x', shows: 'x', method, expectations }, 'the test');
  const { diskBytes, slowDisks } = requestCluster(experiment, createTopology('kraft', defaultSizes), {});
  expect({ diskBytes, slowDisks }).toEqual(expected);
});
