import { expect, test } from 'vitest';
import { statements } from '../../../src/jobs/watch/checks/findings.ts';
import { type Finding, statementNames } from '../../../src/jobs/watch/evidence/finding.ts';
import type { MeasuredChange } from '../../../src/jobs/watch/measure.ts';
import { explainLongestOutage } from '../../../src/jobs/watch/pages/timeline.ts';
import type { Run, UndecidedRun } from '../../../src/judge/formats/run-json.ts';
import { decideRun, makeDecision } from '../../../src/judge/verdicts/decide-run.ts';
import { explainRange } from '../../../src/judge/verdicts/doubts.ts';
import { summarizeRun } from '../../../src/reports/run/summary.ts';
import { summaryMd } from '../../../src/reports/suite/summary-md.ts';
import { literalResult, literalResults, literalRun } from '../../judge/literal-results.ts';

const change: MeasuredChange = {
  command: './upgrade.sh',
  ...{ beganAtMs: 1_000, endedAtMs: 60_000, endedBy: 'itself', exitStatus: 0, maxOutageMs: 10_000 },
  happenings: [{ atMs: 2_000, what: 'left', broker: 2 }],
  ...{ allowed: [], unwritableBefore: [], changed: [], incidental: [], notCompared: [] },
  ...{ resolutionMs: 200, brokenBefore: [], movedLeaders: 0, emptyStops: [] },
  findings: statementNames.map((statement) => ({ statement, state: 'proved', text: '' })),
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
/** The verdict, and the ids of the failed checks. */
const judgeChange = (run: UndecidedRun, change: MeasuredChange) =>
  makeDecision({ ...run, change, expectations: [] });

const judge = (run: Partial<Run>, changed: Partial<MeasuredChange> = {}) => {
  const { verdict, checklist } = judgeChange({ ...base, ...healthy, ...run }, { ...change, ...changed });
  return [verdict, ...checklist.flatMap(({ id, passed }) => (passed === false ? id : []))].join(': ');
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
  expect(judge({ produce: outage(11_000) })).toBe('no-go: limit:produce.longestMs');
  expect(judge({ produce: outage(11_000) }, { maxOutageMs: null })).toBe('go');
  expect(judge({ serviceHealth: outage(11_000) })).toMatch(/^no-go: limit:serviceHealth/);
});

test('a watch that has lost its token does not call the cluster unhealthy', () => {
  const troubles = [{ atMs: 30_000, task: 'environment', what: 'the login service is down' }];
  expect(judge({ healed: null, harness: { ...base.harness, troubles } })).toBe('inconclusive');
});

test('what the brokers cannot report is not checked, and leaves a go', () => {
  const unsupported = [
    { subject: 'quotas', reason: 'the brokers do not support DescribeClientQuotas requests' },
  ];
  const inventory = { comparisons: 1, compared: '1 topic', differences: 0, found: [] };
  expect(judgeChange({ ...base, ...healthy, inventory }, { ...change, unsupported })).toMatchObject({
    verdict: 'go',
    notChecked: unsupported,
  });
});

test('a script that has done nothing is no go', () => {
  expect(judge({}, { happenings: [{ atMs: 1, what: 'mark', text: 'done' }] })).toBe('no change');
});

test('a topic with one replica is a no-go however short its outage was, unless the user knows', () => {
  expect(judge(withTopic(1, 1, 3_000))).toMatch(/^no-go: topics-replicated/);
  expect(judge(withTopic(1, 1, 3_000), { allowed: ['legacy'] })).toBe('go');
  expect(judge(withTopic(1, 1, 3_000), { allowed: ['leg*'] })).toBe('go');
  // Other partitions of this topic were broken before.
  expect(judge(withTopic(1, 1, 3_000), { unwritableBefore: ['legacy'] })).toMatch(/^no-go/);
});

test('other topics have the limit, too', () => {
  expect(judge(withTopic(3, 2, 3_000))).toBe('go');
  expect(judge(withTopic(3, 2, 30_000))).toBe('no-go: limit:topics.longestOutageMs');
});

test('in a large cluster, an outage close to the limit cannot be decided', () => {
  const polled = { resolutionMs: 5_000 };
  expect(judge(withTopic(3, 2, 3_000), polled)).toBe('go');
  expect(judge(withTopic(3, 2, 8_000), polled)).toBe('inconclusive');
});

test('what others do all the time is no change', () => {
  const changed = ['topic ci-1 was added'];
  expect(judge({}, { happenings: [], changed, incidental: changed })).toBe('no change');
  expect(judge({}, { happenings: [], movedLeaders: 2 })).toBe('go');
});

test('an outage of the test topic on a drained broker does not count', () => {
  const stop = { broker: 4, partitions: [0], fromMs: 5_000, toMs: null };
  expect(judge({ produce: outage(19_000) }, { emptyStops: [stop] })).toBe('go');
  expect(judge({ produce: outage(19_000) }, { emptyStops: [{ ...stop, partitions: [1] }] })).toMatch(
    /^no-go/,
  );
});

/** The rows of the answer, as "label: text". */
function answer(findings: Finding[], run: Partial<Run> = {}) {
  const others = change.findings.filter(
    (each) => !findings.some(({ statement }) => statement === each.statement),
  );
  const inventory = { comparisons: 1, compared: '3 brokers', differences: 0, found: [] };
  const measured = {
    ...base,
    ...healthy,
    inventory,
    ...run,
    change: { ...change, findings: [...findings, ...others] },
  };
  const decision = judgeChange(measured, measured.change);
  const outcome = decision.verdict === 'no-go' ? 'failed' : 'passed';
  return summarizeRun({ ...measured, decision, outcome }).map((row) => row.join(': '));
}

test('a go claims what was proved', () => {
  expect(
    answer([{ statement: 'topic-records', state: 'proved', text: 'no records lost in 4 topics' }])[0],
  ).toBe('Go: no records lost in 4 topics, cluster healthy at the end, no outage over 10.0 s');
});

test('and names in its first line what was not checked', () => {
  const reason = 'the Kafka user does not have Describe permission on all topics';
  expect(
    answer([{ statement: 'topic-records', state: 'not-checked', text: 'your topics', reason }]).slice(0, 3),
  ).toEqual([
    `Go: but not checked: your topics (${reason})`,
    'Proved: no test records lost, cluster healthy at the end, no outage over 10.0 s',
    expect.not.stringContaining('your topics'),
  ]);
});

test('a statement without evidence is not checked', () => {
  const { notChecked } = judgeChange({ ...base, ...healthy }, { ...change, findings: [] });
  expect(notChecked.map(({ subject }) => subject)).toEqual(
    expect.arrayContaining([statements['topic-records'].subject, statements['new-clients'].subject]),
  );
});

test('a no-go says what to do', () => {
  const [first, second] = answer([{ statement: 'safe-restarts', state: 'broken', text: 'too early' }]);
  expect(first).toBe('No-go: too early');
  expect(second).toMatch(/^What to do: Wait until .* --allow overlapping-restarts\.$/);
});

test('kafkajs stays out of the answer of a team that has not asked for it', () => {
  const groups = { kafkajs: outage(40_000) };
  const verdicts = [{ name: 'no-undelivered', outcome: 'failed' as const, count: 2, witnesses: [] }];
  expect(answer([], { groups, verdicts }).join()).toMatch(/^Go(?!.*kafkajs)/);
  const applications = [{ client: 'kafkajs', intervalMs: 100, acks: 'all' as const }];
  const workload = { ...base.workload, applications };
  expect(judge({ groups, workload })).toBe('no-go: limit:groups.kafkajs.longestMs');
});

test('a stall of this machine is neither a go nor a no-go', () => {
  const harness = { ...base.harness, stalls: [{ fromMs: 5_000, toMs: 35_000 }] };
  expect(judge({ produce: outage(31_000), harness })).toMatch(/^inconclusive/);
  expect(judge({ produce: { ...outage(0), longestMaskedMs: 30_000 } })).toBe('inconclusive');
});

test('only duplicates of the probe count against a change', () => {
  const verdicts = [{ name: 'no-duplicates', outcome: 'failed' as const, count: 2, witnesses: [] }];
  const applications = [{ client: 'kafkajs', intervalMs: 100, acks: 'all' as const }];
  const run = {
    workload: { ...base.workload, applications },
    verdicts,
    safety: { ...base.safety, duplicates: 2 },
  };
  const retrying = (duplicates: number) => ({
    kafkajs: { produce: outage(0), safety: { lost: 0, duplicates } } as Run['clients'][string],
  });
  expect(judge({ ...run, clients: retrying(2) })).toBe('go');
  expect(judge({ ...run, clients: retrying(1) })).toMatch(/^no-go: test-records/);
});

test('says whether writes waited for a broker to leave, without suggesting a crash', () => {
  const explain = (atMs: number) =>
    explainLongestOutage(
      { ...base, produce: outage(9_000) },
      { ...change, happenings: [{ atMs, what: 'left', broker: 2 }] },
    );
  expect(explain(13_700)).toBe('until broker-2 left the cluster');
  expect(explain(5_200)).toBe('while broker-2 was out of the cluster');
  expect(explain(30_000)).toMatch(/^the metadata shows no cause/);
});

test('a quota is named, is no outage, and proves nothing if it stops the probe for longer than the limit', () => {
  const throttled = (longestThrottledMs: number, outageMs = 0) => ({
    produce: { ...outage(outageMs), longestThrottledMs },
  });
  expect(judge(throttled(9_000))).toBe('go');
  expect(summarizeRun({ ...base, ...throttled(9_000) }).join()).toMatch(/producer_byte_rate.* 9\.0 s/);
  expect(judge(throttled(11_000))).toBe('inconclusive');
  const { proved } = judgeChange({ ...base, ...healthy, ...throttled(11_000) }, change);
  expect(proved.join()).not.toContain('no outage');
  expect(judge(throttled(15_000, 11_000))).toMatch(/^no-go: limit:produce/);
});

test('an outage that the budget may have pushed over the limit is no reason for a no-go', () => {
  const widened = (overBudgetMs: number) => {
    const produce = outage(11_000);
    Object.assign(produce.partitions[0]!.windows[0]!, { atLeastMs: 8_500, overBudgetMs });
    return { produce };
  };
  expect(judge(widened(2_000))).toBe('inconclusive');
  expect(judge(widened(500))).toMatch(/^no-go/);
  const rows = Object.fromEntries(summarizeRun({ ...base, ...widened(2_000) }));
  expect(rows.Precision).toContain('8.5 to 11.0 s');
});

test('a probe that had to slow down cannot prove a limit below its threshold', () => {
  const run = { ...base, ...healthy, produce: { ...outage(0), thresholdMs: 5_000 } };
  const { verdict, proved } = judgeChange(run, { ...change, maxOutageMs: 2_000 });
  expect(verdict).toBe('inconclusive');
  expect(proved.join()).not.toContain('no outage');
});

test('a watch that saw no change does not pass', () => {
  const controllers = { ...base.controllers, changes: 0 };
  const run = decideRun({ ...base, ...healthy, controllers, change: { ...change, happenings: [] } });
  expect(run).toMatchObject({ outcome: 'inconclusive', decision: { verdict: 'no change' } });
});

test('a broker that stops after the end of the change shows that the watch has missed a part', () => {
  expect(judge({}, { happenings: [{ atMs: 62_000, what: 'left', broker: 3 }] })).toBe('inconclusive');
});

test("what only the watch could not reach is not the team's outage", () => {
  const reason = 'broker-1 has an unknown CA';
  const blind = (fromMs: number) => ({ blindSpots: [{ reason, fromMs, toMs: 44_000 }] });
  const run = { ...withTopic(3, 2, 0), produce: outage(40_000) };
  run.otherTopics!.affected[0]!.outageMs = 40_000;
  expect(judge(run, blind(6_000))).toBe('inconclusive');
  expect(explainLongestOutage({ ...base, ...run }, { ...change, ...blind(6_000) })).toContain(reason);
  expect(judge({ produce: outage(9_000) }, blind(6_000))).toBe('go');
  expect(judge(run, blind(25_000))).toMatch(/^no-go: limit:produce/);
  expect(judge({ ...run, serviceHealth: outage(40_000) }, blind(6_000))).toMatch(
    /^no-go: limit:serviceHealth/,
  );
  expect(judge({ ...run, ...withTopic(3, 2, 30_000) }, blind(6_000))).toMatch(/^no-go: limit:topics/);
});

test.each(['operator', 'latency', 'topic-records'] as const)(
  'a note on %s is shown, and is no change',
  (statement) => {
    const note: Finding = { statement, state: 'noted', text: 'it differs' };
    expect(answer([note])).toContain('Note: it differs');
    expect(judge({}, { happenings: [], findings: [note] })).toBe('no change');
  },
);

test('an ACL that was missing for a moment is a change', () => {
  const note: Finding = { statement: 'permissions-kept', state: 'noted', text: 'it was missing' };
  expect(judge({}, { happenings: [], findings: [note] })).toBe('go');
});

test.each([
  ['stalled', { longestMaskedMs: 30_000 }],
  ['throttled', { longestThrottledMs: 30_000 }],
  ['slow-probe', { thresholdMs: 30_000 }],
])('knows that a measurement is inexact: %s', (kind, changes) => {
  const run = { ...base, change, produce: { ...outage(0), ...changes } };
  expect(explainRange(run, 'produce.longestMs')).toEqual({ kind, hiddenMs: 30_000 });
});

test('summary.md shows the wait of the kafkajs group only if the watch judges it', () => {
  const show = (applications: Run['workload']['applications']) => {
    const run = literalRun({
      ...healthy,
      change,
      groups: { kafkajs: outage(35_000) },
      workload: { ...base.workload, applications },
    });
    return summaryMd(literalResults([literalResult({ run: decideRun(run) })]));
  };
  expect(show([])).not.toContain('35.0 s');
  expect(show([{ client: 'kafkajs', intervalMs: 100, acks: 'all' }])).toContain('35.0 s');
});
