/** Services with planted errors, and one without, at the same time on one cluster. */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { MeasuredService } from '../../src/features/service/measure/schema.ts';
import { findBuiltInService } from '../../src/features/service/run/built-in/index.ts';
import { type RecordFunctions, type ServiceTestOptions, startCluster } from '../../src/index.ts';

const flawed = fileURLToPath(new URL('fixtures/flawed-service.ts', import.meta.url));

const checkCounts: RecordFunctions['check'] = (inputs, outputs) => {
  const counted = new Map(outputs.map(({ key, value }) => [String(key), Number(value)]));
  return [...Map.groupBy(inputs, ({ key }) => String(key))].flatMap(([key, { length }]) =>
    counted.get(key) === length ? [] : `${key}: ${counted.get(key)} instead of ${length}`,
  );
};

let cluster: Awaited<ReturnType<typeof startCluster>>;
beforeAll(async () => {
  cluster = await startCluster({ mode: 'kraft-combined' });
});
afterEach(() => cluster.reset());
afterAll(() => cluster[Symbol.asyncDispose]());

const commandOf = (...words: string[]) =>
  [process.execPath, flawed, ...words].map((word) => `"${word}"`).join(' ');
const start = (name: string, options: Partial<ServiceTestOptions> = {}) =>
  cluster.service({
    input: `${name}-in`,
    output: `${name}-out`,
    start: commandOf(name),
    // Six services at a higher rate saturate two CPUs, and their consumers then miss their heartbeats.
    rate: 10,
    patienceMs: 30_000,
    ...options,
  });

const harms = ['lost', 'malformed', 'duplicated', 'reordered', 'aborted'] as const;
/** The worst one, because a loss can come with duplicates. */
const findHarm = (service: MeasuredService) => harms.find((harm) => service[harm]);

test('each planted error is found, and a correct service raises no alarm', async () => {
  const { command } = await findBuiltInService('kafkajs-transactions').prepare(() => {});
  // Cold brokers that still create their internal topics are too slow for six services at once.
  const correct = await start('correct', { start: command });
  const [commitsFirst, outside, readsAborted, parallel, counts] = await Promise.all([
    start('commits-first'),
    start('outside-transaction'),
    start('reads-aborted'),
    start('parallel', { rate: 20 }),
    start('counts', { record: { check: checkCounts }, patienceMs: 20_000 }),
  ]);
  const hang = { do: 'lose-request', connection: 'hangs', client: 'service' } as const;
  await cluster.inject('request', 'cluster', { ...hang, api: 'Produce', topic: 'commits-first-out' });
  await cluster.inject('request', 'cluster', { ...hang, api: 'EndTxn' });
  await sleep(2_000);
  for (const each of [correct, commitsFirst, outside, counts]) await each.inject('kill-service');
  await cluster.heal();

  const results = await Promise.all(
    [correct, commitsFirst, outside, readsAborted, parallel, counts].map((each) =>
      each.result('exactly-once'),
    ),
  );
  const answers = results.map(({ answer }) => answer).join('\n');
  expect(results.slice(0, -1).map(findHarm), answers).toEqual([
    undefined,
    'lost',
    'duplicated',
    'aborted',
    'reordered',
  ]);
  expect(results, answers).toMatchObject([
    { state: 'caught-up', violations: 0, reordered: 0 },
    { state: 'caught-up' },
    { state: 'caught-up', maxCopies: 2 },
    { state: 'caught-up', aborted: 3 },
    { state: 'caught-up' },
    { state: 'caught-up', problems: expect.arrayContaining([expect.stringMatching(/^key-/)]) },
  ]);
  expect(results[0]!.inputs).toBeGreaterThan(0);
});

test('a duplicate that comes seconds after the last output is found, and so are values that become empty', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'services-'));
  const change = join(folder.path, 'change');
  const services = await Promise.all([
    // A quarter of the patience is 10 s.
    start('retries-late', { start: commandOf('retries-late', change, '8000'), rate: 50, patienceMs: 40_000 }),
    start('drops-values', { start: commandOf('drops-values', change), rate: 50 }),
  ]);
  writeFileSync(change, '');
  await Promise.all(services.map((each) => each.untilFlowing()));

  const results = await Promise.all(services.map((each) => each.result('exactly-once')));
  expect(results.map(findHarm)).toEqual(['duplicated', 'malformed']);
  expect(results).toMatchObject([{ maxCopies: 2 }, { defect: 'empty-value', lost: 0 }]);
});
