/** Slow disks, in an image like the official one: without a shell, and with an unprivileged user. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { slowDisk } from '../../../src/faults/slow-disk.ts';
import { isServing } from '../../../src/model/cluster/process-life.ts';
import { findNode } from '../../../src/model/cluster/topology.ts';
import { docker } from '../engine.ts';
import { buildOfficialLike } from '../official-like.ts';
import { eventually, heal, type LiveScene, liveScene } from '../scene.ts';

const version = '3.9.2';
const voter = 'controller-1';

let scene: LiveScene;
beforeAll(async () => {
  const reference = await buildOfficialLike(docker, version);
  const image = await findKafkaImage(docker, { version, image: reference, say() {} });
  scene = await liveScene('kraft', { image, slowDisks: [voter, 'broker-1'] });
});
afterAll(async () => scene?.remove());
const inject = (name: string, parameters: Parameters<typeof slowDisk.parameters.parse>[0]) =>
  slowDisk.inject(scene, [findNode(scene.cluster.topology, name)], slowDisk.parameters.parse(parameters));

it.each(['broker-1', voter])('%s writes and flushes as slowly as asked', async (name) => {
  for (const delayMs of [200, 1_000]) {
    const fault = await inject(name, { delayMs });
    for (const each of ['write ms', 'flush ms']) {
      expect(fault.evidence[`${name} ${each}`]).toBeGreaterThanOrEqual(delayMs);
      expect(fault.evidence[`${name} ${each}`]).toBeLessThan(1.1 * delayMs);
    }
    expect((await heal(scene, fault))[`${name} flush ms`]).toBeLessThan(delayMs);
  }
});

it('delays only what it should', async () => {
  const fault = await inject('broker-1', { delayMs: 500, operations: 'flushes' });
  expect(fault.evidence['broker-1 write ms']).toBeLessThan(100);
  expect(fault.evidence['broker-1 flush ms']).toBeGreaterThanOrEqual(500);
  await heal(scene, fault);
});

it.each(['broker-1', voter])('%s dies at a kill -9 while its disk stalls, and heals', async (name) => {
  const { processes } = scene.cluster;
  const node = findNode(scene.cluster.topology, name);
  const fault = await inject(name, {});
  await processes.signal(node, 'SIGKILL');
  await eventually('it ends', async () => !(await processes.state(node)).running);
  await heal(scene, fault);
  expect(await isServing(scene.cluster, node)).toBe(true);
});

it('only the program that delays is root', async () => {
  const { cluster } = scene;
  const container = docker.getContainer(cluster.replacement.identify(findNode(cluster.topology, 'broker-1')));
  const { Processes } = await container.top({ ps_args: '-eo pid,uid,comm' });
  const users = Processes.map(([_, user, program]: string[]) => [program, user === '0']);
  expect(users).toEqual([
    ['slow-disk', true],
    ['java', false],
  ]);
});
