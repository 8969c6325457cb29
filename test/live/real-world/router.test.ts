/**
 * Three brokers behind one port of HAProxy, as behind an ingress. The bootstrap address is a load balancer
 * for all of them.
 */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as yaml from 'yaml';
import { createAuthority } from '../../../src/drivers/docker/security/certificates.ts';
import { hasPassed } from './checks.ts';
import { startHaproxy } from './haproxy.ts';
import { findFreePort, host, type KafkaProcesses, startKafka } from './kafka-process.ts';
import { runCli, runWatch } from './run-cli.ts';
import { createTeamTopic } from './team-topic.ts';

const quickKill = join(import.meta.dirname, '../fixtures/quick-kill.ts');
const bootstrap = 'bootstrap.kafka.test';
const nameHost = (id: number) => `broker-${id}.kafka.test`;
const toProperty = (pem: string) => pem.replaceAll('\n', ' ');

const stack = new AsyncDisposableStack();
/** By the listener of the brokers that it leads to. */
const routerPorts: Record<string, number> = {
  PASSTHROUGH: await findFreePort(),
  TERMINATED: await findFreePort(),
};
let kafka: KafkaProcesses;
let clientConfig: string[];

beforeAll(async () => {
  const authority = await createAuthority();
  const { certificate, key } = await authority.issue('kafka', ['*.kafka.test']);
  kafka = stack.use(
    await startKafka({
      version: '3.9.2',
      brokers: 3,
      listeners: { PASSTHROUGH: 'SSL', TERMINATED: 'PLAINTEXT' },
      advertise: (listener, id) =>
        listener in routerPorts ? `${nameHost(id)}:${routerPorts[listener]}` : undefined,
      settings: {
        'ssl.keystore.type': 'PEM',
        'ssl.keystore.key': toProperty(key),
        'ssl.keystore.certificate.chain': toProperty(certificate),
      },
    }),
  );
  await createTeamTopic(kafka);
  const write = (name: string, content: string) => {
    writeFileSync(join(kafka.folder, name), content);
    return join(kafka.folder, name);
  };
  const trust = `ssl.truststore.type=PEM\nssl.truststore.location=${write('ca.pem', authority.certificate)}`;
  clientConfig = ['--client-config', write('client.properties', `security.protocol=SSL\n${trust}\n`)];
  for (const [listener, port] of Object.entries(routerPorts)) {
    const routes = Object.fromEntries(
      kafka.brokers.map(({ id, ports }) => [nameHost(id), [ports[listener]!]]),
    );
    routes[bootstrap] = Object.values(routes).flat();
    const certificateFile =
      listener === 'TERMINATED' ? write('router.pem', `${certificate}\n${key}\n`) : undefined;
    stack.use(await startHaproxy(kafka.folder, { port, routes, certificateFile }));
  }
});
afterAll(() => stack.disposeAsync());

test.each([
  [host, /SNI/],
  // As the address, and as the name without a route.
  ['unknown.kafka.test', /unknown\.kafka\.test.*unknown\.kafka\.test/],
])('the router does not let a client in through %s, and the error says why', async (name, reason) => {
  const { text } = await runCli(kafka.folder, [
    'watch',
    `${name}:${routerPorts.PASSTHROUGH}`,
    ...clientConfig,
  ]);
  expect(text).toMatch(reason);
});

test.each(Object.entries(routerPorts))('without TLS, the error at %s asks for it', async (_, port) => {
  const { status, text } = await runCli(kafka.folder, ['watch', `${bootstrap}:${port}`]);
  expect(text).toMatch(/TLS.*--client-config/);
  expect(status).toBe(64);
});

test('where the router passes TLS on, watch measures the restart of a broker', async () => {
  const address = `${bootstrap}:${routerPorts.PASSTHROUGH}`;
  const broker = kafka.brokers[1]!;
  // Brokers that have just started need much processor time for each TLS handshake, and a slow write makes
  // the probe open another connection.
  const args = [address, ...clientConfig, '--rate', '9', '--client', 'kafkajs,platformatic'];
  const { status, readRun } = await runWatch(kafka.folder, args, async () => {
    await broker.stop();
    await broker.start();
  });
  expect(status).toBe(0);
  const run = readRun();
  expect(hasPassed(run, 'new-clients')).toBe(true);
  const { decision, change, groups, clients } = run;
  expect(decision!.verdict).toBe('go');
  expect(change!.happenings.filter((each) => each.broker !== undefined)).toMatchObject([
    { what: 'left', broker: broker.id },
    { what: 'joined', broker: broker.id },
  ]);
  for (const { ok } of [groups.kafkajs!, clients.kafkajs!.produce, clients.platformatic!.produce])
    expect(ok).toBeGreaterThan(0);
});

test('where the router ends TLS, attach finds the brokers, and a run sees one of them die', async () => {
  const port = routerPorts.TERMINATED;
  const address = `${bootstrap}:${port}`;
  const file = join(kafka.folder, 'cluster.yaml');
  const attached = await runCli(kafka.folder, ['attach', address, ...clientConfig, '--out', file]);
  // The nodes have no containers, so the file needs commands.
  expect(attached.status).toBe(2);
  const cluster = yaml.parse(readFileSync(file, 'utf8'));
  expect(cluster.nodes).toMatchObject([1, 2, 3].map((id) => ({ id, address: `${nameHost(id)}:${port}` })));

  // The brokers are children of this process, so the commands ask it to kill and start them.
  const requested: string[] = [];
  await using control = createServer(async ({ url = '' }, response) => {
    const [, action, index] = url.split('/');
    requested.push(action!);
    await kafka.brokers[Number(index)]![action as 'kill' | 'start']();
    response.end();
  }).listen(0, host);
  await once(control, 'listening');
  const url = `http://${host}:${(control.address() as AddressInfo).port}`;
  for (const [index, node] of cluster.nodes.entries()) {
    for (const action of ['kill', 'start'])
      node[action] = `"${process.execPath}" -e "fetch('${url}/${action}/${index}')"`;
  }
  writeFileSync(file, yaml.stringify(cluster));
  const out = join(kafka.folder, 'results');
  const { status } = await runCli(kafka.folder, ['run', quickKill, '--cluster', file, '--yes', '--out', out]);
  expect(status).toBe(0);
  expect(requested).toEqual(['kill', 'start']);
});
