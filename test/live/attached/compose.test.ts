/** A team's own cluster: kafka-chaos finds it, breaks it, and leaves it as it was. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { waitUntil } from '../../../src/base/promises.ts';
import { readClusterFile } from '../../../src/drivers/attached/cluster-file.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { deleteOwnResources, findOwnTopics } from '../../../src/kafka/requests/own-resources.ts';
import { listResources } from '../engine.ts';
import { execute, resultsFolder } from '../program.ts';
import { compose, startProject } from './projects.ts';
import { killOfNode, readRun } from './results.ts';

const quickKill = fileURLToPath(new URL('../fixtures/quick-kill.ts', import.meta.url));

test('breaks the cluster of a compose project, which is whole afterwards', async (context) => {
  if ('missing' in compose) return context.skip(compose.missing);
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-attached-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  await using project = await startProject('kraft');
  const servers = ['localhost:29092', 'localhost:29093', 'localhost:29094'];
  const admin = openAdmin({ bootstrapServers: servers }, 'attached-test');
  onTestFinished(() => admin.close());
  const isHealthy = () =>
    admin.outOfSync(3).then(
      ({ length }) => length === 0,
      () => false,
    );
  expect(await waitUntil(isHealthy, { atMostMs: 60_000 })).toBe(true);

  const file = join(folder, 'cluster.yaml');
  const attached = await execute(['attach', servers[0]!, '--out', file]);
  expect(attached.status, attached.stderr).toBe(0);
  expect(readClusterFile(file).nodes.find(({ name }) => name === 'node-2')).toMatchObject({
    address: 'localhost:29093',
    container: 'shop-kafka2-1',
    rack: 'b',
  });

  const stale = join(folder, 'stale.yaml');
  const swap = { kafka1: 'kafka2', kafka2: 'kafka1' } as const;
  const text = readFileSync(file, 'utf8');
  writeFileSync(
    stale,
    text.replaceAll(/shop-(kafka[12])-1/g, (_, name: keyof typeof swap) => `shop-${swap[name]}-1`),
  );
  const mistaken = await execute(['run', quickKill, '--yes', '--cluster', stale, '--out', resultsFolder()]);
  expect(mistaken.stderr).toMatch(/node-1.*shop-kafka2-1/s);
  expect(mistaken.status).toBe(64);

  const out = resultsFolder();
  const options = ['--cluster', file, '--out', out];
  const unasked = await execute(['run', quickKill, ...options]);
  expect(unasked.stderr).toMatch(/:2909\d.*\bkill\b.*--yes/s);
  expect(unasked.status).toBe(64);

  const run = await execute(['run', quickKill, '--yes', ...options]);
  expect(run.status, run.stdout + run.stderr).toBe(0);
  const { faults, otherTopics } = readRun(out);
  expect(faults).toMatchObject([killOfNode]);
  expect(otherTopics!.partitions).toBeGreaterThan(0);

  expect(await isHealthy()).toBe(true);
  expect(await findOwnTopics(admin)).toEqual([]);
  expect((await project.containers()).map(({ state }) => state)).toEqual(Array(4).fill('running'));
  expect(await listResources()).toEqual([]);

  // Without the rest of a command in between, which can take long enough to hide a broker that lags.
  await admin.createTopic({ name: 'kafka-chaos-1', partitions: 3, replicationFactor: 3, config: {} });
  await deleteOwnResources(admin);
  expect(await findOwnTopics(admin)).toEqual([]);
});
