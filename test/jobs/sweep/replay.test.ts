/**
 * Replays the stored sweeps in seeded orders, and compares their answers with those of all runs. With
 * REPLAYS=20 and --testTimeout=0, it prints how many runs and how much time each sweep saves.
 */
import '../../with-extensions.ts';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { range, sum } from 'd3-array';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { grid } from '../../../src/jobs/sweep/grid.ts';
import { planSweep, trackNeededRuns } from '../../../src/jobs/sweep/plan-sweep.ts';
import { isComplete, readPoints } from '../../../src/judge/analysis/tradeoff/points.ts';
import { hasPauses, recommend } from '../../../src/judge/analysis/tradeoff/recommend.ts';
import type { Result, Sweep } from '../../../src/judge/formats/suite-json.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import { createRandom } from '../../../src/runner/random.ts';
import type { Planned } from '../../../src/runner/suite/plan.ts';
import { runSuite } from '../../../src/runner/suite/run-suite.ts';

// Only the decisions matter here.
vi.mock('../../../src/judge/formats/suite-json.ts', async (original) => ({
  ...(await original<object>()),
  serializeSuite: () => '',
}));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const readStored = (name: string) => readResults(join('results/reference', name));

/** Each planned run gets a stored run of its first setting. If there are too few, it draws one at random. */
async function replay(
  stored: readonly Result[],
  sweep: Sweep,
  repeat: number,
  parallel: number,
  seed: number,
) {
  const expectations = [{ name: 'x', measure: 'safety.lost', equals: 0 }];
  const experiments = [...sweep.speed, ...sweep.steadiness].map((name) =>
    checkExperiment({ name, shows: 'nothing', method: [], expectations }, name),
  );
  const cluster = wantCluster([stored[0]!.mode === 'zk' ? 'zk' : 'kraft'], {}, {});
  const planned = planSweep(experiments, cluster, { points: grid(sweep.axes), repeat, seed });
  const random = createRandom(seed);
  const samples = Map.groupBy(random.shuffle(stored), ({ experiment, set }) => `${experiment} ${set![0]}`);
  const all = planned.map(({ index, experiment, set, n }): Result => {
    const sample = samples.get(`${experiment.name} ${set![0]}`)!;
    return { ...(sample.length < repeat ? random.pick(sample) : sample[n - 1]!), index, set, n, attempt: 1 };
  });
  const executor = {
    run: ({ index }: Planned) => new Promise((end) => setTimeout(end, all[index]!.tookMs, all[index]!.run)),
    [Symbol.asyncDispose]: async () => {},
  };
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-replay-'));
  const suite = {
    ...{ planned, folder: folder.path, driver: { kafkaVersion: '3.9.2' }, openExecutor: () => executor },
    about: { what: 'replay', startedAt: new Date(0).toISOString(), seed, parallel },
    isNeeded: trackNeededRuns(sweep),
  };
  const reporter = { begin: () => ({ say() {}, progress() {}, end() {} }), stored() {} };
  const ended = runSuite(suite as never, reporter as never, new AbortController().signal);
  await vi.runAllTimersAsync();
  return { all, needed: await ended };
}

/** For limits of 1 to 25 s, and for pauses of 1 to 12 s or for 0 to 6 false failovers. */
function listAnswers(results: readonly Result[], sweep: Sweep): string[] {
  const points = readPoints({ results }, sweep).filter(isComplete);
  const others = hasPauses(points)
    ? range(1_000, 12_001, 1_000).map((longestPauseMs) => ({ longestPauseMs }))
    : range(7).map((maxFalseFailovers) => ({ maxFalseFailovers }));
  return [{}, ...others].flatMap((limits) =>
    [undefined, ...range(1_000, 25_001, 1_000)].map((maxOutageMs) => {
      const answer = recommend(points, sweep, { ...limits, maxOutageMs });
      return answer.kind === 'recommended' ? answer.point.name : answer.kind;
    }),
  );
}

/** Adds settings that have no effect: three for the figures, and otherwise one, which is much faster. */
function widen(sweep: Sweep): Sweep {
  const axes = (seeds.length > 1 ? ['a', 'b', 'c'] : ['a']).map((key) => ({
    setting: `broker:${key}`,
    values: ['1', '2'],
  }));
  const { defaults: _, ...rest } = sweep;
  return { ...rest, axes: [...sweep.axes, ...axes], steadiness: ['leader-pauses'] };
}
const keep = (sweep: Sweep) => sweep;

const seeds = range(1, Number(process.env.REPLAYS ?? 1) + 1);

test.each(
  (
    [
      ['zookeeper-session-timeout', 3, keep, 0.95],
      ['broker-session-timeout', 3, keep, 0.95],
      ['zookeeper-session-timeout', 5, keep, 0.85],
      ['broker-session-timeout', 5, keep, 0.85],
      ['jitter/zk', 5, keep, 1],
      ['jitter/kraft', 5, keep, 1],
      ['broker-session-timeout', 5, widen, 0.85],
    ] as const
  ).flatMap(([name, repeat, change, mostShare]) =>
    [1, 4].map((parallel) => ({ name, repeat, change, mostShare, parallel })),
  ),
)(
  'sweep %# ($name, $repeat times, $parallel at once) keeps its answers with at most $mostShare of the runs',
  async ({ name, repeat, change, mostShare, parallel }) => {
    const stored = readStored(name);
    const sweep = change(stored.sweep!);
    const replays: Awaited<ReturnType<typeof replay>>[] = [];
    for (const seed of seeds) replays.push(await replay(stored.results, sweep, repeat, parallel, seed));
    const [all, needed] = [replays.flatMap((each) => each.all), replays.flatMap((each) => each.needed)];
    const [expected, answers] = (['all', 'needed'] as const).map((part) =>
      replays.flatMap((each) => listAnswers(each[part], sweep)),
    );
    const figures = {
      runs: needed.length / all.length,
      time: sum(needed, ({ tookMs }) => tookMs) / sum(all, ({ tookMs }) => tookMs),
      otherAnswers: answers!.filter((answer, i) => answer !== expected![i]).length / answers!.length,
    };
    if (seeds.length > 1) console.info(name, all.length / seeds.length, parallel, JSON.stringify(figures));
    expect(figures.runs).toBeLessThanOrEqual(mostShare);
    // Chance decides among the values of the settings that have no effect.
    const getFirstValue = (answer: string) => answer.split(' / ')[0];
    expect(answers!.filter((answer, i) => getFirstValue(answer) !== getFirstValue(expected![i]!))).toEqual(
      [],
    );
    const points = readPoints({ results: replays[0]!.needed }, sweep);
    expect(points.filter(({ outage }) => outage!.runs >= 2)).toHaveLength(grid(sweep.axes).length);
  },
);
