/**
 * The arm64 helpers of the installed package, in QEMU's user-mode emulation. It translates their
 * instructions, and passes their system calls to this kernel. It has no sockets for nftables, so packet loss
 * is not tested.
 */
import { once } from 'node:events';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { Toxiproxy } from 'toxiproxy-node-client';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { launch } from '../../../src/base/launch.ts';
import { runCommand } from '../../../src/base/run-command.ts';
import { formatPingCommand } from '../../../src/drivers/docker/host-program.ts';
import { forwardPort, openTunnel } from '../../../src/drivers/docker/relay/tunnel.ts';
import { formatRules } from '../../../src/drivers/docker/slow-disks.ts';
import type { PingResult } from '../../../src/model/cluster/ping.ts';
import { install } from '../engines/stand-ins/engines.ts';
import { programFolder } from '../engines/stand-ins/install-package.ts';
import { waitFor } from '../in-use/cluster/wait-for.ts';

/** It refuses programs for any other architecture. */
const emulator = 'qemu-aarch64';
const locate = (helper: string) => join(programFolder, '../kafka-chaos/dist/helpers/arm64', helper);

const fromHex = (...parts: string[]) => Buffer.from(parts.join('').replaceAll(' ', ''), 'hex');
const ordersPartition0 = '00000001 0006 6f7264657273 00000001 00000000';
/** OffsetCommit 2: the member "m" of the group "g" commits offset 42. */
const commit = fromHex(
  '0000003a 0008 0002 00000007 ffff',
  '0001 67 00000001 0001 6d ffffffffffffffff',
  ordersPartition0,
  '000000000000002a 0000',
);
const rebalanceInProgress = fromHex('0000001a 00000007', ordersPartition0, '001b');

beforeAll(() => install({ [emulator]: 'qemu-user' }));

function start(helper: string, ...args: string[]) {
  const { child, end } = launch([emulator, locate(helper), ...args], { stdio: ['pipe', 'pipe', 'inherit'] });
  onTestFinished(() => end());
  return child;
}

/** @returns the address of a server that gives one response to every request */
async function serve(response: Buffer | string): Promise<string> {
  const server = createServer((socket) =>
    socket.on('data', () => socket.write(response)).on('error', () => {}),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function findFreePort(): Promise<number> {
  await using server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

async function ping(address: string): Promise<PingResult> {
  const command = formatPingCommand([{ address, request: commit }], { timeoutMs: 10_000, idleMs: 50 });
  return JSON.parse(await runCommand(emulator, [locate('node-host'), ...command]))[0];
}

async function startToxiproxy() {
  const [apiPort, tapPort] = [await findFreePort(), await findFreePort()];
  start('toxiproxy', '-host=127.0.0.1', `-port=${apiPort}`, `-tap-port=${tapPort}`).stdout!.resume();
  const api = new Toxiproxy(`http://127.0.0.1:${apiPort}`);
  await waitFor('Toxiproxy responds', () => api.getVersion());
  const upstream = await serve(rebalanceInProgress);
  return {
    proxy: await api.createProxy({ name: 'link', listen: '127.0.0.1:0', upstream }),
    async callTap(body: object): Promise<unknown> {
      const request = { method: 'POST', body: JSON.stringify(body) };
      return await (await fetch(`http://127.0.0.1:${tapPort}`, request)).json();
    },
  };
}

test('node-host pings through Toxiproxy, whose toxic delays the response', async () => {
  const { proxy } = await startToxiproxy();
  const attributes = { latency: 2_000, jitter: 0 };
  await proxy.addToxic({ name: 'slow', type: 'latency', stream: 'downstream', toxicity: 1, attributes });
  const { answer, bytes, firstMs } = await ping(proxy.listen);
  expect({ answer, bytes }).toEqual({ answer: 'bytes', bytes: rebalanceInProgress.length });
  expect(firstMs).toBeGreaterThanOrEqual(2_000);
});

test("Toxiproxy's tap decodes a request and its response", async () => {
  const { callTap } = await startToxiproxy();
  // The tap does not record connections to 127.0.0.1.
  const listen = `127.0.0.2:${await findFreePort()}`;
  await callTap({ link: { name: 'link', broker: 'broker-1', listen } });
  await callTap({ step: 'start' });
  await ping(listen);
  expect(await callTap({ step: 'end' })).toMatchObject({
    events: expect.arrayContaining([
      expect.objectContaining({
        kind: 'wire-commit',
        group: 'g',
        source: 'orders-0',
        offset: 42,
        outcome: 27,
      }),
    ]),
  });
});

test('the relay carries a connection', async () => {
  const address = await serve('pong');
  const { stdin, stdout } = start('relay', address);
  const tunnel = await openTunnel({ input: stdin!, output: stdout! });
  const entrance = await forwardPort(tunnel, 0, address);
  onTestFinished(() => void entrance.close());
  const client = connect((entrance.address() as AddressInfo).port, '127.0.0.1').end('ping');
  expect(await text(client)).toBe('pong');
});

test('slow-disk mounts its file system, and delays a flush', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-arm64-'));
  const rules = join(folder.path, 'rules');
  writeFileSync(rules, formatRules([{ delayMs: 2_000, operations: ['flushes'], folder: '.' }]));
  const data = mkdtempDisposableSync(join(folder.path, 'data-')).path;
  const slowDisk = [emulator, locate('slow-disk')];
  // The mount ends with its namespace.
  const command = ['--mount', ...slowDisk, 'run', data, rules, '0', ...slowDisk, 'write', data];
  const { writeMs, flushMs } = JSON.parse(await runCommand('unshare', command));
  expect(writeMs).toBeLessThan(2_000);
  expect(flushMs).toBeGreaterThanOrEqual(2_000);
});
