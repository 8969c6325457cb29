import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { replace, replaceNode } from '../../../../src/jobs/upgrade/run/replace.ts';
import { defaultSizes, type Mode, type SpareRole } from '../../../../src/model/cluster/mode.ts';
import { findNode, findSpare } from '../../../../src/model/cluster/topology.ts';
import { useSimulatedTime } from '../../../faults/simulated-cluster.ts';
import { UpgradeScene } from './scene.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

const partitions = [
  { topic: 'orders', index: 0, replicas: [1, 2, 3] },
  { topic: 'small', index: 0, replicas: [1] },
];

/** From `describe --replication` of Kafka 4.4: the new controller has the id of the dead one. */
const lags = `NodeId  DirectoryId  LogEndOffset  Lag  LastFetchTimestamp  LastCaughtUpTimestamp  Status
101     dir-1        4017          0    1768                1768                   Leader
102     dir-2        4017          0    1768                1768                   Follower
103     dir-4        4016          1    1768                1768                   Observer
`;

/** Replaces the third node of a role. */
async function replaceThird(mode: Mode, role: SpareRole, { kraftVersion = 0, isElecting = false } = {}) {
  const scene = new UpgradeScene(mode, { ...defaultSizes, spares: [role] });
  const { topology, context } = scene;
  if (mode === 'zk') scene.active = 'broker-1';
  scene.toolOutput = (args) => (args.includes('--status') ? '"id": 103, "directoryId": "dir-3"' : lags);
  // While they elect, no ZooKeeper server serves.
  if (isElecting) for (const name of ['zookeeper-1', 'zookeeper-2']) scene.start(name);
  const finalizedFeatures = [{ name: 'kraft.version', maxVersionLevel: kraftVersion }];
  Object.assign(context.admin, {
    connections: { sendToAny: async () => ({ partitions, finalizedFeatures }) },
  });
  await replaceNode(context, role, {
    dead: findNode(topology, `${role}-3`),
    spare: findSpare(topology, role)!,
  });
  const [first, ...commands] = scene.changes;
  expect(first).toBe(`end ${role}-3`);
  return { commands, actions: scene.actions, operations: scene.operations };
}

test('a dynamic quorum replaces a voter without a restart, and the new one gets its id', async () => {
  const { commands, actions } = await replaceThird('kraft', 'controller', { kraftVersion: 1 });
  const quorum = '--bootstrap-server broker-1:9204';
  expect(commands).toEqual([
    `broker-1: ${quorum} describe --status`,
    `broker-1: ${quorum} remove-controller --controller-id 103 --controller-directory-id dir-3`,
    'controller-4 joins 101,102,103',
    `broker-1: ${quorum} describe --replication`,
    'controller-4: --bootstrap-controller controller-1:9301 --command-config /controller-4.properties add-controller',
  ]);
  expect(actions.map(({ command }) => command)).toMatchInlineSnapshot(`
    [
      "on broker-1: kafka-metadata-quorum.sh --bootstrap-server broker-1:9204 describe --status",
      "on broker-1: kafka-metadata-quorum.sh --bootstrap-server broker-1:9204 remove-controller --controller-id 103 --controller-directory-id dir-3",
      "on controller-4: set node.id=103 and controller.quorum.bootstrap.servers=controller-1:9301,controller-2:9302,controller-4:9307, then kafka-storage.sh format --cluster-id=ABC --config server.properties --no-initial-controllers, then kafka-server-start.sh server.properties",
      "on broker-1: kafka-metadata-quorum.sh --bootstrap-server broker-1:9204 describe --replication, until the Lag of 103 is 1 or less",
      "on controller-4: kafka-metadata-quorum.sh --bootstrap-controller controller-1:9301 --command-config server.properties add-controller",
    ]
  `);
});

test('in a static quorum, the new controller gets the id, and the leader restarts after all others', async () => {
  const { commands, actions } = await replaceThird('kraft', 'controller');
  const restarts = commands.filter((each) => each.includes('→'));
  expect(restarts).toEqual(
    ['controller-2', 'broker-1', 'broker-2', 'broker-3', 'controller-1'].map(
      (name) => `${name} → 101,102,103`,
    ),
  );
  expect(actions.map(({ command }) => command)).toMatchInlineSnapshot(`
    [
      "on broker-1: kafka-metadata-quorum.sh --bootstrap-server broker-1:9204 describe --replication, until the Lag of 101 and 102 is 1 or less",
      "on controller-4: set node.id=103 and controller.quorum.voters=101@controller-1:9301,102@controller-2:9302,103@controller-4:9307, then kafka-storage.sh format --cluster-id=ABC --config server.properties, then kafka-server-start.sh server.properties",
      "on broker-1: kafka-metadata-quorum.sh --bootstrap-server broker-1:9204 describe --replication, until the Lag of 103 is 1 or less",
      "on controller-2: set controller.quorum.voters=101@controller-1:9301,102@controller-2:9302,103@controller-4:9307, then restart",
      "on broker-1: kafka-metadata-quorum.sh --bootstrap-server broker-1:9204 describe --replication, until the Lag of 102 is 1 or less",
      "on broker-1, broker-2, broker-3, one at a time: set controller.quorum.voters=101@controller-1:9301,102@controller-2:9302,103@controller-4:9307, then restart",
      "on broker-1, broker-2, broker-3, one at a time: set controller.quorum.voters=101@controller-1:9301,102@controller-2:9302,103@controller-4:9307, then restart",
      "on broker-1, broker-2, broker-3, one at a time: set controller.quorum.voters=101@controller-1:9301,102@controller-2:9302,103@controller-4:9307, then restart",
      "on controller-1: set controller.quorum.voters=101@controller-1:9301,102@controller-2:9302,103@controller-4:9307, then restart",
      "on broker-1: kafka-metadata-quorum.sh --bootstrap-server broker-1:9204 describe --replication, until the Lag of 101 is 1 or less",
    ]
  `);
});

test('a new ZooKeeper server joins the others, also if they elect a leader at this moment', async () => {
  const { commands, operations } = await replaceThird('zk', 'zookeeper', { isElecting: true });
  expect(operations.slice(1, 4)).toEqual(['zookeeper-1 serves', 'zookeeper-2 serves', commands[0]]);
  expect(commands).toEqual([
    'zookeeper-4 joins 1,2,4',
    // The leader and the active controller restart after the others of their role.
    ...['zookeeper-2', 'zookeeper-1', 'broker-2', 'broker-3', 'broker-1'].map((name) => `${name} → 1,2,4`),
  ]);
});

test('the new broker gets every replica of the dead one, and only those', async () => {
  const { commands } = await replaceThird('kraft', 'broker');
  expect(commands[1]).toMatch(
    '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,4]}]}',
  );
  expect(commands.at(-1)).toMatch('unregister --bootstrap-server broker-4:9207 --id 3');
});

test.each([
  ['kraft', 'controller', 'the same'],
  ['kraft', 'broker', 'a new'],
  ['zk', 'zookeeper', 'a new'],
] as const)('the plan in %s mode says that a new %s gets %s id', (mode, role, id) => {
  const { topology } = new UpgradeScene(mode, { ...defaultSizes, spares: [role] });
  expect(replace.describe!({ do: 'replace', role }, topology)).toBe(
    `replace the dead ${role} with ${role}-4, which gets ${id} id`,
  );
});
