/** A cluster with TLS, a login and permissions lets in who belongs in, and nobody else. */
import { expect, onTestFinished, test } from 'vitest';
import { startCluster } from '../../src/index.ts';
import { writeClientFiles } from '../../src/kafka/access/client-files.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import { platformaticError } from '../../src/kafka/requests/client-errors.ts';
import { alterConfig } from '../../src/kafka/requests/configuration.ts';
import { errorNamesOf } from '../../src/kafka/requests/request.ts';
import { tryLogin } from '../../src/kafka/requests/scram.ts';
import type { Access } from '../../src/model/cluster/access.ts';
import { runInit } from './run-init.ts';

test('a secure cluster refuses strangers, each with its own error', async () => {
  await using cluster = await startCluster({
    mode: 'kraft-combined',
    brokers: 1,
    security: 'SASL_SSL:SCRAM-SHA-512',
  });
  await cluster.createTopic('orders', { partitions: 1 });
  const { bootstrapServers, tls, login } = cluster.access as Required<Access>;
  expect(await tryLogin({ bootstrapServers, tls, login })).toBe('OK');
  expect(await tryLogin({ bootstrapServers, tls, login: { ...login, password: 'wrong' } })).toBe(
    'SASL_AUTHENTICATION_FAILED',
  );
  expect(await tryLogin({ bootstrapServers, tls, login: { ...login, mechanism: 'PLAIN' } })).toBe(
    'UNSUPPORTED_SASL_MECHANISM',
  );
  // Kafka closes the connection, and says the reason in its log.
  expect(await tryLogin({ bootstrapServers, tls })).toBe('CONNECTION_CLOSED');
  expect(await tryLogin({ bootstrapServers })).toBe('TLS_REQUIRED');

  const application = openAdmin(cluster.access, 'test');
  onTestFinished(() => application.close());
  expect((await application.topicState('orders')).partitions).toHaveLength(1);
  const forbidden = alterConfig(application, 'all-brokers', { 'log.cleaner.threads': '2' });
  const error = await forbidden.catch((thrown: Error) => thrown);
  expect(errorNamesOf((error as Error).cause)).toEqual(['CLUSTER_AUTHORIZATION_FAILED']);
  expect(platformaticError((error as Error).cause as Error).name).toBe('CLUSTER_AUTHORIZATION_FAILED');

  using files = writeClientFiles(cluster.access);
  const project = await runInit(bootstrapServers[0]!, files.properties!);
  expect(project.options).toMatchObject({ brokers: 1, security: 'SASL_SSL:SCRAM-SHA-512' });
  // origin.json has the gap: this login may not read the settings of brokers.
  expect(project.all).toMatch(/"needs":\s*"permissions"/);
  expect(project.all).toContain('Topic: orders\tPartitionCount: 1\tReplicationFactor: 1');
  expect(project.all).not.toContain(login.password);
});
