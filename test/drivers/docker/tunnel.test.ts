/** Both ends of the relay, with the real Go program as a child process. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { runCommand } from '../../../src/base/run-command.ts';
import { goFlags } from '../../../src/drivers/docker/images/compile-go.ts';
import { definitionFolder } from '../../../src/drivers/docker/images/definition.ts';
import { forwardPort, openTunnel } from '../../../src/drivers/docker/relay/tunnel.ts';
import { isMissing } from '../../missing-tools.ts';

let program: string;
const getPort = (server: Server) => (server.address() as AddressInfo).port;

async function relayTo(serve: (socket: Socket) => void, { isAllowed = true } = {}) {
  const server = createServer({ allowHalfOpen: true }, (socket) => serve(socket.on('error', () => {})));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${getPort(server)}`;
  const child = spawn(program, isAllowed ? [address] : []);
  const session = await openTunnel({ input: child.stdin.on('error', () => {}), output: child.stdout });
  const entrance = await forwardPort(session, 0, address);
  onTestFinished(() => {
    child.kill();
    for (const each of [server, entrance]) each.close();
  });
  const open = () => {
    const client = connect(getPort(entrance), '127.0.0.1');
    onTestFinished(() => void client.destroy());
    return client;
  };
  return { open, child, server };
}

describe.skipIf(isMissing('go'))('the tunnel', () => {
  beforeAll(async () => {
    const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-relay-'));
    program = join(folder, 'relay');
    await runCommand('go', ['build', ...goFlags, '-o', program], {
      cwd: join(definitionFolder('fault-tools'), 'relay'),
      env: { ...process.env, CGO_ENABLED: '0' },
    });
    return () => rmSync(folder, { recursive: true });
  }, 300_000);

  test('carries the bytes of several connections unchanged', async () => {
    const { open } = await relayTo((socket) => socket.pipe(socket));
    const sent = [1, 70_000, 5_000_000].map((size) => randomBytes(size));
    const received = await Promise.all(sent.map((bytes) => buffer(open().end(bytes))));
    expect(received.map((bytes, i) => bytes.equals(sent[i]!))).toEqual([true, true, true]);
  });

  test('a connection that nobody reads does not block the others', async () => {
    let count = 0;
    const flood = Buffer.alloc(64 * 2 ** 20);
    const { open, server } = await relayTo((socket) =>
      count++ === 0 ? socket.write(flood) : socket.pipe(socket),
    );
    const blocked = open();
    blocked.write(flood);
    await once(server, 'connection');
    expect((await buffer(open().end(Buffer.alloc(20_000_000)))).length).toBe(20_000_000);
    expect(blocked.writableLength).toBeGreaterThan(0);
  });

  test('delivers the last response of a server that closes the connection', async () => {
    const { open } = await relayTo((socket) => socket.end(Buffer.alloc(3_000_000)));
    expect((await buffer(open())).length).toBe(3_000_000);
  });

  test('survives a server that closes thousands of connections', async () => {
    const { open } = await relayTo((socket) => socket.end('hello'));
    for (let round = 0; round < 40; round++)
      expect(new Set(await Promise.all(Array.from({ length: 50 }, () => text(open()))))).toEqual(
        new Set(['hello']),
      );
  });

  test('connects only to the addresses that it was given', async () => {
    const { open } = await relayTo((socket) => socket.end('hello'), { isAllowed: false });
    expect(await text(open())).toBe('');
  });

  test('exits when its input is closed', async () => {
    const { child } = await relayTo(() => {});
    child.stdin.end();
    expect(await once(child, 'exit')).toEqual([0, null]);
  });
});
