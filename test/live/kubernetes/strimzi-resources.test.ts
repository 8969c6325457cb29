/**
 * What `attach` says if Strimzi's resources do not lead to a broker. The API server and kubectl are real, and
 * no broker is needed.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { findFreePort, host } from '../real-world/kafka-process.ts';
import { type Resource, readKubeconfig } from './kubectl.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { defineResources, describeResource, removeDefinitions } from './strimzi/definitions.ts';
import { brokers } from './strimzi/look-alike.ts';
import { describePoolResources } from './strimzi/node-pool.ts';
import { createUser, type User } from './user.ts';

let namespace: Namespace;

beforeAll(async () => {
  namespace = await createNamespace();
  return () => namespace[Symbol.asyncDispose]();
});

async function refuse(user: User, status: number, ...args: string[]): Promise<string> {
  const ended = await user.run('attach', '--namespace', namespace.name, ...args);
  expect(ended.status).toBe(status);
  expect(existsSync(join(user.folder, 'cluster.yaml'))).toBe(false);
  return ended.text;
}

// An error of kubectl that kafka-chaos does not recognize would end with status 2.
test('without Strimzi, the command is a mistake', async () => {
  await removeDefinitions();
  expect(await refuse(createUser(), 64)).toContain('Strimzi');
});

describe.each(['v1', 'v1beta2'])('with the API version %s', (version) => {
  beforeAll(async () => {
    const definitions = await defineResources(version);
    return () => definitions[Symbol.asyncDispose]();
  });
  const spec = { kafka: { listeners: [{ name: 'plain', port: 9092, type: 'internal', tls: false }] } };
  const addKafka = (name: string, status: Resource) =>
    namespace.apply(describeResource('Kafka', name, { spec, status }, version));

  test('it explains no Kafka, a paused one, several, and one that is not reachable', async () => {
    const user = createUser();
    expect(await refuse(user, 64)).toContain('--namespace');

    await addKafka('billing', { conditions: [{ type: 'ReconciliationPaused', status: 'True' }] });
    expect(await refuse(user, 2)).toContain('strimzi.io/pause-reconciliation');

    const bootstrapServers = `${host}:${await findFreePort()}`;
    await addKafka('shop', { listeners: [{ name: 'plain', bootstrapServers }] });
    expect(await refuse(user, 64)).toContain('billing, shop');
    expect(await refuse(user, 64, 'shops')).toMatch(/shops.*kafkas\.kafka/);
    expect(await refuse(user, 64, 'shop', '--kafka-user', 'chaos')).toMatch(/chaos.*kafkausers\.kafka/);
    await namespace.apply(...describePoolResources(brokers, version));
    const text = await refuse(user, 2, 'shop');
    expect(text).toContain(bootstrapServers);
    expect(text).toContain('kafka-chaos-jobs/run-job.sh kafka-chaos-jobs/watch.yaml');
    await namespace.run('apply', '--dry-run=server', '--filename', join(user.folder, 'kafka-chaos-jobs'));
  });
});

test('it names a missing permission', async () => {
  await using _ = await defineResources();
  await namespace.run('create', 'role', 'tester', '--verb=get', '--resource=namespaces');
  await namespace.run(
    'create',
    'rolebinding',
    'tester',
    '--role=tester',
    `--serviceaccount=${namespace.name}:default`,
  );
  const config = await readKubeconfig();
  config.users[0].user = { token: (await namespace.run('create', 'token', 'default')).trim() };
  const user = createUser({ KUBECONFIG: 'kubeconfig' });
  user.write('kubeconfig', JSON.stringify(config));
  expect(await refuse(user, 2)).toContain('list kafkas.kafka.strimzi.io');
  expect(await refuse(user, 2, 'shop')).toContain('get kafkas.kafka.strimzi.io/shop');
});
