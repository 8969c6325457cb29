/** What one run proves, slowdowns, and input rates. */
import { expect, test } from 'vitest';
import { findSlowdowns } from '../../../src/features/service/diagnosis/slowdowns.ts';
import { compareFolders, isWorse } from '../../../src/judge/analysis/compare/compare.ts';
import { addProvedChecks, needsFreshService } from '../../../src/judge/diagnosis/certainty.ts';
import { findPartyOutage } from '../../../src/judge/diagnosis/party-outage.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import type { Results } from '../../../src/judge/formats/suite-json.ts';
import { listImprovements } from '../../../src/reports/compare/worsened.ts';
import { answerNight } from '../../../src/reports/objectives/answer.ts';
import { changeRuns, readReference } from '../../reports/team-nights.ts';
import { judgeShopRun, loss, onOneService, shopNight, shopRun, stall, toNight } from './shop-runs.ts';

const listProved = (night: Results): number[] =>
  addProvedChecks(night).flatMap(({ index, provedChecks }) => (provedChecks ? index : []));

test('the long outages of the shop are conclusive, also if only its service waits', () => {
  const withoutClients = changeRuns(shopNight, (run) => ({
    ...run,
    delays: [],
    serviceSoftware: [],
    objectives: { ...run.objectives!, clients: [] },
  }));
  for (const night of [shopNight, withoutClients]) expect(listProved(night)).toEqual([1, 2, 9, 15, 16, 23]);
});

const crash = shopRun('service-crashes');
const stalled = { ...crash.harness, stalls: [{ fromMs: 0, toMs: 40_000 }] };
test.each<[string, Run]>([
  ['is close to the limit', shopRun('service-crashes', stall(36_000))],
  ['has no known cause', shopRun('service-crashes', { causes: [] })],
  ['the session of its consumer guarantees', judgeShopRun({ ...crash, harness: stalled })],
  ['varies by chance', { ...crash, variesByChance: true }],
])('an outage over the limit that %s is conclusive', (_, run) => {
  expect(listProved(toNight(run))).toEqual([0]);
});

test.each<[string, Run]>([
  ['a stall of the machine explains', { ...shopRun('disk-is-slow', stall(45_000)), harness: stalled }],
  ['has no limit', { ...crash, objectives: { ...crash.objectives!, maxOutageMs: undefined } }],
])('an outage that %s is not conclusive', (_, run) => {
  expect(listProved(toNight(judgeShopRun(run)))).toEqual([]);
});

test('an outage that is only longer than the timeouts explain is not conclusive', () => {
  const objectives = { ...crash.objectives!, maxOutageMs: undefined, isLimitedByTimeouts: true };
  const { measure } = crash.expectations.find(({ outcome }) => outcome === 'failed')!;
  const run = judgeShopRun({ ...crash, objectives, explainedOutages: { [measure!]: { atMostMs: 20_000 } } });
  expect([run.outcome, listProved(toNight(run))]).toEqual(['failed', []]);
});

const used = { earlierFailures: ['service-is-deployed'] };
const usedLoss = shopRun('disk-is-slow', { ...used, ...loss });
test.each<[string, boolean, ...Run[]]>([
  ['a loss', true, usedLoss],
  ['an unexplained outage', true, shopRun('disk-is-slow', { ...used, ...stall(50_000) })],
  ['a loss that a fresh service had too', false, usedLoss, shopRun('service-is-deployed', loss)],
  ['a loss by weak acks', false, shopRun('brokers-restart', used)],
  ['a timeout', false, shopRun('broker-hangs', used)],
  [
    'an invalid record',
    false,
    shopRun('disk-is-slow', { ...used, ...loss, causes: [{ kind: 'invalid-record' }] }),
  ],
])('%s needs a fresh service: %s', (_, isNeeded, ...runs) => {
  const night = { ...toNight(...runs), assessment: shopNight.assessment };
  expect(runs[0]!.outcome).toBe('failed');
  expect(needsFreshService(night.results[0]!, night)).toBe(isNeeded);
});

test.each([
  ['falls from 200 to 8 inputs per second', '0.6/0.6 0.6/9 3.5/30', ['failure-1']],
  ['falls behind in its last run', '0.6/0.6 0.6/25', ['failure-1']],
  ['is only polled at bad moments', '0.1/0.1 1.1/1.1 1.1/1.1', []],
  ['works off backlogs', '0.1/9 0.1/9 0.1/9', []],
  ['recovers', '0.1/0.1 3/9 0.1/0.1', []],
  ['was always slow', '3/30 4/30 4/30', []],
])('a service that %s', (_, mediansBeforeAndAfter, expected) => {
  const runs = mediansBeforeAndAfter.split(' ').map((pair, i) => {
    const [before, after] = pair.split('/').map((s) => ({ medianMs: 1_000 * Number(s), maxMs: null }));
    const run = shopRun('disk-is-slow', { ...stall(10_000), before: before!, after: after! });
    return { ...run, experiment: `failure-${i}` };
  });
  const night = onOneService(runs);
  expect(findSlowdowns(night.results).map(({ experiment }) => experiment)).toEqual(expected);
  const { outcome, headline } = answerNight(night)!;
  expect([outcome, headline.includes('failure-1')]).toEqual(['passed', expected.length > 0]);
});

test('a slowdown counts although the next failure cures it with a restart', () => {
  const [fast, slow] = [400, 9_000].map((medianMs) => ({ medianMs, maxMs: null }));
  const { results } = onOneService([
    shopRun('record-is-invalid', { before: fast!, after: fast! }),
    shopRun('service-crashes', { before: slow!, after: fast! }),
  ]);
  expect(findSlowdowns(results)).toEqual([{ experiment: 'record-is-invalid', usualMs: 400, slowMs: 9_000 }]);
});

test.each(['essentials', 'teams/shop/red', 'teams/payments/red', 'teams/logistics/red'])(
  'the latencies of %s are no slowdown, wherever the night ends',
  (name) => {
    const runs = readReference(name).results.map(({ run }) => run!);
    expect(runs.flatMap((_, i) => findSlowdowns(onOneService(runs.slice(0, i + 1)).results))).toEqual([]);
  },
);

const atRate = (rate: number, service = {}): Results => toNight(shopRun('disk-is-slow', service, rate));

test.each([20, 5])('durations at the rates 20 and %d are compared only if these are equal', (rate) => {
  const [short, long] = [atRate(20), atRate(rate, stall(25_000))];
  expect(isWorse(compareFolders(short, long))).toBe(rate === 20);
  expect(listImprovements(compareFolders(long, short)).length > 0).toBe(rate === 20);
  expect(isWorse(compareFolders(short, atRate(rate, loss)))).toBe(true);
});

test('a lower rate means a slower service only if it had handled more', () => {
  const find = (capacity: number) => compareFolders(atRate(20), atRate(2, { capacity })).rateChange;
  expect(find(8)).toEqual({ before: 20, now: 2, capacity: 8, earlierCapacity: 20 });
  expect(find(30)).toEqual({ before: 20, now: 2, capacity: 30 });
});

test('idle partitions at rate 1 are no outage', () => {
  const [before, now] = [3_000, 9_000].map((silenceMs) => atRate(1, { silenceMs, slowestMs: 300 }));
  expect(findPartyOutage([now!.results[0]!.run!], 'service')!.ms).toBe(300);
  expect(compareFolders(before!, now!).cells[0]!.longerOutages).toEqual([]);
});

test('a shorter forced stall is no improvement, however often it is measured', () => {
  const [long, short] = [45_000, 8_000].map((ms) =>
    toNight(...Array.from({ length: 8 }, (_, i) => shopRun('service-dies-before-commit', stall(ms + i)))),
  );
  const compared = compareFolders(long!, short!);
  expect(listImprovements(compared)).toEqual([]);
  expect(compared.cells[0]!.comparisons.filter(({ verdict }) => verdict === 'better')).toEqual([]);
});
