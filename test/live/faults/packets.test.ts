/** Lost packets: requests take longer, and no connection is closed. */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { packetLoss } from '../../../src/faults/packet-loss.ts';
import { partition } from '../../../src/faults/partition.ts';
import { rawProducer } from '../../../src/kafka/requests/raw-producer.ts';
import { findLinks } from '../../../src/model/cluster/link-targets.ts';
import { findCandidates } from '../../../src/model/cluster/targets.ts';
import { listResources } from '../engine.ts';
import { heal, type LiveScene, liveScene } from '../scene.ts';

let scene: LiveScene;
beforeAll(async () => {
  scene = await liveScene('kraft');
});
afterAll(async () => {
  await scene.remove();
  expect(await listResources()).toEqual([]);
});

const fromClients = async () => {
  const { topology } = scene.cluster;
  const target = { from: 'clients', to: { node: (await scene.leader()).name } } as const;
  return findLinks(target, topology, (each) => findCandidates(each, topology));
};
const connect = () =>
  rawProducer({
    access: scene.cluster.access,
    topic: scene.topic,
    clientId: 'packets',
    giveUpAfterMs: 30_000,
  });

test('packet-loss: all records arrive, over a link that loses packets', async () => {
  const producer = await connect();
  const fault = await packetLoss.inject(scene, await fromClients(), { percent: 20, direction: 'both' });
  for (let n = 0; n < 30; n++) expect(await producer.send(0, `loss/${n}`)).toMatchObject({ outcome: 'ok' });
  expect((await heal(scene, fault))['packets lost']).toBeGreaterThan(10);
  await producer.close();
});

test('packet-loss takes effect on a link of clients that nobody uses', async () => {
  const beganMs = performance.now();
  const fault = await packetLoss.inject(scene, await fromClients(), { percent: 20, direction: 'both' });
  // Before the first keep-alive packet of an idle connection.
  expect(performance.now() - beganMs).toBeLessThan(10_000);
  await heal(scene, fault);
});

test('a partition that loses packets closes no connection: a request is answered after it', async () => {
  const producer = await connect();
  expect(await producer.send(0, 'partition/0')).toMatchObject({ outcome: 'ok' });
  const fault = await partition.inject(scene, await fromClients(), { as: 'lost-packets' });
  let isAnswered = false;
  const sent = producer.send(0, 'partition/1').finally(() => {
    isAnswered = true;
  });
  await sleep(3_000);
  expect(isAnswered).toBe(false);
  await heal(scene, fault);
  expect(await sent).toMatchObject({ outcome: 'ok' });
  await producer.close();
});
