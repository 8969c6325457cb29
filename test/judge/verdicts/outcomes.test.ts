import { expect, test } from 'vitest';
import { describeExpectation } from '../../../src/judge/verdicts/checks/experiment.ts';
import { decide } from '../../../src/judge/verdicts/decide-run.ts';
import { explainOutcome } from '../../../src/judge/verdicts/reasons.ts';
import { literalResult, literalRun } from '../literal-results.ts';

test('an inconclusive expectation says that the measurement is not precise enough', () => {
  const bound = { name: 'writes continue', measure: 'produce.longestMs', bound: '≤ 1000' };
  const run = literalRun({
    outcome: 'inconclusive',
    expectations: [{ ...bound, measured: 0, outcome: 'inconclusive' }],
  });
  expect(explainOutcome(literalResult({ outcome: 'inconclusive', run }))).toBe(
    'writes continue: measured 0 ms, expected ≤ 1.0 s, but the measurement is not precise enough to decide whether the limit was met',
  );
  run.harness.processors.busy = 0.99;
  expect(explainOutcome(literalResult({ outcome: 'inconclusive', run }))).toMatch(
    /, but the CPUs of the test machine were saturated$/,
  );
});

test('two doubts with the same cause name it once', () => {
  const doubt = {
    bound: '≤ 1000',
    measured: 2_000,
    outcome: 'inconclusive',
    doubt: { kind: 'saturated' },
  } as const;
  const expectations = [
    { ...doubt, name: 'writes', measure: 'produce.longestMs' },
    { ...doubt, name: 'reads', measure: 'consume.longestMs' },
  ];
  const run = literalRun({ outcome: 'inconclusive', expectations });
  expect(explainOutcome({ run })).toBe(
    'writes: measured 2.0 s, expected ≤ 1.0 s, and reads: measured 2.0 s, expected ≤ 1.0 s, but the CPUs of the test machine were saturated',
  );
});

test('an inconclusive upgrade or watch names each cause once', () => {
  const doubts = Object.entries({
    'no writes': 'it was busy',
    'no topics': 'it stalled',
    'no reads': 'it was busy',
  });
  const { reasons } = decide(
    doubts.map(([id, cause]) => ({ id, title: id, finding: id, state: 'inconclusive', cause })),
  );
  expect(reasons).toEqual(['no writes, and no reads, but it was busy', 'no topics, but it stalled']);
});

test('an expectation that a cluster beside the run may have broken names it', () => {
  const bound = { name: 'writes recover', measure: 'produce.longestMs', bound: '≤ 22100' };
  const run = literalRun({
    outcome: 'inconclusive',
    expectations: [{ ...bound, measured: 23_000, outcome: 'inconclusive' }],
  });
  const notes = [{ atMs: 9, what: 'another cluster (b) started', disturbs: true as const }];
  const disturbed = { ...run, harness: { ...run.harness, notes } };
  expect(explainOutcome(literalResult({ outcome: 'inconclusive', run: disturbed }))).toBe(
    'writes recover: measured 23.0 s, expected ≤ 22.1 s, but another cluster (b) started',
  );
});

test('what broke a run off is its only reason', () => {
  const bound = { name: 'no record is lost', measure: 'safety.lost', bound: '= 0', measured: null };
  const run = literalRun({
    outcome: 'inconclusive',
    expectations: [{ ...bound, outcome: 'inconclusive' }],
  });
  const troubles = [
    { atMs: 9, what: 'broker-1 was killed by something other than this run', task: 'environment' },
  ];
  const brokenOff = { ...run, harness: { ...run.harness, troubles } };
  expect(explainOutcome(literalResult({ outcome: 'inconclusive', run: brokenOff }))).toBe(troubles[0]!.what);
});

test('one pause of the test machine counts once, although it stopped several partitions', () => {
  const pause = { atLeastMs: 0, atMostMs: 300, ongoing: false };
  const noiseBeforeFault = [100, 150, 900].map((fromMs) => ({ ...pause, fromMs, toMs: fromMs + 300 }));
  const run = literalRun({ outcome: 'inconclusive' });
  const noisy = { ...run, harness: { ...run.harness, noiseBeforeFault } };
  expect(explainOutcome(literalResult({ outcome: 'inconclusive', run: noisy }))).toBe(
    'the test machine was too busy: 2 outages before any fault',
  );
});

test('a missing error is explained by the connections that the broker closed', () => {
  const measure = 'errors.NOT_LEADER_OR_FOLLOWER';
  const moved = { name: 'clients move', measure, bound: '≥ 1', measured: 0, outcome: 'failed' } as const;
  const run = literalRun({ outcome: 'failed', expectations: [moved], errors: { CONNECTION_CLOSED: 19 } });
  const sentence = 'clients move: 0 writes failed with NOT_LEADER_OR_FOLLOWER, expected ≥ 1';
  expect(describeExpectation(moved)).toBe(sentence);
  expect(explainOutcome(literalResult({ outcome: 'failed', run }))).toBe(
    `${sentence}; 19 failed because the broker closed the connection`,
  );
});
