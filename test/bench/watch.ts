/**
 * What `watch` costs a cluster of 9 brokers in 3 racks and 3,000 partitions, of which 20 groups have read
 * 1,000, in a minute without a change. `npm run bench -- watch 1 OTHER_CHECKOUT` measures another version on
 * the same cluster, too.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { waitUntil } from '../../src/base/promises.ts';
import { startCluster } from '../../src/index.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import { commitOffsets } from '../../src/kafka/requests/describe-cluster.ts';
import { createTopics, openBulkConnections } from '../../src/kafka/requests/topics.ts';

const measuredMs = 60_000;
/** New partitions keep the brokers busy for a while, and a watch lowers its rate if writes are slow. */
const settleMs = 20_000;

export async function benchWatch(repeats: number, otherCheckout: string | undefined): Promise<boolean> {
  await using cluster = await startCluster({ mode: 'kraft', kafka: '3.9.2', brokers: 9, zones: 3 });
  const access = { bootstrapServers: cluster.bootstrapServers };
  await using admin = openAdmin(access, 'bench');
  const bulk = openBulkConnections(access);
  const topics = { prefix: 'topic', count: 60, partitions: 50, replicationFactor: 3 };
  await createTopics(bulk, topics, new AbortController().signal).finally(bulk.close);
  const offsets = new Map(Array.from({ length: topics.partitions }, (_, partition) => [partition, 0]));
  for (let group = 0; group < 20; group++)
    await commitOffsets(admin, `group-${group}`, `topic-${group}`, offsets);
  await waitUntil(async () => (await admin.outOfSync(9)).length === 0, { atMostMs: 120_000, pollMs: 2_000 });
  await sleep(settleMs);

  const checkouts = [
    ...(otherCheckout === undefined ? [] : [otherCheckout]),
    join(import.meta.dirname, '../..'),
  ];
  for (let round = 0; round < repeats; round++) {
    for (const checkout of checkouts)
      console.log(checkout, await measure(checkout, access.bootstrapServers[0]!));
  }
  return true;
}

async function measure(checkout: string, address: string) {
  const out = mkdtempSync(join(tmpdir(), 'kafka-chaos-bench-'));
  const counter = ['--import', join(import.meta.dirname, 'count-traffic.ts')];
  const args = [...counter, resolve(checkout, 'src/cli.ts'), 'watch', address, '--out', out];
  const watch = spawn(process.execPath, [...args, '--', 'sh', '-c', 'echo ready; read _ || true'], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const closed = once(watch, 'close');
  const samples: Record<string, number>[] = [];
  for await (const line of createInterface({ input: watch.stdout })) {
    if (line === 'ready') watch.kill('SIGUSR2');
    else if (!line.startsWith('traffic ')) console.error(line);
    else if (samples.push(JSON.parse(line.slice('traffic '.length))) === 2) watch.stdin.end();
    else setTimeout(() => watch.kill('SIGUSR2'), measuredMs);
  }
  await closed;
  const [first, last] = samples;
  if (first === undefined || last === undefined) throw new Error('the watch ended before it was measured');
  const perSecond = (name: string) => (1_000 * (last[name]! - first[name]!)) / (last.atMs! - first.atMs!);
  return {
    'requests a second': Math.round(perSecond('requests')),
    'KB/s sent': Math.round(perSecond('sent') / 1_000),
    'KB/s received': Math.round(perSecond('received') / 1_000),
    connections: last.connections,
    '% of a processor': Math.round(perSecond('processorMs')) / 10,
    'MB of memory': Math.round(last.memory! / 1e6),
  };
}
