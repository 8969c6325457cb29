/** The load runs in pods, which leave nothing behind. */
import { beforeAll, expect, test } from 'vitest';
import { attach, onCluster } from './attach-user.ts';
import { jobImage, kafkaImage } from './images.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { deployKafka, type Kafka } from './stateful-set.ts';
import { createUser } from './user.ts';

let namespace: Namespace;
let kafka: Kafka;

beforeAll(async () => {
  namespace = await createNamespace();
  kafka = await deployKafka(namespace, { firstNodePort: 30900 });
  return () => namespace[Symbol.asyncDispose]();
});

async function attachUser() {
  await kafka.waitUntilHealthy();
  const user = createUser();
  await attach(user, namespace, kafka);
  return user;
}

const withLoad = (image = jobImage) => [...onCluster, '--load', '1MB/s', '--load-image', image];
const listLoadPods = async () =>
  (await namespace.list('pods')).filter(({ metadata }) => metadata.name.startsWith('kafka-chaos-load'));

test('three pods share the load, and are deleted afterwards', async () => {
  const { status, text } = await (await attachUser()).run('run', 'pod-deleted', ...withLoad());
  expect(status).toBe(0);
  expect(text).toContain('60 MB per minute');
  expect(text).toMatch(/achieved (9\d\d kB|1 MB|1\.1 MB)\/s before/);
  expect(await listLoadPods()).toEqual([]);
  expect(await namespace.list('jobs')).toEqual([]);
});

test('an image without kafka-chaos is named as the cause', async () => {
  const { status, text } = await (await attachUser()).run('run', 'none', ...withLoad(kafkaImage));
  expect(status).toBe(2);
  expect(text).toContain('--load-image must name');
  expect(await namespace.list('jobs')).toEqual([]);
});

test('after a kill -9, the pods end by themselves', async () => {
  const user = await attachUser();
  const running = user.start(['run', 'none', ...withLoad()]);
  await running.says(/starting a load/);
  expect(await listLoadPods()).toHaveLength(3);
  running.process.kill('SIGKILL');
  await expect.poll(listLoadPods, { timeout: 90_000, interval: 1_000 }).toEqual([]);
  expect((await user.run('heal')).status).toBe(0);
});
