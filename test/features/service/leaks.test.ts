/** What piles up in a service, from the history to the answer. */

import { expect, test } from 'vitest';
import { toPlainText } from '../../../src/base/document/blocks.ts';
import { findLeaks } from '../../../src/features/service/diagnosis/leaks.ts';
import { checkService } from '../../../src/features/service/measure/index.ts';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import type { EventBody } from '../../../src/model/history/entry.ts';
import { answerNight } from '../../../src/reports/objectives/answer.ts';
import { listSummaryRows } from '../../../src/reports/run/summary.ts';
import { judgeShopRun, onOneService, shopRun } from './shop-runs.ts';

type Events = EventBody[];
const connect = (...counts: number[]): Events =>
  counts.map((open, i) => ({ kind: 'wire-connections', broker: `node-${i}`, opened: 0, failed: 0, open }));
const create = (created: number): Events => [{ kind: 'wire-producers', created }];
const hold = (megabytes: number, descriptors = 30): Events => [
  { kind: 'pipeline-usage', memoryBytes: megabytes * 1e6, descriptors },
];
const restart: EventBody = { kind: 'pipeline-restarted', instance: 1, reason: 'exit code 1' };
const brokerEnd: EventBody = { kind: 'process', node: 'node-0', running: false, exitCode: 137 };
const usual = [...connect(3, 2, 2), ...create(1), ...hold(150)];

/** The steady phase lasts 5 s, and the failure 30 s. */
function measure(inFailure: Events, atStart = usual, whileSteady: Events = []): Run {
  const checker = checkService();
  const add = (seconds: number, ...bodies: Events): void => {
    for (const body of bodies) checker.add({ type: 'event', timeNs: seconds * 1e9, ...body });
  };
  add(0, ...atStart, {
    kind: 'pipeline-began',
    input: [],
    output: '',
    expect: 'at-least-once',
    anyOrder: true,
  });
  add(5, ...whileSteady, { kind: 'phase', name: 'fault' });
  add(35, ...inFailure, { kind: 'pipeline-ended', state: 'caught-up', absent: [], problems: null });
  const { resources, growth } = checker.result()!;
  return shopRun('disk-is-slow', { resources, growth });
}

const none = { producers: 0, connections: 0, descriptors: 0, memoryBytes: 0 };
test.each<[string, Events, Partial<typeof none>, Events?]>([
  ['creates a producer for each failed send', create(40), { producers: 40 }],
  ['abandons its clients', connect(0, 30, 27), { connections: 50 }],
  ['keeps files and buffers', hold(950, 330), { descriptors: 300, memoryBytes: 800e6 }],
  ['opens a connection for each kind of request', connect(6, 5, 5), {}],
  ['has many clients that meet new leaders', connect(40, 40, 40), {}, [...usual, ...connect(40, 0, 0)]],
  ['closes its additional connections', [...connect(50, 50, 50), ...connect(3, 3, 3)], {}],
  ['gets a new id for each of its producers', create(12), {}, [...usual, ...connect(13, 13, 13)]],
  ['is restarted with many producers', [restart, ...create(24)], {}],
  ['runs beside a container that leaks', [{ kind: 'wire-producers', created: 40, isOther: true }], {}],
  ['fills its heap and its pools', hold(520, 70), {}],
])('the growth of a service that %s', (_, events, expected, atStart = usual) => {
  const run = measure(events, atStart);
  const leaking = Object.keys(expected);
  expect(run.service!.growth).toEqual({ ...none, ...expected });
  expect(run.outcome).toBe('passed');
  expect(findLeaks(onOneService([run]).results).map(({ resource }) => resource)).toEqual(leaking);
  expect(listSummaryRows(run).some(({ id }) => id === 'service-growth')).toBe(leaking.length > 0);
});

test('a producer for each request is reported, but not blamed on the failure', () => {
  const run = measure([...create(600), ...hold(900)], usual, [...create(100), ...hold(250)]);
  expect(run.service!.growth).toEqual(none);
  expect(findLeaks(onOneService([run]).results)).toMatchObject([{ resource: 'producers', isSteady: true }]);
});

const connectEach = (open: number): Events => connect(open, open, open);
/** Each run has its level before the fault and at the end. A "!" ends a broker. */
test.each<[string, (level: number) => Events, string, number[]]>([
  ['connections that stay', connectEach, '3/3 3/20 20/20', [1]],
  ['idle connections that expire in the next run', connectEach, '3/20 20/3 3/3', []],
  ['connections that only a restart of the brokers closes', connectEach, '3/20 20/3/!', [0]],
  ['a few connections for each failure', connectEach, '3/5 5/7 7/7 7/9', [0, 1, 3]],
  ['connections that are opened lazily', connectEach, '2/3 3/4 4/5 5/5', []],
  ['two producers for each failure', (n) => [...usual, ...create(n)], '0/2 0/2 0/2 0/2 0/2', []],
  ['memory that keeps rising', hold, '100/300 300/500 500/700 700/900', [0, 1, 2, 3]],
  ['a heap that warms up', hold, '200/500 500/700 700/800 800/810 810/812', []],
])('a night with %s', (_, toEvents, levels, expected) => {
  const runs = levels.split(' ').map((each, i) => {
    const [before, end, mark] = each.split('/');
    const run = measure([...(mark ? [brokerEnd] : []), ...toEvents(Number(end))], toEvents(Number(before)));
    return { ...run, experiment: `failure-${i}` };
  });
  const night = onOneService(runs);
  const blamed = diagnose(night).leaks.flatMap(({ experiments }) => experiments);
  expect(blamed).toEqual(expected.map((i) => `failure-${i}`));
  const { outcome, notes } = answerNight(night)!;
  expect([outcome, notes.some((note) => toPlainText(note).includes('leak'))]).toEqual([
    'passed',
    expected.length > 0,
  ]);
});

test.each<[string, Events, Events, string, string[]]>([
  ['is kept', create(8), usual, 'passed', []],
  ['is exceeded', create(40), usual, 'failed', ['service-growth']],
  ['has incomplete evidence', [{ kind: 'wire-gap' }], usual, 'inconclusive', ['unjudged']],
  ['has no evidence', [], [], 'inconclusive', ['unjudged']],
])('a limit that %s', (_, events, atStart, outcome, kinds) => {
  const run = measure(events, atStart);
  const objectives = { ...run.objectives!, limits: { 'service.growth.producers': 10 } };
  const diagnosis = diagnose(onOneService([judgeShopRun({ ...run, objectives })]));
  expect([diagnosis.outcome, diagnosis.causes.map(({ kind }) => kind)]).toEqual([outcome, kinds]);
});
