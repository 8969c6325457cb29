/** Against a real server, whose authority is only installed in the system, as a company's is. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { createAuthority } from '../../../src/drivers/docker/security/certificates.ts';
import { write } from './scene.ts';

/** Node reads the authorities of the system once for each process. */
const client = `
import { readClientConfig } from './src/kafka/access/client-config.ts';
import { openAdmin } from './src/kafka/requests/admin.ts';
import { explainRefusal } from './src/kafka/requests/explain-refusal.ts';
const [, file, server] = process.argv;
const access = { bootstrapServers: [server], ...(await readClientConfig(file, console.log)) };
const admin = openAdmin(access, 'test');
await admin.clusterId().catch((error) => console.log(explainRefusal(error, access) ?? error.message));
await admin.close();
`;

test('without a trust store, the authorities of the system are trusted', async () => {
  const authority = await createAuthority();
  const { certificate: cert, key } = await authority.issue('kafka', ['127.0.0.1']);
  // The broker closes the connection after a trusted handshake.
  const server = createServer({ cert, key }, (socket) => socket.on('error', () => {}).destroy());
  server.on('tlsClientError', () => {}).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const file = write('client.properties', 'security.protocol=SSL');
  const connect = async (systemAuthorities: string) => {
    const env = { ...process.env, SSL_CERT_FILE: write('system.pem', systemAuthorities) };
    const args = ['--input-type=module-typescript', '--eval', client, file, address];
    return (await promisify(execFile)(process.execPath, args, { env })).stdout;
  };
  const stranger = await createAuthority();
  expect(await connect(stranger.certificate)).toMatch(/CA that is not in the trust store/);
  expect(await connect(authority.certificate)).toMatch(/Connection closed/);
});
