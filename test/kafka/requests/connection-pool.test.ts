import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { ConnectionPool, type PoolOptions } from '../../../src/kafka/requests/connection-pool.ts';
import { fakeBroker } from './fake-broker.ts';

async function openPool(options: Partial<PoolOptions> = {}) {
  const broker = await fakeBroker('topic', 1, 9);
  const pool = new ConnectionPool(broker.server, {
    ...{ access: { bootstrapServers: [] }, clientId: 'test', requestTimeoutMs: 30_000 },
    ...{ spareUpTo: 0, maxConnections: 3, isMuted: () => false, ...options },
  });
  onTestFinished(() => {
    pool.close();
    broker.close();
  });
  const take = async (partition: number) => {
    const claim = pool.claim(partition);
    return { ...claim, connection: (await claim.connection)! };
  };
  return { broker, pool, take };
}

test('a stalled partition causes no further connections, and does not delay another partition', async () => {
  const { broker, pool, take } = await openPool();
  await take(0);
  for (let i = 0; i < 50; i++) pool.claim(0);
  expect((await take(1)).connection).toBeDefined();
  await expect.poll(broker.connections).toBe(2);
});

test('each partition has a connection before the broker becomes slow, although one was enough', async () => {
  const { broker, take } = await openPool({ spareUpTo: 5 });
  const writeInTurn = async () => {
    for (const partition of [0, 1]) (await take(partition)).release();
    return broker.connections();
  };
  await expect.poll(writeInTurn).toBe(2);
  for (let i = 0; i < 20; i++) await writeInTurn();
  expect(broker.connections()).toBe(2);
});

test('a broker that recovers gets the newest attempt, and no backlog', async () => {
  const { take } = await openPool();
  const first = await take(0);
  const waiting = [take(0), take(0), take(0)];
  await sleep(120);
  first.release();
  const hasConnection = (await Promise.all(waiting)).map(({ connection }) => connection !== undefined);
  expect(hasConnection).toEqual([false, false, true]);
});

test('1,000 partitions take turns on a few connections', async () => {
  const { take } = await openPool();
  const used = new Set();
  const attempt = async (partition: number) => {
    const { connection, release } = await take(partition);
    used.add(connection);
    setImmediate(release);
  };
  await Promise.all(Array.from({ length: 1_000 }, (_, partition) => attempt(partition)));
  expect(used).not.toContain(undefined);
  expect(used.size).toBeLessThanOrEqual(3);
});

test('a full pool replaces a connection whose attempt has timed out', async () => {
  const { take } = await openPool({ maxConnections: 1 });
  const lost = await take(0);
  lost.giveUp();
  expect((await take(0)).connection.isConnected()).toBe(true);
  expect(lost.connection.isConnected()).toBe(false);
});

test('an attempt without a connection proves an outage only if the broker is silent', async () => {
  const { pool, take } = await openPool({ maxConnections: 1 });
  const first = await take(0);
  expect(pool.claim(0).giveUp()).toBe(true);
  pool.claim(1);
  const last = pool.claim(2);
  first.release();
  expect(last.giveUp()).toBe(false);
});
