import { expect, test } from 'vitest';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology, findBroker } from '../../../src/model/cluster/topology.ts';
import { preferBroker } from '../../../src/runner/targets/coordinators.ts';
import { resolveZone } from '../../../src/runner/targets/resolve.ts';

test('the new coordinator replaces a replica in its own zone', () => {
  const topology = createTopology('kraft', { ...defaultSizes, brokers: 6, zones: 3 });
  expect(preferBroker(findBroker(topology, 2), [1, 2, 3], topology)).toEqual([2, 1, 3]);
  expect(preferBroker(findBroker(topology, 5), [1, 2, 3], topology)).toEqual([5, 1, 3]);
  expect(preferBroker(findBroker(topology, 5), [1], topology)).toEqual([5]);
});

test.each([
  [3, 'b'],
  [2, 'a'],
])('of %i zones, with the active controller in zone b, the largest is %s', async (zones, expected) => {
  const topology = createTopology('kraft', { ...defaultSizes, zones });
  const view = { activeController: async () => ({ rack: 'b' }) };
  const nodes = await resolveZone('largest', topology, view as never);
  expect(new Set(nodes.map(({ rack }) => rack))).toEqual(new Set([expected]));
});
