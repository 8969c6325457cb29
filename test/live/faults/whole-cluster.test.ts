/** Controls for the checks of every run. No experiment here has an expectation for what goes wrong. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Run } from '../../../src/judge/formats/run-json.ts';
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
  const run = readResults(out).results[0]!.run!;
  expect(run.decision!.reasons).toHaveLength(1);
  return run;
}

const listBrokenChecks = ({ decision }: Run) =>
  decision!.checklist.filter(({ passed }) => passed === false).map(({ id }) => id);

test('a record that nobody in the run wrote fails it', async () => {
  const run = await runControl({ method: [{ do: 'command', run: plant, atMostMs: 60_000 }] });
  expect(listBrokenChecks(run)).toContain('consistent-records');
  expect(run.safety.foreign).toBe(1);
});

test('a hanging transaction fails the run', async () => {
  const run = await runControl({
    settings: { broker: { 'transaction.partition.verification.enable': 'false' } },
    method: [{ do: 'command', run: `${plant} transactional`, atMostMs: 60_000 }],
  });
  expect(listBrokenChecks(run)).toContain('consistent-records');
  expect(run.safety.hangingTransactions).toBe(1);
});

test('a node that cannot start fails the run within seconds, with the cause from its log', async () => {
  // Kafka 3.9 cannot read the metadata of Kafka 4.
  const run = await runControl(
    {
      method: [{ do: 'roll', role: 'broker', kafka: '3.9.2' }],
    },
    ['--kafka', '4.4.0'],
  );
  expect(listBrokenChecks(run)).toContain('no-crash');
  const [death] = run.wholeCluster!.deaths!;
  expect(death).toMatchObject({
    node: 'node-1',
    isAtStart: true,
    logged: expect.stringContaining('UnsupportedVersionException'),
  });
  expect(run.durationMs - death!.atMs).toBeLessThan(10_000);
});
