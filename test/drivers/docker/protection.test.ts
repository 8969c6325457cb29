import { X509Certificate } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { nodeProperties } from '../../../src/drivers/docker/configuration.ts';
import { protect } from '../../../src/drivers/docker/security/protection.ts';
import { mechanisms } from '../../../src/model/cluster/access.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';

const topology = createTopology('kraft', defaultSizes);
const broker = topology.nodes.find(({ name }) => name === 'broker-1')!;
const clientPorts = new Map([['clients->broker-1', 9999]]);

describe('the certificates of a cluster', () => {
  test('name every address of their broker, and are signed by its authority', async () => {
    const protection = await protect({ protocol: 'SSL' }, topology.nodes);
    const { tls } = protection.accessOf('admin', []);
    const store = protection.files(broker).find(({ name }) => name.endsWith('broker-1.pem'))!;
    const certificate = new X509Certificate(store.content);
    expect(certificate.verify(new X509Certificate(tls!.ca!).publicKey)).toBe(true);
    for (const host of ['broker-1', 'localhost']) expect(certificate.checkHost(host)).toBe(host);
    expect(certificate.checkIP('127.0.0.1')).toBe('127.0.0.1');
    expect(new X509Certificate(tls!.certificate!).subject).toBe('CN=admin');
  });

  test('can expire, and can be of a stranger; a new container gets the latest', async () => {
    const protection = await protect({ protocol: 'SASL_SSL', mechanism: 'PLAIN' }, topology.nodes);
    const authority = new X509Certificate(protection.accessOf('admin', []).tls!.ca!).publicKey;
    const expiring = await protection.replaceKeyStore(broker, 'clients', { expiresInMs: 2_000 });
    const certificate = new X509Certificate(expiring.content);
    expect(certificate.validToDate.getTime() - Date.now()).toBeLessThanOrEqual(2_000);
    const wrong = await protection.replaceKeyStore(broker, 'clients', { isTrusted: false });
    expect(wrong.name).toBe(expiring.name);
    expect(new X509Certificate(wrong.content).verify(authority)).toBe(false);
    expect(protection.files(broker)).toContainEqual(wrong);
  });
});

test.each(mechanisms)('no two clusters have a password in common: %s', async (mechanism) => {
  const read = async () => {
    const protection = await protect({ protocol: 'SASL_PLAINTEXT', mechanism }, topology.nodes);
    const context = { topology, settings: {}, clientPorts, protection };
    const text = nodeProperties(broker, context);
    return Array.from(text.matchAll(/(?:password|user_\w+)=\\?"([^"\\]+)/g), ([, password]) => password);
  };
  const [one, other] = [await read(), await read()];
  expect(one.length).toBeGreaterThan(0);
  expect(one.filter((password) => other.includes(password))).toEqual([]);
});

test('the controllers of SCRAM clusters log in with PLAIN', async () => {
  const protection = await protect({ protocol: 'SASL_SSL', mechanism: 'SCRAM-SHA-512' }, topology.nodes);
  expect(protection.properties(broker, 'quorum')).toMatchObject({
    'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
    'sasl.mechanism.controller.protocol': 'PLAIN',
    'listener.name.controller.sasl.enabled.mechanisms': 'PLAIN',
    'super.users': 'User:kafka;User:admin',
  });
  expect(protection.scramUsers.map(({ username }) => username)).toContain('kafka');
});
