/** Kafka fails as the checks before a rehearsal predict, and works after their remedy. */
import { expect, onTestFinished, test } from 'vitest';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { readState } from '../../../src/jobs/init/read-cluster.ts';
import { checkControllerLogin } from '../../../src/jobs/upgrade/preflight/controller-login.ts';
import { unregisterBroker } from '../../../src/kafka/requests/administration.ts';
import { upgradeFeatures } from '../../../src/kafka/requests/features.ts';
import { nameMetadataVersion } from '../../../src/kafka/setup/cluster-state.ts';
import type { NodeChange } from '../../../src/model/cluster/abilities/processes.ts';
import { waitUntilServing } from '../../../src/model/cluster/node-start.ts';
import { killProcess } from '../../../src/model/cluster/process-life.ts';
import { findNodes, type Node } from '../../../src/model/cluster/topology.ts';
import { docker } from '../engine.ts';
import { eventually, type LiveScene, liveScene } from '../scene.ts';

const [from, to] = ['3.9.2', '4.4.0'];
const diskBytes = 256 << 20;

const restartAll = ({ cluster, signal }: LiveScene, nodes: readonly Node[], change: NodeChange) =>
  Promise.all(
    nodes.map(async (node) => {
      await cluster.replacement.exchange(node, change);
      await waitUntilServing(node, (end) => cluster.logs.follow(node, end), { signal });
    }),
  );

test('a removed broker blocks the feature upgrade until it is unregistered', async () => {
  const images = new Map([[to, await findKafkaImage(docker, { version: to, say: () => {} })]]);
  const scene = await liveScene('kraft', { kafka: from, images, diskBytes, sizes: { controllers: 1 } });
  onTestFinished(scene.remove);
  const { cluster, admin } = scene;
  const read = () => readState(admin.connections, []);
  expect(await read()).toMatchObject({ fencedBrokers: undefined, reassignedTopics: [] });

  const brokers = findNodes(cluster.topology, 'broker');
  const removed = brokers.at(-1)!;
  await cluster.replacement.end(removed);
  await restartAll(scene, findNodes(cluster.topology, 'controller'), { kafkaVersion: to });
  await restartAll(scene, brokers.slice(0, -1), { kafkaVersion: to });
  await eventually(
    'init finds the broker',
    async () => `${(await read()).fencedBrokers}` === `${removed.id}`,
  );
  await expect(upgradeFeatures(admin.connections)).rejects.toThrow('INVALID_UPDATE_VERSION');
  expect(nameMetadataVersion(await read())).toBe('3.9-IV0');

  await unregisterBroker(admin, removed.id);
  const features = Object.fromEntries(await upgradeFeatures(admin.connections));
  expect(nameMetadataVersion({ features })).toMatch(/^4\.4-/);
});

/** The user is even in the metadata log, unlike at the beginning of a migration. */
test.each([from, to])(
  'controllers of Kafka %s elect a leader with PLAIN, but not with SCRAM',
  async (kafka) => {
    const settings = { cluster: { security: 'SASL_PLAINTEXT:SCRAM-SHA-512' } };
    const scene = await liveScene('kraft-combined', { kafka, settings, diskBytes });
    onTestFinished(scene.remove);
    const { cluster, admin } = scene;
    const { nodes } = cluster.topology;
    const { username, password } = cluster.access.login!;
    const login = `required username="${username}" password="${password}"`;
    const scram = {
      'sasl.mechanism.controller.protocol': 'SCRAM-SHA-512',
      'listener.name.controller.sasl.enabled.mechanisms': 'SCRAM-SHA-512',
      'listener.name.controller.scram-sha-512.sasl.jaas.config': `org.apache.kafka.common.security.scram.ScramLoginModule ${login};`,
    };
    // Without a quorum, a controlled shutdown would take minutes.
    const killAll = () => Promise.all(nodes.map((node) => killProcess(cluster, node)));

    await killAll();
    await Promise.all(nodes.map((node) => cluster.replacement.exchange(node, { brokerSettings: scram })));
    // A few refusals could also precede a successful election.
    for (const node of nodes) {
      let refusals = 0;
      for await (const line of cluster.logs.follow(node, AbortSignal.timeout(90_000))) {
        expect(line).not.toContain('finished catching up');
        if (/RaftManager.*invalid credentials/.test(line) && ++refusals === 20) break;
      }
      expect(refusals).toBe(20);
    }

    const file = {
      ...scram,
      'controller.listener.names': 'CONTROLLER',
      'listener.security.protocol.map': 'CONTROLLER:SASL_PLAINTEXT',
    };
    const [finding] = checkControllerLogin(file, { from, to, mode: 'zk-to-kraft' });
    const brokerSettings = {
      ...scram,
      ...finding!.edit,
      'listener.name.controller.plain.sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule ${login} user_${username}="${password}";`,
    };
    await killAll();
    await restartAll(scene, nodes, { brokerSettings });
    await eventually('it is in sync', () =>
      admin.outOfSync(3).then(
        ({ length }) => length === 0,
        () => false,
      ),
    );
  },
);
