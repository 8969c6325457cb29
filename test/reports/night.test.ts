/** The answer of a team's night in all formats. */
import { expect, test } from 'vitest';
import { compareFolders } from '../../src/judge/analysis/compare/compare.ts';
import { advanceBaseline } from '../../src/judge/analysis/gate/baseline.ts';
import { emptyBaseline } from '../../src/judge/analysis/gate/read-baseline.ts';
import type { Run } from '../../src/judge/formats/run-json.ts';
import { listWorsened } from '../../src/reports/compare/worsened.ts';
import { pageData } from '../../src/reports/html/page-data.ts';
import { answerNight } from '../../src/reports/objectives/answer.ts';
import { formatAnswer, listCauseLines } from '../../src/reports/objectives/text.ts';
import { githubAnnotations, junitXml } from '../../src/reports/suite/ci.ts';
import { summaryMd } from '../../src/reports/suite/summary-md.ts';
import { accept, dropRecords, judge, toNight, withTopics } from '../judge/diagnosis/diagnose-runs.ts';
import { changeRuns, greenNight, interruptAfter, overload, redNight } from './team-nights.ts';

const pair = (run: Run) => toNight(run, judge(0));
const afterRed = advanceBaseline(emptyBaseline, structuredClone(interruptAfter(11, redNight)));

test('what got better follows the table, and precedes what was not checked', () => {
  const notChecked = [{ subject: 'your login', reason: 'it is unknown' }];
  const night = changeRuns(greenNight, (run) => ({ ...run, objectives: { ...run.objectives!, notChecked } }));
  const compared = compareFolders(afterRed, night);
  const answer = answerNight(night, compared)!;
  for (const text of [formatAnswer(answer, '', [], true), summaryMd(night, compared)])
    expect(text.replaceAll(/\s+/g, ' ').replaceAll('\\', '')).toMatch(
      /zone-is-lost.*Better: broker-hangs.*of 69.3 s.*0 instead of 113.*\(not run\): 2 earlier.*Not checked/,
    );
  expect(pageData(night, { previous: afterRed }).objectives).toEqual(answer);
});

test.each([
  ['no baseline', emptyBaseline],
  ['a baseline of other experiments', afterRed],
])('with %s, a failure is not called worse than before', (_, previous) => {
  const compared = compareFolders(previous, redNight);
  const texts = [summaryMd, junitXml, githubAnnotations].map((format) => format(redNight, compared));
  expect(texts[0]).toContain('new failures');
  expect(texts.join()).not.toMatch(/worse than before|regression/i);
  expect(pageData(redNight, { previous }).results.flatMap(({ worse = [] }) => worse)).toEqual([]);
});

test('an inconclusive check of a failed run is marked, with its reason', () => {
  expect(answerNight(overload('broker-hangs', redNight))!.rows[1]).toMatchObject({
    outcome: 'failed',
    outages: ['10.1 s', '30.9 s', '20.0 s ?'],
    reasons: [expect.stringMatching(/other check.* inconclusive, because the CPUs .*service output delayed/)],
  });
});

test('the limit does not follow a longer session timeout, and the answer names that setting', () => {
  const predicted = { atMostMs: 20_200, because: '', setting: 'broker.session.timeout.ms=16000' };
  expect(summaryMd(toNight(judge(16_400, { predicted }), judge(0)))).toMatch(
    /1 of 2 experiments fails your checks.*1\. .*broker.session.timeout.ms=16000.*❌ \| failure-0 \| 16.4 s \| [^\n]* \| see 1/s,
  );
});

test('of many settings, the gate names the one that changed', () => {
  const withTimeout = (ms: number) => {
    const broker = Object.fromEntries(Array.from({ length: 30 }, (_, i) => [`setting.${i}`, '1']));
    const controller = { 'broker.session.timeout.ms': `${ms}` };
    return judge(ms, {
      setup: { settings: { broker: { ...broker, ...controller }, controller }, topics: [] },
    });
  };
  expect(listWorsened(compareFolders(pair(withTimeout(9_000)), pair(withTimeout(18_000))))).toContain(
    'Changed since then: broker.session.timeout.ms 9000 -> 18000',
  );
});

test('an acceptance that names nobody covers Kafka too, and the answer says so', () => {
  const explain = (of?: ['kafka']) =>
    answerNight(pair(judge(40_000, {}, accept({ maxOutageMs: 70_000, of }))))!.rows[0]!.reasons;
  expect(explain()).toEqual(['accepted: known', expect.stringContaining('Kafka itself needed')]);
  expect(explain(['kafka'])).toEqual(['accepted: known']);
});

test('a night within its objectives has a red headline if it got worse', () => {
  const tonight = pair(judge(14_000));
  expect(answerNight(tonight, compareFolders(pair(judge(5_000)), tonight))).toMatchObject({
    outcome: 'failed',
    headline: expect.stringMatching(/^Worse than before: [^;]*14.0 s instead of 5.0 s[^;]*; 2 of 2/),
  });
});

test.each([
  [{}, 'topic audit cannot be written to while a broker is down (only 1 replica)'],
  [{ replicationFactor: 3, minIsr: 3 }, 'min.insync.replicas=3 with 3 replicas'],
  [{ replicationFactor: 2, untilHealed: true }, 'topic audit stayed unavailable until the fault was healed'],
])('names the weakness of a topic with %j', (topic, text) => {
  const run = judge(9_000, { ...withTopics(topic), phases: [{ name: 'healing', atMs: 22_000 }] });
  expect(
    answerNight(pair(run))!
      .causes.flatMap((each) => listCauseLines(each))
      .join(),
  ).toContain(text);
});

test('names accepted topics, and a limit that nothing measured', () => {
  const objectives = { ...accept({ topics: ['aud*'] }), limits: { 'load.before.p99Ms': 5 } };
  const { notes } = answerNight(pair(judge(9_000, withTopics({}), objectives)))!;
  expect(notes).toContain('Accepted: outages of aud* (known).');
  expect(notes).toContain('Not checked: your limit for load.before.p99Ms, which no run measured.');
});

test('every report of a single experiment names the setting behind dropped records', () => {
  const single = toNight(dropRecords(36));
  const texts = [
    formatAnswer(answerNight(single)!),
    summaryMd(single),
    junitXml(single),
    JSON.stringify(pageData(single).objectives),
  ];
  for (const text of texts) expect(text).toContain('delivery.timeout.ms');
});

test('runs without a verdict share a cause, which keeps each of their reasons', () => {
  const night = interruptAfter(11, greenNight);
  night.results[12]!.reason = 'no engine';
  expect(answerNight(night)!.causes).toMatchObject([
    {
      title: expect.stringContaining('the suite was interrupted'),
      evidence: [expect.stringContaining('no engine')],
    },
  ]);
});
