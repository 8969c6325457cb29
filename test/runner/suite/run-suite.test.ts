import '../../with-extensions.ts';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError, StartError, UsageError } from '../../../src/base/errors.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import type { Result } from '../../../src/judge/formats/suite-json.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import { runExperiment } from '../../../src/runner/run.ts';
import type { Planned } from '../../../src/runner/suite/plan.ts';
import { runSuite, type Suite } from '../../../src/runner/suite/run-suite.ts';
import { literalRun } from '../../judge/literal-results.ts';

vi.mock('../../../src/runner/run.ts', () => ({ runExperiment: vi.fn() }));

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-suite-'));
  // The files about defects go there, too.
  vi.stubEnv('TMPDIR', folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const planned = (...names: string[]): Planned[] =>
  names.map((name, index) => {
    const expectations = [{ name: 'x', measure: 'safety.lost', equals: 0 }];
    const experiment = checkExperiment({ name, shows: 'nothing', method: [], expectations }, name);
    return { index, experiment, mode: 'kraft', n: 1, sizes: defaultSizes, settings: {} };
  });

type Ending = Run['outcome'] | Error;

interface Changes extends Partial<Omit<Suite, 'planned'>> {
  parallel?: number;
  signal?: AbortSignal;
  /** Gets the printed lines, also if the suite throws. */
  said?: string[];
}

/** Runs the plan. `endings` has the results of each attempt; by default, a run passes. */
async function suite(
  planned: Planned[],
  endings: Record<string, Ending[]>,
  { parallel = 1, signal = new AbortController().signal, said = [], ...changes }: Changes = {},
  before: (name: string) => Promise<void> | void = () => {},
) {
  const stored: number[] = [];
  const made: string[] = [];
  vi.mocked(runExperiment).mockImplementation(async (_, { experiment: { name } }) => {
    const attempt = made.filter((each) => each.startsWith(name)).length + 1;
    made.push(`${name} ${attempt}`);
    await before(name);
    const ending = endings[name]?.[attempt - 1] ?? 'passed';
    if (ending instanceof Error) throw ending;
    return literalRun({ experiment: name, outcome: ending });
  });
  const request = {
    planned,
    about: { what: 'test', startedAt: new Date(0).toISOString(), seed: 1, parallel },
    folder,
    driver: { kafkaVersion: '3.9.2' },
    retry: true,
    ...changes,
  };
  const display = {
    say: (line: string) => said.push(line),
    progress() {},
    happened() {},
    show() {},
    end() {},
  };
  const reporter = {
    begin: () => display,
    stored: () => stored.push(JSON.parse(readFileSync(join(folder, 'suite.json'), 'utf8')).runs.length),
  };
  const results = await runSuite(request as never, reporter, signal);
  const inShort = results.map(({ experiment, attempt, outcome }) => `${experiment} ${attempt} ${outcome}`);
  return { results, inShort, stored, made, said };
}

describe('a suite', () => {
  test('executes every run once, in order, and stores the results after each', async () => {
    const { inShort, stored } = await suite(planned('a', 'b'), {});
    expect(inShort).toEqual(['a 1 passed', 'b 1 passed']);
    expect(stored).toEqual([1, 2]);
  });

  test('retries an inconclusive run once, and keeps both results', async () => {
    const { inShort } = await suite(planned('a', 'b'), { a: ['inconclusive', 'inconclusive', 'passed'] });
    expect(inShort).toEqual(['a 1 inconclusive', 'a 2 inconclusive', 'b 1 passed']);
  });

  test('does not retry a failed run', async () => {
    const { made } = await suite(planned('a'), { a: ['failed'] });
    expect(made).toEqual(['a 1']);
  });

  test('does not retry if retries are switched off', async () => {
    const { made } = await suite(planned('a'), { a: ['inconclusive'] }, { retry: false });
    expect(made).toEqual(['a 1']);
  });

  describe('that was interrupted', () => {
    const made = (experiment: string, index: number, outcome: Result['outcome'], attempt = 1): Result => ({
      index,
      experiment,
      mode: 'kraft',
      kafkaVersion: '3.9.2',
      n: 1,
      attempt,
      outcome,
      tookMs: 1,
      folder: '',
    });

    test('executes only the missing runs', async () => {
      const before = [made('a', 0, 'passed'), made('b', 1, 'not run')];
      const { made: now, inShort } = await suite(planned('a', 'b', 'c'), {}, { completed: before });
      expect(now).toEqual(['b 1', 'c 1']);
      expect(inShort).toEqual(['a 1 passed', 'b 1 passed', 'c 1 passed']);
    });

    test('retries an inconclusive run, but not a third time', async () => {
      const before = [
        made('a', 0, 'inconclusive'),
        made('b', 1, 'inconclusive'),
        made('b', 1, 'inconclusive', 2),
      ];
      const { inShort } = await suite(planned('a', 'b'), {}, { completed: before });
      expect(inShort).toEqual(['a 1 inconclusive', 'a 2 passed', 'b 1 inconclusive', 'b 2 inconclusive']);
    });

    test('executes nothing if the suite is complete', async () => {
      const { made: now, results } = await suite(planned('a'), {}, { completed: [made('a', 0, 'failed')] });
      expect(now).toEqual([]);
      expect(results).toHaveLength(1);
    });
  });

  test('skips a run for a reason, and stores the reason', async () => {
    const findSkipReason = ({ experiment: { name } }: Planned, results: readonly Result[]) =>
      name === 'b' && results.length === 1 ? 'pointless' : undefined;
    const { made, results, stored } = await suite(planned('a', 'b', 'c'), {}, { findSkipReason });
    expect(made).toEqual(['a 1', 'c 1']);
    expect(results[1]).toMatchObject({ outcome: 'not run', reason: 'pointless', tookMs: 0 });
    expect(stored).toEqual([1, 2, 3]);
  });

  test('postpones a run until it is needed, and leaves it out if it never is', async () => {
    const isNeeded = ({ experiment: { name } }: Planned, results: readonly Result[]) =>
      name === 'c' || (name === 'a' && results.length > 0);
    const { made, inShort } = await suite(planned('a', 'b', 'c'), {}, { isNeeded });
    expect(made).toEqual(['c 1', 'a 1']);
    expect(inShort).toEqual(['a 1 passed', 'c 1 passed']);
  });

  test('goes on after errors', async () => {
    const endings = {
      a: [new TypeError('no such thing'), new TypeError('no such thing')],
      b: [new EnvironmentError('broker-2 did not start')],
    };
    const { inShort, results } = await suite(planned('a', 'b', 'c'), endings);
    expect(inShort).toEqual(['a 1 not run', 'a 2 not run', 'b 1 not run', 'b 2 passed', 'c 1 passed']);
    expect(results[0]).toMatchObject({ reason: 'no such thing', folder: 'a/kraft-3.9.2-1' });
    expect(results[2]).toMatchObject({ reason: 'broker-2 did not start' });
  });

  test('reports the original error first, then that of the clean-up', async () => {
    const error = new SuppressedError(
      new EnvironmentError('cannot remove'),
      new EnvironmentError('does not boot'),
    );
    const { results, said } = await suite(planned('a'), { a: [error] }, { retry: false });
    expect(results[0]!.reason).toBe('does not boot');
    expect(said).toEqual(['the run ended without a result: does not boot', 'cannot remove']);
  });

  test('does not print an error that is printed later, and does not retry an application that cannot start', async () => {
    const endings = { a: [new StartError('it crashed')] };
    const summarized = await suite(planned('a'), endings, { hasSummary: true });
    expect(summarized).toMatchObject({ said: [], results: [{ reason: 'it crashed' }] });
    expect((await suite(planned('a'), endings)).said).toEqual([expect.stringContaining('it crashed')]);

    const said: string[] = [];
    const refused = suite(planned('a'), { a: [new UsageError('it filters')] }, { said });
    await expect(refused).rejects.toThrow('it filters');
    expect(said).toEqual([]);
  });

  test('gives up on a service that never starts, and only on that', async () => {
    const runs = planned('a', 'b', 'c', 'd', 'e');
    for (const { experiment } of runs.slice(0, 4))
      experiment.workload.service = { command: 'worker' } as never;
    const crash = [new StartError('it crashed')];
    const { made, results } = await suite(runs, { a: crash, b: crash });
    expect(made).toEqual(['a 1', 'b 1', 'e 1']);
    expect(results[2]!.reason).toBe('2 earlier runs with the same service could not start');
    expect((await suite(runs, { b: crash, c: crash })).made).toHaveLength(5);
  });

  test('throws a usage error only if every run was refused', async () => {
    const wrong = new UsageError('no such setting');
    await expect(suite(planned('a', 'b'), { a: [wrong], b: [wrong] })).rejects.toThrow('no such setting');
    const first = await suite(planned('a', 'b'), { a: [wrong] });
    expect(first.inShort).toEqual(['a 1 not run', 'b 1 passed']);
    const { inShort } = await suite(planned('a', 'b', 'c'), { b: [wrong] });
    expect(inShort).toEqual(['a 1 passed', 'b 1 not run', 'c 1 passed']);
  });

  test('lists the remaining runs as not run after an interruption', async () => {
    const interruption = new AbortController();
    const { inShort, results } = await suite(
      planned('a', 'b', 'c'),
      { b: [new Error('aborted')] },
      { signal: interruption.signal },
      (name) => {
        if (name === 'b') interruption.abort();
      },
    );
    expect(inShort).toEqual(['a 1 passed', 'b 1 not run', 'c 1 not run']);
    expect(results.map(({ reason }) => reason)).toEqual([
      undefined,
      'kafka-chaos was interrupted during this run',
      'kafka-chaos was interrupted before this run began',
    ]);
  });

  test('stops if the disk of the results is full', async () => {
    const full = Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC' });
    const wrapped = new EnvironmentError('the history could not be written', { cause: full });
    for (const error of [full, wrapped]) {
      const { inShort, results } = await suite(planned('a', 'b', 'c'), { b: [error] });
      expect(inShort).toEqual(['a 1 passed', 'b 1 not run', 'c 1 not run']);
      expect(results[2]!.reason).toBe('the disk that holds the results is full (b/kraft-3.9.2-1)');
    }
  });

  test('stops if the results cannot be written', async () => {
    const { inShort, results } = await suite(planned('a', 'b'), {}, {}, () => {
      rmSync(join(folder, 'suite.json'), { force: true });
      mkdirSync(join(folder, 'suite.json'));
    });
    expect(inShort).toEqual(['a 1 passed', 'b 1 not run']);
    expect(results[1]!.reason).toMatch(/^the results could not be written: .*suite\.json: .*EISDIR/);
  });

  test('limits the number of parallel runs, and lists the results in order', async () => {
    let now = 0;
    let most = 0;
    const names = ['a', 'b', 'c', 'd', 'e'];
    const openExecutor = () => ({
      run: runExperiment.bind(null, {} as never),
      async [Symbol.asyncDispose]() {},
    });
    const { inShort, made } = await suite(
      planned(...names),
      {},
      { parallel: 2, openExecutor },
      async (name) => {
        most = Math.max(most, ++now);
        await new Promise((resolve) => setTimeout(resolve, name === 'a' ? 30 : 5));
        now--;
      },
    );
    expect(most).toBe(2);
    expect(made.toSorted()).toEqual(names.map((name) => `${name} 1`));
    expect(inShort).toEqual(names.map((name) => `${name} 1 passed`));
  });
});

test('suite.json has no mode of Kafka for a cluster with an unknown version', async () => {
  await suite(planned('watch'), {}, { driver: { kafkaVersion: 'unknown' } as Suite['driver'] });
  const stored = readFileSync(join(folder, 'suite.json'), 'utf8');
  expect(stored).toMatch(/"mode": ?"unknown"/);
  expect(stored).not.toContain('kraft');
});

test.each([
  ['failed', undefined, ['a failed', 'b passed']],
  ['inconclusive', undefined, ['a inconclusive', 'b passed']],
  ['inconclusive', 'environment', ['a inconclusive', 'a passed', 'b passed']],
] as const)('a run that turns out %s during the next one is revised: %s', async (outcome, task, expected) => {
  vi.mocked(runExperiment).mockClear();
  const run = literalRun({ experiment: 'a', outcome });
  const revision = { ...run, harness: { ...run.harness, troubles: [{ task }] } } as Run;
  const { results } = await suite(planned('a', 'b'), {}, {}, (name) => {
    if (name === 'b') vi.mocked(runExperiment).mock.calls[0]![2].revised!(revision);
  });
  expect(results.map((each) => `${each.experiment} ${each.outcome}`)).toEqual(expected);
});
