import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { getValue } from '../../../src/judge/numbers/measures.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { explainOutage } from '../../../src/judge/timeouts/explain-outage.ts';
import { listJudgedOutages } from '../../../src/judge/verdicts/objectives/limits.ts';
import { answerNight } from '../../../src/reports/objectives/answer.ts';
import { reference } from '../../findings/stored-runs.ts';
import { diagnoseRuns, judge, toNight } from '../diagnosis/diagnose-runs.ts';
import { literalRun } from '../literal-results.ts';

const lasting = (ms: number) => literalRun({}, ms).produce;
const withSettings = (broker: Record<string, string>) => ({
  setup: { settings: { broker, controller: broker }, topics: [] },
});

describe('without a limit', () => {
  const open = { maxOutageMs: undefined, isLimitedByTimeouts: true, clients: ['java'] };
  const judgeJava = (experiment: string, kafkaMs: number, javaMs: number, changes: Partial<Run> = {}) =>
    judge(
      kafkaMs,
      { experiment, mode: 'kraft', groups: { java: lasting(javaMs) } as Run['groups'], ...changes },
      open,
    );

  test.each([
    ['broker-crashes', 9_000, 10_000, 'passed'],
    ['broker-crashes', 35_000, 35_000, 'failed'],
    ['broker-crashes', 9_000, 35_000, 'failed'],
    ['broker-hangs', 9_000, 35_000, 'passed'],
    ['broker-hangs', 35_000, 35_000, 'failed'],
    ['broker-hangs', 9_000, 170_000, 'failed'],
    ['follower-falls-behind', 44_000, 44_000, 'passed'],
  ])('%s with %i ms for Kafka and %i ms for Java has %s', (experiment, kafkaMs, javaMs, outcome) => {
    expect(judgeJava(experiment, kafkaMs, javaMs).outcome).toBe(outcome);
  });

  test("the team's longer session explains a longer outage", () => {
    const changes = withSettings({ 'broker.session.timeout.ms': '30000' });
    expect(judgeJava('broker-crashes', 35_000, 35_000, changes).outcome).toBe('passed');
  });

  test('an unexplained outage gets no advice to shorten a timeout', () => {
    const [cause] = diagnoseRuns(judgeJava('broker-crashes', 9_000, 35_000)).causes;
    expect(cause).toMatchObject({ client: 'java', changes: [], remarks: [{ kind: 'other-cause' }] });
  });

  test('a green night names the timeout behind its longest outage', () => {
    const night = toNight(
      judgeJava('broker-crashes', 9_000, 10_000),
      judgeJava('broker-hangs', 9_000, 32_000),
    );
    expect(answerNight(night)!.briefNotes).toContainEqual(
      expect.stringContaining('32.0 s in broker-hangs (request.timeout.ms=30000)'),
    );
  });

  test("the timeouts explain every outage of the example shop's red night", () => {
    const runs = readResults(join(reference, 'teams/shop/red')).results.flatMap(({ run }) => run ?? []);
    const outages = runs
      .filter(({ objectives }) => !objectives!.forcesOutage)
      .flatMap((run) =>
        listJudgedOutages(run).map(({ measure, party, owner }) => ({
          ms: getValue(run, measure) ?? 0,
          ...explainOutage(run, party!, owner),
        })),
      );
    expect(outages.filter(({ ms }) => ms > 60_000).length).toBeGreaterThan(3);
    expect(outages.filter(({ ms, atMostMs }) => ms > atMostMs)).toEqual([]);
  });

  test.each(['kafka-go-451', 'sarama-1498', 'platformatic-234'])('they do not explain the bug %s', (name) => {
    const run = readResults(join(reference, 'track-record', name, '1')).results[0]!.run!;
    expect(getValue(run, 'service.silenceMs')).toBeGreaterThan(explainOutage(run, 'service').atMostMs);
  });
});

describe('a service with a limit of 30 s', () => {
  const judgeService = (
    experiment: string,
    kafkaMs: number,
    serviceMs: number,
    hasDefaultCluster = true,
    changes = {},
  ) =>
    judge(
      kafkaMs,
      { experiment, mode: 'kraft', serviceHealth: lasting(serviceMs), ...changes },
      { maxOutageMs: 30_000, traits: { hasService: true, hasDefaultCluster } },
    ).outcome;

  test("is not failed by a default of the test cluster, but by the same default of the team's cluster", () => {
    expect(judgeService('follower-falls-behind', 42_000, 44_000)).toBe('passed');
    expect(judgeService('follower-falls-behind', 42_000, 44_000, false)).toBe('failed');
  });

  test('is failed by a value that the team has set', () => {
    const changes = withSettings({ 'replica.lag.time.max.ms': '40000' });
    expect(judgeService('follower-falls-behind', 42_000, 44_000, true, changes)).toBe('failed');
  });

  test('is failed by its own waits', () => {
    expect(judgeService('broker-hangs', 9_000, 32_000)).toBe('failed');
    expect(judgeService('follower-falls-behind', 42_000, 80_000)).toBe('failed');
  });
});
