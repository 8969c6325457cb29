import { expect, test } from 'vitest';
import { compareFolders, isWorse } from '../../../src/judge/analysis/compare/compare.ts';
import { advanceBaseline } from '../../../src/judge/analysis/gate/baseline.ts';
import { emptyBaseline } from '../../../src/judge/analysis/gate/read-baseline.ts';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { accept, diagnoseRuns, dropRecords, judge, withTopics } from '../diagnosis/diagnose-runs.ts';
import { literalResult, literalResults, literalRun } from '../literal-results.ts';

const night = (run: Run) =>
  literalResults([
    literalResult({ run, outcome: run.outcome }),
    literalResult({ index: 1, experiment: 'other', run: judge(0) }),
  ]);
const rowOf = (run: Run) => diagnoseRuns(run).experiments[0]!;

test("only the team's own client libraries are judged and shown", () => {
  const groups = { kafkajs: literalRun({}, 40_000).produce } as Run['groups'];
  expect(rowOf(judge(9_000, { groups }))).toMatchObject({ outcome: 'passed', outages: [{ ms: 9_000 }] });
  expect(rowOf(judge(9_000, { groups }, { clients: ['kafkajs'] }))).toMatchObject({
    outcome: 'failed',
    outages: [{ ms: 9_000 }, { party: 'clients', ms: 40_000 }],
  });
});

test.each([
  [{}, 'fragile-topics/kafka/audit'],
  [{ replicationFactor: 3, minIsr: 3 }, 'fragile-topics/kafka/audit'],
  [{ replicationFactor: 2, untilHealed: true }, 'standstill/kafka/audit'],
])('a topic with %j fails although its outage was short, unless it is accepted', (topic, cause) => {
  const changes = { ...withTopics(topic), phases: [{ name: 'healing' as const, atMs: 22_000 }] };
  expect(rowOf(judge(9_000, changes))).toMatchObject({
    outcome: 'failed',
    causes: [cause],
  });
  expect(judge(9_000, changes, accept({ topics: ['aud*'] })).outcome).toBe('passed');
});

test('an outage that only the healing ends fails without any limit', () => {
  const run = judge(95_000, { phases: [{ name: 'healing', atMs: 100_000 }] }, { maxOutageMs: undefined });
  expect(rowOf(run).causes).toEqual(['standstill/kafka/writes']);
});

test('records that a producer gave up in such an outage get no advice on retries', () => {
  const { clients } = dropRecords(36);
  const run = judge(95_000, { clients, phases: [{ name: 'healing', atMs: 100_000 }] }, { clients: ['java'] });
  expect(diagnoseRuns(run).causes.map(({ kind }) => kind)).toEqual(['standstill', 'standstill']);
});

test('an accepted outage has a limit too, and is shown only when it occurs', () => {
  const rows = [9_000, 40_000, 60_000].map((ms) => rowOf(judge(ms, {}, accept({ maxOutageMs: 50_000 }))));
  expect(rows).toMatchObject([
    { outcome: 'passed', accepted: [] },
    { outcome: 'passed', accepted: [{ why: 'known' }] },
    { outcome: 'failed', accepted: [] },
  ]);
});

test('the row of repeated runs shows the longest of their outages', () => {
  const repeats = [8_000, 12_000, 9_000].map((ms, index) =>
    literalResult({ index, n: index + 1, run: judge(ms) }),
  );
  const other = literalResult({ index: 3, experiment: 'other', run: judge(0) });
  expect(diagnose(literalResults([...repeats, other])).experiments[0]).toMatchObject({
    runs: 3,
    outages: [{ ms: 12_000 }],
  });
});

test('any measure can have a limit', () => {
  const limits = { 'recovery.fullIsrMs': 10_000, 'load.before.p99Ms': 5 };
  expect(rowOf(judge(9_000, {}, { limits })).causes).toEqual([
    'unmet-expectation/kafka/recovery.fullIsrMs:max',
  ]);
});

const compare = (before: Run, now: Run) => compareFolders(night(before), night(now));

test('a known weak topic does not hide a new one from the gate', () => {
  const known = judge(9_000, withTopics({}));
  const both = judge(9_000, withTopics({}, { topic: 'ledger' }));
  expect(isWorse(compare(known, both))).toBe(true);
  expect(isWorse(compare(both, known))).toBe(false);
});

test('a new acceptance turns the night green, but an old one excuses no further growth', () => {
  const accepted = (ms: number) => judge(ms, {}, accept({ maxOutageMs: 70_000 }));
  expect(isWorse(compare(judge(9_000), accepted(30_000)))).toBe(false);
  expect(isWorse(compare(accepted(30_000), accepted(60_000)))).toBe(true);
});

test('a newly accepted topic does not excuse a longer outage', () => {
  const limit = { maxOutageMs: 30_000 };
  const tonight = judge(28_000, withTopics({}), { ...limit, ...accept({ topics: ['audit'] }) });
  expect(isWorse(compare(judge(9_700, {}, limit), tonight))).toBe(true);
});

test('an acceptance for slow clients raises neither the limit nor the baseline of Kafka', () => {
  const groups = { kafkajs: literalRun({}, 60_000).produce } as Run['groups'];
  const slow = (kafkaMs: number) =>
    judge(kafkaMs, { groups }, { clients: ['kafkajs'], ...accept({ maxOutageMs: 70_000, of: ['clients'] }) });
  expect([9_000, 40_000].map((ms) => slow(ms).outcome)).toEqual(['passed', 'failed']);
  expect([5_000, 14_000].map((ms) => isWorse(compare(judge(5_000), slow(ms))))).toEqual([false, true]);
});

test('a known loss that grows is worse', () => {
  const losing = (lost: number) => judge(9_000, { safety: { ...literalRun().safety, lost } });
  expect([150, 782].map((lost) => isWorse(compare(losing(113), losing(lost))))).toEqual([false, true]);
});

test('a known miss that grows is worse if the repetition agrees, although such outages vary by chance', () => {
  const missing = (...all: number[]) =>
    literalResults(
      all.map((ms, index) =>
        literalResult({ index, n: index + 1, outcome: 'failed', run: judge(ms, { variesByChance: true }) }),
      ),
    );
  const nights = [missing(88_000), missing(88_000, 25_000), missing(88_000, 87_000)];
  expect(nights.map((each) => isWorse(compareFolders(missing(24_700), each)))).toEqual([false, false, true]);
});

test.each([
  ['grows by 4 % a night', (n: number) => 10_000 * 1.04 ** n, true],
  ['only varies', (n: number) => 10_000 + ((n * 7) % 5) * 500, false],
])('an outage that %s', (_, lengthOf, isNoticed) => {
  let baseline = emptyBaseline;
  const verdicts = Array.from({ length: 20 }, (_, n) => {
    const tonight = night(judge(Math.round(lengthOf(n)), {}, { maxOutageMs: 60_000 }));
    const isRed = isWorse(compareFolders(baseline, tonight));
    baseline = advanceBaseline(baseline, tonight);
    return isRed;
  });
  expect(verdicts.slice(0, 7)).not.toContain(true);
  expect(verdicts.slice(13)).toEqual(Array(7).fill(isNoticed));
});

test('the gate knows a failure under another name, and with another limit', () => {
  const failing = (limitMs: number) => judge(9_000, {}, { limits: { 'recovery.fullIsrMs': limitMs } });
  const reworded = failing(12_000);
  for (const each of reworded.expectations) each.name = 'in other words';
  expect([failing(10_000), failing(20_000)].map((known) => isWorse(compare(known, reworded)))).toEqual([
    false,
    true,
  ]);
});

test('a known failure does not hide that of a second limit for the same measure', () => {
  const failing = (second: 'passed' | 'failed') => {
    const about = { name: 'quick', measure: 'recovery.fullIsrMs', measured: 2 };
    return literalRun({
      outcome: 'failed',
      expectations: [
        { ...about, bound: '≤ 1', outcome: 'failed' },
        { ...about, bound: '≤ 2', outcome: second },
      ],
    });
  };
  expect(isWorse(compare(failing('passed'), failing('failed')))).toBe(true);
});
