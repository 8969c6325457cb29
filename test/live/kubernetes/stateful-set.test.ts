/**
 * Faults on a StatefulSet: the outage that is reported is the one that another team's client has had, and
 * after a kill -9 of kafka-chaos, the cluster becomes healthy again.
 */

import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { findOwnTopics } from '../../../src/kafka/requests/own-resources.ts';
import { waitFor } from '../in-use/cluster/wait-for.ts';
import { moments } from '../moments.ts';
import { shiftClock } from '../shift-clock.ts';
import { attach, onCluster, writeExperiment } from './attach-user.ts';
import { compareOutages } from './compare-outages.ts';
import { kubectl, readKubeconfig } from './kubectl.ts';
import { measureOutage } from './measure-outage.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { readTraces } from './pod-traces.ts';
import { deployKafka, type Kafka } from './stateful-set.ts';
import { createUser, quote, type User } from './user.ts';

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

test('every broker has a Kubernetes node of its own, and its JVM is process 1', async () => {
  const pods = await namespace.list('pods');
  expect(new Set(pods.map(({ spec }) => spec.nodeName)).size).toBe(3);
  expect(await namespace.run('exec', kafka.pods[0]!, '--', 'cat', '/proc/1/comm')).toBe('java\n');
});

test('kill-leader reports the outage of an independent client', async () => {
  await kafka.waitUntilHealthy();
  const user = createUser();
  const findPods = async () => expect(await attach(user, namespace, kafka)).toEqual(kafka.pods);
  await compareOutages({ user, access: kafka, attach: findPods }, 'kill-leader', 5_000);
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

type Step = Parameters<typeof writeExperiment>[1][number];

const victim = { node: 'node-1' };

/** Asks a broker other than the victim. */
const openWitness = () => openAdmin({ bootstrapServers: [kafka.bootstrapServers[0]!] }, 'witness');

/** Kills kafka-chaos as soon as Kafka has lost the victim. */
async function killDuring(user: User, fault: Step): Promise<void> {
  const experiment = writeExperiment(user, [fault, { do: 'wait', durationMs: 300_000 }]);
  const running = user.start(['run', experiment, ...onCluster]);
  await running.says(quote(moments.warmUp));
  await waitFor(
    'broker 1 is fenced',
    async () => {
      await using admin = openWitness();
      return (await admin.topicState('')).brokers.every(({ id }) => id !== 1);
    },
    500,
  );
  running.process.kill('SIGKILL');
  expect((await running.ended).status).toBe(null);
}

/** The command waits for the watchdog. */
async function heal(user: User): Promise<void> {
  expect((await user.run('heal')).status).toBe(0);
  await using admin = openWitness();
  expect(await findOwnTopics(admin)).toEqual([]);
}

test('a partition ends by itself after a kill -9', async () => {
  await kafka.waitUntilHealthy();
  const user = createUser();
  const { uid, restarts } = await readTraces(namespace, 'kafka-1');
  const { truth } = await measureOutage(kafka, async () => {
    await attach(user, namespace, kafka);
    await killDuring(user, {
      do: 'inject',
      fault: 'partition',
      target: { isolate: victim, clients: true },
      with: { as: 'lost-packets' },
    });
    const killedAtMs = performance.now();
    await kafka.waitUntilHealthy();
    console.log(`healthy ${Math.round(performance.now() - killedAtMs)} ms after the kill -9`);
  });
  expect(truth).toMatchObject({ isStopped: false, lost: 0 });
  expect(await readTraces(namespace, 'kafka-1')).toMatchObject({ uid, restarts });
  await heal(user);
});

test('a drain needs --allow-drain', async () => {
  const user = createUser();
  await attach(user, namespace, kafka);
  const refused = await user.run('run', 'node-drained', ...onCluster);
  expect(refused).toMatchObject({ status: 64, text: expect.stringContaining('--allow-drain') });
});

test('the watchdog uncordons the Kubernetes node of a drain', async () => {
  const user = createUser();
  const { nodeName } = (await namespace.get('pod', 'kafka-1')).spec;
  const isCordoned = async () => (await kubectl.get('node', nodeName)).spec.unschedulable === true;
  expect(await isCordoned()).toBe(false);
  onTestFinished(async () => void (await kubectl.run('uncordon', nodeName)));

  const { truth } = await measureOutage(kafka, async () => {
    await attach(user, namespace, kafka, '--allow-drain');
    await killDuring(user, { do: 'inject', fault: 'drain', target: victim });
    expect(await isCordoned()).toBe(true);
    await expect.poll(isCordoned, { timeout: 60_000 }).toBe(false);
    await heal(user);
    await kafka.waitUntilHealthy();
  });
  expect(truth).toMatchObject({ isStopped: false, lost: 0 });
});

test('a user who may not add ephemeral containers sees which permission is missing', async () => {
  const name = 'developer';
  const rbac = { apiVersion: 'rbac.authorization.k8s.io/v1', metadata: { name } };
  const rules = Object.entries({
    namespaces: ['get'],
    pods: ['get', 'list', 'watch', 'delete'],
    'pods/exec': ['get', 'create'],
    'pods/log': ['get'],
  }).map(([resource, verbs]) => ({ apiGroups: [''], resources: [resource], verbs }));
  await namespace.apply(
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name } },
    { ...rbac, kind: 'Role', rules },
    {
      ...rbac,
      kind: 'RoleBinding',
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name },
      subjects: [{ kind: 'ServiceAccount', name }],
    },
  );
  const config = await readKubeconfig();
  config.users[0].user = { token: (await namespace.run('create', 'token', name)).trim() };
  const user = createUser({ KUBECONFIG: 'kubeconfig' });
  user.write('kubeconfig', JSON.stringify(config));

  await attach(user, namespace, kafka);
  const { status, text } = await user.run('list', 'faults', '--cluster', 'cluster.yaml');
  expect(status).toBe(0);
  expect(text).toContain('update pods/ephemeralcontainers');
});
