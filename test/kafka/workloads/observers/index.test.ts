import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { startObservers } from '../../../../src/kafka/workloads/observers/index.ts';
import type { Cluster } from '../../../../src/model/cluster/cluster.ts';
import { defaultSizes } from '../../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../../src/model/cluster/topology.ts';
import { startClock } from '../../../../src/model/history/clock.ts';
import type { Event } from '../../../../src/model/history/entry.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-observers-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

test('reports a failed observer, and keeps the others running', async () => {
  const refused = async () => {
    throw new Error('the engine refused it');
  };
  const cluster = {
    id: 'c1',
    topology: createTopology('kraft', defaultSizes),
    access: { bootstrapServers: ['127.0.0.1:9'] },
    isMember: () => true,
    processes: { state: async () => ({ running: true }), watch: refused },
    logs: {
      // biome-ignore lint/correctness/useYield: it fails before the first line
      async *follow() {
        await refused();
      },
    },
  } as unknown as Cluster;
  const troubles: string[] = [];
  const bothFailed = Promise.withResolvers<void>();
  const record = (event: Event) => {
    if (event.kind === 'trouble') troubles.push(event.what);
    if (troubles.length === 2) bothFailed.resolve();
  };
  const watched = { topic: 't', requests: false, group: 'g' };
  {
    await using _ = startObservers(cluster, watched, folder, startClock(), record);
    await bothFailed.promise;
  }
  // The log observer retries.
  expect(troubles).toEqual([
    'monitoring of processes failed: the engine refused it',
    expect.stringMatching(/^monitoring of other topics failed: Connection to 127.0.0.1:9 failed/),
  ]);
});
