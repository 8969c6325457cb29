/**
 * `run` as a Job with only the documented Role, on a cluster whose clients use the DNS names of pods and a
 * password.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { exitStatus } from '../../../src/base/errors.ts';
import type { defineExperiment } from '../../../src/index.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { deleteTopics, findOwnTopics } from '../../../src/kafka/requests/own-resources.ts';
import { waitFor } from '../in-use/cluster/wait-for.ts';
import { moments } from '../moments.ts';
import { startJob } from './job.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { deployKafka, type Kafka } from './stateful-set.ts';
import { quote } from './user.ts';

type Method = Parameters<typeof defineExperiment>[0]['method'];

const password = 'only-in-the-secret';
const loginModule = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const victim = { node: 'node-1' };
const pause = { do: 'inject', fault: 'pause', target: victim } as const;

let namespace: Namespace;
let kafka: Kafka;

beforeAll(async () => {
  namespace = await createNamespace();
  const settings = {
    'listener.security.protocol.map':
      'INSIDE:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT,REPLICATION:PLAINTEXT,OUTSIDE:PLAINTEXT',
    'sasl.enabled.mechanisms': 'PLAIN',
    'listener.name.inside.plain.sasl.jaas.config': `${loginModule} user_chaos="${password}";`,
  };
  kafka = await deployKafka(namespace, { firstNodePort: 30310, settings });
  const properties = `security.protocol=SASL_PLAINTEXT
sasl.mechanism=PLAIN
sasl.jaas.config=${loginModule} username="chaos" password="${password}";`;
  await namespace.run(
    'create',
    'secret',
    'generic',
    'kafka-chaos-login',
    `--from-literal=client.properties=${properties}`,
  );
  return () => namespace[Symbol.asyncDispose]();
});

async function startExperiment(method: Method, options = '') {
  const experiment = `import { defineExperiment, intact } from 'kafka-chaos';
export default defineExperiment({ name: 'own', shows: 'A test.', method: ${JSON.stringify(method)}, expectations: intact });`;
  await namespace.apply({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'kafka-chaos-experiments' },
    data: { 'own.ts': experiment },
  });
  return startJob(namespace, 'run', {
    'attach kafka:9092': 'attach kafka:9092 --client-config /login/client.properties',
    'run kill-leader': `run /experiments/own.ts --no-retry ${options}`,
  });
}

/** Asks a broker that these faults do not break. */
const openWitness = () => openAdmin({ bootstrapServers: [kafka.bootstrapServers[0]!] }, 'witness');

async function listOwnTopics(): Promise<string[]> {
  await using admin = openWitness();
  return await findOwnTopics(admin);
}

/** Returns as soon as Kafka has lost the victim. */
async function startPause() {
  const job = await startExperiment([pause, { do: 'wait', durationMs: 300_000 }]);
  await job.says(quote(moments.warmUp));
  const isFenced = async () => {
    await using admin = openWitness();
    return (await admin.topicState('')).brokers.every(({ id }) => id !== 1);
  };
  await waitFor('broker 1 is fenced', isFenced, 500);
  expect(await listOwnTopics()).not.toEqual([]);
  return job;
}

test('every kind of fault works, with a Java client', async () => {
  const faults = [
    pause,
    { do: 'inject', fault: 'partition', target: { isolate: victim, clients: true } },
    { do: 'inject', fault: 'latency', target: { from: 'clients', to: victim }, with: { latencyMs: 100 } },
    { do: 'inject', fault: 'kill', target: victim },
    { do: 'inject', fault: 'delete-pod', target: victim },
    { do: 'inject', fault: 'evict', target: victim },
  ] as const;
  const job = await startExperiment(
    faults.flatMap((fault) => [fault, { do: 'heal' }] as const),
    '--client java --set producer:linger.ms=1',
  );
  const { status, text, results } = await job.ended;
  expect(status).toBe(0);
  // A permission that the Role lacks would be named.
  expect(text).not.toMatch(/pods\/(log|eviction|ephemeralcontainers)/);
  expect(job.readRun().clients.java!.produce.ok).toBeGreaterThan(0);
  expect(job.readRun().faults.map(({ kind }) => kind)).toEqual(faults.map(({ fault }) => fault));
  expect(existsSync(join(results!, 'report.html'))).toBe(true);
  expect(job.findLeaks([password])).toEqual([]);
  expect(await listOwnTopics()).toEqual([]);
});

test('a Job that is deleted together with its Role ends its pause, and deletes its topics', async () => {
  const job = await startPause();
  await namespace.run('delete', `--filename=${job.manifest}`);
  expect((await job.ended).status).toBe(2);
  await kafka.waitUntilHealthy();
  expect(await listOwnTopics()).toEqual([]);
});

test('the pause of a Job that is killed ends by itself, and the next Job names the topic that is left', async () => {
  const job = await startPause();
  // Deleting the pod would send SIGTERM first, even with a grace period of 0.
  await namespace.run('exec', `job/${job.name}`, '--', 'bash', '-c', 'kill -KILL -1').catch(() => {});
  expect((await job.ended).status).toBe(2);
  await kafka.waitUntilHealthy();
  const topics = await listOwnTopics();

  const { status, text } = await (await startExperiment([pause])).ended;
  expect(text).toContain(topics[0]!);
  expect(status).toBe(exitStatus.usage);
  await using admin = openWitness();
  await deleteTopics(admin, topics);
});
