/** The effects of network partitions: a minority with the leader, no majority, a bridge and a ring. */

import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { partition } from '../../../src/faults/partition.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { electPreferred, partitionState, reassign } from '../../../src/kafka/requests/administration.ts';
import { rawProducer } from '../../../src/kafka/requests/raw-producer.ts';
import { accessThrough } from '../../../src/model/cluster/access.ts';
import type { LinkTarget } from '../../../src/model/cluster/link-targets.ts';
import { standingModes } from '../../../src/model/cluster/mode.ts';
import { isServing } from '../../../src/model/cluster/process-life.ts';
import { mergeSettings, type Settings } from '../../../src/model/cluster/settings.ts';
import { findMembers, type TargetRole } from '../../../src/model/cluster/targets.ts';
import { findNodes, type Link, type Node } from '../../../src/model/cluster/topology.ts';
import { waitForFullIsr } from '../../../src/runner/conditions.ts';
import { createRandom } from '../../../src/runner/random.ts';
import { createClusterView } from '../../../src/runner/targets/cluster-view.ts';
import { resolve } from '../../../src/runner/targets/resolve.ts';
import { listResources } from '../engine.ts';
import { eventually, heal, type LiveScene, liveScene, logOf } from '../scene.ts';
import { soonGivenUp } from '../soon-given-up.ts';
import { testIf } from '../test-if.ts';

/** How long a state has to last, in ms. */
const watchedMs = 6_000;

/** The time for an election: followers of ZooKeeper wait for 5 ticks of 2 s, and those of KRaft for 2 s. */
const electedWithinMs = 20_000;

// A migration begins with ZooKeeper and without controllers.
describe.each(standingModes)('%s', (mode) => {
  // Combined nodes elect and replicate like separate ones, so they get only what differs.
  const isCombined = mode === 'kraft-combined';
  let scene: LiveScene;
  beforeAll(async () => {
    // A ring needs at least four nodes. Combined nodes need the fewest processes.
    const sizes = isCombined ? { brokers: 4 } : {};
    // Brokers forward requests to a controller that is cut off for 30 s by default.
    const passingOn: Settings = { broker: { 'controller.socket.timeout.ms': '3000' } };
    scene = await liveScene(mode, { settings: mergeSettings(soonGivenUp(mode), passingOn), sizes });
  });
  afterAll(async () => {
    await scene.remove();
    expect(await listResources()).toEqual([]);
  });

  const linksOf = async (target: LinkTarget, seed = 1): Promise<readonly Link[]> => {
    const { links } = await resolve(
      { fault: 'partition', target, with: {} },
      {
        topology: scene.cluster.topology,
        view: viewOfAll(scene),
        random: createRandom(seed),
        damaged: { nodes: new Set(), links: new Set() },
        careful: false,
      },
    );
    return links;
  };
  /** A bridge with, or without, a given node in the middle. The seed decides. */
  const bridgeOf = async (target: { bridge: TargetRole; service?: Link['service'] }, fits: Fit) => {
    for (let seed = 1; ; seed++) {
      const links = await linksOf({ ...target }, seed);
      const ends = new Set(links.flatMap(({ source, destination }) => [source, destination]));
      const [bridge] = findMembers(target.bridge, scene.cluster.topology).filter(
        ({ name }) => !ends.has(name),
      );
      if (fits(bridge!)) return { bridge: bridge!, links };
    }
  };
  /** The leader of the quorum or of the ensemble. */
  const head = (through: readonly Node[] = findNodes(scene.cluster.topology, 'broker')) =>
    withAdmin(scene, through, async (admin) => {
      const view = viewOfAll({ ...scene, admin });
      return mode === 'zk' ? await view.zookeeperLeader() : await view.activeController(1_000);
    });
  /** Creates a topic, which needs a controller with a majority. */
  const create = (name: string, through: readonly Node[] = findNodes(scene.cluster.topology, 'broker')) =>
    withAdmin(scene, through, async (admin) => {
      await admin.createTopic({ name, partitions: 1, replicationFactor: 1, config: {} }).catch((error) => {
        // An attempt without a response may have created it.
        if (!/TOPIC_ALREADY_EXISTS/.test(error.message)) throw error;
      });
    });

  testIf(!isCombined)(
    'a minority with the leader: the majority elects a new one, and the old one resigns',
    async () => {
      const since = Date.now() / 1000;
      const old = (await head())!;
      const target = mode === 'zk' ? 'zookeeper-leader' : 'active-controller';
      const links = await linksOf({ isolate: target, clients: false });
      expect(links.every(({ source, destination }) => source === old.name || destination === old.name)).toBe(
        true,
      );
      const active = await partition.inject(scene, links, { as: 'silence' });

      const majority = findMembers('quorum', scene.cluster.topology).filter((node) => node !== old);
      await eventually(
        'a new leader',
        async () => {
          const logs = await Promise.all(majority.map((node) => logOf(scene, node, since)));
          return logs.some((log) =>
            /Completed transition to Leader\(|LEADING - LEADER ELECTION TOOK/.test(log),
          );
        },
        electedWithinMs,
      );
      await eventually('the old one leads no more', async () =>
        mode === 'zk'
          ? !(await isServing(scene.cluster, old))
          : /Completed transition to ResignedState\(/.test(await logOf(scene, old, since)),
      );
      const others = findNodes(scene.cluster.topology, 'broker').filter((node) => node !== old);
      await eventually('brokers know who leads', async () => majority.includes((await head(others))!));
      await create('by-the-majority', others);
      await heal(scene, active);
    },
  );

  test('no majority: topics cannot be created, but writes continue', async () => {
    // With combined nodes, the service keeps the links between brokers.
    const target: LinkTarget = isCombined
      ? { isolate: { any: 2, of: 'quorum' }, clients: false, service: 'quorum' }
      : { isolate: { majorityOf: 'quorum' }, clients: false };
    await create('before');
    const producer = await producerOf(scene, scene.topic);
    const active = await partition.inject(scene, await linksOf(target), { as: 'silence' });
    let created = false;
    const creating = create('without-a-majority').then(
      () => {
        created = true;
      },
      () => {},
    );

    const deadline = performance.now() + watchedMs;
    while (performance.now() < deadline) {
      expect((await producer.send(0, `${performance.now()}`)).outcome).toBe('ok');
      await sleep(100);
    }
    expect(created).toBe(false);
    await producer.close();
    await heal(scene, active);
    await creating;
    await create('with-a-majority-again');
  });

  // With four voters, each run is different.
  testIf(!isCombined)('a bridge of the quorum', async () => {
    const old = (await head())!;
    const { bridge, links } = await bridgeOf({ bridge: 'quorum' }, (node) => node !== old);
    const active = await partition.inject(scene, links, { as: 'silence' });
    if (mode === 'zk') {
      // The node without a link to the leader loses the vote, because the bridge still follows the leader.
      const [lost] = findMembers('quorum', scene.cluster.topology).filter(
        (node) => node !== bridge && node !== old,
      );
      await eventually(
        'the half without the leader stops serving',
        async () => !(await isServing(scene.cluster, lost!)),
      );
      expect(await head()).toBe(old);
      expect(await isServing(scene.cluster, bridge)).toBe(true);
    } else {
      // A node without a link to the leader raises the epoch, until a leader is elected that all nodes reach.
      await eventually('the bridge leads', async () => (await head()) === bridge);
    }
    await create('over-the-bridge');
    await heal(scene, active);
  });

  testIf(!isCombined)(
    'a bridge of brokers: replicas are in sync with the leaders that they reach',
    async () => {
      // With ZooKeeper, the controller has to reach every broker to shrink an ISR.
      const controller = await viewOfAll(scene).activeController();
      const fits: Fit = (node) => mode !== 'zk' || node === controller;
      const { bridge, links } = await bridgeOf({ bridge: 'broker', service: 'replication' }, fits);
      const sizes = await inSyncWithWhomTheySee(scene, links, 'bridged');
      const { length } = findNodes(scene.cluster.topology, 'broker');
      expect(sizes.get(bridge.id)).toBe(length);
      expect([...sizes.values()].filter((size) => size < length)).toHaveLength(length - 1);
    },
  );

  testIf(isCombined)('a ring of brokers: each is in sync with its neighbours', async () => {
    const links = await linksOf({ ring: 'broker', service: 'replication' });
    const sizes = await inSyncWithWhomTheySee(scene, links, 'ringed');
    expect([...sizes.values()]).toEqual([3, 3, 3, 3]);
  });
});

type Fit = (bridge: Node) => boolean;

function viewOfAll(scene: LiveScene) {
  return createClusterView(scene, { group: 'none', transaction: 'none' });
}

/**
 * Partitions the replication links of brokers under load, and waits until exactly the replicas without a link
 * to their leader have left the ISR. Then it heals the links.
 * @returns the size of the ISR of each leader, by its id
 */
async function inSyncWithWhomTheySee(
  scene: LiveScene,
  links: readonly Link[],
  topic: string,
): Promise<Map<number, number>> {
  const { admin } = scene;
  const brokers = findNodes(scene.cluster.topology, 'broker');
  const ids = brokers.map(({ id }) => id);
  const { length } = ids;
  await admin.createTopic({ name: topic, partitions: length, replicationFactor: length, config: {} });
  expect(await waitForFullIsr(admin, topic, 60_000, scene.signal)).toBe(true);
  // Each broker leads one partition, so that every position is tested. Kafka spreads leaders randomly.
  for (const [number, id] of ids.entries()) {
    await reassign(admin, topic, number, [...ids.slice(number), ...ids.slice(0, number)]);
    await eventually('it is the preferred leader', async () => {
      return (await partitionState(admin, topic, number)).replicas[0] === id;
    });
    await electPreferred(admin, topic, number).catch((error) => {
      if (!/ELECTION_NOT_NEEDED/.test(error.message)) throw error;
    });
  }
  expect(await waitForFullIsr(admin, topic, 60_000, scene.signal)).toBe(true);
  const partitions = async () => (await admin.topicState(topic)).partitions;
  await eventually('each broker leads', async () => {
    return JSON.stringify((await partitions()).map(({ leader }) => leader)) === JSON.stringify(ids);
  });

  const nameOf = (id: number) => brokers.find((node) => node.id === id)!.name;
  const sees = (from: number, to: number) =>
    !links.some(({ source, destination }) => source === nameOf(from) && destination === nameOf(to));
  const expected = ids.map((leader) => ids.filter((id) => sees(id, leader)));

  const producer = await producerOf(scene, topic);
  const active = await partition.inject(scene, links, { as: 'refusal' });
  const isSo = async () => {
    await Promise.all(ids.map((_, number) => producer.send(number, `${number} ${performance.now()}`)));
    const found = (await partitions()).map(({ isr }) => isr.toSorted());
    return JSON.stringify(found) === JSON.stringify(expected);
  };
  await eventually('every leader has those in sync who see it', isSo);
  const deadline = performance.now() + watchedMs;
  while (performance.now() < deadline) {
    expect(await isSo()).toBe(true);
    await sleep(100);
  }
  expect((await partitions()).map(({ leader }) => leader)).toEqual(ids);
  await producer.close();
  await heal(scene, active);
  expect(await waitForFullIsr(admin, topic, 60_000, scene.signal)).toBe(true);
  return new Map(ids.map((leader, index) => [leader, expected[index]!.length]));
}

function producerOf({ cluster }: LiveScene, topic: string) {
  const { access } = cluster;
  return rawProducer({ access, topic, clientId: 'shapes', giveUpAfterMs: 8_000 });
}

/** Sends requests only to the given brokers. */
async function withAdmin<T>(
  { cluster }: LiveScene,
  through: readonly Node[],
  ask: (admin: ReturnType<typeof openAdmin>) => Promise<T>,
): Promise<T> {
  const brokers = findNodes(cluster.topology, 'broker');
  const servers = cluster.access.bootstrapServers.filter((_, index) => through.includes(brokers[index]!));
  const admin = openAdmin(accessThrough(cluster.access, ...servers), 'shapes');
  try {
    return await ask(admin);
  } finally {
    await admin.close();
  }
}
