/** Against real TLS servers that look at the server name, as routers do. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type TLSSocket } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { ask } from '../../../src/drivers/attached/ask.ts';
import { pingBroker, requireReachable } from '../../../src/drivers/attached/reach.ts';
import { createAuthority } from '../../../src/drivers/docker/security/certificates.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { pingRequest, withTls } from '../../../src/model/cluster/ping.ts';
import { fakeBroker } from '../../kafka/requests/fake-broker.ts';

const authority = await createAuthority();
const { certificate: cert, key } = await authority.issue('router', ['localhost', '127.0.0.1']);
const tls = { ca: authority.certificate, checksHostName: true };

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

async function startBroker() {
  const broker = await fakeBroker('orders', 1, 9);
  onTestFinished(broker.close);
  const forward = (socket: Socket) => {
    const upstream = connect(Number(broker.server.split(':')[1]), '127.0.0.1');
    for (const each of [socket, upstream]) each.on('error', () => {});
    socket.pipe(upstream).pipe(socket);
  };
  return { address: broker.server, forward };
}

/** Terminates TLS, and knows only the name `localhost`. */
async function startRouter() {
  const { forward } = await startBroker();
  const route = (socket: TLSSocket) =>
    socket.servername === 'localhost' ? forward(socket) : socket.destroy();
  return await listen(createTlsServer({ cert, key }, route));
}

test('a client and a ping get through a router with the server name, and not with an IP address', async () => {
  const port = await startRouter();
  await requireReachable({ bootstrapServers: [`localhost:${port}`], tls });
  expect(await pingBroker(`localhost:${port}`, { tls })).toMatchObject({ answer: 'bytes' });
  // The router completes the handshake, which does not show that a broker is there.
  expect((await pingBroker(`127.0.0.1:${port}`, { tls })).answer).toMatch(/closed|reset/);
});

test('a broker gets its server name also if the bootstrap server is an IP address', async () => {
  const port = await startRouter();
  await using admin = openAdmin({ bootstrapServers: ['127.0.0.1:1', `localhost:${port}`], tls }, 'test');
  expect(await admin.clusterId()).toBe('fake');
});

test('the ClientHello of a ping has a server name, but never an IP address', async () => {
  const names: string[] = [];
  const SNICallback = (name: string, proceed: (error: null) => void) => {
    names.push(name);
    proceed(null);
  };
  const port = await listen(createTlsServer({ cert, key, SNICallback }));
  for (const host of ['kafka.example.com', '10.0.0.1', '::1']) {
    const { text } = await ask(`127.0.0.1:${port}`, withTls(pingRequest('client'), host), {
      timeoutMs: 10_000,
      idleMs: 0,
    });
    expect(text.slice(0, 2)).toBe('\x16\x03');
  }
  expect(names).toEqual(['kafka.example.com']);
});

test('a load balancer may send the first connection to a broker that is down', async () => {
  const { forward } = await startBroker();
  let connections = 0;
  const port = await listen(
    createServer((socket) => (++connections === 1 ? socket.destroy() : forward(socket))),
  );
  await expect(requireReachable({ bootstrapServers: [`127.0.0.1:${port}`] })).resolves.toBeUndefined();
});

test.each([
  ['localhost', /or a router has no route for the server name localhost$/],
  ['127.0.0.1', /use a host name instead of the IP address$/],
])('a port at %s that closes every connection is not said to lack TLS', async (host, message) => {
  const port = await listen(createServer((socket) => socket.destroy()));
  await expect(requireReachable({ bootstrapServers: [`${host}:${port}`], tls })).rejects.toThrow(message);
});

test('a port lacks TLS if it answers a request without TLS', async () => {
  const { forward } = await startBroker();
  const serve = (socket: Socket) =>
    socket.once('data', (data: Buffer) => {
      // Kafka takes a ClientHello for a request of an invalid size.
      if (data[0] !== 0) return void socket.destroy();
      socket.unshift(data);
      forward(socket);
    });
  const port = await listen(createServer(serve));
  await expect(requireReachable({ bootstrapServers: [`localhost:${port}`], tls })).rejects.toThrow(
    'does not use TLS, but the client configuration has security.protocol=SSL',
  );
});
