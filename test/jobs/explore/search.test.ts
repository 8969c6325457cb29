import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { EnvironmentError, UsageError } from '../../../src/base/errors.ts';
import { listChoices } from '../../../src/jobs/explore/menu.ts';
import { continueSearch } from '../../../src/jobs/explore/search.ts';
import {
  type Counterexample,
  createSearch,
  readSearch,
  type Search,
} from '../../../src/jobs/explore/search-file.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import type { Experiment } from '../../../src/runner/experiment/experiment.ts';
import type { ScheduledFault } from '../../../src/runner/steps/schedule.ts';
import { literalRun } from '../../judge/literal-results.ts';

const choices = listChoices(createTopology('kraft', defaultSizes));
const about = { seed: 5, kafkaVersion: '4.4.0', request: '{}' };
const guarantee = 'no acknowledged record is lost';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-search-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const faultsOf = ({ method }: Experiment) => (method[0] as unknown as { faults: ScheduledFault[] }).faults;
const damagesFollower = ({ target }: ScheduledFault) => JSON.stringify(target).includes('follower');
const killsLeader = ({ fault, target }: ScheduledFault) =>
  fault === 'kill' && JSON.stringify(target) === '{"leaderOf":0}';

/** A cluster that loses records if its leader is killed after a follower was damaged. */
function isFatal(faults: ScheduledFault[]): boolean {
  const follower = faults.findIndex(damagesFollower);
  return follower >= 0 && faults.slice(follower).some(killsLeader);
}
const losesRecords = (experiment: Experiment) => isFatal(faultsOf(experiment));

/** The cluster of `literalRun` is healthy after 30 s. */
function silentApplication(ms: number): Run['produce'] {
  const { produce } = literalRun({}, 0);
  const outage = { fromMs: 30_000, toMs: null, atLeastMs: ms, atMostMs: ms, ongoing: true };
  const windows = ms === 0 ? [] : [outage];
  return { ...produce, partitions: [{ partition: 0, windows, longestMs: ms, unavailableMs: ms }] };
}

interface World {
  search?: Search;
  /** Called before each run. */
  before?: (number: number) => void;
  until?: (search: Search) => boolean;
  /** How many repetitions of a finding run. */
  repetitions?: number;
  /** Whether they violate the guarantee. */
  repeatsWith?: (faults: ScheduledFault[]) => boolean;
  /** Whether a run loses records. */
  loses?: (experiment: Experiment, number: number) => boolean;
  /** How long the user's application has not answered at the end of a run, since the cluster was healthy. */
  silentMs?: (experiment: Experiment) => number;
  forMs?: number;
  clusters?: number;
}

async function explore({
  search = createSearch(about),
  before,
  until,
  repetitions = 1,
  repeatsWith = () => true,
  loses = losesRecords,
  silentMs = () => 0,
  forMs = 1e9,
  clusters = 1,
}: World = {}) {
  const end = new AbortController();
  let [runs, confirmations] = [0, 0];
  const isDone = until ?? (({ findings }) => findings.some(({ repeats }) => repeats.length > 0));
  const seeker = {
    say() {
      if (isDone(search)) end.abort(new Error('done'));
    },
    async run(experiment: Experiment, runFolder: string) {
      runs++;
      before?.(runs);
      mkdirSync(runFolder, { recursive: true });
      const isLost = loses(experiment, runs);
      const expectation = { name: guarantee, measure: 'safety.lost', bound: '= 0', measured: isLost ? 7 : 0 };
      return literalRun({
        serviceHealth: silentApplication(silentMs(experiment)),
        outcome: isLost ? 'failed' : 'passed',
        expectations: [{ ...expectation, outcome: isLost ? 'failed' : 'passed' }],
      } as never);
    },
    saved() {},
    async confirm({ shortest }: Counterexample) {
      confirmations++;
      const judgement = repeatsWith(shortest!.faults) ? ('broken' as const) : ('intact' as const);
      return Array.from({ length: repetitions }, () => ({ judgement }));
    },
  };
  const searching = continueSearch(search, { choices, forMs, folder, clusters }, seeker, end.signal);
  const error = await searching.then(
    () => undefined,
    (error: Error) => error,
  );
  return { search, runs, confirmations, error };
}

describe('a search', () => {
  test('finds a planted combination, and leaves only the two faults that it needs', async () => {
    const { search } = await explore();
    const [finding] = search.findings;
    expect(finding).toMatchObject({ guarantee, repeats: ['broken'] });
    expect(finding!.shortest?.faults).toHaveLength(2);
    expect(finding!.shortest?.faults.some(killsLeader)).toBe(true);
  });

  test('finds it on several clusters too, and keeps the run that showed it', async () => {
    const { search } = await explore({ clusters: 3 });
    expect(search.runs.length % 3).toBe(0);
    expect(search.findings[0]!.shortest?.faults).toHaveLength(2);
    expect(existsSync(join(folder, 'found-1-first'))).toBe(true);
  });

  test('keeps a run without a result', async () => {
    await explore({ loses: () => false, silentMs: () => 5_000, until: ({ runs }) => runs.length > 0 });
    expect(existsSync(join(folder, 'no-result-1'))).toBe(true);
  });

  test('finds the two faults, although a single one has caused the violation by chance', async () => {
    const search = createSearch(about);
    let hasRaced = false;
    const { confirmations } = await explore({
      search,
      repeatsWith: isFatal,
      loses(experiment) {
        const races = !hasRaced && search.findings.length > 0 && faultsOf(experiment).length === 1;
        hasRaced ||= races;
        return races || losesRecords(experiment);
      },
    });
    const [finding] = readSearch(folder).findings;
    expect(confirmations).toBe(2);
    expect(finding!.repeats).toEqual(['broken']);
    expect(finding!.shortest?.faults).toHaveLength(2);
  });

  test('gives up on a violation that two reductions cannot repeat', async () => {
    const { search, confirmations } = await explore({ repeatsWith: () => false });
    expect(confirmations).toBe(2);
    expect(search.findings[0]!.repeats).toEqual(['intact']);
  });

  test('keeps the first run of a finding that never happens again, and does not take it apart', async () => {
    let count = 0;
    const { search } = await explore({ loses: () => ++count === 3 });
    const [finding] = search.findings;
    expect(finding!.shortest?.faults).toEqual(finding!.faults);
    expect(Object.values(finding!.tried)).toEqual(['intact']);
    expect(existsSync(join(folder, 'found-1-first'))).toBe(true);
  });

  test('finds an application that does not come back, and leaves only the fault that it needs', async () => {
    const { search } = await explore({
      loses: () => false,
      silentMs: (experiment) => (faultsOf(experiment).some(killsLeader) ? experiment.recoveryMs + 9_000 : 0),
    });
    const [finding] = search.findings;
    expect(finding).toMatchObject({ guarantee: 'your service can answer again', repeats: ['broken'] });
    expect(finding!.shortest?.faults).toHaveLength(1);
    expect(readSearch(folder, about.request).findings[0]?.client).toEqual(finding!.client);
  });

  test('waits for an application that is only slow, and finds nothing', async () => {
    const { search, runs } = await explore({
      loses: () => false,
      silentMs: ({ recoveryMs }) => (recoveryMs < 60_000 ? 8_000 : 0),
      until: ({ runs }) => runs.length >= 3,
    });
    expect(search.findings).toEqual([]);
    expect(search.runs.map(({ judgement }) => judgement)).toEqual(['intact', 'intact', 'intact']);
    expect(runs).toBe(6);
  });

  test('begins no schedule that would end too late', async () => {
    const search = createSearch(about);
    const faults: [ScheduledFault] = [{ ...choices[0]!, atMs: 0, forMs: 1_000 }];
    search.runs.push({ faults, judgement: 'intact', situations: [], tookMs: 90_000 });
    search.spentMs = 180_000;
    expect((await explore({ search, forMs: 240_000 })).runs).toBe(0);
  });

  test('stores a schedule before it reports it', async () => {
    const stored: number[] = [];
    await explore({
      until: () => stored.push(readSearch(folder, about.request).runs.length) === 2,
    });
    expect(stored).toEqual([1, 2]);
  });

  test('ends if no repetition of a finding can run', async () => {
    expect((await explore({ repetitions: 0 })).error).toBeInstanceOf(EnvironmentError);
  });

  test('continues where it was interrupted, and makes up the same schedules', async () => {
    const whole = await explore({ until: ({ runs }) => runs.length >= 12 });
    await explore({ until: ({ runs }) => runs.length >= 5 });
    const interrupted = readSearch(folder, about.request);
    const continued = await explore({ search: interrupted, until: ({ runs }) => runs.length >= 12 });
    const madeUp = ({ search }: { search: Search }) => search.runs.slice(0, 12).map(({ faults }) => faults);
    expect(madeUp(continued)).toEqual(madeUp(whole));
  });

  test('continues after an interruption of its first run', async () => {
    const { error } = await explore({
      before() {
        throw new UsageError('no run');
      },
    });
    expect(error?.message).toBe('no run');
    expect(readSearch(folder, about.request).runs).toEqual([]);
  });

  test('repeats a run that could not start, and gives up after three', async () => {
    const failAt = (numbers: readonly number[]) => (number: number) => {
      if (numbers.includes(number)) throw new EnvironmentError('no engine');
    };
    const once = await explore({ before: failAt([2, 3]), until: ({ runs }) => runs.length >= 3 });
    expect(once.error?.message).toBe('done');
    const dead = await explore({ before: failAt([2, 3, 4]) });
    expect(dead.error?.message).toBe('no engine');
    expect(JSON.parse(readFileSync(join(folder, 'search.json'), 'utf8')).runs).toHaveLength(1);
  });
});

test('a search ends if its runs cannot be judged', async () => {
  const seeker = { run: async () => ({}) as Run, confirm: async () => [], say() {}, saved() {} };
  const searching = continueSearch(
    createSearch(about),
    { choices, forMs: 1e9, folder },
    seeker,
    new AbortController().signal,
  );
  await expect(searching).rejects.toThrow(TypeError);
});

test('a folder of another search is refused', async () => {
  await explore({ until: ({ runs }) => runs.length >= 1 });
  expect(() => readSearch(folder, '{"mode":"zk"}')).toThrow(UsageError);
});

test('a search of an earlier version can be continued', () => {
  const stored = fileURLToPath(new URL('../../../results/reference/search-zk', import.meta.url));
  const { request } = JSON.parse(readFileSync(join(stored, 'search.json'), 'utf8'));
  expect(readSearch(stored, request).runs).toHaveLength(82);
});
