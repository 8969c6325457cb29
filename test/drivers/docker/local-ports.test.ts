import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import type { LocalPort } from '../../../src/features/service/compose/published-ports.ts';
import { serveLocalPorts } from '../../../src/features/service/run/project/local-ports.ts';

async function listen(answer: string, port = 0, host = '127.0.0.1') {
  const server = createServer((client) => client.end(answer)).listen(port, host);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { port: (server.address() as AddressInfo).port, close: () => server.close() };
}

async function findFreePort(): Promise<number> {
  const { port, close } = await listen('');
  close();
  return port;
}

const local = (service: string, port: number, leadsTo: LocalPort['leadsTo']): LocalPort => ({
  ...{ service, port, leadsTo },
  ...{ target: 1, host: undefined },
});
const read = (port: number): Promise<string> => text(connect(port, '127.0.0.1'));

test('the ports lead to the copy and to a living broker, and the original cannot take them', async () => {
  const [copy, broker] = [await listen('copy'), await listen('broker')];
  const [db, kafka, app, dead] = await Promise.all([
    findFreePort(),
    findFreePort(),
    findFreePort(),
    findFreePort(),
  ]);
  const held = await serveLocalPorts(
    [local('db', db, 'copy'), local('kafka', kafka, 'kafka'), local('app', app, 'nothing')],
    { toLocalUrl: () => `http://127.0.0.1:${copy.port}/` },
    [broker.port, dead].map((port) => `127.0.0.1:${port}`),
  );
  expect([await read(db), await read(kafka), await read(kafka)]).toEqual(['copy', 'broker', 'broker']);
  broker.close();
  await expect(read(kafka)).rejects.toThrow('ECONNRESET');
  await expect(listen('original', db)).rejects.toThrow('EADDRINUSE');
  await listen('the command itself', app);
  held[Symbol.dispose]();
  await listen('original', db);
  expect(await read(db)).toBe('original');
});

test('all taken ports are named, also of a service that does not start, and none stays held', async () => {
  const [db, cloud, free] = [await listen(''), await listen(''), await findFreePort()];
  const ports = [
    local('cache', free, 'copy'),
    local('db', db.port, 'copy'),
    local('cloud', cloud.port, 'nothing'),
  ];
  await expect(serveLocalPorts(ports, undefined, [])).rejects.toThrow(
    `another program listens at localhost:${db.port} (db) and localhost:${cloud.port} (cloud)`,
  );
  await listen('', free);
});
