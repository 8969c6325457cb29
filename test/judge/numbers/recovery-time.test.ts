import { expect, test } from 'vitest';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { listNeverReached, listValues } from '../../../src/judge/numbers/measures.ts';
import { getComparableValue } from '../../../src/judge/numbers/outage-parts.ts';
import {
  measureKafkaRecoveryMs,
  measureRecoveryMs,
  measureStartMs,
} from '../../../src/judge/numbers/recovery-time.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import type { EventBody } from '../../../src/model/history/entry.ts';
import { measureProcesses } from '../../../src/model/history/measures/nodes.ts';
import { recoversAfterHealing } from '../../../src/runner/experiment/expectation.ts';
import { literalRun } from '../literal-results.ts';

// The fault begins after 10 s, its healing after 20 s, and its node is back after 22 s.
const base = literalRun({ phases: [{ name: 'healing', atMs: 20_000 }] });
const fault = base.faults[0]!;
const withFullIsr = (fullIsrMs: number | null) => ({ recovery: { ...base.recovery, fullIsrMs } });

test.each<[string, Partial<Run>, number | null]>([
  ['all replicas are in sync', {}, 6_300],
  ['the node is back', withFullIsr(0), 2_000],
  ['admin requests succeed', { admin: literalRun({}, 19_000).produce }, 9_000],
  [
    'links are healed, however long their check takes',
    { ...withFullIsr(0), faults: [{ ...fault, nodes: [] }] },
    0,
  ],
  ['a broker that restarts by itself is in sync', { faults: [{ ...fault, kind: 'restart' }] }, 16_300],
  ['the run ends', withFullIsr(null), null],
])('the recovery lasts until %s', (_, changes, expectedMs) => {
  expect(measureRecoveryMs({ ...base, ...changes })).toBe(expectedMs);
});

test('it counts from the healing of the last fault', () => {
  const phases = [...base.phases, { name: 'healing' as const, atMs: 40_000 }];
  const faults = [fault, { ...fault, injectedAtMs: 30_000, healedAtMs: 45_000 }];
  expect(measureRecoveryMs({ ...base, phases, faults })).toBe(5_000);
});

const withStart = (fromMs: number, toMs: number, fullIsrMs: number): Run => ({
  ...base,
  ...withFullIsr(fullIsrMs),
  faults: [{ ...fault, healedAtMs: toMs }],
  processes: { ...base.processes, starts: [{ node: 'broker-2', fromMs, toMs }] },
});
const split = (run: Run) => [measureStartMs(run), measureKafkaRecoveryMs(run), measureRecoveryMs(run)];

test("a slow start changes neither Kafka's part of the recovery nor the verdict", () => {
  const [quick, slow] = [withStart(20_200, 23_000, 14_300), withStart(20_200, 120_000, 111_300)];
  expect([quick, slow].map(split)).toEqual([
    [2_800, 1_300, 4_300],
    [99_800, 1_300, 101_300],
  ]);
  expect(judgeExpectations([recoversAfterHealing], slow)[0]!.outcome).toBe('passed');
});

test("a hiccup after the recovery is not part of Kafka's, but a second outage is", () => {
  const pausing = (ms: number): Run => {
    const windows = [{ fromMs: 30_000, toMs: 30_000 + ms, atLeastMs: 0, atMostMs: ms, ongoing: false }];
    const partitions = [{ partition: 0, windows, longestMs: ms, unavailableMs: ms }];
    return { ...withStart(20_200, 23_000, 14_300), consume: { ...base.produce, partitions } };
  };
  expect([400, 5_000].map((ms) => split(pausing(ms)).slice(1))).toEqual([
    [1_300, 10_400],
    [12_000, 15_000],
  ]);
});

test('results of earlier versions take the healing for the start, unless the process never ended', () => {
  expect(split(base)).toEqual([2_000, 4_300, 6_300]);
  expect(split({ ...base, faults: [{ ...fault, kind: 'pause' }] })).toEqual([null, 6_300, 6_300]);
});

test('a start lasts from the first process of a node until its fault proves that it serves', () => {
  const process = (node: string, running: boolean): EventBody => ({
    kind: 'process',
    node,
    running,
    exitCode: null,
  });
  const of = (node: string) => ({ fault: 'kill', nodes: [node], links: [], evidence: {} });
  const events: EventBody[] = [
    ...[process('a', true), process('b', true), process('a', false), process('b', false)],
    { kind: 'fault-injected', ...of('a') },
    // The first process exits, because the old session still exists.
    ...[process('a', true), process('a', false), process('a', true), process('b', true)],
    { kind: 'fault-healed', ...of('a') },
    { kind: 'fault-injected', ...of('b'), fault: 'restart' },
  ];
  const fold = measureProcesses();
  for (const [i, event] of events.entries()) fold.add({ type: 'event', timeNs: i * 1e9, ...event });
  expect(fold.result().starts).toEqual([
    { node: 'a', fromMs: 5_000, toMs: 9_000 },
    { node: 'b', fromMs: 8_000, toMs: 10_000 },
  ]);
});

test('a recovery that never came fails its expectation', () => {
  const judge = (run: Run) => judgeExpectations([recoversAfterHealing], run)[0]!.outcome;
  expect([base, { ...base, ...withFullIsr(null) }].map(judge)).toEqual(['passed', 'failed']);
});

test('comparisons and trends show no recovery if only the test topic recovered', () => {
  const measure = 'recovery.afterStartMs';
  const unrecovered = { waitedMs: 120_000, problems: [], causedBy: 'kafka' as const };
  const show = (run: Run) => [
    getComparableValue(run, measure),
    listValues(run).some((each) => each.measure === measure),
    listNeverReached(run).includes(measure),
  ];
  expect(show(base)).toEqual([4_300, true, false]);
  expect(show({ ...base, wholeCluster: { ...base.wholeCluster!, unrecovered } })).toEqual([
    Infinity,
    false,
    true,
  ]);
});
