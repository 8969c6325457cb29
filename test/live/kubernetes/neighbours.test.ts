/** Faults reach only the pods of the attached Kafka, in the Kubernetes that cluster.yaml describes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { attach, onCluster, writeExperiment } from './attach-user.ts';
import { kafkaImage } from './images.ts';
import { type Resource, readKubeconfig } from './kubectl.ts';
import { measureOutage } from './measure-outage.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { readTraces } from './pod-traces.ts';
import { deployKafka, type Kafka, ports, waitForFirstStart } from './stateful-set.ts';
import { createUser, type User } from './user.ts';

const labels = { 'app.kubernetes.io/name': 'kafka', 'app.kubernetes.io/part-of': 'kafka' };
const clusterId = 'Q29waWVkTWFuaWZlc3RzIQ';
const noBroker = 'kafka-tools';
const neighbours = ['twin-0', noBroker];

let namespace: Namespace;
let kafka: Kafka;
/** Has the same cluster id, and also a node 0. It calls itself localhost, so no name leads to its pod. */
let twin: Kafka;

beforeAll(async () => {
  namespace = await createNamespace();
  const settings = {
    'controller.quorum.voters': `0@localhost:${ports.controller}`,
    'inter.broker.listener.name': 'OUTSIDE',
  };
  [kafka, twin] = await Promise.all([
    deployKafka(namespace, { firstNodePort: 30110, clusterId, labels }),
    deployKafka(namespace, { firstNodePort: 30115, clusterId, labels, name: 'twin', size: 1, settings }),
  ]);
  const container = {
    name: 'kafka',
    image: kafkaImage,
    command: ['tini', '--', 'sleep', 'infinity'],
    ports: Object.values(ports).map((containerPort) => ({ containerPort })),
  };
  await namespace.apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: noBroker, labels: { ...labels, ...kafka.selector } },
    spec: { containers: [container] },
  });
  await waitForFirstStart(namespace, [noBroker]);
  // Both clusters get a topic with the same name.
  for (const each of [kafka, twin]) await measureOutage(each, async () => {});
  return () => namespace[Symbol.asyncDispose]();
});

const readAllTraces = (pods: readonly string[]) => Promise.all(pods.map((pod) => readTraces(namespace, pod)));

/** A user with a kubeconfig of their own, who has attached the cluster. */
async function createAttachedUser() {
  const user = createUser({ KUBECONFIG: 'kubeconfig' });
  const config = await readKubeconfig();
  user.write('kubeconfig', JSON.stringify(config));
  expect(await attach(user, namespace, kafka)).toEqual(kafka.pods);
  return {
    user,
    changeKubeconfig: (change: (config: Resource) => void) => {
      change(config);
      user.write('kubeconfig', JSON.stringify(config));
    },
  };
}

function changeClusterFile(user: User, change: (text: string) => string): void {
  const text = readFileSync(join(user.folder, 'cluster.yaml'), 'utf8');
  expect(change(text)).not.toBe(text);
  user.write('cluster.yaml', change(text));
}

async function expectRefusal(user: User, status: number, reason: RegExp): Promise<void> {
  const pods = [...kafka.pods, ...neighbours];
  const before = await readAllTraces(pods);
  const refused = await user.run('run', 'kill-leader', ...onCluster);
  expect(refused).toEqual({ status, text: expect.stringMatching(reason) });
  expect(await readAllTraces(pods)).toEqual(before);
}

const nowhere = { server: 'https://127.0.0.1:1' };

test('attach finds the twin by its disk, although another pod has the same cluster id, node id and ports', async () => {
  expect(await attach(createUser(), namespace, twin)).toEqual(twin.pods);
});

test('a context that no longer leads to this Kubernetes is refused', async () => {
  const { user, changeKubeconfig } = await createAttachedUser();
  changeKubeconfig((config) => {
    config.clusters[0].cluster = nowhere;
  });
  await expectRefusal(user, 2, /kubectl: .*127\.0\.0\.1:1\b/);
});

test('a namespace with the same name and another UID, as in another Kubernetes, is refused', async () => {
  const { user } = await createAttachedUser();
  changeClusterFile(user, (text) => text.replace(/namespaceUid: .*/, `namespaceUid: ${crypto.randomUUID()}`));
  await expectRefusal(user, 64, /\bUID\b/);
});

test.each([
  ['kafka-1', 64],
  ['twin-0', 64],
  // A pod without Kafka looks like one whose broker has not started yet.
  [noBroker, 2],
])('a cluster.yaml that has node-0 in the pod %s is refused', async (pod, status) => {
  const { user } = await createAttachedUser();
  const swap: Record<string, string> = { 'kafka-0': pod, [pod]: 'kafka-0' };
  changeClusterFile(user, (text) => text.replaceAll(/\bkafka-\d\b/g, (name) => swap[name] ?? name));
  await expectRefusal(user, status, new RegExp(`node-0 [^,;]*${pod}`));
});

test('faults of node 0 leave the neighbours alone, and a new current context does not matter', async () => {
  const { user, changeKubeconfig } = await createAttachedUser();
  changeKubeconfig((config) => {
    config.clusters.push({ name: 'other', cluster: nowhere });
    config.contexts.push({ name: 'other', context: { ...config.contexts[0].context, cluster: 'other' } });
    config['current-context'] = 'other';
  });
  const pauseMs = 4_000;
  const target = { node: 'node-0' };
  const experiment = writeExperiment(user, [
    { do: 'inject', fault: 'pause', target },
    { do: 'wait', durationMs: pauseMs },
    { do: 'heal' },
    { do: 'inject', fault: 'kill', target },
    { do: 'heal' },
    { do: 'inject', fault: 'delete-pod', target },
    { do: 'heal' },
  ]);
  const before = await readAllTraces(['kafka-0', ...neighbours]);

  const { result, truth } = await measureOutage(twin, async () => {
    const own = await measureOutage(kafka, () => user.run('run', experiment, ...onCluster));
    expect(own.truth.gapMs).toBeGreaterThan(pauseMs);
    return own.result;
  });

  expect(result.status).toBe(0);
  expect((await readTraces(namespace, 'kafka-0')).uid).not.toBe(before[0]!.uid);
  expect(await readAllTraces(neighbours)).toEqual(
    before.slice(1).map(({ uid }) => ({ uid, restarts: 0, helpers: 0 })),
  );
  console.log(`the longest gap of the twin's client: ${truth.gapMs} ms`);
  expect(truth.gapMs).toBeLessThan(pauseMs / 2);
  expect(truth.lost).toBe(0);
});
