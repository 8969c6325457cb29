/** Faults of Toxiproxy on containers that run already, as a bare TCP connection feels them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { waitUntil } from '../../../src/base/promises.ts';
import { attachCluster } from '../../../src/index.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { rawProducer } from '../../../src/kafka/requests/raw-producer.ts';
import { bulkRequest, pingRequest } from '../../../src/model/cluster/ping.ts';
import { listenAfter } from '../bare-client.ts';
import { docker, listResources } from '../engine.ts';
import { execute } from '../program.ts';
import { compose, type Project, startProject } from './projects.ts';
import { servers, waitUntilInSync } from './watching.ts';

describe.skipIf('missing' in compose)('Toxiproxy in front of a compose project', () => {
  const admin = openAdmin({ bootstrapServers: servers }, 'proxies-test');
  const ping = (server: string) => listenAfter(server, pingRequest('client'), 600);
  const toSecond = { from: 'clients', to: { node: 'node-2' } } as const;
  const listStarts = () =>
    Promise.all(
      [1, 2, 3].map(async (id) => (await docker.getContainer(`shop-kafka${id}-1`).inspect()).State.StartedAt),
    );
  let project: Project;
  beforeAll(async () => {
    project = await startProject('kraft');
    await waitUntilInSync(admin, 5_000);
  });
  afterAll(async () => {
    await admin.close();
    await project[Symbol.asyncDispose]();
  });

  test('adds latency, limits bandwidth, resets and cuts, and leaves the project as it was', async () => {
    const starts = await listStarts();
    {
      await using cluster = await attachCluster(servers[0]!);
      await cluster.createTopic('replicated', { partitions: 3 });
      await cluster.inject('latency', { from: 'everyone', to: { node: 'node-2' } }, { latencyMs: 200 });
      const times = (await Promise.all(servers.map(ping))).map(({ lastMs }) => Math.round(lastMs!));
      console.log('latency, in ms', times, cluster.faults()[0]!.evidence);
      expect(times.map((ms) => ms >= 200)).toEqual([false, true, false]);
      await cluster.heal();

      // Followers have found their way through the proxies, and do not wait for a timeout.
      const producer = await rawProducer({
        access: cluster.access,
        clientId: 'test',
        topic: 'replicated',
        giveUpAfterMs: 5_000,
      });
      const attempts = await Promise.all([0, 1, 2].map((partition) => producer.send(partition, 'value/1')));
      await producer.close();
      expect(attempts.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok']);

      // The broker answers these small requests one by one. The limit must be below what a cold broker
      // manages.
      await cluster.inject('bandwidth', toSecond, { kilobytesPerSecond: 200 });
      const { pieces, lastMs } = await listenAfter(servers[1]!, bulkRequest('client', 300_000), 1_000);
      const rate = pieces.reduce((sum, bytes) => sum + bytes, 0) / lastMs!;
      console.log('bandwidth, in KB/s', rate);
      expect(rate).toBeGreaterThan(60);
      expect(rate).toBeLessThan(220);
      await cluster.heal();

      await cluster.inject('reset', toSecond);
      expect(await ping(servers[1]!)).toMatchObject({ pieces: [], endMs: expect.any(Number) });
      await cluster.heal();

      await cluster.inject('slow-close', toSecond, { delayMs: 500 });
      await cluster.heal();
      await cluster.inject('slice', toSecond);
      await cluster.heal();
      await cluster.inject('limit-data', toSecond, { bytes: 100 });
      expect((await ping(servers[1]!)).pieces).toEqual([100]);
      await cluster.heal();

      await cluster.inject(
        'request',
        { from: { allOf: 'broker' }, to: { allOf: 'broker' }, service: 'replication' },
        { api: 'Fetch', do: 'lose-answer', times: 1 },
      );
      await cluster.heal();

      // The rules of the kernel also meet connections that go through a proxy.
      await cluster.inject('blackhole', toSecond);
      expect((await ping(servers[1]!)).pieces).toEqual([]);
      await cluster.heal();
      expect((await ping(servers[1]!)).lastMs).toBeLessThan(200);
    }
    await waitUntilInSync(admin);
    expect(await listResources()).toEqual([]);
    expect(await listStarts()).toEqual(starts);
  });

  test('a node that restarts gets its latency again', async () => {
    await using cluster = await attachCluster(servers[0]!);
    await cluster.inject('latency', toSecond, { latencyMs: 200 });
    await (await cluster.inject('stop', { node: 'node-2' })).heal();
    expect((await ping(servers[1]!)).lastMs).toBeGreaterThan(200);
  });

  test('after kill -9, the latency ends without any command', async () => {
    await waitUntilInSync(admin);
    const child = spawn(process.execPath, [join(import.meta.dirname, 'delay-and-wait.ts')], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    await once(child.stdout, 'data');
    expect((await ping(servers[1]!)).lastMs).toBeGreaterThan(200);
    child.kill('SIGKILL');
    const isFast = async () => ((await ping(servers[1]!)).lastMs ?? Infinity) < 200;
    expect(await waitUntil(isFast, { atMostMs: 5_000 })).toBe(true);
    await waitUntilInSync(admin);
    await execute(['clean']);
    expect(await listResources()).toEqual([]);
  });
});
