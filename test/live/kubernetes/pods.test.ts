/** The load, which runs in pods, and the experiments that remove pods while another team writes. */

import { beforeAll, expect, test } from 'vitest';
import { podExitedMessage } from '../../../src/drivers/attached/kubernetes/load-pods.ts';
import { describeLoadStart } from '../../../src/features/load/run/load.ts';
import { attach, onCluster } from './attach-user.ts';
import { jobImage, kafkaImage } from './images.ts';
import { measureOutage } from './measure-outage.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { deployKafka, type Kafka } from './stateful-set.ts';
import { createUser, quote } from './user.ts';

let namespace: Namespace;
let kafka: Kafka;

beforeAll(async () => {
  namespace = await createNamespace();
  kafka = await deployKafka(namespace, {
    firstNodePort: 30500,
    // With the default of 30 s, brokers keep connecting to the addresses of old pods
    // (docs/findings/kubernetes.md).
    changePod(spec) {
      spec.containers[0].env = [{ name: 'JAVA_TOOL_OPTIONS', value: '-Dsun.net.inetaddr.ttl=1' }];
    },
  });
  return () => namespace[Symbol.asyncDispose]();
});

const listUids = async () => (await namespace.list('pods')).map(({ metadata }) => metadata.uid);

const countReplaced = async (before: readonly string[]) =>
  (await listUids()).filter((uid) => !before.includes(uid)).length;

async function attachUser() {
  await kafka.waitUntilHealthy();
  const user = createUser();
  await attach(user, namespace, kafka);
  return user;
}

const withLoad = (image = jobImage) => [...onCluster, '--load', '1MB/s', '--load-image', image];
const listLoadPods = async () =>
  (await namespace.list('pods')).filter(({ metadata }) => metadata.name.startsWith('kafka-chaos-load'));

test('pod-deleted passes under a load, whose pods are deleted afterwards', async () => {
  const user = await attachUser();
  const before = await listUids();
  expect((await user.run('run', 'pod-deleted', ...withLoad())).status).toBe(0);
  const { bytesPerSecond } = user.readRun('results').load!.before!;
  expect(bytesPerSecond).toBeGreaterThanOrEqual(900_000);
  expect(bytesPerSecond).toBeLessThan(1_150_000);
  expect(await countReplaced(before)).toBe(1);
  expect(await listLoadPods()).toEqual([]);
  expect(await namespace.list('jobs')).toEqual([]);
});

test('an image without kafka-chaos is named as the cause', async () => {
  const { status, text } = await (await attachUser()).run('run', 'none', ...withLoad(kafkaImage));
  expect(status).toBe(2);
  expect(text).toMatch(quote(podExitedMessage));
  expect(await namespace.list('jobs')).toEqual([]);
});

test('after a kill -9, the pods of the load end by themselves', async () => {
  const user = await attachUser();
  const running = user.start(['run', 'none', ...withLoad()]);
  await running.says(quote(describeLoadStart(1_000_000)));
  expect(await listLoadPods()).toHaveLength(3);
  running.process.kill('SIGKILL');
  await expect.poll(listLoadPods, { timeout: 90_000, interval: 1_000 }).toEqual([]);
  expect((await user.run('heal')).status).toBe(0);
});

async function runExperiment(experiment: string) {
  await kafka.waitUntilHealthy();
  const user = createUser();
  const before = await listUids();
  const { truth } = await measureOutage(kafka, async () => {
    await attach(user, namespace, kafka);
    await user.run('run', experiment, ...onCluster, '--no-retry');
  });
  const run = user.readRun('results');
  expect(run.healed).not.toBeNull();
  expect(run.safety).toMatchObject({ lost: 0 });
  expect(truth).toMatchObject({ isStopped: false, lost: 0 });
  return { run, replaced: await countReplaced(before) };
}

test('roll-when-in-sync never has too few replicas in sync', async () => {
  const { run, replaced } = await runExperiment('roll-when-in-sync');
  expect(replaced).toBe(3);
  expect(run.errors.NOT_ENOUGH_REPLICAS).toBeUndefined();
});

// With a TCP readiness probe, its verdict depends on how fast a broker catches up.
test('pods-evicted has to wait for the disruption budget', async () => {
  const { run, replaced } = await runExperiment('pods-evicted');
  expect(replaced).toBe(3);
  const refusals = Object.entries(run.faults[0]!.evidence).filter(([name]) => name.includes('refusals'));
  expect(refusals.filter(([, count]) => count !== 0)).toHaveLength(2);
});
