/** What a night prints, repeats and leaves for `--last-failed`. Only the runs themselves are made up. */

import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { toPlainText } from '../../src/base/document/blocks.ts';
import { UsageError } from '../../src/base/errors.ts';
import { diagnose } from '../../src/judge/diagnosis/diagnose.ts';
import { type Run, serializeRun } from '../../src/judge/formats/run-json.ts';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { defaultSizes } from '../../src/model/cluster/mode.ts';
import { answerNight } from '../../src/reports/objectives/answer.ts';
import { formatAnswer } from '../../src/reports/objectives/text.ts';
import { trackFindings } from '../../src/reports/suite/findings.ts';
import { checkExperiment } from '../../src/runner/experiment/validate-mode.ts';
import { runExperiment } from '../../src/runner/run.ts';
import type { Planned } from '../../src/runner/suite/plan.ts';
import { readGate } from '../../src/session/gate-options.ts';
import { findLastFailed } from '../../src/session/last-failed.ts';
import { addRequestRisks, listServiceClients } from '../../src/session/risks/request-risks.ts';
import { trackRepetitions } from '../../src/session/run-and-report.ts';
import { openSession, type SuiteOptions } from '../../src/session/session.ts';
import { loss, shopRun, stall } from '../features/service/shop-runs.ts';

vi.mock('../../src/runner/run.ts', () => ({ runExperiment: vi.fn() }));
vi.mock('../../src/runner/experiment/load.ts', () => ({ loadAbout: async () => new Map() }));
vi.mock('../../src/runner/suite/estimate.ts', () => ({ estimateMs: () => 120_000 }));
vi.mock('../../src/reports/html/report-html.ts', () => ({ reportHtml: () => '' }));
vi.mock('../../src/reports/suite/findings.ts', { spy: true });

let since: string;
beforeEach(() => {
  since = mkdtempSync(join(tmpdir(), 'kafka-chaos-night-'));
});
afterEach(() => rmSync(since, { recursive: true }));

const quiet = (): void => {};
const expectations = [{ name: 'x', measure: 'safety.lost', equals: 0 }];
const plan = (name: string, index: number): Planned => ({
  index,
  experiment: checkExperiment({ name, shows: 'x', method: [], expectations }, 'test'),
  mode: 'kraft',
  n: 1,
  sizes: defaultSizes,
  settings: {},
  command: `run 'our tests/${name}.ts' --seed 1`,
});

/** @param runs in the order of execution; Ctrl-C is pressed during any further run */
async function night(
  runs: Run[],
  { isGated = false, retry = true, more = [] as string[], onRun = quiet, planned = {} as SuiteOptions } = {},
) {
  const [left, control] = [[...runs], new AbortController()];
  vi.mocked(runExperiment).mockImplementation(async (_, { folder }) => {
    onRun();
    if (left.length === 0) control.abort();
    control.signal.throwIfAborted();
    writeFileSync(join(folder, 'run.json'), serializeRun(left[0]!));
    return left.shift()!;
  });
  const wholePlan = [...new Set(runs.map(({ experiment }) => experiment)), ...more].map(plan);
  const gate = readGate(isGated ? { since } : {}, wholePlan, quiet);
  const said: string[] = [];
  const request = { what: 'ours', out: mkdtempSync(join(since, 'night-')), seed: 1 };
  await using session = await openSession(request, (line) => said.push(line), control.signal);
  const driver = { kafkaVersion: '3.9.2', findOtherClusters: async () => [] };
  const begin = () => ({ say: quiet, progress: quiet, end: quiet }) as never;
  const options = { ...planned, gate, wholePlan, retry, begin, selection: { suite: 'essentials' } };
  const ended = await session.run(wholePlan, driver as never, options);
  expect([left.length, control.signal.aborted]).toEqual([0, more.length > 0]);
  const answer = answerNight(ended.suite, ended.compared);
  return { ...ended, said, answer, wholePlan };
}

test('a request that the first run refuses leaves its folder empty', async () => {
  vi.mocked(runExperiment).mockImplementation(async (_, { folder }) => {
    writeFileSync(join(folder, 'history.ndjson'), '');
    throw new UsageError('Kafka has no such setting');
  });
  const [out, wholePlan] = [join(since, 'night'), [plan('broker-crashes', 0)]];
  const start = async () => {
    const gate = readGate({ since, out }, wholePlan, quiet);
    await using session = await openSession(
      { what: 'ours', out, seed: 1 },
      quiet,
      new AbortController().signal,
    );
    const driver = { kafkaVersion: '3.9.2', findOtherClusters: async () => [] };
    const begin = () => ({ say: quiet, progress: quiet, end: quiet }) as never;
    await session.run(wholePlan, driver as never, { gate, begin });
  };
  await expect(start()).rejects.toThrow('no such setting');
  expect(readdirSync(out)).toEqual([]);
});

const [first, second] = ['service-is-deployed', 'disk-is-slow'];
const used = { earlierFailures: [first] };

test('explains each cause when it is first found, and estimates the rest from the plan', async () => {
  const crash = shopRun('service-crashes');
  const { said } = await night([crash, { ...crash, experiment: 'ours' }, shopRun(second)]);
  expect(said).toHaveLength(5);
  expect(said[0]).toMatch(/about 4 min left$/);
  expect(said[1]).toMatch(/session\.timeout\.ms=/);
  expect(said[3]).toMatch(/see service-crashes above\.$/);
});

test('goes on if a run cannot be diagnosed', async () => {
  vi.mocked(trackFindings).mockReturnValueOnce(() => {
    throw new Error('a defect');
  });
  const { said, status } = await night([shopRun(first, loss), shopRun(second)]);
  expect([status, said[1]]).toEqual([1, expect.stringContaining('a defect')]);
});

test('one conclusive run turns the gate red, night after night', async () => {
  for (const [ms, status] of [
    [45_000, 1],
    [45_000, 1],
    [20_000, 0],
    [45_000, 1],
  ] as const) {
    const ended = await night([shopRun('service-crashes', stall(ms))], { isGated: true });
    expect(ended.status).toBe(status);
    expect(readResults(ended.folder).results[0]!.provedChecks).toEqual(ended.suite.results[0]!.provedChecks);
  }
});

test.each([36_000, 100_000])(
  'a stall of %i ms over the limit is red at once, whatever its cause',
  async (ms) => {
    await night([shopRun('service-crashes', stall(20_000))], { isGated: true });
    const breach = shopRun('service-crashes', { ...stall(ms), causes: [] });
    expect((await night([breach], { isGated: true })).status).toBe(1);
  },
);

test.each([
  [loss, false],
  [loss, true],
  [stall(50_000), true],
])('%j stays red if a fresh service passes (gate: %s)', async (miss, isGated) => {
  const runs = [
    shopRun(first),
    shopRun(second, { ...used, ...miss }),
    shopRun(second),
    shopRun('disk-is-full'),
  ];
  const { status, suite, answer } = await night(runs, { isGated });
  expect(status).toBe(1);
  expect(diagnose(suite).dependentMisses).toMatchObject([{ experiment: second, ...used }]);
  expect(answer!.rows).toHaveLength(3);
  expect(formatAnswer(answer!)).toContain(`run 'our tests/${first}.ts' 'our tests/${second}.ts' --seed 1\n`);
  expect(findLastFailed(since, quiet).experiments).toEqual([first, second]);
});

test('a miss that a fresh service repeats needs no earlier failures', async () => {
  const { suite } = await night([
    shopRun(first),
    shopRun(second, { ...used, ...loss }),
    shopRun(second, loss),
  ]);
  expect(diagnose(suite).dependentMisses).toEqual([]);
  expect(findLastFailed(since, quiet).experiments).toEqual([second]);
});

test('an earlier run that has failed since is repeated once, with a position behind all shards', async () => {
  const runs = [shopRun(first), shopRun(second, { ...used, ...loss }), shopRun('disk-is-full')];
  const { suite, wholePlan: planned } = await night(runs, { retry: false });
  const find = trackRepetitions({ planned, about: suite, retry: true }, undefined, [plan('other', 9)]);
  const found = [1, 2].map(() => find(planned[2]!, suite.results[2]!, suite.results));
  expect(found).toEqual([{ ...planned[1], index: 11, n: 2, isRepetition: true }, undefined]);
});

test('after Ctrl-C or kill -9, --last-failed continues with what was red or did not run', async () => {
  const afterKill: string[][] = [];
  const { suite, answer } = await night([shopRun(first), shopRun(second, loss)], {
    more: ['a', 'b'],
    isGated: true,
    onRun: () => void afterKill.push(findLastFailed(since, quiet).experiments),
  });
  expect(diagnose(suite)).toMatchObject({ interrupted: ['a', 'b'], causes: [{ kind: 'service-damage' }] });
  expect(answer!.headline).toMatch(/^1 of 2 experiments .* lost 3 .*; 2 more experiments did not run$/);
  expect(findLastFailed(since, quiet)).toMatchObject({
    hadOwnService: true,
    suite: 'essentials',
    experiments: [second, 'a', 'b'],
  });
  expect(afterKill.map(({ length }) => length)).toEqual([4, 3, 3]);
});

test('says once that the rate was lowered, and that the service got slower', async () => {
  await night([shopRun(first), shopRun(second)], { isGated: true });
  const slow = [first, second].map((name) => shopRun(name, { capacity: 4.23 }, 2));
  const { status, answer } = await night(slow, { isGated: true });
  expect(status).toBe(2);
  expect(answer!.notes.filter((note) => toPlainText(note).includes('--input-rate'))).toHaveLength(1);
  expect(answer!.changes!.join()).toMatch(/slower.* 4\.2 .*from 20 to 2 /);
});

test.each([
  [1, {}, 1],
  [1, { 'weak-acks': { why: 'only metrics', topics: [] } }, 0],
  [-1, {}, 0],
])(
  'a service whose requests show acks=%i, with accept %j, gives the status %i',
  async (acks, accept, status) => {
    const addRisksOfRuns: SuiteOptions['addRisksOfRuns'] = (ofPlan, results) =>
      addRequestRisks(ofPlan, listServiceClients(results), {}, { accept } as never);
    const run = shopRun(first, { clients: [{ clientId: 'billing', software: 'kafka-python', acks }] });
    const ended = await night([run, shopRun(second)], { planned: { addRisksOfRuns } });
    expect([run.outcome, ended.status]).toEqual(['passed', status]);
    const { causes } = diagnose(readResults(ended.folder));
    expect(causes.map(({ id }) => id)).toEqual(status === 1 ? ['risk/weak-acks'] : []);
  },
);
