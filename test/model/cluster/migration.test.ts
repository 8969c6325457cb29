import { describe, expect, test } from 'vitest';
import {
  getInitialCoordination,
  isInitialNode,
  isReversible,
  migrationPhases,
} from '../../../src/model/cluster/migration.ts';
import { defaultSizes, type Mode } from '../../../src/model/cluster/mode.ts';
import { createTopology, findNode } from '../../../src/model/cluster/topology.ts';

const three = (prefix: string) => [1, 2, 3].map((each) => `${prefix}-${each}`);
const linksOf = (mode: Mode) => createTopology(mode, defaultSizes).links;
const between = (mode: Mode, source: string, destination: string) =>
  linksOf(mode)
    .filter((link) => link.source === source && link.destination === destination)
    .map(({ name, service }) => `${name} ${service}`);

describe('a cluster that migrates to KRaft', () => {
  const topology = createTopology('zk-to-kraft', defaultSizes);

  test('has the nodes of both modes, with the same ids', () => {
    expect(topology.nodes.map(({ name }) => name)).toEqual([
      ...three('zookeeper'),
      ...three('broker'),
      ...three('controller'),
    ]);
    expect(topology.nodes.filter(({ roles }) => roles.length !== 1)).toEqual([]);
    expect(topology.nodes.slice(0, 6)).toEqual(createTopology('zk', defaultSizes).nodes);
    const { nodes } = createTopology('kraft', defaultSizes);
    expect(topology.nodes.slice(6)).toEqual(nodes.slice(0, 3));
  });

  test('has the requested numbers of nodes', () => {
    const { nodes } = createTopology('zk-to-kraft', { brokers: 4, controllers: 1, zookeepers: 5 });
    const count = (role: string) => nodes.filter(({ roles }) => roles.join() === role).length;
    expect(['zookeeper', 'broker', 'controller'].map(count)).toEqual([5, 4, 1]);
  });

  test('has links from controllers to ZooKeeper and to brokers, unlike KRaft', () => {
    expect(between('zk-to-kraft', 'controller-1', 'zookeeper-2')).toEqual([
      'controller-1->zookeeper-2 zookeeper',
    ]);
    expect(between('zk-to-kraft', 'controller-1', 'broker-3')).toEqual([
      'controller-1->broker-3 replication',
    ]);
    expect(between('kraft', 'controller-1', 'broker-3')).toEqual([]);
    expect(linksOf('kraft').some(({ service }) => service === 'zookeeper')).toBe(false);
  });

  test('has every link of both modes', () => {
    const names = linksOf('zk-to-kraft').map(({ name, service }) => `${name} ${service}`);
    for (const mode of ['zk', 'kraft'] as const) {
      const missing = linksOf(mode).filter(({ name, service }) => !names.includes(`${name} ${service}`));
      expect(missing, mode).toEqual([]);
    }
  });

  test('boots with ZooKeeper and brokers; the controllers join later', () => {
    const initial = topology.nodes.filter((node) => isInitialNode(topology, node));
    expect(initial.map(({ name }) => name)).toEqual([...three('zookeeper'), ...three('broker')]);
    expect(getInitialCoordination(topology, findNode(topology, 'broker-1'))).toBe('zookeeper');
    expect(getInitialCoordination(topology, findNode(topology, 'controller-1'))).toBe('both');
  });
});

test.each<[Mode, string]>([
  ['zk', 'zookeeper'],
  ['kraft', 'quorum'],
  ['kraft-combined', 'quorum'],
])('a cluster in %s boots with all nodes, coordinated by the %s', (mode, by) => {
  const topology = createTopology(mode, defaultSizes);
  expect(topology.nodes.every((node) => isInitialNode(topology, node))).toBe(true);
  expect(new Set(topology.nodes.map((node) => getInitialCoordination(topology, node)))).toEqual(
    new Set([by]),
  );
});

test('every phase except the last is reversible', () => {
  expect(migrationPhases.filter((phase) => !isReversible(phase))).toEqual([migrationPhases.at(-1)]);
});
