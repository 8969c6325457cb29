/**
 * A user attaches to a look-alike of Strimzi without an address, breaks it while another team writes to it,
 * and watches the changes of a stand-in operator.
 */

import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { ClusterFile } from '../../../src/drivers/attached/cluster-file.ts';
import { attachCluster } from '../../../src/index.ts';
import { waitFor } from '../in-use/cluster/wait-for.ts';
import { moments } from '../moments.ts';
import { onCluster, readCluster, writeExperiment } from './attach-user.ts';
import { compareOutages } from './compare-outages.ts';
import { helperImage } from './images.ts';
import type { Resource } from './kubectl.ts';
import { measureOutage } from './measure-outage.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { defineResources } from './strimzi/definitions.ts';
import { deployStrimzi, type Strimzi, spare } from './strimzi/look-alike.ts';
import { caKey, replaceAnnotation, startOperatorStandIn } from './strimzi/operator-stand-in.ts';
import { createUser, quote, type User } from './user.ts';

let namespace: Namespace;
let strimzi: Strimzi;

beforeAll(async () => {
  await using stack = new AsyncDisposableStack();
  stack.use(await defineResources());
  namespace = stack.use(await createNamespace());
  // A rebalance could make a broker the leader while its pod is unready, which is a real outage from outside.
  strimzi = await deployStrimzi(namespace, { 'auto.leader.rebalance.enable': false });
  const kept = stack.move();
  return () => kept.disposeAsync();
});

const asChaos = ['--kafka-user', 'chaos'];

async function attach(user: User, ...options: string[]): Promise<ClusterFile> {
  expect((await user.run('attach', '--namespace', namespace.name, ...options)).status).toBe(0);
  const file = readCluster(user);
  expect(Object.fromEntries(file.nodes.map(({ name, pod }) => [name, pod?.name]))).toMatchObject({
    'broker-0': 'shop-brokers-0',
    'controller-3': 'shop-controllers-3',
  });
  return file;
}

test('without a login, attach lists the users', async () => {
  const { status, text } = await createUser().run('attach', '--namespace', namespace.name);
  expect(status).toBe(64);
  expect(text).toMatch(/--kafka-user.*chaos, orders/);
});

test('a login with a client configuration needs no trust store', async () => {
  const user = createUser();
  const jaas = `org.apache.kafka.common.security.scram.ScramLoginModule required username="chaos" password="${strimzi.passwords.chaos}";`;
  const file = user.write(
    'client.properties',
    `security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=${jaas}\n`,
  );
  const { kubernetes } = await attach(user, 'shop', '--client-config', file);
  expect(kubernetes!.strimzi).toEqual({ kafka: 'shop', listener: 'outside' });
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
    text: expect.stringContaining('--helper-image'),
  });
});

test('isolated-leader reports the outage of an independent client, and stores no secret', async () => {
  const user = createUser();
  const withHelper = () => attach(user, ...asChaos, '--helper-image', helperImage);
  await compareOutages({ user, access: strimzi.access, attach: withHelper }, 'isolated-leader', 5_000);
  expect(user.findLeaks(strimzi.secrets)).toEqual([]);
});

test('heal can log in after a kill -9, although the operator has emptied the status', async () => {
  await strimzi.waitUntilHealthy();
  const user = createUser();
  const { kubernetes } = await attach(user, ...asChaos);
  expect(kubernetes!.strimzi).toEqual({ kafka: 'shop', listener: 'outside', user: 'chaos' });
  const experiment = writeExperiment(user, [
    { do: 'inject', fault: 'pause', target: { node: 'controller-3' } },
    { do: 'wait', durationMs: 60_000 },
  ]);
  const running = user.start(['run', experiment, ...onCluster]);
  await running.says(quote(moments.warmUp));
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

describe('watch waits for the operator', () => {
  beforeAll(async () => {
    await strimzi.waitUntilHealthy();
    const operator = startOperatorStandIn(namespace, strimzi);
    return () => operator[Symbol.asyncDispose]();
  });

  /** @param changes the arguments of kubectl for each part of the change */
  async function watch(...changes: string[]) {
    const user = createUser();
    const script = changes.map((each) => `kubectl --namespace ${namespace.name} ${each}`).join('; ');
    const options = ['--namespace', namespace.name, ...asChaos, '--wait-for-operator', '--out', 'results'];
    await user.run('watch', ...options, '--', 'sh', '-ec', script);
    return user.readRun('results');
  }
  const edit = (name: string, spec: Resource) =>
    `patch ${name} --type=merge --patch '${JSON.stringify({ spec })}'`;

  // The new key restarts every broker, and from outside, only the pods that are ready can be reached.
  test('a setting and a new key of the cluster CA are Go', async () => {
    const setting = edit('kafka/shop', { kafka: { config: { 'num.replica.fetchers': 2 } } });
    const { result, truth } = await measureOutage(strimzi.access, () =>
      watch(setting, `annotate ${caKey} ${replaceAnnotation}=true`),
    );
    expect(truth).toMatchObject({ isStopped: false, lost: 0 });
    expect(result.decision).toMatchObject({ verdict: 'go', reasons: [] });
    const { changed, findings } = result.change!;
    expect(changed).toContainEqual(expect.stringContaining('num.replica.fetchers'));
    // Only the watch is known to trust the new CA.
    expect(findings).toContainEqual(
      expect.objectContaining({ statement: 'new-clients', state: 'not-checked' }),
    );
  });

  test('the test topic does not block the removal of an empty broker', async () => {
    await strimzi.addSparePool();
    const { decision, change } = await watch(edit('kafkanodepool/spare', { replicas: 0 }));
    expect(decision).toMatchObject({ verdict: 'go', reasons: [] });
    expect(change!.changed).toContainEqual(expect.stringContaining(`broker-${spare.ids[0]}`));
  });
});
