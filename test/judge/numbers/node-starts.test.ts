import { describe, expect, test } from 'vitest';
import { compareFolders, isWorse } from '../../../src/judge/analysis/compare/compare.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { markNodeStarts } from '../../../src/judge/numbers/node-starts.ts';
import { getStartMs } from '../../../src/judge/numbers/outage-parts.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import type { Entry, NodeLogSign } from '../../../src/model/history/entry.ts';
import { measureNodeStarts, type NodeStart } from '../../../src/model/history/measures/node-starts.ts';
import { formatOutage } from '../../../src/model/history/measures/outages.ts';
import { literalResult, literalResults, literalRun } from '../literal-results.ts';
import { waitForStart } from './waiting-run.ts';

describe('the wait for an old session, in a start from 10 s to 30 s', () => {
  const findWait = (...signs: [seconds: number, what: NodeLogSign][]): NodeStart['sessionWait'] => {
    const at = (seconds: number) => ({ type: 'event', timeNs: seconds * 1e9, node: 'node-1' }) as const;
    const entries: Entry[] = [
      { ...at(1), kind: 'process', running: false, exitCode: 137 },
      { ...at(10), kind: 'process', running: true, exitCode: null },
      ...signs.map(([seconds, what]) => ({ ...at(seconds), kind: 'node-log' as const, what, line: '' })),
      { ...at(30), kind: 'fault-healed', fault: 'kill', evidence: {} },
    ];
    const fold = measureNodeStarts();
    for (const entry of entries) fold.add(entry);
    return fold.result()[0]!.sessionWait;
  };

  test('does not exist if the broker registers at once', () => {
    expect(findWait([25, 'registered'])).toBeUndefined();
  });

  test('includes the start of the JVM, because the session expires meanwhile', () => {
    expect(findWait([18, 'session-expired'], [28, 'controller-elected'])).toEqual({
      fromMs: 10_000,
      toMs: 18_000,
    });
  });

  test('begins only when the quorum has a leader again', () => {
    expect(findWait([19, 'controller-elected'], [20, 'registration-refused'], [28, 'registered'])).toEqual({
      fromMs: 19_000,
      toMs: 28_000,
    });
  });
});

test('an outage that needs two brokers back has their start as its second part', () => {
  const run = waitForStart({ startMs: 15_000 });
  expect(formatOutage(run.produce)).toBe('20.5 s + 15.0 s node start');
  expect(getStartMs(run, 'produce.unavailableMs')).toBe(15_000);
  expect(getStartMs(run, 'recovery.fullIsrMs')).toBe(0);
});

test.each([
  ['Kafka can recover without the node', { nodes: ['broker-1'] }, 0],
  ['the cluster is not on the test machine', { isExisting: true }, 0],
  ['the broker waits 9 s for its old session', { sessionWait: { fromMs: 30_000, toMs: 39_000 } }, 6_000],
])('the start does not count while %s', (_, changes, expected) => {
  expect(getStartMs(waitForStart({ startMs: 15_000, ...changes }), 'produce.longestMs')).toBe(expected);
});

test('the start of the controllers is a part of the outage of admin requests, but not of a stuck group', () => {
  const { produce: stuck, ...run } = waitForStart({
    startMs: 15_000,
    nodes: ['controller-1', 'controller-2'],
    isMarked: false,
  });
  const marked = markNodeStarts({
    ...run,
    produce: literalRun({}, 0).produce,
    admin: structuredClone(stuck),
    groups: { java: stuck },
  });
  expect(getStartMs(marked, 'admin.longestMs')).toBe(15_000);
  expect(getStartMs(marked, 'groups.java.longestMs')).toBe(0);
});

test.each([
  [35_000, 14_500],
  [2_000, 0],
])('an error that lasted %d ms has waited %d ms for the start', (ms, expected) => {
  const run = { ...waitForStart({ startMs: 15_000 }), errorDurationsMs: { CONNECTION_CLOSED: ms } };
  expect(getStartMs(run, 'errorDurationsMs.CONNECTION_CLOSED')).toBe(expected);
});

test('an upper limit leaves out the start, and a lower one includes it', () => {
  const bounds = [{ atMost: 21_000 }, { atMost: 20_000 }, { atLeast: 30_000 }];
  const judged = judgeExpectations(
    bounds.map((bound) => ({ name: 'it', measure: 'produce.longestMs', ...bound })),
    waitForStart({ startMs: 15_000 }),
  );
  expect(judged.map(({ outcome }) => outcome)).toEqual(['passed', 'failed', 'passed']);
  expect(judged[0]).toMatchObject({ measured: 35_500, startMs: 15_000 });
});

test('a slow start is no regression, and a fast one hides none', () => {
  const isRegression = (...runs: [Run, Run]): boolean => {
    const [base, head] = runs.map((run) => literalResults([{ ...literalResult(), run }]));
    return isWorse(compareFolders(base!, head!));
  };
  expect(isRegression(waitForStart({ startMs: 3_000 }), waitForStart({ startMs: 40_000 }))).toBe(false);
  expect(
    isRegression(waitForStart({ startMs: 40_000 }), waitForStart({ startMs: 3_000, downMs: 50_000 })),
  ).toBe(true);
});
