import { expect, test } from 'vitest';
import type { FoundNode } from '../../../src/drivers/attached/discover.ts';
import { findUnregisteredBrokers } from '../../../src/drivers/attached/discover.ts';
import { readContainers } from '../../../src/drivers/attached/running-containers.ts';

/** Node 3 looks like a controller, and its container has these environment variables. */
function find(rolesOfOthers: FoundNode['roles'], Env?: string[]) {
  const third: Pick<FoundNode, 'id' | 'roles'> = { id: 3, roles: ['controller'] };
  const [container] = readContainers([
    {
      Id: 'c3',
      Name: '/kafka3',
      Config: { Image: 'apache/kafka:3.9.2', Env: Env ?? null },
      State: { StartedAt: '2026-01-01T00:00:00Z' },
      HostConfig: {},
      NetworkSettings: { Ports: {}, Networks: {} },
    },
  ]);
  return findUnregisteredBrokers([{ id: 1, roles: rolesOfOthers }, third], new Map([[third, container!]]));
}

const nobody = { certain: [], possible: [] };

test.each(['KAFKA_PROCESS_ROLES', 'KAFKA_CFG_PROCESS_ROLES'])('%s tells the roles of a node', (name) => {
  expect(find(['broker'], [`${name}=controller,broker`])).toEqual({ certain: [3], possible: [] });
  expect(find(['broker', 'controller'], [`${name}=controller`])).toEqual(nobody);
});

test('without known roles, a controller may be a broker only if other nodes are combined', () => {
  expect(find(['broker', 'controller'])).toEqual({ certain: [], possible: [3] });
  expect(find(['broker'])).toEqual(nobody);
});
