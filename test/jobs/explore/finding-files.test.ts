import { mkdtempDisposableSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createExperiment } from '../../../src/jobs/explore/create-experiment.ts';
import { writeExperiment } from '../../../src/jobs/explore/finding-files.ts';
import { giveClientsTime } from '../../../src/jobs/explore/missing-client.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { parseExperiment } from '../../../src/runner/experiment/experiment.ts';
import { loadExperiment } from '../../../src/runner/experiment/load.ts';
import { mergeClientSettings } from '../../../src/runner/experiment/workload.ts';
import { readWorkloadFlags } from '../../../src/session/options/workload.ts';

test('the experiment of a client that does not come back waits for it, and expects it', async () => {
  const { addWorkload: addClient } = await readWorkloadFlags({ client: 'java' });
  const client = { name: 'java can write again', measure: 'clients.java.produce.longestMs' };
  const faults = [{ fault: 'kill', target: { leaderOf: 0 }, with: {}, atMs: 0, forMs: 6_000 }] as const;
  const experiment = giveClientsTime(addClient(createExperiment('found-1', 'x', faults, { client })));

  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-finding-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'found-1.ts');
  writeFileSync(file, writeExperiment({ experiment, settings: {}, sizes: defaultSizes }));
  const { recoveryMs, expectations } = await loadExperiment(file);
  expect(recoveryMs).toBeGreaterThan(120_000);
  expect(expectations).toContainEqual({ ...client, atMost: 120_000 });
});

test('each client keeps its own settings and those of --set, in their roles', async () => {
  const created = createExperiment('found-1', 'x', [
    { fault: 'kill', target: { leaderOf: 0 }, with: {}, atMs: 0, forMs: 6_000 },
  ]);
  const applications = [
    { client: 'java', clientSettings: { 'producer.linger.ms': '7' } },
    { client: 'kafkajs' },
  ];
  const experiment = parseExperiment({ ...created, workload: { ...created.workload, applications } }, 'test');
  const settings = { producer: { 'request.timeout.ms': '5000' }, consumer: { 'request.timeout.ms': '9000' } };

  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-finding-'));
  const file = join(folder.path, 'found-1.ts');
  writeFileSync(file, writeExperiment({ experiment, settings, sizes: defaultSizes }));
  const { workload } = await loadExperiment(file);
  for (const { client } of applications)
    expect(mergeClientSettings(workload, {}, client)).toEqual(
      mergeClientSettings(experiment.workload, settings, client),
    );
});
