import { expect, test } from 'vitest';
import type { MeasuredChange } from '../../src/history/measures/change.ts';
import { explainLongestOutage } from '../../src/reports/change.ts';
import { judgeChange } from '../../src/results/checks/change.ts';
import type { Run } from '../../src/results/run-json.ts';
import { literalRun } from '../results/literal-results.ts';

const change: MeasuredChange = {
  command: './upgrade.sh',
  ...{ beganAtMs: 1_000, endedAtMs: 60_000, endedBy: 'itself', exitStatus: 0, maxOutageMs: 10_000 },
  happenings: [{ atMs: 2_000, what: 'left', broker: 2 }],
  ...{ allowed: [], unwritableBefore: [], changed: [], notCompared: [] },
};
const base = literalRun();
const outage = (atMostMs: number): Run['produce'] => {
  const windows =
    atMostMs === 0 ? [] : [{ fromMs: 5_000, toMs: 5_000 + atMostMs, atLeastMs: 0, atMostMs, ongoing: false }];
  return {
    ...base.produce,
    longestMs: atMostMs,
    partitions: [{ partition: 0, windows, longestMs: atMostMs, unavailableMs: atMostMs }],
  };
};
const healthy = { healed: { atMs: 70_000, evidence: {} }, produce: outage(0), consume: outage(0) };
const judge = (run: Partial<Run>, changed: Partial<MeasuredChange> = {}) => {
  const { verdict, reasons } = judgeChange({ ...base, ...healthy, ...run }, { ...change, ...changed });
  return [verdict, ...reasons].join(': ');
};
const withTopic = (replicationFactor: number, minIsr: number, offlineMs: number): Partial<Run> => {
  const none = { partitions: 0, forMs: 0 };
  const affected = [{ topic: 'legacy', replicationFactor, minIsr, offlineMs, refusedMs: 0 }];
  return {
    otherTopics: {
      partitions: 1,
      offline: none,
      underMinIsr: none,
      underReplicated: none,
      groups: [],
      affected,
    },
  };
};

test('an outage is a go up to the limit, and without a limit', () => {
  expect(judge({ produce: outage(9_000) })).toBe('go');
  expect(judge({ produce: outage(11_000) })).toMatch(
    /^no-go: writes unavailable for .*11\.0 s at second 4, limit 10\.0 s$/,
  );
  expect(judge({ produce: outage(11_000) }, { maxOutageMs: null })).toBe('go');
  expect(judge({ app: outage(11_000) })).toMatch(/^no-go: your application unavailable/);
});

test('a script that has done nothing is no go', () => {
  expect(judge({}, { happenings: [{ atMs: 1, what: 'mark', text: 'done' }] })).toBe('no change');
});

test('a topic with one replica is a no-go however short its outage was, unless the user knows', () => {
  expect(judge(withTopic(1, 1, 3_000))).toMatch(/^no-go: legacy: 1 replica/);
  expect(judge(withTopic(1, 1, 3_000), { allowed: ['legacy'] })).toBe('go');
  expect(judge(withTopic(1, 1, 3_000), { unwritableBefore: ['legacy'] })).toBe('go');
});

test('other topics have the limit, too', () => {
  expect(judge(withTopic(3, 2, 3_000))).toBe('go');
  expect(judge(withTopic(3, 2, 30_000))).toBe('no-go: legacy: no writes for up to 30.0 s, limit 10.0 s');
});

test('a stall of this machine is neither a go nor a no-go', () => {
  const harness = { ...base.harness, stalls: [{ fromMs: 5_000, toMs: 35_000 }] };
  expect(judge({ produce: outage(31_000), harness })).toMatch(/^inconclusive/);
  expect(judge({ produce: { ...outage(0), longestMaskedMs: 30_000 } })).toMatch(
    /^inconclusive: this machine stalled/,
  );
});

test('only duplicates of the probe count against a change', () => {
  const verdicts = [{ name: 'no-duplicates', outcome: 'failed' as const, count: 2, witnesses: [] }];
  const run = { verdicts, safety: { ...base.safety, duplicates: 2 } };
  const retrying = (duplicates: number) => ({
    kafkajs: { produce: outage(0), safety: { lost: 0, duplicates } } as Run['clients'][string],
  });
  expect(judge({ ...run, clients: retrying(2) })).toBe('go');
  expect(judge({ ...run, clients: retrying(1) })).toMatch(/^no-go: 2 duplicates/);
});

test('a broker was declared dead only if writes had waited for that', () => {
  const explain = (atMs: number) =>
    explainLongestOutage(
      { ...base, produce: outage(9_000) },
      { ...change, happenings: [{ atMs, what: 'left', broker: 2 }] },
    );
  expect(explain(13_700)).toBe('until the cluster declared broker-2 dead');
  expect(explain(5_200)).toBe('while the cluster was without broker-2');
  expect(explain(30_000)).toMatch(/^metadata shows no cause/);
});
