/** One of a broker's two log directories fails. */
import { expect, onTestFinished, test } from 'vitest';
import { failLogDirectory } from '../../../src/faults/fail-log-directory.ts';
import { describeLogDirectories } from '../../../src/kafka/requests/log-dirs.ts';
import { findNode } from '../../../src/model/cluster/topology.ts';
import { listFailedDirectories } from '../../../src/model/history/failed-directories.ts';
import { eventually, heal, liveScene } from '../scene.ts';

test.each(['kraft', 'zk'] as const)('in %s mode, only its replicas leave the ISR', async (mode) => {
  const scene = await liveScene(mode, {
    sizes: { controllers: 1, zookeepers: 1 },
    settings: { cluster: { logDirectories: '2' } },
    slowDisks: ['broker-1'],
  });
  onTestFinished(scene.remove);
  const { cluster, admin, topic } = scene;
  const broker = findNode(cluster.topology, 'broker-1');
  const countReplicas = async (): Promise<number> =>
    (await describeLogDirectories(admin, broker.id, topic)).flatMap((each) => each.partitions).length;
  await eventually('the broker has created its replicas', async () => (await countReplicas()) === 3);
  const { startedAt } = await cluster.processes.state(broker);

  const fault = await failLogDirectory.inject(scene, [broker], { folder: 'log-2' });
  const { online } = listFailedDirectories({ nodes: [broker.name], evidence: fault.evidence })[0]!;
  expect([1, 2]).toContain(online.length);
  await eventually('the broker is in sync only for the healthy directory', async () => {
    const { partitions } = await admin.topicState(topic);
    return partitions.every(
      ({ partition, leader, isr }) =>
        leader !== null && isr.includes(broker.id) === online.includes(partition),
    );
  });
  expect(await cluster.logs.read(broker)).toMatch(/Stopping serving replicas in dir \S+log-2/);
  expect(await cluster.processes.state(broker)).toMatchObject({ running: true, startedAt });
  await heal(scene, fault);
});
