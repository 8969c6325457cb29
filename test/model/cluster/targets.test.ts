import { describe, expect, test } from 'vitest';
import {
  defaultSizes,
  type Mode,
  type StandingMode,
  standingModes,
} from '../../../src/model/cluster/mode.ts';
import {
  countTargets,
  describeNodeSelection,
  findCandidates,
  type NodeTarget,
  nodeTarget,
  nodeTargetForms,
  targetRoles,
  validateNodeTarget,
} from '../../../src/model/cluster/targets.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';

const topologyOf = (mode: Mode, sizes: Partial<typeof defaultSizes> = {}) =>
  createTopology(mode, { ...defaultSizes, ...sizes });
const namesOf = (target: NodeTarget, mode: Mode) =>
  findCandidates(target, topologyOf(mode)).map(({ name }) => name);
const series = (prefix: string) => [1, 2, 3].map((each) => `${prefix}-${each}`);

describe('findCandidates', () => {
  test.each<[NodeTarget, Record<StandingMode, string[]>]>([
    [
      'active-controller',
      { zk: series('broker'), kraft: series('controller'), 'kraft-combined': series('node') },
    ],
    [
      'standby-controller',
      { zk: series('broker'), kraft: series('controller'), 'kraft-combined': series('node') },
    ],
    ['zookeeper-leader', { zk: series('zookeeper'), kraft: [], 'kraft-combined': [] }],
    ['zookeeper-follower', { zk: series('zookeeper'), kraft: [], 'kraft-combined': [] }],
    [
      'group-coordinator',
      { zk: series('broker'), kraft: series('broker'), 'kraft-combined': series('node') },
    ],
    [
      'transaction-coordinator',
      { zk: series('broker'), kraft: series('broker'), 'kraft-combined': series('node') },
    ],
    [{ leaderOf: 0 }, { zk: series('broker'), kraft: series('broker'), 'kraft-combined': series('node') }],
    [{ isrOf: 0 }, { zk: series('broker'), kraft: series('broker'), 'kraft-combined': series('node') }],
    [
      { allOf: 'quorum' },
      { zk: series('zookeeper'), kraft: series('controller'), 'kraft-combined': series('node') },
    ],
    [
      { any: 1, of: 'controller' },
      { zk: [], kraft: series('controller'), 'kraft-combined': series('node') },
    ],
    [{ minorityOf: 'zookeeper' }, { zk: series('zookeeper'), kraft: [], 'kraft-combined': [] }],
    [{ node: 'broker-2' }, { zk: ['broker-2'], kraft: ['broker-2'], 'kraft-combined': [] }],
  ])('%j', (target, expected) => {
    expect(Object.fromEntries(standingModes.map((mode) => [mode, namesOf(target, mode)]))).toEqual(expected);
  });

  test('during a migration, the active controller can be a broker, and the quorum is that of KRaft', () => {
    expect(namesOf('active-controller', 'zk-to-kraft')).toEqual([
      ...series('broker'),
      ...series('controller'),
    ]);
    expect(namesOf('standby-controller', 'zk-to-kraft')).toEqual(series('controller'));
    expect(namesOf({ allOf: 'quorum' }, 'zk-to-kraft')).toEqual(series('controller'));
    expect(namesOf('zookeeper-leader', 'zk-to-kraft')).toEqual(series('zookeeper'));
  });

  test.each([
    [1, 0, 1],
    [2, 0, 2],
    [3, 1, 2],
    [4, 1, 3],
    [5, 2, 3],
  ])(
    'of %i nodes, the largest minority is %i and the smallest majority is %i',
    (controllers, minority, majority) => {
      const topology = topologyOf('kraft', { controllers });
      expect(countTargets({ minorityOf: 'quorum' }, topology)).toBe(minority);
      expect(countTargets({ majorityOf: 'quorum' }, topology)).toBe(majority);
      expect(countTargets({ allOf: 'quorum' }, topology)).toBe(controllers);
    },
  );
});

describe('validateNodeTarget rejects', () => {
  test.each<[NodeTarget, Mode, string, Partial<typeof defaultSizes>?]>([
    [
      'zookeeper-leader',
      'kraft',
      'the ZooKeeper leader cannot be a target: there is no such node in kraft mode',
    ],
    [
      ...(['zookeeper-follower', 'kraft-combined'] as const),
      'the ZooKeeper follower cannot be a target: there is no such node in kraft-combined mode',
    ],
    [
      { allOf: 'zookeeper' },
      'kraft',
      'all zookeeper nodes cannot be a target: there is no such node in kraft mode',
    ],
    [
      { any: 1, of: 'controller' },
      'zk',
      '1 of the controller nodes cannot be a target: there is no such node in zk mode',
    ],
    [
      { any: 4, of: 'broker' },
      'zk',
      '4 of the broker nodes cannot be a target: the cluster has only 3 of these nodes',
    ],
    [
      ...([{ minorityOf: 'quorum' }, 'kraft'] as const),
      ...([
        'a minority of the quorum nodes cannot be a target: the cluster has only 1 of these nodes',
        { controllers: 1 },
      ] as const),
    ],
    [
      ...([{ minorityOf: 'broker' }, 'kraft'] as const),
      ...([
        'a minority of the broker nodes cannot be a target: the cluster has only 2 of these nodes',
        { brokers: 2 },
      ] as const),
    ],
    [
      ...(['standby-controller', 'kraft'] as const),
      'the standby controller cannot be a target: the cluster has only one node with that role, so there is no standby or follower',
      { controllers: 1 },
    ],
    [
      ...(['zookeeper-follower', 'zk'] as const),
      'the ZooKeeper follower cannot be a target: the cluster has only one node with that role, so there is no standby or follower',
      { zookeepers: 1 },
    ],
    [
      ...([{ node: 'node-4' }, 'kraft-combined'] as const),
      'there is no node "node-4" in kraft-combined mode; the nodes are node-1, node-2, node-3',
    ],
    [{ leaderOf: 3 }, 'zk', 'the target is partition 3, but the topic has only 3 partitions'],
    [{ followerOf: 7 }, 'kraft', 'the target is partition 7, but the topic has only 3 partitions'],
    [{ followersOf: 3 }, 'kraft', 'the target is partition 3, but the topic has only 3 partitions'],
    [{ isrOf: 3 }, 'kraft', 'the target is partition 3, but the topic has only 3 partitions'],
  ])('%j in %s', (target, mode, sentence, sizes = {}) => {
    expect(validateNodeTarget(target, topologyOf(mode, sizes), 3)).toBe(sentence);
  });

  test.each<[NodeTarget, Mode, Partial<typeof defaultSizes>?]>([
    [{ any: 3, of: 'broker' }, 'zk'],
    [{ majorityOf: 'quorum' }, 'kraft', { controllers: 1 }],
    [{ leaderOf: 2 }, 'zk'],
    ['active-controller', 'kraft', { controllers: 1 }],
    ['standby-controller', 'zk', { zookeepers: 1 }],
    ['zookeeper-leader', 'zk', { zookeepers: 1 }],
    [{ node: 'node-3' }, 'kraft-combined'],
  ])('but accepts %j in %s', (target, mode, sizes = {}) => {
    expect(validateNodeTarget(target, topologyOf(mode, sizes), 3)).toBeUndefined();
  });
});

describe('node targets', () => {
  test('describe for a dry run how the nodes are selected', () => {
    const kraft = topologyOf('kraft');
    expect(describeNodeSelection({ minorityOf: 'quorum' }, kraft)).toBe(
      '1 of controller-1, controller-2, controller-3, chosen at random (see --seed)',
    );
    expect(describeNodeSelection({ leaderOf: 0 }, kraft)).toBe(
      'chosen during the run from broker-1, broker-2, broker-3',
    );
    expect(describeNodeSelection({ allOf: 'broker' }, kraft)).toBe('broker-1, broker-2, broker-3');
  });

  test.each<[string, unknown]>([
    ['a negative partition', { leaderOf: -1 }],
    ['a fractional partition', { leaderOf: 0.5 }],
    ['a count of zero', { any: 0, of: 'broker' }],
    ['an unknown role', { allOf: 'king' }],
    ['an extra key', { leaderOf: 0, of: 'broker' }],
    ['two targets at once', { leaderOf: 0, node: 'broker-1' }],
    ['an unknown name', 'leader'],
  ])('cannot be %s', (_, target) => {
    expect(nodeTarget.safeParse(target).success).toBe(false);
  });

  test('match their listed forms', () => {
    const examples = nodeTargetForms.map(({ form }) =>
      form
        .replace('PARTITION', '0')
        .replace('COUNT', '2')
        .replace('ROLE', `'${targetRoles[0]}'`)
        .replace('NAME', 'broker-1')
        .replace(/^\{ (.*) \}$/, '{$1}')
        .replace(/(\w+):/g, '"$1":')
        .replaceAll("'", '"'),
    );
    for (const example of examples)
      expect(nodeTarget.parse(JSON.parse(example))).toEqual(JSON.parse(example));
    expect(examples).toHaveLength(17);
  });
});
