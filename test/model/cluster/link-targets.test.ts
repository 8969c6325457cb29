import { describe, expect, test } from 'vitest';
import {
  describeLinkSelection,
  findLinks,
  type LinkTarget,
  linkTarget,
  validateLinkTarget,
} from '../../../src/model/cluster/link-targets.ts';
import { defaultSizes, type Mode, modes } from '../../../src/model/cluster/mode.ts';
import { countTargets, findCandidates, type NodeTarget } from '../../../src/model/cluster/targets.ts';
import { clients, createTopology, type Topology } from '../../../src/model/cluster/topology.ts';

const topologyOf = (mode: Mode, sizes: Partial<typeof defaultSizes> = {}) =>
  createTopology(mode, { ...defaultSizes, ...sizes });
/** Selects the first candidates. */
const first = (topology: Topology) => (target: NodeTarget) =>
  findCandidates(target, topology).slice(0, countTargets(target, topology));
const linksIn = (target: LinkTarget, topology: Topology) => findLinks(target, topology, first(topology));
const namesIn = (target: LinkTarget, topology: Topology) => linksIn(target, topology).map(({ name }) => name);
const node = (name: string) => ({ node: name });

const [zk, kraft, combined] = modes.map((mode) => topologyOf(mode)) as [Topology, Topology, Topology];

describe('findLinks finds links', () => {
  test.each<[string, Topology, LinkTarget, string[]]>([
    [
      ...(['in one direction', kraft, { from: node('broker-1'), to: node('broker-2') }] as const),
      ['broker-1->broker-2'],
    ],
    [
      ...(['in both directions', kraft, { between: node('broker-1'), and: node('broker-2') }] as const),
      ['broker-1->broker-2', 'broker-2->broker-1'],
    ],
    [
      ...(['of every service', combined, { from: node('node-1'), to: node('node-2') }] as const),
      ['node-1->node-2', 'node-1->node-2:quorum'],
    ],
    [
      ...([
        'of one service',
        combined,
        { from: node('node-1'), to: node('node-2'), service: 'quorum' },
      ] as const),
      ['node-1->node-2:quorum'],
    ],
    [
      ...([
        'from a broker to the ensemble',
        zk,
        { from: node('broker-1'), to: { allOf: 'quorum' } },
      ] as const),
      ['broker-1->zookeeper-1', 'broker-1->zookeeper-2', 'broker-1->zookeeper-3'],
    ],
    ['of clients', zk, { from: clients, to: node('broker-3') }, ['clients->broker-3']],
    ['of clients, from either end', zk, { between: node('broker-3'), and: clients }, ['clients->broker-3']],
    [
      ...(['to others, without clients', kraft, { from: node('broker-1'), to: 'others' }] as const),
      [
        ...['broker-1->controller-1', 'broker-1->controller-2', 'broker-1->controller-3'],
        ...['broker-1->broker-2', 'broker-1->broker-3'],
      ],
    ],
    [
      ...(['from others, without clients', kraft, { from: 'others', to: node('broker-1') }] as const),
      ['broker-2->broker-1', 'broker-3->broker-1'],
    ],
    [
      ...(['from everyone, including clients', kraft, { from: 'everyone', to: node('broker-1') }] as const),
      ['clients->broker-1', 'broker-2->broker-1', 'broker-3->broker-1'],
    ],
    [
      ...([
        'around a node',
        combined,
        { isolate: node('node-1'), clients: false, service: 'replication' },
      ] as const),
      ['node-1->node-2', 'node-1->node-3', 'node-2->node-1', 'node-3->node-1'],
    ],
    [
      ...(['around a node and its clients', combined, { isolate: node('node-1'), clients: true }] as const),
      [
        ...[
          'clients->node-1',
          'node-1->node-2',
          'node-1->node-2:quorum',
          'node-1->node-3',
          'node-1->node-3:quorum',
        ],
        ...['node-2->node-1', 'node-2->node-1:quorum', 'node-3->node-1', 'node-3->node-1:quorum'],
      ],
    ],
    [
      ...([
        'to others, without any node of the other end',
        combined,
        { from: { any: 2, of: 'broker' }, to: 'others', service: 'replication' },
      ] as const),
      ['node-1->node-3', 'node-2->node-3'],
    ],
    ['by name', zk, { link: 'zookeeper-1->zookeeper-2' }, ['zookeeper-1->zookeeper-2']],
  ])('%s', (_, topology, target, expected) => {
    expect(namesIn(target, topology)).toEqual(expected);
  });

  test('a partial partition of two nodes affects only the links between them', () => {
    const target: LinkTarget = { between: node('controller-1'), and: node('controller-2') };
    expect(namesIn(target, kraft)).toEqual(['controller-1->controller-2', 'controller-2->controller-1']);
  });

  test.each([
    ['zk', { brokers: 5 }, 'broker'],
    ['kraft', { controllers: 5 }, 'quorum'],
    ['kraft-combined', { brokers: 4 }, 'controller'],
  ] as const)('in %s, a bridge reaches both halves, which cannot reach each other', (mode, sizes, role) => {
    const topology = topologyOf(mode, sizes);
    const [bridge, ...others] = findCandidates({ allOf: role }, topology)
      .map(({ name }) => name)
      .toReversed();
    const links = findLinks({ bridge: role }, topology, first(topology), (nodes) => nodes.toReversed());
    const half = Math.ceil(others.length / 2);
    const [one, other] = [others.slice(0, half), others.slice(half)];
    const expected = topology.links.filter(
      ({ source, destination }) =>
        (one.includes(source) && other.includes(destination)) ||
        (other.includes(source) && one.includes(destination)),
    );
    expect(expected.length).toBeGreaterThan(0);
    expect(links).toEqual(expected);
    expect(links.some(({ source, destination }) => source === bridge || destination === bridge)).toBe(false);
  });

  test.each([
    ['zk', 'broker', 'broker'],
    ['kraft', 'broker', 'broker'],
    ['kraft-combined', 'broker', 'node'],
  ] as const)('in %s, each node in a ring of five reaches only its two neighbours', (mode, role, prefix) => {
    const topology = topologyOf(mode, { brokers: 5 });
    const cut = new Set(linksIn({ ring: role, service: 'replication' }, topology).map(({ name }) => name));
    const seen = (from: number) =>
      [1, 2, 3, 4, 5].filter((to) => to !== from && !cut.has(`${prefix}-${from}->${prefix}-${to}`));
    expect([1, 2, 3, 4, 5].map(seen)).toEqual([
      [2, 5],
      [1, 3],
      [2, 4],
      [3, 5],
      [1, 4],
    ]);
    expect(cut.size).toBe(10);
  });
});

describe('validateLinkTarget rejects', () => {
  test.each<[LinkTarget, Topology, string]>([
    [
      ...([{ link: 'broker-1->controller-1' }, zk] as const),
      'there is no link "broker-1->controller-1" in zk mode; link names look like clients->broker-1',
    ],
    [
      { isolate: { leaderOf: 3 }, clients: false },
      zk,
      'the target is partition 3, but the topic has only 3 partitions',
    ],
    [
      ...([{ between: clients, and: node('broker-9') }, kraft] as const),
      'there is no node "broker-9" in kraft mode; the nodes are controller-1, controller-2, controller-3, broker-1, broker-2, broker-3',
    ],
    [
      ...([{ from: 'others', to: 'zookeeper-leader' }, kraft] as const),
      'the ZooKeeper leader cannot be a target: there is no such node in kraft mode',
    ],
    [
      ...([{ ring: 'broker' }, kraft] as const),
      'links between broker nodes that are not neighbours in a ring: there is no such link in kraft mode',
    ],
    [{ ring: 'controller' }, zk, 'all controller nodes cannot be a target: there is no such node in zk mode'],
    [
      ...([{ from: clients, to: { allOf: 'controller' } }, kraft] as const),
      'links from clients to all controller nodes: there is no such link in kraft mode',
    ],
    [
      ...([{ between: clients, and: clients }, zk] as const),
      'links between clients and clients: there is no such link in zk mode',
    ],
    [
      ...([{ isolate: { allOf: 'broker' }, clients: false }, combined] as const),
      'links between all broker nodes and all other nodes: there is no such link in kraft-combined mode',
    ],
    [
      ...([{ from: node('broker-1'), to: 'others', service: 'zookeeper' }, kraft] as const),
      'links from broker-1 to others (zookeeper only): there is no such link in kraft mode',
    ],
  ])('%j', (target, topology, sentence) => {
    expect(validateLinkTarget(target, topology, 3)).toBe(sentence);
  });

  test('the isolation of all nodes, but not of some', () => {
    expect(
      validateLinkTarget({ isolate: { any: 2, of: 'broker' }, clients: false }, combined, 3),
    ).toBeUndefined();
    expect(validateLinkTarget({ isolate: { any: 3, of: 'broker' }, clients: false }, combined, 3)).toMatch(
      /no such link/,
    );
  });

  test.each<[LinkTarget, Topology]>([
    [{ from: { leaderOf: 0 }, to: 'others' }, combined],
    [{ between: { any: 1, of: 'broker' }, and: 'others' }, combined],
    [{ from: { leaderOf: 0 }, to: 'others', service: 'replication' }, zk],
  ])('but accepts %j, which has links for some selections of nodes', (target, topology) => {
    expect(validateLinkTarget(target, topology, 3)).toBeUndefined();
  });

  test('an isolation without links of the service', () => {
    const target: LinkTarget = { isolate: { allOf: 'broker' }, clients: false, service: 'replication' };
    expect(validateLinkTarget(target, zk, 3)).toMatch(/there is no such link/);
  });

  test('but accepts a bridge of three nodes and a ring of four', () => {
    expect(validateLinkTarget({ bridge: 'broker' }, zk, 3)).toBeUndefined();
    expect(validateLinkTarget({ ring: 'broker' }, topologyOf('zk', { brokers: 4 }), 3)).toBeUndefined();
  });

  test('describeLinkSelection names the links if they are fixed', () => {
    expect(describeLinkSelection({ from: clients, to: node('broker-1') }, zk)).toBe('clients->broker-1');
    expect(describeLinkSelection({ bridge: 'broker' }, zk)).toBe(
      'the bridge node and the two halves are chosen at random (see --seed)',
    );
    expect(describeLinkSelection({ isolate: { any: 1, of: 'broker' }, clients: false }, zk)).toBe(
      '1 of the broker nodes: 1 of broker-1, broker-2, broker-3, chosen at random (see --seed)',
    );
  });

  test.each([
    { from: 'nobody', to: 'clients' },
    { isolate: 'clients' },
    { bridge: 'king' },
    { link: 1 },
    { ring: 'broker', service: 'post' },
    { from: 'clients' },
  ])('the schema rejects %j', (target) => {
    expect(linkTarget.safeParse(target).success).toBe(false);
  });
});
