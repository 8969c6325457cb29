/** Producers that give up after 10 s, in an outage of 18 s. */
import { expect, test } from 'vitest';
import { compareFolders } from '../../src/judge/analysis/compare/compare.ts';
import { advanceBaseline } from '../../src/judge/analysis/gate/baseline.ts';
import { emptyBaseline } from '../../src/judge/analysis/gate/read-baseline.ts';
import { diagnose } from '../../src/judge/diagnosis/diagnose.ts';
import type { Run } from '../../src/judge/formats/run-json.ts';
import { formatImpact } from '../../src/reports/impact/table.ts';
import { answerNight } from '../../src/reports/objectives/answer.ts';
import { listUnchecked } from '../../src/reports/objectives/caveats.ts';
import { formatAnswer } from '../../src/reports/objectives/text.ts';
import { summaryMd } from '../../src/reports/suite/summary-md.ts';
import { formatResults } from '../../src/reports/terminal.ts';
import { changeRuns, readReference, redNight } from './team-nights.ts';

const green = readReference('teams/logistics/green');
const crash = {
  ...green,
  results: green.results.filter(({ experiment }) => experiment === 'broker-crashes'),
};

const red = changeRuns(crash, ({ service: _, ...run }) => {
  const [java, application] = [run.clients.java!, run.workload.applications[0]!];
  const damage = (dropped: number, duplicates: number) => ({
    ...java,
    safety: { lost: 0, dropped, duplicates, reordered: 0 },
  });
  const clientSettings = { acks: 'all', 'enable.idempotence': 'true', 'delivery.timeout.ms': '10000' };
  const applications = ['java', 'librdkafka'].map((client) => ({ ...application, client, idempotent: true }));
  return {
    ...run,
    service: null,
    setup: { settings: {}, topics: [] },
    workload: { ...run.workload, applications, clientSettings },
    objectives: { ...run.objectives!, maxOutageMs: 30_000, clients: ['java', 'librdkafka'] },
    clients: { java: damage(30, 0), librdkafka: damage(14, 199) },
    safety: { ...run.safety, duplicates: 199 },
  } as Run;
});
const answer = answerNight(red)!;
const text = (formatResults(red.results, answer) + formatAnswer(answer, '', red.results)).replaceAll(
  /\s+/g,
  ' ',
);

test('a write that was never acknowledged is dropped, and not lost', () => {
  expect(diagnose(red).experiments[0]!.lost).toBe(0);
  expect(answer.rows[0]!.lost).toBeUndefined();
  expect(text).toContain('java dropped 30 records');
});

test('each producer has its own headline, with its value, and a setting for the patch', () => {
  expect(answer.causes.map(({ title }) => title)).toMatchInlineSnapshot(`
    [
      "Raise message.timeout.ms in your librdkafka clients (now 10000)",
      "Raise delivery.timeout.ms in your java clients (now 10000)",
    ]
  `);
  expect(text.split('10000')).toHaveLength(3);
  expect(diagnose(red).changes.map(({ name }) => name)).toEqual([
    'message.timeout.ms',
    'delivery.timeout.ms',
  ]);
});

test('duplicates are a sentence, once, with their cause', () => {
  expect(text.match(/199 duplicates were/g)).toHaveLength(1);
  expect(text).not.toMatch(/safety\.|measured 199/);
  expect(answer.causes[0]!.evidence.join()).toContain('even with idempotence');
});

test('a night without a baseline shows no earlier outage', () => {
  const afterRedNight = advanceBaseline(emptyBaseline, structuredClone(redNight));
  const { rows } = answerNight(redNight, compareFolders(afterRedNight, redNight))!;
  const listEarlier = (name: string) => rows.find(({ experiment }) => experiment === name)!.bars[0]!.earlier;
  expect(listEarlier('broker-hangs')).toBeUndefined();
  expect(listEarlier('disk-is-slow')).toHaveLength(1);
});

test('a run that meets the objectives leaves its explanations to --verbose', () => {
  const explanations = /After the fault|Expected|Outcome unknown|Dropped/g;
  expect(formatResults(crash.results)).toMatch(/Writes unavailable +9\.2 s +9\.8 s/);
  expect(formatResults(crash.results).match(explanations)).toBeNull();
  expect(new Set(formatResults(crash.results, { verbose: true }).match(explanations)).size).toBe(4);
});

test.each(['core', 'teams/shop/green'])('every table of %s shows the notice of a run once', (name) => {
  const suite = readReference(name);
  const { run } = suite.results[0]!;
  const notes = ['broker-2 was fenced'];
  run!.decision = {
    verdict: 'go',
    reasons: [],
    proved: [],
    notChecked: [],
    advice: [],
    checklist: [],
    notes,
  };
  const ofNight = answerNight(suite);
  const terminal = ofNight ? formatAnswer(ofNight) : formatResults(suite.results);
  for (const page of [terminal, formatImpact(suite.results), summaryMd(suite)])
    expect(page.split(notes[0]!)).toHaveLength(2);
});

test.each(['essentials', 'teams/shop/red', 'teams/logistics/red', 'teams/payments/red'])(
  'no headline of %s repeats another, or a value of its evidence',
  (name) => {
    const { causes } = answerNight(readReference(name))!;
    expect(new Set(causes.map(({ title }) => title)).size).toBe(causes.length);
    for (const { title, evidence } of causes)
      expect(evidence.join()).not.toContain(title.replace(/^\w+ (\S+) .*\(now (\S+)\).*/, '$1=$2'));
  },
);

test('the crash of a consumer is not checked, unless a run has killed one', () => {
  const run = red.results[0]!.run!;
  const describe = (each: Run) => JSON.stringify(listUnchecked([each], ['kafka', 'clients'], []));
  expect(describe({ ...run, serviceHealth: null })).toContain('the crash of a consumer');
  const faults = [{ ...run.faults[0]!, kind: 'kill-consumer' }];
  expect(describe({ ...run, serviceHealth: null, faults })).not.toContain('the crash of a consumer');
});

test('a producer is not told to retry an error that cannot be retried', () => {
  const rejected = changeRuns(red, (run) => ({
    ...run,
    workload: { ...run.workload, clientSettings: { acks: 'all' } },
    clients: { java: { ...run.clients.java!, errors: { UNKNOWN_SERVER_ERROR: 30 } } },
  }));
  const { causes } = answerNight(rejected)!;
  expect(causes.map(({ title }) => title)).toContain('Handle failed sends in your java producer');
  expect(JSON.stringify(causes)).not.toContain('retry for longer');
});
