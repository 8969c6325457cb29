import { describe, expect, test } from 'vitest';
import { grid, readAxes } from '../../../src/jobs/sweep/grid.ts';
import { findSkipReason, planSweep, refuseUnprovenSettings } from '../../../src/jobs/sweep/plan-sweep.ts';
import type { Result } from '../../../src/judge/formats/suite-json.ts';
import { type Mode, mergeSizes } from '../../../src/model/cluster/mode.ts';
import { parseSettings } from '../../../src/model/cluster/settings.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import type { Planned } from '../../../src/runner/suite/plan.ts';
import { readWorkloadFlags } from '../../../src/session/options/workload.ts';
import { findCompletedRuns } from '../../../src/session/resume.ts';
import { literalRun } from '../../judge/literal-results.ts';
import '../../with-extensions.ts';

const experiment = (name: string) =>
  checkExperiment(
    {
      name,
      shows: 'nothing',
      method: [{ do: 'wait', durationMs: 1 }],
      expectations: [{ name: 'x', measure: 'safety.lost', equals: 0 }],
    },
    name,
  );
const sweep = (seed: number) =>
  planSweep([experiment('fast'), experiment('steady')], wantCluster(['kraft'], {}, {}), {
    points: grid(readAxes(['broker:a=1,2'])),
    repeat: 3,
    seed,
  });
const inShort = ({ experiment, n, set }: Planned) => `${experiment.name} ${n} ${set!.join()}`;

describe('the plan of a sweep', () => {
  test('has every experiment at every point', () => {
    const all = sweep(1).map(inShort);
    expect(all.toSorted()).toEqual(
      ['fast', 'steady'].flatMap((name) =>
        [1, 2, 3].flatMap((n) => [`${name} ${n} broker:a=1`, `${name} ${n} broker:a=2`]),
      ),
    );
  });

  test('has a random order that depends on the seed', () => {
    expect(sweep(1).map(inShort)).toEqual(sweep(1).map(inShort));
    expect(sweep(1).map(inShort)).not.toEqual(sweep(2).map(inShort));
    expect(sweep(1).map(({ index }) => index)).toEqual(Array.from({ length: 12 }, (_, i) => i));
  });
});

const resultOf = ({ index, experiment, mode, n, set }: Planned, changes: Partial<Result> = {}): Result => ({
  index,
  experiment: experiment.name,
  mode,
  kafkaVersion: '3.9.2',
  n,
  set,
  attempt: 1,
  outcome: 'passed',
  tookMs: 60_000,
  folder: '',
  run: literalRun({
    experiment: experiment.name,
    workload: { ...experiment.workload, intervalMs: 20, partitions: experiment.topic.partitions },
    cluster: { bootMs: 5_000, usedBy: [], nodes: nodesOf(mode), images: {}, effectiveConfig: {} },
  }),
  ...changes,
});
const nodesOf = (mode: Mode) =>
  createTopology(mode, mergeSizes()).nodes.map((node) => ({ ...node, roles: [...node.roles] }));
const notRun = { outcome: 'not run', reason: 'broker-1 did not start', run: undefined } as const;

describe('a resumed sweep', async () => {
  const planned = sweep(1);
  const results = planned.map((each, i) =>
    resultOf(each, i < 5 ? {} : { ...notRun, reason: 'interrupted', tookMs: 0 }),
  );

  const before = { folder: 'x', results, kind: 'sweep' };

  test('keeps the completed runs', () => {
    const made = findCompletedRuns(planned, '3.9.2', before);
    expect(made.map(({ index }) => index)).toEqual([0, 1, 2, 3, 4]);
  });

  test('finds them in a plan with another order', () => {
    const other = sweep(2);
    const made = findCompletedRuns(other, '3.9.2', before);
    expect(made.map(({ index }) => other[index])).toMatchObject(
      planned.slice(0, 5).map(({ set, n }) => ({ set, n })),
    );
    expect(made.map(({ index }) => index)).not.toEqual([0, 1, 2, 3, 4]);
  });

  test('knows its runs of a topic with more partitions than the probe uses', async () => {
    const large = await changed({ partitions: 1_000 });
    const stored = large.map((each) => resultOf(each));
    for (const { run } of stored) Object.assign(run!.workload, { partitions: 30, topicPartitions: 1_000 });
    expect(findCompletedRuns(large, '3.9.2', { ...before, results: stored })).toHaveLength(12);
  });

  const changed = async (flags: Parameters<typeof readWorkloadFlags>[0]) => {
    const { addWorkload: change } = await readWorkloadFlags(flags);
    return planned.map((each) => ({ ...each, experiment: change(each.experiment) }));
  };

  test.each<[string, Planned[], string?]>([
    ['fewer runs', planned.slice(1)],
    ['other points', planned.map((each) => ({ ...each, set: ['broker:a=3'] }))],
    ['another version', planned, '3.8.1'],
    ['more nodes', planned.map((each) => ({ ...each, sizes: mergeSizes({ brokers: 4 }) }))],
    ['other acks', await changed({ acks: '1' })],
    ['another interval', await changed({ intervalMs: 50 })],
    ['another topic', await changed({ partitions: 1 })],
    ['an application beside it', await changed({ client: 'java' })],
    ['a load', await changed({ load: '1MB/s' })],
    ['a service', await changed({ builtInService: 'streams' })],
  ])('is refused with %s', (_, other, version = '3.9.2') => {
    expect(() => findCompletedRuns(other, version, before)).toThrow(
      /x contains the results of a different sweep/,
    );
  });
});

describe('a point', () => {
  const at = sweep(1).filter(({ set }) => set![0] === 'broker:a=1');
  const elsewhere = sweep(1).find(({ set }) => set![0] === 'broker:a=2')!;

  test('is skipped after two runs that could not be executed', () => {
    const once = [resultOf(at[0]!, notRun)];
    expect(findSkipReason(at[1]!, once)).toBeUndefined();
    const twice = [...once, resultOf(at[0]!, { ...notRun, attempt: 2 })];
    expect(findSkipReason(at[1]!, twice)).toBe(
      'no run could be completed with broker:a=1: broker-1 did not start',
    );
    expect(findSkipReason(elsewhere, twice)).toBeUndefined();
  });

  test('is not skipped if it was not tried, or if one run worked', () => {
    const skipped = [resultOf(at[0]!, { ...notRun, tookMs: 0 }), resultOf(at[1]!, { ...notRun, tookMs: 0 })];
    expect(findSkipReason(at[2]!, skipped)).toBeUndefined();
    const mixed = [
      resultOf(at[0]!, notRun),
      resultOf(at[1]!, notRun),
      resultOf(at[2]!, { outcome: 'inconclusive' }),
    ];
    expect(findSkipReason(at[3]!, mixed)).toBeUndefined();
  });
});

describe('a sweep of client settings', () => {
  const own = { command: './billing' };
  const check = (
    service: object,
    set: string[],
    applications: object[] = [],
    measure = 'service.silenceMs',
  ) => {
    const run = {
      experiment: { method: [], workload: { service, applications } },
      settings: parseSettings(set),
    };
    return () => refuseUnprovenSettings([run as unknown as Planned], readAxes(set), measure);
  };

  test("is refused if nothing would show that the team's service uses them", () => {
    expect(check(own, ['producer:linger.ms=5'])).toThrow('cannot see whether your service uses');
    expect(check({ composeService: 'billing' }, ['consumer:session.timeout.ms=9000'])).toThrow(
      'does not reach',
    );
  });

  test('runs with a setting that requests show, and for built-in services and clients', () => {
    expect(check(own, ['producer:linger.ms=5', 'consumer:fetch.max.wait.ms=499'])).not.toThrow();
    expect(check({ known: 'streams' }, ['producer:linger.ms=5'])).not.toThrow();
    expect(check(own, ['producer:linger.ms=5'], [{ client: 'java' }], 'produce.longestMs')).not.toThrow();
    expect(check(own, ['broker:num.io.threads=4'])).not.toThrow();
  });
});
