import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { openBootstrapPorts } from '../../../src/drivers/docker/bootstrap-ports.ts';

test('a bootstrap port refuses connections from the death of its broker until it listens again', async () => {
  const end = new AbortController();
  onTestFinished(() => end.abort());
  let [isDead, closed, reportDeath] = [false, 0, () => {}];
  const proxy = createServer((socket) => {
    socket.on('error', () => {});
    if (!isDead) return socket.pipe(socket);
    closed++;
    return socket.destroy();
  });
  await once(proxy.listen({ host: '127.0.0.1', port: 0, signal: end.signal }), 'listening');
  const { port } = proxy.address() as AddressInfo;
  const [address] = await openBootstrapPorts(
    [{ node: 'broker-1', port, untappedPort: port }],
    {
      async watch(report) {
        reportDeath = () => report({ node: 'broker-1', running: false, exitCode: 137 });
      },
    },
    end.signal,
  );
  const echo = () => {
    const socket = connect(Number(address!.split(':')[1]), '127.0.0.1');
    socket.write('hello');
    return once(socket, 'data')
      .then(String, ({ code }) => code)
      .finally(() => socket.destroy());
  };

  expect(await echo()).toBe('hello');
  isDead = true;
  reportDeath();
  await expect.poll(() => closed, { timeout: 10_000 }).toBeGreaterThan(1);
  expect(await echo()).toBe('ECONNREFUSED');
  isDead = false;
  await expect.poll(echo, { timeout: 10_000 }).toBe('hello');
});
