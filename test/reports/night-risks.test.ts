/** The answer of a night names each risk once. */
import { expect, test } from 'vitest';
import { diagnose } from '../../src/judge/diagnosis/diagnose.ts';
import type { Assessment, Risk } from '../../src/judge/formats/risks.ts';
import type { Run } from '../../src/judge/formats/run-json.ts';
import { answerNight } from '../../src/reports/objectives/answer.ts';
import { judge, toNight } from '../judge/diagnosis/diagnose-runs.ts';
import { literalRun } from '../judge/literal-results.ts';

const risk = (name: string, failure: Risk['failure']): Risk => ({
  name,
  failure,
  problem: `the problem of ${name}`,
  remedy: `the remedy for ${name}`,
});

const nightWith = (run: Run, assessment: Partial<Assessment>) => ({
  ...toNight(run, judge(0)),
  assessment: { risks: [], isJudged: true, basis: 'Computed from files.', notChecked: [], ...assessment },
});

test.each([
  [['weak-quorum'], ['risk']],
  [[], ['risk', 'standstill']],
])('a lost quorum is no further cause if the run triggered %j', (triggered, kinds) => {
  const { cluster, faults } = literalRun();
  const nodes = [1, 2, 3].map((id) => ({ name: `node-${id}`, id, roles: ['broker', 'controller'] }));
  const lostZone = {
    cluster: { ...cluster, nodes },
    faults: [{ ...faults[0]!, nodes: ['node-1', 'node-3'] }],
    phases: [{ name: 'healing', atMs: 50_000 }],
  } as Partial<Run>;
  const run = judge(60_000, lostZone, { risks: { triggered, topics: [] } });
  const { causes } = diagnose(nightWith(run, { risks: [risk('weak-quorum', 'rack')] }));
  expect(causes.map(({ kind }) => kind)).toEqual(kinds);
});

test('the terminal only names several risks that fail no check, and the report has their remedies', () => {
  const risks = [risk('low-min-isr', 'several'), risk('ephemeral-storage', 'several')];
  const { briefNotes, notes } = answerNight(nightWith(judge(0), { risks }))!;
  expect(briefNotes.join()).toMatch(/low-min-isr.*ephemeral-storage/);
  expect(briefNotes.join()).not.toContain('remedy for');
  expect(notes.join()).toMatch(/remedy for low-min-isr.*remedy for ephemeral-storage/);
});

test('--last-failed is suggested only if a run failed', () => {
  const risks = [risk('weak-quorum', 'rack')];
  const write = (run: Run) => JSON.stringify(answerNight(nightWith(run, { risks }))!.notes);
  expect(write(judge(0))).not.toContain('--last-failed');
  expect(write(judge(60_000))).toContain('--last-failed');
});

test('a timeout whose change a cause withholds is not repeated as a risk', () => {
  const { replication } = literalRun();
  const slowFollower = {
    experiment: 'follower-falls-behind',
    predicted: null,
    replication: { ...replication, isrShrinks: 2, leaderChanges: 0 },
  };
  const setting = 'replica.lag.time.max.ms=30000';
  const outageRisks = [{ setting, source: 'default', failure: 'it lags', limitMs: 15_000, atMostMs: 47_000 }];
  const listNotes = (run: Run) => answerNight(nightWith(run, { outageRisks }))!.notes.join();
  expect(listNotes(judge(0))).toContain(setting);
  expect(listNotes(judge(43_000, slowFollower))).not.toContain(setting);
});
