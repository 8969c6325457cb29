/**
 * The experiments for any cluster work on a StatefulSet, and report the outage that another team's client has
 * had.
 */
import { beforeAll, expect, test } from 'vitest';
import { shiftClock } from '../shift-clock.ts';
import { attach, onCluster } from './attach-user.ts';
import { type Comparison, compareLatency, compareOutages } from './compare-outages.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { deployKafka, type Kafka } from './stateful-set.ts';
import { createUser } from './user.ts';

let namespace: Namespace;
let kafka: Kafka;

beforeAll(async () => {
  namespace = await createNamespace();
  // A follower that asks a new leader too early backs off for 1 s by default. That can hit the topic of only
  // one of the two clients.
  const settings = { 'replica.fetch.backoff.ms': 100 };
  kafka = await deployKafka(namespace, { firstNodePort: 30100, settings });
  return () => namespace[Symbol.asyncDispose]();
});

async function prepare(): Promise<Comparison> {
  await kafka.waitUntilHealthy();
  const user = createUser();
  const pods = /node-0 \S+ pod kafka-0 .*node-2 \S+ pod kafka-2 /;
  return {
    user,
    access: kafka,
    attach: async () => expect(await attach(user, namespace, kafka)).toMatch(pods),
  };
}

test('every broker has a Kubernetes node of its own, and its JVM is process 1', async () => {
  const pods = await namespace.list('pods');
  expect(new Set(pods.map(({ spec }) => spec.nodeName)).size).toBe(3);
  expect(await namespace.run('exec', kafka.pods[0]!, '--', 'cat', '/proc/1/comm')).toBe('java\n');
});

test.each(['kill-leader', 'frozen-leader', 'isolated-leader'])('%s', async (experiment) => {
  await compareOutages(await prepare(), experiment, 5_000);
});

test('a latency between the clients and a leader', async () => {
  await compareLatency(await prepare());
});

test('with pods whose clocks are 3 s behind, a broker is still detected just before the election', async () => {
  await kafka.waitUntilHealthy();
  const user = createUser(await shiftClock('+3s'));
  await attach(user, namespace, kafka);
  expect(await user.run('run', 'pause-leader', ...onCluster)).toMatchObject({ status: 0 });
  const { detectedMs, electedMs } = user.readRun('results').recovery!;
  console.log({ detectedMs, electedMs });
  expect(electedMs! - detectedMs!).toBeGreaterThanOrEqual(0);
  expect(electedMs! - detectedMs!).toBeLessThan(1_500);
});
