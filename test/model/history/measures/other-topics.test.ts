import { expect, test } from 'vitest';
import type { Event, EventBody } from '../../../../src/model/history/entry.ts';
import { measureOtherTopics } from '../../../../src/model/history/measures/other-topics.ts';
import { findEntryProblem } from '../../../../src/model/history/validate.ts';
import { ns } from '../literals.ts';

function measure(...events: [atMs: number, event: EventBody][]) {
  const fold = measureOtherTopics();
  for (const [atMs, event] of events) {
    const entry = { type: 'event', timeNs: ns(atMs), ...event } as Event;
    expect(findEntryProblem(entry)).toBeUndefined();
    fold.add(entry);
  }
  return fold.result();
}

const healthy = {
  kind: 'other-topics',
  partitions: 12,
  offline: 0,
  underReplicated: 0,
  underMinIsr: 0,
} as const;
const injected: EventBody = { kind: 'fault-injected', fault: 'kill', nodes: ['n'], links: [], evidence: {} };
const lag = (lag: number): EventBody => ({ kind: 'lag', group: 'billing', lag });

test('the trouble of other topics lasts until they are well again, or until the run ends', () => {
  const result = measure(
    [0, healthy],
    [1_000, injected],
    [2_000, { ...healthy, offline: 4, underReplicated: 9 }],
    [2_500, { ...healthy, offline: 1, underReplicated: 9 }],
    [5_000, { ...healthy, underReplicated: 8 }],
    [9_000, { kind: 'phase', name: 'end' }],
  );
  expect(result).toMatchObject({
    partitions: 12,
    offline: { partitions: 4, forMs: 3_000 },
    underMinIsr: { partitions: 0, forMs: 0 },
    underReplicated: { partitions: 9, forMs: 7_000 },
  });
});

test('the lag of a group is compared with the one before the method', () => {
  const result = measure(
    [0, healthy],
    [1, lag(90)],
    [2, lag(7)],
    [1_000, injected],
    [2_000, lag(800)],
    [3_000, lag(3)],
  );
  expect(result?.groups).toEqual([{ group: 'billing', lagBefore: 7, longestLag: 800, lastLag: 3 }]);
});

test('a cluster without other topics has no result', () => {
  expect(measure([1, injected])).toBeNull();
});

test('names the topics that could not be written, with the longest time of a partition', () => {
  const legacy = { kind: 'other-topic', topic: 'legacy', replicationFactor: 1, minIsr: 1 } as const;
  const payments = { kind: 'other-topic', topic: 'payments', replicationFactor: 3, minIsr: 3 } as const;
  const result = measure(
    [0, healthy],
    [1_000, injected],
    [2_000, { ...payments, offline: [], refusing: [0, 1, 2] }],
    [2_000, { ...legacy, offline: [0], refusing: [] }],
    // The next broker restarts before anybody saw that the first one was back.
    [6_000, { ...legacy, offline: [1], refusing: [] }],
    [9_000, { ...legacy, offline: [], refusing: [] }],
    [9_500, { kind: 'phase', name: 'end' }],
  );
  expect(result?.affected).toEqual([
    { topic: 'payments', replicationFactor: 3, minIsr: 3, offlineMs: 0, refusedMs: 7_500, outageMs: 7_500 },
    { topic: 'legacy', replicationFactor: 1, minIsr: 1, offlineMs: 4_000, refusedMs: 0, outageMs: 4_000 },
  ]);
});
