/** Controls for the checks of every run. No experiment here has an expectation for what goes wrong. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { execute, resultsFolder } from '../program.ts';

const plant = `"${process.execPath}" "${join(import.meta.dirname, '../fixtures/plant-record.ts')}"`;

async function runControl(fields: object, options: string[] = []) {
  const out = resultsFolder();
  const path = `${out}-experiment.ts`;
  const experiment = {
    name: 'control',
    shows: 'A control.',
    modes: ['kraft-combined'],
    sizes: { brokers: 1 },
    topic: { replicationFactor: 1, config: { 'min.insync.replicas': '1' } },
    expectations: [{ name: 'records are written', measure: 'safety.acknowledged', atLeast: 1 }],
    ...fields,
  };

  writeFileSync(path, `export default ${JSON.stringify(experiment)};`);
  const { status, stdout, stderr } = await execute(['run', path, ...options, '--no-retry', '--out', out]);
  expect(status, stderr + stdout).toBe(1);
  return readResults(out).results[0]!.run!;
}

test('a record that nobody in the run wrote fails it', async () => {
  const { decision } = await runControl({ method: [{ do: 'command', run: plant, atMostMs: 60_000 }] });
  expect(decision!.reasons).toEqual(['the log has 1 record that no producer of the run has sent']);
});

test('a hanging transaction fails the run', async () => {
  const { decision } = await runControl({
    settings: { broker: { 'transaction.partition.verification.enable': 'false' } },
    method: [{ do: 'command', run: `${plant} transactional`, atMostMs: 60_000 }],
  });
  expect(decision!.reasons).toEqual(['a hanging transaction blocks read_committed consumers on 1 partition']);
});

test('a node that cannot start fails the run within seconds, with the cause from its log', async () => {
  // Kafka 3.9 cannot read the metadata of Kafka 4.
  const { decision, wholeCluster, durationMs } = await runControl(
    {
      method: [{ do: 'roll', role: 'broker', kafka: '3.9.2' }],
    },
    ['--kafka', '4.4.0'],
  );
  expect(decision!.reasons).toEqual([
    expect.stringMatching(/^node-1 crashed after its restart, .*UnsupportedVersionException/),
  ]);
  expect(durationMs - wholeCluster!.deaths![0]!.atMs).toBeLessThan(10_000);
});
