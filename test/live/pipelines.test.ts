/** Pipelines with planted errors, and one without, at the same time on one cluster. */
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { type PipelineTestOptions, type RecordFunctions, startCluster } from '../../src/index.ts';
import { findPipeline } from '../../src/pipelines/index.ts';

const flawed = fileURLToPath(new URL('fixtures/flawed-pipeline.ts', import.meta.url));

const checkCounts: RecordFunctions['check'] = (inputs, outputs) => {
  const counted = new Map(outputs.map(({ key, value }) => [String(key), Number(value)]));
  return [...Map.groupBy(inputs, ({ key }) => String(key))].flatMap(([key, { length }]) =>
    counted.get(key) === length ? [] : `${key}: ${counted.get(key)} instead of ${length}`,
  );
};

test('each planted error is found, and a correct pipeline raises no alarm', async () => {
  await using cluster = await startCluster({ mode: 'kraft-combined' });
  const start = (name: string, options: Partial<PipelineTestOptions> = {}) =>
    cluster.pipeline({
      input: `${name}-in`,
      output: `${name}-out`,
      start: `"${process.execPath}" "${flawed}" ${name}`,
      rate: 20,
      patienceMs: 30_000,
      ...options,
    });
  const { command } = await findPipeline('kafkajs-transactions').prepare(() => {});
  const [correct, commitsFirst, outside, readsAborted, parallel, counts] = await Promise.all([
    start('correct', { start: command }),
    start('commits-first'),
    start('outside-transaction'),
    start('reads-aborted'),
    start('parallel'),
    start('counts', { record: { check: checkCounts }, patienceMs: 20_000 }),
  ]);
  const hang = { do: 'lose-request', connection: 'hangs', client: 'pipeline' } as const;
  await cluster.inject('request', 'cluster', { ...hang, api: 'Produce', topic: 'commits-first-out' });
  await cluster.inject('request', 'cluster', { ...hang, api: 'EndTxn' });
  await sleep(2_000);
  for (const each of [correct, commitsFirst, outside, counts]) await each.inject('kill-app');
  await cluster.heal();

  const results = await Promise.all(
    [correct, commitsFirst, outside, readsAborted, parallel, counts].map((each) => each.result()),
  );
  expect(results.map(({ answer }) => answer)).toEqual([
    expect.stringMatching(/^exactly once in this run: [\d,]+ inputs, each key in order$/),
    expect.stringMatching(/^\d+ of [\d,]+ inputs lost, all sent from/),
    expect.stringMatching(/^at least once: \d+ of [\d,]+ inputs twice$/),
    expect.stringMatching(/^3 inputs of an aborted transaction came out/),
    expect.stringMatching(/^out of order: /),
    expect.stringMatching(/^wrong output: key-[\d-]+: \d+ instead of \d+/),
  ]);
});
