import { expect, test } from 'vitest';
import type { Table } from '../../../src/base/document/blocks.ts';
import { renderTerminal } from '../../../src/base/document/terminal.ts';
import { decideAlertGate } from '../../../src/features/alerts/gate.ts';
import type { Alert } from '../../../src/features/alerts/measure.ts';
import { showSuite } from '../../../src/features/alerts/pages.ts';
import type { Result } from '../../../src/judge/formats/suite-json.ts';
import { literalResult, literalRun } from '../../judge/literal-results.ts';

const formatAlerts = (results: readonly Result[]): string => renderTerminal(showSuite(results, 'terminal'));
const alertTables = (results: readonly Result[]): Table[] =>
  showSuite(results, 'markdown').flatMap((each) =>
    each.kind === 'section' ? each.blocks.filter((block) => block.kind === 'table') : [],
  );

const alert = (name: string, state: Alert['state'], afterMs: number | null = null): Alert => {
  return {
    name,
    state,
    afterMs,
    forMs: 0,
    active: [],
    missing: state === 'no data' ? [`no metric ${name}`] : [],
  };
};

/** A run in which the leader was killed, and what became of each alert. */
const result = (experiment: string, outageMs: number, rules: Alert[]) => {
  const alerts = { fired: 0, falseAlarms: 0, withoutData: 0, rules };
  return literalResult({ experiment, run: literalRun({ experiment, alerts }, outageMs) });
};

const results = [
  result('short', 2_000, [
    alert('Down', 'fired', 12_000),
    alert('Dead', 'no data'),
    alert('Wolf', 'false alarm'),
  ]),
  result('long', 30_000, [
    alert('Down', 'pending', 61_000),
    alert('Dead', 'no data'),
    alert('Wolf', 'silent'),
  ]),
  result('silent', 20_000, [alert('Down', 'silent'), alert('Dead', 'no data'), alert('Wolf', 'silent')]),
];

test('the matrix shows when each alert fired, or would have fired', () => {
  expect(alertTables(results)[0]).toMatchObject({
    heads: ['failure', 'writes unavailable', 'Down'],
    rows: [
      ['long kraft 3.9.2', '30.0 s', '(61.0 s)'],
      ['silent kraft 3.9.2', '20.0 s', ''],
      ['short kraft 3.9.2', '2.0 s', '12.0 s'],
    ],
  });
});

test('repeats of a failure are one row, with the range of times', () => {
  const repeats = [61_000, 65_000].map((ms) => result('long', 30_000, [alert('Down', 'pending', ms)]));
  const { rows } = alertTables([...repeats, results[0]!])[0]!;
  expect(rows.map(([name, , down]) => [name, down])).toEqual([
    ['long kraft 3.9.2', '(61.0 to 65.0 s)'],
    ['short kraft 3.9.2', '12.0 s'],
  ]);
});

test('a failure that stops writes for 10 s and fires no alert is unnoticed', () => {
  expect(results.map((each) => decideAlertGate([each]).outcome)).toEqual([
    'inconclusive',
    'passed',
    'failed',
  ]);
  expect(decideAlertGate(results).outcome).toBe('failed');
});

test('an alert that may never fire does not pass the gate', () => {
  const shrinks = alert('Shrinks', 'uncertain', 120_000);
  const decide = (...rules: Alert[]) => decideAlertGate([result('long', 30_000, rules)]).outcome;
  expect(decide(shrinks)).toBe('inconclusive');
  expect(decide(shrinks, alert('Down', 'pending', 61_000))).toBe('passed');
  expect(decide({ ...shrinks, afterMs: 600_000 })).toBe('failed');
  expect(formatAlerts([result('long', 30_000, [shrinks])])).toMatch(/may never fire\n.*Shrinks/s);
});

test('an alert that reacted only during the healing neither passes nor fails the gate', () => {
  const results = [result('long', 30_000, [alert('NoController', 'late', 45_000)])];
  expect(decideAlertGate(results).outcome).toBe('inconclusive');
  expect(formatAlerts(results)).toContain('no alert is certain to fire');
});

test('the terminal lists false alarms, and alerts without data', () => {
  const text = formatAlerts(results);
  expect(text).toMatch(/long kraft 3\.9\.2 {4}Down \(61\.0 s\)\n {2}silent kraft 3\.9\.2 {2}–\n/);
  expect(text).toMatch(/False alarms\n {2}Wolf {2}in 1 run/);
  expect(text).toMatch(/Alerts without data\n {2}Dead {2}no metric Dead/);
});

test('rules of one name are judged together, and counted by run', () => {
  const rules = [alert('Dead', 'no data'), alert('Dead', 'no data'), alert('Wolf', 'false alarm')];
  const text = formatAlerts([result('x', 0, [...rules, alert('Wolf', 'false alarm')])]);
  expect(text).toMatch(/Dead {2}no metric Dead/);
  expect(text).toMatch(/Wolf {2}in 1 run\n/);
});

test('alerts that no failure triggered are listed, but not after a single failure', () => {
  const quiet = [alert('Quiet', 'silent'), alert('Down', 'fired', 1_000)];
  const list = /none of these failures triggered\n {2}Quiet$/;
  expect(formatAlerts([result('a', 0, quiet), result('b', 0, quiet)])).toMatch(list);
  expect(formatAlerts([result('a', 0, quiet)])).not.toMatch(list);
});

test('suites without alert rules have no tables', () => {
  expect(alertTables([literalResult({ run: literalRun() })])).toEqual([]);
});
