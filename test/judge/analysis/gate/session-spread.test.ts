/** The same session timeout ends one outage earlier than the next. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareFolders, isRegression } from '../../../../src/judge/analysis/compare/compare.ts';
import { advanceBaseline } from '../../../../src/judge/analysis/gate/baseline.ts';
import { getGateOutcome, needsRepetition } from '../../../../src/judge/analysis/gate/gate.ts';
import { emptyBaseline } from '../../../../src/judge/analysis/gate/read-baseline.ts';
import { diagnose } from '../../../../src/judge/diagnosis/diagnose.ts';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import type { Results } from '../../../../src/judge/formats/suite-json.ts';
import { predictBrokerDeath } from '../../../../src/model/history/measures/prediction.ts';
import { listWorsened } from '../../../../src/reports/compare/worsened.ts';
import { judge } from '../../diagnosis/diagnose-runs.ts';
import { healLate, literalResult, literalResults, literalRun } from '../../literal-results.ts';

interface Cluster {
  mode: 'zk' | 'kraft';
  sessionMs: number;
  maxOutageMs: number;
}

function crash({ mode, sessionMs, maxOutageMs }: Cluster, outageMs: number, changes: Partial<Run> = {}): Run {
  const key = mode === 'zk' ? 'zookeeper.session.timeout.ms' : 'broker.session.timeout.ms';
  const config = { [key]: `${sessionMs}`, 'replica.fetch.backoff.ms': '1000' };
  const predicted = predictBrokerDeath(mode, config, { intervalMs: 400, zookeeperTickMs: 2_000 });
  const setup = { settings: { broker: config }, topics: [] };
  const consume = literalRun({}, outageMs).produce;
  return judge(
    outageMs,
    { mode, predicted, setup, consume, ...healLate(), ...changes },
    { maxOutageMs, clients: ['java'] },
  );
}

/** @param position 0 if the broker crashes just before a heartbeat, and 1 just after one */
function crashAt(cluster: Cluster, position: number): Run {
  const { mode, sessionMs } = cluster;
  const [fromMs, toMs] =
    mode === 'zk' ? [(2 * sessionMs) / 3, sessionMs + 2_000] : [sessionMs - 2_000, 1.125 * sessionMs];
  // The election and the backoff of a follower add up to 2 s.
  return crash(cluster, Math.ceil(fromMs + position * (toMs + 2_000 - fromMs)));
}

const createNight = (...runs: Run[]): Results =>
  literalResults(
    runs.map((run, index) =>
      literalResult({
        index,
        n: index + 1,
        mode: run.mode,
        outcome: run.outcome,
        run,
        isRepetition: index > 0,
      }),
    ),
    { isGated: true },
  );

/** Repeats the run for as long as the gate asks for it. */
function playNight(baseline: Results, run: Run): Results {
  const runs = [run];
  for (;;) {
    const night = createNight(...runs);
    if (!needsRepetition(baseline, night, night.results.at(-1)!)) return night;
    runs.push({ ...run });
  }
}

const positions = fc.integer({ min: 0, max: 20 }).map((step) => step / 20);

test('no night is a regression while the timeout is unchanged, wherever the objective is', async () => {
  const clusters = fc.record({
    mode: fc.constantFrom('zk', 'kraft'),
    sessionMs: fc.integer({ min: 4_000, max: 40_000 }),
    share: fc.constantFrom(0.7, 0.8, 0.9, 1, 1.1, 3),
  });
  const nights = fc.array(positions, { minLength: 6, maxLength: 6 });
  await fc.assert(
    fc.property(clusters, nights, ({ share, ...rest }, all) => {
      const cluster = { ...rest, maxOutageMs: Math.round(share * rest.sessionMs) };
      let baseline = emptyBaseline;
      for (const position of all) {
        const night = playNight(baseline, crashAt(cluster, position));
        const compared = compareFolders(baseline, night);
        expect(isRegression(compared)).toBe(false);
        expect(listWorsened(compared).join('\n')).not.toMatch(/Worse|Better/);
        expect(getGateOutcome(compared)).toBe(night.results[0]!.outcome);
        baseline = advanceBaseline(baseline, night);
      }
    }),
  );
});

test('a doubled timeout is a regression, from every point of the spread to every other', async () => {
  // The spreads of shorter timeouts overlap with those of their doubles.
  const clusters = fc.record({
    mode: fc.constantFrom('zk', 'kraft'),
    sessionMs: fc.integer({ min: 13_000, max: 40_000 }),
    maxOutageMs: fc.constantFrom(45_000, 100_000),
  });
  const earlier = fc.array(positions, { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(clusters, earlier, positions, (cluster, all, position) => {
      const baseline = all.reduce(
        (sum, each) => advanceBaseline(sum, createNight(crashAt({ ...cluster, maxOutageMs: 100_000 }, each))),
        emptyBaseline,
      );
      const night = playNight(baseline, crashAt({ ...cluster, sessionMs: 2 * cluster.sessionMs }, position));
      expect(isRegression(compareFolders(baseline, night))).toBe(true);
    }),
    { examples: [[{ mode: 'zk', sessionMs: 30_000, maxOutageMs: 100_000 }, [1], 0]] },
  );
});

const slow: Cluster = { mode: 'zk', sessionMs: 30_000, maxOutageMs: 25_000 };

test('a doubled timeout whose outage is as short as before needs another run', () => {
  const short = { ...slow, sessionMs: 6_000 };
  const baseline = advanceBaseline(emptyBaseline, createNight(crash(short, 9_000)));
  const [lucky, usual] = [8_500, 12_000].map((ms) => crash({ ...short, sessionMs: 12_000 }, ms));
  const nights = [createNight(lucky!), createNight(lucky!, usual!)];
  const outcomes = nights.map((night) => getGateOutcome(compareFolders(baseline, night)));
  expect(outcomes).toEqual(['inconclusive', 'failed']);
});

test('a miss after a lucky night fails the gate with its cause, and is no regression', () => {
  const baseline = advanceBaseline(emptyBaseline, createNight(crash(slow, 24_000)));
  const night = playNight(baseline, crash(slow, 27_200));
  const compared = compareFolders(baseline, night);
  expect(diagnose(night, compared)).toMatchObject({
    outcome: 'failed',
    verdict: 'missed',
    causes: [{ kind: 'broker-session' }],
    experiments: [{ isWorse: false }],
  });
  expect(listWorsened(compared)).toEqual([
    'No regression, but 1 of 1 experiment failed your checks, which fails the gate.',
    'kill-leader zk: "writes unavailable (your limit)" failed in 2 of 2 runs, but the outage is within its usual spread',
  ]);
});

test('a doubled timeout is also named if no night has ever passed', () => {
  const baseline = advanceBaseline(emptyBaseline, playNight(emptyBaseline, crash(slow, 33_000)));
  const night = playNight(baseline, crash({ ...slow, sessionMs: 60_000 }, 41_000));
  expect(listWorsened(compareFolders(baseline, night))).toContain(
    'Worse than in the last failed run: kill-leader zk: writes unavailable 41.0 s instead of 33.0 s (the longer session timeout allows 64.4 s instead of 34.4 s)',
  );
});

test('the spread excuses neither a longer outage, nor a client that has become slower than Kafka', () => {
  const patient = { ...slow, maxOutageMs: 100_000 };
  const withReads = (kafkaMs: number, readsMs: number): Run =>
    crash(patient, kafkaMs, { consume: literalRun({}, readsMs).produce });
  const baseline = advanceBaseline(emptyBaseline, createNight(withReads(21_000, 21_000)));
  const runs = [withReads(33_000, 33_000), withReads(36_000, 36_000), withReads(21_000, 33_000)];
  const verdicts = runs.map((run) => isRegression(compareFolders(baseline, playNight(baseline, run))));
  expect(verdicts).toEqual([false, true, true]);
});
