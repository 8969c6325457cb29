import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { controlServiceLinks } from '../../../src/drivers/docker/service-links.ts';
import { composeProject } from '../../../src/model/cluster/topology.ts';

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

test('the port of a service answers no SYN while its link loses all packets', async () => {
  const end = new AbortController();
  onTestFinished(() => end.abort());
  const proxy = createServer((socket) => socket.on('error', () => {}).pipe(socket));
  await once(proxy.listen({ host: '127.0.0.1', port: 0, signal: end.signal }), 'listening');
  const links = controlServiceLinks([link], async () => ({ isRefusing: false }));
  const port = await links.addLocalPort('link', (proxy.address() as AddressInfo).port, end.signal);
  const dial = () => connect({ port, host: '127.0.0.1', signal: end.signal }).on('error', () => {});
  const syns = links.dropSyns([link], () => Promise.reject(new Error('there is no gateway')));
  await syns.on();
  const waiting = dial();
  await sleep(300);
  expect([waiting.connecting, waiting.destroyed]).toEqual([true, false]);

  await syns.off();
  const later = dial();
  later.write('hello');
  expect(String(await once(later, 'data'))).toBe('hello');
});

test('the gateway of a Compose project drops the SYNs of such a link, and no other packets', async () => {
  const ofProject = { ...link, source: composeProject, port: 9092 };
  const links = controlServiceLinks([ofProject], async () => ({ isRefusing: false }));
  const release = vi.fn();
  const holdRules = vi.fn(async () => ({ release, countLost: async () => 0 }));
  links.setGateway('gateway-2');
  const syns = links.dropSyns([ofProject], holdRules);
  await syns.on();
  expect(holdRules).toHaveBeenCalledExactlyOnceWith('gateway-2', ['input lose=100 syn to-port=9092']);
  await syns.off();
  expect(release).toHaveBeenCalledOnce();
});
