import { describe, expect, it } from 'vitest';
import { readPoints } from '../../../../src/judge/analysis/tradeoff/points.ts';
import type { Result } from '../../../../src/judge/formats/suite-json.ts';
import { configLines } from '../../../../src/reports/tradeoff/sentences.ts';
import { literalRun } from '../../literal-results.ts';
import { at, measured, pointOf, speedRun, steadyRun, sweepOf, timeoutStudy } from './literal-sweep.ts';

const pointsOf = (results: readonly Result[], sweep: Parameters<typeof sweepOf>[1] = {}) => {
  const all = sweepOf(results, sweep);
  return readPoints(all, all.sweep!);
};

describe('the points of a sweep', () => {
  it('are in the order of the axes, whatever the order of the runs', () => {
    const { results } = timeoutStudy();
    expect(pointsOf(results.toReversed()).map(({ name }) => name)).toEqual([
      '6000',
      '12000',
      '15000',
      '18000',
    ]);
  });

  it('have the median outage and the false failovers per round', () => {
    const [fast, , , slow] = pointsOf(timeoutStudy().results);
    expect(fast!.outage).toMatchObject({
      experiment: 'kill-leader',
      median: { ms: 5_500 },
      from: { ms: 5_200 },
      to: { ms: 5_900 },
    });
    expect(fast!.falseFailovers!.value).toBe(2);
    expect(slow!.falseFailovers).toEqual({ value: 0, from: 0, to: 0 });
    expect([fast!.isDefault, slow!.isDefault]).toEqual([false, true]);
  });

  it('have the other measurements of experiments without faults', () => {
    const [point] = pointsOf(pointOf(at(6_000), measured[6000]!));
    expect(point!.steadiness).toEqual([
      {
        experiment: 'controller-broker-pauses',
        isPausing: false,
        falseFailovers: [2, 2, 3, 2, 1],
        others: [4, 0, 450, 1_800, 48],
      },
    ]);
  });

  it('have the longest outage and the sum of false failovers of all experiments', () => {
    const set = at(6_000);
    const other = (n: number, failovers: number) => steadyRun(set, n, failovers, { experiment: 'zk-jitter' });
    const [point] = pointsOf(
      [
        ...pointOf(set, [
          [5, 6, 7],
          [1, 1, 1],
        ]),
        ...[8, 9, 10].map((outage, i) => speedRun(set, i + 1, outage, { experiment: 'cut' })),
        other(1, 2),
        other(2, 4),
      ],
      { speed: ['kill-leader', 'cut'], steadiness: ['controller-broker-pauses', 'zk-jitter'] },
    );
    expect(point!.outage).toMatchObject({ experiment: 'cut', median: { ms: 9_000 } });
    expect(point!.falseFailovers!.value).toBe(4);
  });

  it('count the last attempt of each conclusive run, and have the reasons of the others', () => {
    const set = at(6_000);
    const harness = { ...literalRun().harness, troubles: [{ atMs: 1, what: 'the machine slept' }] };
    const unknown = literalRun({ outcome: 'inconclusive', harness, expectations: [] }, 60_000);
    const results = sweepOf([
      speedRun(set, 1, 5),
      speedRun(set, 2, 7, { outcome: 'failed' }),
      speedRun(set, 3, 60, { outcome: 'inconclusive', run: unknown }),
      speedRun(set, 4, 0, { outcome: 'not run', run: undefined, reason: 'interrupted' }),
      speedRun(set, 5, 60, { outcome: 'inconclusive', run: unknown }),
    ]);
    const again = { ...results.results[4]!, ...speedRun(set, 5, 6), index: 4, attempt: 2 };
    const [point] = readPoints({ ...results, results: [...results.results, again] }, results.sweep!);
    expect(point!.runs).toEqual({ conclusive: 3, inconclusive: 1, notRun: 1 });
    expect(point!.reasons).toEqual(['the machine slept', 'interrupted']);
    expect(point!.speed[0]!.outagesMs).toEqual([5_000, 7_000, 6_000]);
  });

  it('have no false failovers if an experiment was not run', () => {
    const [point] = pointsOf(pointOf(at(6_000), [[5, 6], []]));
    expect(point!.outage).not.toBeNull();
    expect(point!.falseFailovers).toBeNull();
  });

  it('have ongoing outages as lower bounds', () => {
    const open = speedRun(at(6_000), 2, 30);
    open.run!.produce.partitions[0]!.windows[0]!.ongoing = true;
    const [point] = pointsOf([speedRun(at(6_000), 1, 20), open]);
    expect(point!.outage).toMatchObject({
      from: { ms: 20_000, ongoing: false },
      to: { ms: 30_000, ongoing: true },
    });
  });

  it('have the longest possible outage if the test machine stalled', () => {
    const [seen, unseen] = [speedRun(at(6_000), 1, 20), speedRun(at(6_000), 2, 1)];
    seen.run!.produce.longestMaskedMs = 400;
    unseen.run!.produce.longestMaskedMs = 4_000;
    const [point] = pointsOf([seen, unseen]);
    expect(point!.speed[0]!.outagesMs).toEqual([20_000, 4_000]);
    expect(point!.outage).toMatchObject({
      from: { ms: 4_000, ongoing: false },
      to: { ms: 20_000, ongoing: false },
    });
  });

  it('skip runs that did not observe controllers and leaders', () => {
    const blind = { replication: { ...literalRun().replication, leaderChanges: null } };
    const [point] = pointsOf([steadyRun(at(6_000), 1, 2), steadyRun(at(6_000), 2, 2, {}, blind)]);
    expect(point!.steadiness[0]!.falseFailovers).toEqual([2]);
  });
});

describe('a sweep with its own measures', () => {
  const set = at(6_000);

  it('takes the rest of the run as a lower bound if the event never happened', () => {
    const runs = [1_000, 2_000, null].map((servesMs, i) => {
      const result = speedRun(set, i + 1, 5);
      result.run!.controllers = { ...result.run!.controllers, servesMs };
      // Without this probe the measure is unknown.
      result.run!.admin = result.run!.produce;
      return result;
    });
    const [point] = pointsOf(runs, { measure: 'controllers.servesMs' });
    // The run took 60 s, with a fault after 10 s.
    expect(point!.speed[0]!.outagesMs).toEqual([1_000, 2_000, 50_000]);
    expect(point!.outage).toMatchObject({ median: { ms: 2_000 }, to: { ms: 50_000, ongoing: true } });
  });

  it('skips runs without the measure', () => {
    const [point] = pointsOf([speedRun(set, 1, 5)], { measure: 'admin.longestMs' });
    expect(point!.outage).toBeNull();
  });

  it('recognizes ongoing outages of a client library', () => {
    const result = speedRun(set, 1, 5);
    const { produce } = structuredClone(result.run!);
    produce.partitions[0]!.windows[0]!.ongoing = true;
    result.run!.clients = { java: { produce } as (typeof result.run & object)['clients'][string] };
    const [point] = pointsOf([result], { measure: 'clients.java.produce.longestMs' });
    expect(point!.outage).toMatchObject({ median: { ms: 5_000, ongoing: true } });
  });

  it('adds up its own alarms', () => {
    const [point] = pointsOf([steadyRun(set, 1, 4)], {
      alarms: ['controllers.changes', 'replication.isrShrinks'],
    });
    expect(point!.steadiness[0]!.falseFailovers).toEqual([2 + 8]);
  });
});

describe('the settings of a point', () => {
  const granted = (timeout: number, effective: string | null): Result => {
    const result = speedRun(at(timeout), 1, 5);
    result.run!.cluster.nodes = [
      { name: 'zookeeper-1', id: 1, roles: ['zookeeper'] },
      { name: 'broker-1', id: 1, roles: ['broker'] },
    ];
    result.run!.cluster.effectiveConfig = {
      'zookeeper-1': { 'zookeeper.session.timeout.ms': '1' },
      'broker-1': { 'zookeeper.session.timeout.ms': effective },
    };
    return result;
  };

  it('have their effective values', () => {
    const [clamped, kept] = pointsOf([granted(3_000, '4000'), granted(6_000, '6000')], {
      axes: [{ setting: 'broker:zookeeper.session.timeout.ms', values: ['3000', '6000'] }],
    });
    expect(clamped!.settings).toEqual([
      { role: 'broker', key: 'zookeeper.session.timeout.ms', value: '3000', effective: '4000' },
    ]);
    expect([clamped!.name, kept!.name]).toEqual(['3000 (effective: 4000)', '6000']);
  });

  it('ignore the values of nodes with another role', () => {
    const key = 'broker.session.timeout.ms';
    const result = speedRun([`controller:${key}=3000`], 1, 5);
    result.run!.cluster.nodes = [{ name: 'broker-1', id: 1, roles: ['broker'] }];
    result.run!.cluster.effectiveConfig = { 'broker-1': { [key]: '9000' } };
    const axes = [{ setting: `controller:${key}`, values: ['3000'] }];
    expect(pointsOf([result], { axes })[0]!.name).toBe('3000');
  });

  it('are in the order of the axes, and in the file of their role', () => {
    const set = ['zookeeper:tickTime=1000', 'controller:broker.session.timeout.ms=6000'];
    const [point] = pointsOf([speedRun(set, 1, 5)], {
      axes: [
        { setting: 'controller:broker.session.timeout.ms', values: ['6000', '9000'] },
        { setting: 'zookeeper:tickTime', values: ['1000'] },
      ],
    });
    expect(point!.name).toBe('6000 / 1000');
    expect(configLines(point!.settings)).toEqual([
      { file: 'server.properties of the controllers', lines: ['broker.session.timeout.ms=6000'] },
      { file: 'zoo.cfg of the ZooKeeper servers', lines: ['tickTime=1000'] },
    ]);
  });
});
