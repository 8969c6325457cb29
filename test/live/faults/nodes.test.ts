/** The effects of process faults on Kafka, as the other nodes see them. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { cpuStarve } from '../../../src/faults/cpu-starve.ts';
import { disconnect } from '../../../src/faults/disconnect.ts';
import { kill } from '../../../src/faults/kill.ts';
import { pause } from '../../../src/faults/pause.ts';
import { restart } from '../../../src/faults/restart.ts';
import { stop } from '../../../src/faults/stop.ts';
import { partitionState } from '../../../src/kafka/requests/administration.ts';
import { bulkRequest, pingRequest } from '../../../src/model/cluster/ping.ts';
import type { Node, PortKind } from '../../../src/model/cluster/topology.ts';
import { listResources } from '../engine.ts';
import { eventually, heal, type LiveScene, liveScene } from '../scene.ts';
import { soonGivenUp } from '../soon-given-up.ts';

let scene: LiveScene;
beforeAll(async () => {
  scene = await liveScene('kraft', { settings: soonGivenUp('kraft') });
});
afterAll(async () => {
  await scene.remove();
  expect(await listResources()).toEqual([]);
});

const isAlive = async (node: Node) => {
  const { brokers } = await scene.admin.topicState(scene.topic);
  return brokers.some(({ id }) => id === node.id);
};
const leads = async (node: Node) => {
  const { partitions } = await scene.admin.topicState(scene.topic);
  return partitions.some(({ leader }) => leader === node.id);
};

test('kill: the broker is fenced, and another one becomes leader', async () => {
  const node = await scene.leader();
  const fault = await kill.inject(scene, [node], {});
  expect(fault.evidence).toMatchObject({ [`${node.name} exitCode`]: 137 });
  expect((await scene.cluster.pings.node(node)).answer).toBe('refused');
  await eventually('the dead broker leads nothing', async () => !(await leads(node)));
  await eventually('the dead broker is not named to clients', async () => !(await isAlive(node)));
  await heal(scene, fault);
});

test('stop: leadership moves before the process ends', async () => {
  const node = await scene.leader();
  const fault = await stop.inject(scene, [node], { withinMs: 60_000 });
  expect(fault.evidence).toMatchObject({ [`${node.name} exitCode`]: 143 });
  expect(await leads(node)).toBe(false);
  await heal(scene, fault);
});

test('restart: another broker leads during the restart', async () => {
  const node = await scene.leader();
  const { pid } = await scene.cluster.processes.state(node);
  const { leaderEpoch } = await partitionState(scene.admin, scene.topic, 0);
  const fault = await restart.inject(scene, [node], { by: 'SIGTERM', withinMs: 60_000 });
  expect((await scene.cluster.processes.state(node)).pid).not.toBe(pid);
  expect((await partitionState(scene.admin, scene.topic, 0)).leaderEpoch).toBeGreaterThan(leaderEpoch);
  await heal(scene, fault);
});

test('pause: connections are accepted, requests get no response, and the broker is fenced', async () => {
  const node = await scene.leader();
  const fault = await pause.inject(scene, [node], {});
  const [reading] = await scene.cluster.pings.links(linksFromClients(scene, node), {
    timeoutMs: 500,
    idleMs: 20,
    request: pingRequest,
  });
  expect(reading).toMatchObject({ answer: 'silent', connectMs: expect.any(Number) });
  await eventually('the frozen broker leads nothing', async () => !(await leads(node)));
  await heal(scene, fault);
});

test('disconnect: the process runs, and the cluster fences it', async () => {
  const node = await scene.leader();
  const fault = await disconnect.inject(scene, [node], {});
  expect(await scene.cluster.processes.state(node)).toMatchObject({ running: true, paused: false });
  await eventually('the disconnected broker leads nothing', async () => !(await leads(node)));
  await heal(scene, fault);
});

test('cpu-starve: responses take many times longer', async () => {
  const node = await scene.leader();
  const work = async () => {
    const much = {
      timeoutMs: 30_000,
      idleMs: 3_000,
      request: (service: PortKind) => bulkRequest(service, 100_000),
    };
    return (await scene.cluster.pings.node(node, much)).lastMs!;
  };
  await work();
  const before = await work();
  const fault = await cpuStarve.inject(scene, [node], { cpus: 0.05 });
  expect(await work()).toBeGreaterThan(3 * before);
  await heal(scene, fault);
});

const linksFromClients = ({ cluster }: LiveScene, { name }: Node) =>
  cluster.topology.links.filter(({ source, destination }) => source === 'clients' && destination === name);
