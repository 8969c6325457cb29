import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { createAuthority } from '../../../src/drivers/docker/security/certificates.ts';
import { terminateTls } from '../../../src/drivers/docker/security/end-tls.ts';

const host = '127.0.0.1';
const authority = await createAuthority();
const { key, certificate: cert } = await authority.issue('kafka', [host]);
const tls = { key, cert, ca: authority.certificate };

async function dial(): Promise<{ client: Socket; broker: Socket }> {
  const end = new AbortController();
  onTestFinished(() => end.abort());
  const server = createServer().listen({ host, port: 0, signal: end.signal });
  await once(server, 'listening');
  const port = await terminateTls(
    { ...tls, requestCert: true },
    (server.address() as AddressInfo).port,
    end.signal,
  );
  const client = connect({ host, port, ...tls });
  const [broker] = await once(server, 'connection');
  const [greeting] = await once(broker, 'data');
  expect(greeting.readInt32BE()).toBe(greeting.length - 4);
  return { client, broker };
}

test.each([0, 100])('the handshake waits for a broker that responds after %i ms', async (delayMs) => {
  const { client, broker } = await dial();
  const handshake = once(client, 'secureConnect');
  if (delayMs > 0) expect(await Promise.race([handshake, sleep(delayMs, 'waits')])).toBe('waits');
  broker.write(Buffer.from([0, 0, 0, 1, 9]));
  client.write('request');
  expect(String(await once(broker, 'data'))).toBe('request');
  broker.end('last response');
  expect((await client.toArray()).join('')).toBe('last response');
});

test('a dead broker fails the handshake', async () => {
  const { client, broker } = await dial();
  broker.destroy();
  await expect(once(client, 'secureConnect')).rejects.toMatchObject({ code: 'ECONNRESET' });
});

test('a client that gives up its handshake leaves no connection', async () => {
  const { client, broker } = await dial();
  client.destroy();
  await once(broker, 'close');
});
