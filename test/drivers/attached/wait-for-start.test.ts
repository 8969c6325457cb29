import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { findListeningAddress } from '../../../src/drivers/attached/wait-for-start.ts';

async function listen(serve: (socket: Socket) => void) {
  const server = createServer((socket) => serve(socket.on('error', () => {}))).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { server, address: `127.0.0.1:${(server.address() as AddressInfo).port}` };
}

test('tries again while a port closes its connections, as that of a starting container does', async () => {
  const said: string[] = [];
  const { address } = await listen((socket) =>
    said.length === 0 ? socket.destroy() : socket.end('HTTP/1.1 400'),
  );
  // Only a later connection can show which protocol the port speaks.
  await expect(findListeningAddress([address], {}, (line) => said.push(line))).rejects.toThrow(
    'is not a Kafka broker',
  );
  expect(said).toEqual([`the cluster seems to be starting: waiting up to 60 s for ${address}`]);
});

test('does not wait for a port that refuses connections', async () => {
  const { server, address } = await listen(() => {});
  await once(server.close(), 'close');
  const said: string[] = [];
  await expect(findListeningAddress([address], {}, (line) => said.push(line))).rejects.toThrow('refused');
  expect(said).toEqual([]);
});
