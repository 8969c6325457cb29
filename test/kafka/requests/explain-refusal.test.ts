/** Against real servers with TLS, whose certificates are wrong in different ways. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { createAuthority } from '../../../src/drivers/docker/security/certificates.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { explainRefusal } from '../../../src/kafka/requests/explain-refusal.ts';

const authority = await createAuthority();

/** @returns why a client that trusts the authority does not get in */
async function reasonWith({
  hosts = ['127.0.0.1'],
  expiresInMs = 60_000,
  by = authority,
  demandsCertificate = false,
}) {
  const { certificate: cert, key } = await by.issue('kafka', hosts, expiresInMs);
  // In TLS 1.3 the client learns it only after the handshake, from a closed connection.
  const demand = {
    maxVersion: 'TLSv1.2' as const,
    requestCert: true,
    rejectUnauthorized: true,
    ca: authority.certificate,
  };
  const server = createServer({ cert, key, ...(demandsCertificate && demand) }, (socket) =>
    socket.on('error', () => {}),
  );
  server.on('tlsClientError', () => {}).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const access = {
    bootstrapServers: [`127.0.0.1:${(server.address() as AddressInfo).port}`],
    tls: { ca: authority.certificate, checksHostName: true },
  };
  const admin = openAdmin(access, 'test', { requestTimeoutMs: 500 });
  onTestFinished(() => admin.close());
  const error = await admin.clusterId().catch((thrown: Error) => thrown);
  return explainRefusal(error as Error, access);
}

test('an expired certificate', async () => {
  expect(await reasonWith({ expiresInMs: -1_000 })).toBe('has an expired certificate');
});

test('a certificate for another address names those that it is for', async () => {
  expect(await reasonWith({ hosts: ['kafka1', 'kafka2'] })).toMatch(
    /^has a certificate that is valid for kafka1, kafka2, not for this address; /,
  );
});

test('a certificate of a stranger', async () => {
  expect(await reasonWith({ by: await createAuthority() })).toMatch(/CA that is not in the trust store/);
});

test('a broker that demands a certificate', async () => {
  expect(await reasonWith({ demandsCertificate: true })).toMatch(/requires a client certificate/);
});
