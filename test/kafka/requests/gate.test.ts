import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { connectionGate, type Gate } from '../../../src/kafka/requests/gate.ts';

const accepted: Socket[] = [];
const server = createServer((socket) => {
  accepted.push(socket.on('error', () => {}).resume());
});
let port: number;
beforeEach(async () => {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  ({ port } = server.address() as AddressInfo);
});
afterEach(() => {
  for (const socket of accepted.splice(0)) socket.destroy();
  server.close();
});

/** Opens a connection as kafkajs does, and collects its events. */
function open(gate: Gate) {
  const events: string[] = [];
  const socket = gate.sockets({
    host: '127.0.0.1',
    port,
    ssl: null as never,
    onConnect: () => events.push('connected'),
  });
  socket.on('error', (error: NodeJS.ErrnoException) => events.push(error.code!));
  return { socket, events };
}

test('an open gate counts open connections', async () => {
  const gate = connectionGate();
  const [first, second] = [open(gate), open(gate)];
  await vi.waitFor(() => expect(gate.connections()).toBe(2));
  second.socket.destroy();
  await vi.waitFor(() => expect(gate.connections()).toBe(1));
  expect([first.events, gate.refused()]).toEqual([['connected'], 0]);
  first.socket.destroy();
});

test('a closed gate resets connections, and refuses new ones until it is open again', async () => {
  const gate = connectionGate();
  const before = open(gate);
  await vi.waitFor(() => expect([gate.connections(), accepted.length]).toEqual([1, 1]));
  const ended = once(accepted[0]!, 'close');
  expect(await gate.close()).toBe(1);
  await ended;
  expect(before.events).toEqual(['connected', 'ECONNRESET']);

  const refused = open(gate);
  await vi.waitFor(() => expect(refused.events).toEqual(['ECONNREFUSED']));
  expect([gate.connections(), gate.refused(), accepted.length]).toEqual([0, 1, 1]);

  await gate.open();
  const after = open(gate);
  await vi.waitFor(() => expect(gate.connections()).toBe(1));
  expect([after.events, gate.refused()]).toEqual([['connected'], 1]);
  after.socket.destroy();
});

test('a connection attempt fails if the gate closes meanwhile', async () => {
  const gate = connectionGate();
  const late = open(gate);
  expect(await gate.close()).toBe(0);
  await vi.waitFor(() => expect(late.events).toContain('ECONNRESET'));
  await sleep(5);
  expect(gate.connections()).toBe(0);
});
