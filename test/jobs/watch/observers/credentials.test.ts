import { once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import { createServer } from 'node:tls';
import { expect, onTestFinished, test, vi } from 'vitest';
import { accessAt } from '../../../../src/drivers/attached/access.ts';
import { connectKubernetes, type Kubectl } from '../../../../src/drivers/attached/kubernetes/kubectl.ts';
import { type Authority, createAuthority } from '../../../../src/drivers/docker/security/certificates.ts';
import { explainOwnRefusal, followCredentials } from '../../../../src/jobs/watch/observers/credentials.ts';
import { openAdmin } from '../../../../src/kafka/requests/admin.ts';
import { kafkajsAccess } from '../../../../src/kafka/requests/security.ts';
import { accessThrough, splitAddress } from '../../../../src/model/cluster/access.ts';
import { tlsOptions } from '../../../../src/model/cluster/tls-options.ts';
import { fakeBroker } from '../../../kafka/requests/fake-broker.ts';
import { createContext } from '../evidence/context.ts';

vi.mock('../../../../src/drivers/attached/kubernetes/kubectl.ts');

/** @returns the address of a broker whose certificate this authority has signed */
async function startBroker(authority: Authority): Promise<string> {
  const broker = await fakeBroker('topic', 1, 9);
  const { certificate: cert, key } = await authority.issue('kafka');
  const server = createServer({ cert, key }, (client) => {
    const upstream = connect(splitAddress(broker.server));
    for (const socket of [client, upstream]) socket.on('error', () => {});
    client.pipe(upstream).pipe(client);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    broker.close();
  });
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test("follows a CA that so far only Strimzi's Secret has, and trusts no other", async () => {
  const [oldCa, newCa] = [await createAuthority('v0'), await createAuthority('v1')];
  let published = oldCa;
  const kafka = {
    metadata: { name: 'shop' },
    spec: { kafka: { listeners: [{ name: 'tls', type: 'nodeport', tls: true }] } },
    status: { listeners: [{ name: 'tls', certificates: [oldCa.certificate] }] },
  };
  const run: Kubectl['run'] = async ([, name]) =>
    JSON.stringify(
      name === 'secrets/shop-cluster-ca-cert' ? { data: { 'ca.crt': btoa(published.certificate) } } : kafka,
    );
  vi.mocked(connectKubernetes).mockResolvedValue({ run } as Kubectl);
  const sources = {
    kubernetes: { namespace: 'kafka', namespaceUid: 'a', strimzi: { kafka: 'shop', listener: 'tls' } },
  };
  const access = await accessAt([], sources, () => {});
  const ofKafkajs = kafkajsAccess(access).ssl as ReturnType<typeof tlsOptions>;
  const tryBroker = async (authority: Authority): Promise<Error | undefined> => {
    await using admin = openAdmin(accessThrough(access, await startBroker(authority)), 'test');
    return await admin.clusterId().then(
      () => undefined,
      (error: Error) => error,
    );
  };

  published = newCa;
  const error = (await tryBroker(newCa))!;
  expect(explainOwnRefusal(error, access)).toContain('not in the trust store');
  const { context, said } = createContext();
  await followCredentials(context, sources, access)(error);

  expect([await tryBroker(newCa), await tryBroker(oldCa)]).toEqual([undefined, undefined]);
  expect(await tryBroker(await createAuthority('stranger'))).toBeInstanceOf(Error);
  expect(ofKafkajs.secureContext).toBe(tlsOptions(access.tls!).secureContext);
  expect(said()).toEqual(['not-checked: whether your clients trust the new CA']);
});
