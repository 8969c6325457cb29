/**
 * A user attaches to a look-alike of Strimzi without an address, and breaks it while another team writes to
 * it.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { attachCluster } from '../../../src/index.ts';
import { waitFor } from '../in-use/cluster/wait-for.ts';
import { onCluster, writeExperiment } from './attach-user.ts';
import { type Comparison, compareLatency, compareOutages } from './compare-outages.ts';
import { helperImage } from './images.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { defineResources } from './strimzi/definitions.ts';
import { deployStrimzi, type Strimzi } from './strimzi/look-alike.ts';
import { createUser, type User } from './user.ts';

let namespace: Namespace;
let strimzi: Strimzi;

beforeAll(async () => {
  await using stack = new AsyncDisposableStack();
  stack.use(await defineResources());
  namespace = stack.use(await createNamespace());
  strimzi = await deployStrimzi(namespace);
  const kept = stack.move();
  return () => kept.disposeAsync();
});

const asChaos = ['--kafka-user', 'chaos'];
const withHelper = [...asChaos, '--helper-image', helperImage];

async function attach(user: User, ...options: string[]): Promise<string> {
  const { status, text } = await user.run('attach', '--namespace', namespace.name, ...options);
  expect(status).toBe(0);
  expect(text).toMatch(/broker-0 \S+ pod shop-brokers-0 .*controller-3 pod shop-controllers-3 /);
  return text;
}

/** At the end of the test, neither the output nor a file of kafka-chaos may contain a secret. */
async function prepare(options: string[]): Promise<Comparison> {
  await strimzi.waitUntilHealthy();
  const user = createUser();
  // These hooks run in reverse order, so the user's folder still exists.
  onTestFinished(() => expect(user.findLeaks(strimzi.secrets)).toEqual([]));
  return { user, access: strimzi.access, attach: () => attach(user, ...options) };
}

test('without a login, attach lists the users', async () => {
  const { status, text } = await createUser().run('attach', '--namespace', namespace.name);
  expect(status).not.toBe(0);
  expect(text).toContain('choose a KafkaUser with --kafka-user (chaos, orders)');
});

test('a login with a client configuration needs no trust store', async () => {
  const user = createUser();
  const jaas = `org.apache.kafka.common.security.scram.ScramLoginModule required username="chaos" password="${strimzi.passwords.chaos}";`;
  const file = user.write(
    'client.properties',
    `security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=${jaas}\n`,
  );
  expect(await attach(user, 'shop', '--client-config', file)).toContain('cluster shop, listener outside ');
});

test('a login with a certificate works in the library', async () => {
  await using cluster = await attachCluster({ namespace: namespace.name, kafkaUser: 'operator' });
  expect(cluster.access.bootstrapServers.map((each) => each.split(':')[1])).toEqual([
    '30210',
    '30211',
    '30212',
  ]);
});

test('drop-quorum is refused without a helper, because Kubernetes would restart the nodes', async () => {
  const user = createUser();
  await attach(user, ...asChaos);
  expect(await user.run('run', 'drop-quorum', ...onCluster)).toEqual({
    status: 64,
    text: expect.stringContaining('Kubernetes restarts a node at once'),
  });
});

test('a latency between the clients and a leader', async () => {
  await compareLatency(await prepare(withHelper));
});

test.each(['kill-leader', 'frozen-leader', 'isolated-leader'])('%s with a helper', async (experiment) => {
  await compareOutages(await prepare(withHelper), experiment, 5_000);
});

test('heal can log in after a kill -9, although the operator has emptied the status', async () => {
  await strimzi.waitUntilHealthy();
  const user = createUser();
  await attach(user, ...asChaos);
  expect(readFileSync(join(user.folder, 'cluster.yaml'), 'utf8')).toMatch(
    /strimzi:\s+kafka: shop\s+listener: outside\s+user: chaos\n/,
  );
  const experiment = writeExperiment(user, [
    { do: 'inject', fault: 'pause', target: { node: 'controller-3' } },
    { do: 'wait', durationMs: 60_000 },
  ]);
  const running = user.start(['run', experiment, ...onCluster]);
  await running.says(/warming up/);
  const isFrozen = async () =>
    (await namespace.run('exec', 'shop-controllers-3', '--', 'sh', '-c', 'cat /proc/[0-9]*/stat')).includes(
      '(java) T',
    );
  await waitFor('the controller is frozen', isFrozen, 1_000);
  // Before the kill, because the watchdog begins to heal at once.
  for (const resource of ['kafka/shop', 'kafkauser/chaos']) {
    const setStatus = async (status: unknown) =>
      void (await namespace.run('patch', resource, '--type=merge', '--patch', JSON.stringify({ status })));
    const { status } = await namespace.get(resource);
    await setStatus(null);
    onTestFinished(() => setStatus(status));
  }
  running.process.kill('SIGKILL');
  await running.ended;
  // The journal is on the disk now.
  expect(user.findLeaks(strimzi.secrets)).toEqual([]);
  expect(await user.run('heal')).toMatchObject({ status: 0 });
  expect(await isFrozen()).toBe(false);
});
