/**
 * The choices that kafka-chaos makes from Strimzi's resources. test/live/kubernetes has the same with a real
 * Kubernetes.
 */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { describeRunningCluster } from '../../../../src/drivers/attached/attach.ts';
import { type Kubectl, KubectlError } from '../../../../src/drivers/attached/kubernetes/kubectl.ts';
import {
  chooseListener,
  identifyListener,
} from '../../../../src/drivers/attached/kubernetes/strimzi/choose-listener.ts';
import type { Listener } from '../../../../src/drivers/attached/kubernetes/strimzi/resources.ts';
import { readStrimziSecurity } from '../../../../src/drivers/attached/kubernetes/strimzi/security.ts';
import { createAuthority } from '../../../../src/drivers/docker/security/certificates.ts';

async function listen() {
  const server = createServer((socket) => socket.destroy());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, address: `127.0.0.1:${(server.address() as AddressInfo).port}` };
}
const [open, closed] = [await listen(), await listen()];
closed.server.close();
const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-strimzi-'));
afterAll(() => {
  open.server.close();
  rmSync(folder, { recursive: true });
});
const [ca, otherCa] = [(await createAuthority()).certificate, (await createAuthority()).certificate];

type Served = Listener & { servers?: string };
const listener = (name: string, type: string, login?: string, more: Partial<Served> = {}): Served => ({
  ...{ name, type, tls: true },
  ...(login && { authentication: { type: login } }),
  ...more,
});

/** @param hasStatus false after a failed reconciliation */
function createKubectl(listeners: Served[], { isInPod = false, hasStatus = true } = {}): Kubectl {
  const user = (name: string, type: string, cluster = 'shop') => ({
    metadata: { name, labels: { 'strimzi.io/cluster': cluster } },
    spec: { authentication: { type } },
    ...(hasStatus && { status: { secret: `current-${name}` } }),
  });
  const secret = (name: string, data: Record<string, string>) => ({
    metadata: { name },
    data: Object.fromEntries(Object.entries(data).map(([key, text]) => [key, btoa(text)])),
  });
  const status = {
    listeners: listeners.map(({ name, servers = open.address }) => ({
      name,
      bootstrapServers: servers,
      certificates: [ca],
    })),
  };
  const spec = { kafka: { listeners }, entityOperator: { userOperator: { secretPrefix: 'prefixed-' } } };
  const resources: Record<string, { metadata: { name: string } }[]> = {
    kafkas: [{ metadata: { name: 'shop' }, ...{ spec }, ...(hasStatus && { status }) }],
    kafkausers: [
      user('chaos', 'scram-sha-512'),
      user('operator', 'tls'),
      user('partner', 'tls-external'),
      user('stranger', 'scram-sha-512', 'billing'),
    ],
    secrets: [
      secret('chaos', { password: 'of a database' }),
      secret('current-chaos', { password: 'from the status' }),
      secret('prefixed-chaos', { password: 'from the prefix' }),
      secret('current-operator', { 'user.crt': 'certificate', 'user.key': 'key', 'ca.crt': 'clients CA' }),
      secret('shop-cluster-ca-cert', { 'ca.crt': hasStatus ? ca : 'cluster CA' }),
      secret('company', { 'tls.crt': 'custom certificate' }),
    ],
  };
  const run = async ([, path]: readonly string[]) => {
    const [type, name] = path!.split('/');
    const items = resources[type!.split('.')[0]!]!;
    const found = name === undefined ? { items } : items.find(({ metadata }) => metadata.name === name);
    if (found === undefined) throw new KubectlError('Error from server (NotFound): not found');
    return JSON.stringify(found);
  };
  return { namespace: 'kafka', context: isInPod ? undefined : 'staging', run } as Kubectl;
}

function writeConfig(...lines: string[]): string {
  const path = join(folder, 'client.properties');
  writeFileSync(path, lines.join('\n'));
  return path;
}
const withToken = [
  'security.protocol=SASL_SSL',
  'sasl.mechanism=OAUTHBEARER',
  'sasl.oauthbearer.token.endpoint.url=https://127.0.0.1/token',
  'sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId="a" clientSecret="b";',
];

describe('the listener', () => {
  const choose = async (kubectl: Kubectl, wanted = {}) =>
    (await chooseListener(kubectl, wanted)).strimzi.listener;

  test('is an outside one from a laptop, and an internal one in a pod', async () => {
    const listeners = [
      listener('inside', 'internal'),
      listener('outside', 'route'),
      listener('ip', 'cluster-ip'),
    ];
    expect(await choose(createKubectl(listeners))).toBe('outside');
    expect(await choose(createKubectl(listeners.toReversed(), { isInPod: true }))).toBe('ip');
  });

  test('is one that is reachable, at an address that is', async () => {
    const kubectl = createKubectl([
      listener('balancer', 'loadbalancer', undefined, { servers: closed.address }),
      listener('ports', 'nodeport', undefined, { servers: `${closed.address},${open.address}` }),
    ]);
    expect(await chooseListener(kubectl, {})).toEqual({
      address: open.address,
      strimzi: { kafka: 'shop', listener: 'ports' },
    });
  });

  test('is found from an address and a user while the reconciliation is paused', async () => {
    const listeners = [
      listener('mutual', 'route', 'tls'),
      listener('inside', 'internal', 'scram-sha-512', { port: 9093 }),
      listener('outside', 'nodeport', 'scram-sha-512', { port: 9094 }),
    ];
    const kubectl = createKubectl(listeners, { hasStatus: false });
    expect(await identifyListener(kubectl, 'node:30200', 'chaos')).toEqual({
      kafka: 'shop',
      listener: 'outside',
      user: 'chaos',
    });
    expect((await identifyListener(kubectl, 'bootstrap:9093', 'chaos')).listener).toBe('inside');
  });

  test('accepts the login', async () => {
    const secured = ['tls', 'scram-sha-512', 'oauth'].map((login) => listener(login, 'route', login));
    const kubectl = createKubectl([
      ...secured,
      listener('open', 'route'),
      listener('plain', 'route', undefined, { tls: false }),
    ]);
    expect(await choose(kubectl)).toBe('open');
    expect(await choose(kubectl, { user: 'chaos' })).toBe('scram-sha-512');
    expect(await choose(kubectl, { user: 'operator' })).toBe('tls');
    expect(await choose(kubectl, { clientConfig: writeConfig('security.protocol=SSL') })).toBe('open');
    expect(await choose(kubectl, { clientConfig: writeConfig('security.protocol=PLAINTEXT') })).toBe('plain');
    const clientConfig = writeConfig(...withToken);
    expect(await choose(kubectl, { clientConfig })).toBe('oauth');
    // The API version v1 has OAuth only in this form.
    const custom = listener('custom', 'route', undefined, { authentication: { type: 'custom', sasl: true } });
    expect(await choose(createKubectl([secured[1]!, custom]), { clientConfig })).toBe('custom');
  });

  test.each([
    [
      undefined,
      /requires TLS and a login \(scram-sha-512\); choose a KafkaUser with --kafka-user \(chaos\),/,
    ],
    ['operator', /^the KafkaUser operator does not match any reachable listener: the listener outside /],
    ['stranger', /does not belong to the Kafka shop/],
    ['partner', /has no password or certificate for the KafkaUser partner/],
    ['--all', /is not a valid name/],
  ])('is refused with the user %s', async (user, message) => {
    const inside = listener('inside', 'internal', undefined, { servers: closed.address });
    const kubectl = createKubectl([inside, listener('outside', 'route', 'scram-sha-512')]);
    await expect(chooseListener(kubectl, { user })).rejects.toThrow(message);
  });
});

describe('the certificates and the login', () => {
  const read = (
    own: Served,
    { user, config, hasStatus = true }: { user?: string; config?: string; hasStatus?: boolean },
  ) =>
    readStrimziSecurity(
      createKubectl([own], { hasStatus }),
      { kafka: 'shop', listener: own.name, user },
      config,
      () => {},
    );
  const configuration = { brokerCertChainAndKey: { secretName: 'company', certificate: 'tls.crt' } };
  const [route, nodePort] = [listener('a', 'route'), listener('a', 'nodeport')];

  test('come from the status', async () => {
    expect(await read(route, { user: 'chaos' })).toEqual({
      tls: { ca, checksHostName: true },
      login: { mechanism: 'SCRAM-SHA-512', username: 'chaos', password: 'from the status' },
    });
    expect(await read(route, { user: 'operator' })).toEqual({
      tls: { ca, checksHostName: true, certificate: 'certificate', key: 'key' },
    });
    expect(await read({ ...route, tls: false }, {})).toEqual({});
  });

  test('are also found after the operator has emptied the status', async () => {
    expect(await read(route, { user: 'chaos', hasStatus: false })).toMatchObject({
      tls: { ca: 'cluster CA' },
      login: { password: 'from the prefix' },
    });
    expect((await read({ ...route, configuration }, { hasStatus: false })).tls?.ca).toBe(
      'custom certificate',
    );
  });

  test("the host name is verified, except for Strimzi's own certificates at NodePorts", async () => {
    expect((await read(nodePort, {})).tls?.checksHostName).toBe(false);
    expect((await read({ ...nodePort, configuration }, {})).tls?.checksHostName).toBe(true);
  });

  test("a client configuration gets Strimzi's CA only if it has no trust store", async () => {
    const readTls = async (...lines: string[]) => {
      const { tls } = await read(nodePort, { config: writeConfig(...withToken, ...lines) });
      return [tls?.ca.trim(), tls?.checksHostName];
    };
    expect(await readTls()).toEqual([ca, false]);
    expect(await readTls('ssl.endpoint.identification.algorithm=https')).toEqual([ca, true]);
    expect(await readTls(`ssl.truststore.certificates=${otherCa.replaceAll('\n', ' ')}`)).toEqual([
      otherCa,
      true,
    ]);
  });
});

test.each([
  [{}, /specify the address of a broker/],
  [{ address: open.address, kafkaUser: 'chaos' }, /add --namespace/],
  [{ namespace: 'kafka', kafkaUser: 'chaos', clientConfig: 'client.properties' }, /use only one of them/],
])('attach refuses the options %j', async (wanted, message) => {
  await expect(describeRunningCluster(wanted, () => {})).rejects.toThrow(message);
});
