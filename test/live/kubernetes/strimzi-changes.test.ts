/** `watch` with settings, a CA and scale-downs on Strimzi's look-alike. The tests build on each other. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';
import { beforeAll, expect, test } from 'vitest';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { reassign } from '../../../src/kafka/requests/administration.ts';
import { kafkajsAccess } from '../../../src/kafka/requests/security.ts';
import type { Resource } from './kubectl.ts';
import { measureOutage } from './measure-outage.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { defineResources } from './strimzi/definitions.ts';
import { deployStrimzi, type Strimzi, spare } from './strimzi/look-alike.ts';
import { caKey, replaceAnnotation, startOperatorStandIn } from './strimzi/operator-stand-in.ts';
import { createUser } from './user.ts';

let namespace: Namespace;
let strimzi: Strimzi;

beforeAll(async () => {
  await using stack = new AsyncDisposableStack();
  stack.use(await defineResources());
  namespace = stack.use(await createNamespace());
  strimzi = await deployStrimzi(namespace, { 'auto.leader.rebalance.enable': false });
  stack.use(startOperatorStandIn(namespace, strimzi));
  await using admin = openAdmin(strimzi.access, 'team');
  await admin.createTopic({ name: 'uploads', partitions: 1, replicationFactor: 3, config: {} });
  const kept = stack.move();
  return () => kept.disposeAsync();
});

/** @param args of kubectl */
function startWatch(...args: string[]) {
  const user = createUser();
  const scope = ['--namespace', namespace.name];
  const options = ['--kafka-user', 'chaos', '--wait-for-operator', '--out', 'results'];
  const { says, ended } = user.start(['watch', ...scope, ...options, '--', 'kubectl', ...scope, ...args]);
  return { says, ended: ended.then(({ text }) => ({ text, ...user.readRun('results').decision! })) };
}

const watchEdit = (name: string, spec: Resource) =>
  startWatch('patch', name, '--type=merge', '--patch', JSON.stringify({ spec }));

/** Writes five records of 50 KB per second, and ignores errors. */
async function startUploads(): Promise<AsyncDisposableStack> {
  const producer = new Kafka({ ...kafkajsAccess(strimzi.access), logLevel: logLevel.NOTHING }).producer();
  await producer.connect();
  const stack = new AsyncDisposableStack();
  const upload = async (): Promise<void> => {
    for (; !stack.disposed; await sleep(200))
      await producer.send({ topic: 'uploads', messages: [{ value: Buffer.alloc(50_000) }] }).catch(() => {});
    await producer.disconnect();
  };
  const uploading = upload();
  stack.defer(() => uploading);
  return stack;
}

test('a harmless setting in the resource is Go, although a batch job ends meanwhile', async () => {
  await using job = await startUploads();
  const watch = watchEdit('kafka/shop', { kafka: { config: { 'num.replica.fetchers': 2 } } });
  await watch.says(/waiting for Strimzi's operator/);
  await job.disposeAsync();
  const { verdict, text } = await watch.ended;
  expect(text).toContain('num.replica.fetchers is 2');
  expect(text).toContain('a batch job may have ended');
  expect(verdict).toBe('go');
});

test('a new key of the cluster CA is Go', async () => {
  const { result, truth } = await measureOutage(
    strimzi.access,
    () => startWatch('annotate', caKey, `${replaceAnnotation}=true`).ended,
  );
  expect(truth).toMatchObject({ isStopped: false, lost: 0 });
  expect(result.text).toContain('whether your clients trust the new CA');
  expect(result.verdict).toBe('go');
});

test("a scale-down that the team's replicas block is not finished", async () => {
  await strimzi.addSparePool();
  await using admin = openAdmin(strimzi.access, 'team');
  await reassign(admin, 'uploads', 0, [0, 1, ...spare.ids]);
  const { verdict, reasons } = await watchEdit('kafkanodepool/spare', { replicas: 0 }).ended;
  expect(reasons).toEqual([expect.stringContaining('"Reverting scale-down of spare"')]);
  expect(verdict).toBe('inconclusive');
});

test('the test topic does not block the removal of an empty broker', async () => {
  await namespace.run('patch', 'kafkanodepool/spare', '--type=merge', '--patch={"spec":{"replicas":1}}');
  const countConditions = async () => (await namespace.get('kafka/shop')).status.conditions.length;
  await expect.poll(countConditions, { timeout: 60_000, interval: 1_000 }).toBe(1);
  await using admin = openAdmin(strimzi.access, 'team');
  await reassign(admin, 'uploads', 0, [0, 1, 2]);
  const { verdict, text } = await watchEdit('kafkanodepool/spare', { replicas: 0 }).ended;
  expect(text).toContain('gone: broker-4');
  expect(verdict).toBe('go');
});

test('a lower message.max.bytes that rejects every upload is No-go, although it was intended', async () => {
  await using _ = await startUploads();
  const config = { 'message.max.bytes': 20_000 };
  const { verdict, reasons } = await watchEdit('kafka/shop', { kafka: { config } }).ended;
  expect(reasons).toEqual([expect.stringMatching(/^writes to uploads stopped when message.max.bytes/)]);
  expect(verdict).toBe('no-go');
});
