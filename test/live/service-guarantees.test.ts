/** Services with planted errors, and one without, at the same time on one cluster. */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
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
  expect(results.map(({ answer }) => answer)).toEqual([
    expect.stringMatching(/^exactly once in this run: [\d,]+ inputs, in order for each key$/),
    expect.stringMatching(/^lost \d+ of [\d,]+ inputs, all sent between/),
    expect.stringMatching(/^at least once: \d+ of [\d,]+ inputs appeared in the output twice$/),
    expect.stringMatching(/^3 inputs of an aborted transaction appeared in the output/),
    expect.stringMatching(/^out of order: /),
    expect.stringMatching(/^wrong output: key-[\d-]+: \d+ instead of \d+/),
  ]);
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
  expect(results.map(({ answer }) => answer)).toEqual([
    expect.stringMatching(/^at least once: \d+ of [\d,]+ inputs appeared in the output twice$/),
    expect.stringMatching(/^wrong output: \d+ of [\d,]+ inputs appeared with an empty value$/),
  ]);
});

test('the warm-up names the function that describes an application, and that function works', async () => {
  using warnings = vi.spyOn(process, 'emitWarning').mockReturnValue();
  const quick = { rate: 40, patienceMs: 10_000 };
  const describe = (flaw: string, record: RecordFunctions) =>
    start(`described-${flaw}`, { ...quick, start: commandOf(flaw), record });

  await Promise.all([
    start('fans-out', quick),
    start('envelope', quick),
    expect(start('dead-letters', quick)).rejects.toThrow(
      /^before any fault, \d+ of \d+ inputs did not appear .* write a "leavesOut" function/,
    ),
  ]);
  await cluster.reset();
  const described = await Promise.all([
    describe('fans-out', { find: ({ value }) => /^invoice .*/.exec(String(value))?.[0] }),
    describe('envelope', { find: ({ value }) => JSON.parse(String(value)).after.id }),
    describe('dead-letters', { leavesOut: ({ id }) => Number(id) % 20 === 0 }),
  ]);

  const said = warnings.mock.calls
    .map(([warning]) => String(warning))
    .filter((text) => text.startsWith('service with output in'));
  expect(said.sort()).toEqual([
    expect.stringMatching(
      /^service with output in envelope-out: .* as in an envelope .* write a "find" function/,
    ),
    expect.stringMatching(
      /^service with output in fans-out-out: .* had several outputs; .* set --results \d-per-input/,
    ),
  ]);
  const results = await Promise.all(described.map((each) => each.result('exactly-once')));
  expect(results.map(({ answer }) => answer)).toEqual([
    // A function that picks one of several outputs cannot see the loss of the others.
    expect.stringMatching(/^wrote at least one output for each of \d+ inputs$/),
    expect.stringMatching(/^exactly once in this run/),
    expect.stringMatching(/^exactly once in this run/),
  ]);
});
