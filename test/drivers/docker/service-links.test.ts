import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { controlServiceLinks } from '../../../src/drivers/docker/service-links.ts';

const link = {
  name: 'link',
  source: 'service',
  destination: 'broker-1',
  service: 'client',
  port: 1,
} as const;

test('the port of a service refuses connections while its broker is dead, or its link is cut', async () => {
  const end = new AbortController();
  onTestFinished(() => end.abort());
  let [isDead, isCut, reportDeath] = [false, false, () => {}];
  const proxy = createServer((socket) => socket.on('error', () => {}).pipe(socket));
  await once(proxy.listen({ host: '127.0.0.1', port: 0, signal: end.signal }), 'listening');
  const links = controlServiceLinks([link], async (body) => ({
    isRefusing: isCut || (isDead && (body as { link: { wasDead: boolean } }).link.wasDead),
  }));
  const port = await links.addLocalPort('link', (proxy.address() as AddressInfo).port, end.signal);
  links.followBrokers(
    {
      async watch(report) {
        reportDeath = () => report({ node: 'broker-1', running: false, exitCode: 137 });
      },
    },
    end.signal,
  );
  const echo = () => {
    const socket = connect(port, '127.0.0.1');
    socket.write('hello');
    return once(socket, 'data')
      .then(String, ({ code }) => code)
      .finally(() => socket.destroy());
  };

  expect(await echo()).toBe('hello');
  isDead = true;
  reportDeath();
  await expect.poll(echo, { timeout: 10_000 }).toBe('ECONNREFUSED');
  isDead = false;
  await expect.poll(echo, { timeout: 10_000 }).toBe('hello');

  for (const expected of ['ECONNREFUSED', 'hello']) {
    isCut = !isCut;
    await links.update('link');
    expect(await echo()).toBe(expected);
  }
});
