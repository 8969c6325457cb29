/** Against real sockets that answer like a broker, like one with TLS, and like other programs. */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { discoverCluster } from '../../../src/drivers/attached/discover.ts';
import { parseListeners, readListeners } from '../../../src/drivers/attached/listeners.ts';
import { findRelease } from '../../../src/kafka/requests/kafka-version.ts';

/** @returns the address of a server that handles each connection like this */
async function serverThat(answers: (socket: Socket) => void): Promise<string> {
  const server = createServer((socket) => {
    socket.on('error', () => {});
    answers(socket);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test.each<[string, (socket: Socket) => void, RegExp]>([
  [
    'TLS',
    (socket) => socket.once('data', () => socket.end(Buffer.from('15030300020246', 'hex'))),
    /requires TLS; use --client-config to specify the client.properties file of one of your clients$/,
  ],
  [
    'a web server',
    (socket) => socket.once('data', () => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n')),
    /is not a Kafka broker: it responds with a different protocol$/,
  ],
  [
    'a port without a broker behind it',
    (socket) => socket.end(),
    /^cannot reach a broker at .*: the connection was closed immediately: either the broker has not started yet, or the port requires TLS$/,
  ],
  [
    'a login',
    (socket) => {
      // ApiVersions is answered before a login; anything else closes the connection.
      socket.once('data', () => {
        socket.write(Buffer.from('000000100000000100000000000100030000000c', 'hex'));
        socket.once('data', () => socket.destroy());
      });
    },
    /requires a login \(SASL\); use --client-config to specify the client.properties file of one of your clients$/,
  ],
])('says in one sentence that the address has %s', async (_, answers, message) => {
  await expect(discoverCluster(await serverThat(answers))).rejects.toThrow(message);
});

test('says in one sentence that nothing listens, or that it is no address', async () => {
  await expect(discoverCluster('127.0.0.1:1')).rejects.toThrow(
    'cannot reach a broker at 127.0.0.1:1: the connection was refused',
  );
  await expect(discoverCluster('kafka')).rejects.toThrow(
    '"kafka" is not a valid address; use host:port, such as localhost:9092',
  );
});

test('reads the listeners of a broker', () => {
  expect(parseListeners('PLAINTEXT://kafka1:9092,CONTROLLER://:9093,V6://[::1]:1')).toEqual([
    { name: 'PLAINTEXT', host: 'kafka1', port: 9092 },
    { name: 'CONTROLLER', host: '', port: 9093 },
    { name: 'V6', host: '::1', port: 1 },
  ]);
  const config = new Map(
    Object.entries({
      listeners: 'INSIDE://:19092,OUTSIDE://:9092',
      'advertised.listeners': 'INSIDE://kafka1:19092,OUTSIDE://localhost:29092',
      'inter.broker.listener.name': 'INSIDE',
      'controller.listener.names': 'SSL',
      'listener.security.protocol.map': 'INSIDE:PLAINTEXT,OUTSIDE:SASL_SSL',
    }).map(([key, value]) => [key, { value }]),
  );
  expect(readListeners(config, { host: 'localhost', port: 29_092 })).toEqual({
    host: 'kafka1',
    ports: { client: 9092, replication: 19_092 },
    tls: ['client', 'quorum'],
  });
});

test('tells the release by the newest requests that a broker knows', () => {
  const known = (versions: Record<number, number>) =>
    Object.entries({ ...versions, 55: 0 }).map(([apiKey, maxVersion]) => ({
      apiKey: Number(apiKey),
      minVersion: 0,
      maxVersion,
    }));
  expect(findRelease(known({ 0: 11, 1: 17, 29: 3 }))).toBe('3.9');
  expect(findRelease(known({ 0: 13, 1: 18, 29: 3, 42: 3 }))).toBe('4.4');
  expect(findRelease(known({ 0: 9, 1: 13, 29: 3 }))).toBe('3.3');
  expect(findRelease(known({ 0: 9, 1: 12, 29: 2 }))).toBe('2.8');
  expect(findRelease(known({ 0: 7, 1: 11, 29: 1 }))).toBe('unknown');
});
