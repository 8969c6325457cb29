/** Stored results give one answer: in the terminal, in the overview, and on the pages of their runs. */

import { relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { compareFolders } from '../../src/judge/analysis/compare/compare.ts';
import type { Run } from '../../src/judge/formats/run-json.ts';
import type { Results } from '../../src/judge/formats/suite-json.ts';
import { findSuites } from '../../src/judge/storage/read-results.ts';
import { isExperiment } from '../../src/judge/verdicts/outcomes.ts';
import { pageData } from '../../src/reports/html/page-data.ts';
import { type RunView, viewRun } from '../../src/reports/html/run-view.ts';
import { tabulateImpact } from '../../src/reports/impact/table.ts';
import { listVariants, selectProbed } from '../../src/reports/impact/variants.ts';
import { answerNight, hasAnswer } from '../../src/reports/objectives/answer.ts';
import { formatAnswer } from '../../src/reports/objectives/text.ts';
import { junitXml } from '../../src/reports/suite/ci.ts';
import { summaryMd } from '../../src/reports/suite/summary-md.ts';
import { reference } from '../findings/stored-runs.ts';
import { readReference } from './team-nights.ts';

const readRow = ({ summary }: RunView, label: string): string | undefined =>
  summary.others.find(([each]) => each === label)?.[1];

/** The page has a sentence where the overview has a figure. */
function expectRecovery(cell: string, view: RunView, where: string): void {
  expect((readRow(view, 'Recovery') ?? '–').slice(0, cell.length), where).toBe(cell);
}

function expectNightToAgree(night: Results): void {
  const answer = answerNight(night)!;
  for (const { index, label, bars, recovery, errors } of answer.rows) {
    const { run } = night.results.findLast((each) => each.index === index)!;
    if (run === undefined) continue;
    const view = viewRun(run);
    expect(
      view.outages.map(({ text }) => text),
      label,
    ).toEqual(bars.flatMap((bar) => bar?.text ?? []));
    expectRecovery(recovery, view, label);
    expect(readRow(view, 'Producer errors') ?? 'none', label).toContain(
      errors.split(', ')[0]!.replace('–', ''),
    );
  }
  // The totals follow the answer.
  const lines = formatAnswer(answer).split('\n').length - 1;
  if (answer.rows.length > 1 && answer.causes.length <= 3)
    expect(lines + 3).toBeLessThanOrEqual(
      answer.outcome === 'passed' && answer.causes.length === 0 ? 25 : 50,
    );
}

/** Repeated runs have medians, which the page of their experiment shows. */
function expectTableToAgree({ results }: Results): void {
  const isSingle = (runs: readonly Run[]): boolean => runs.length === 1 && isExperiment(runs[0]!);
  const variants = listVariants(results).filter(
    (each) => isSingle(each.runs) && selectProbed(each).length === 1,
  );
  const { heads, rows } = tabulateImpact(variants);
  for (const [i, { experiment, runs }] of variants.entries()) {
    const view = viewRun(runs[0]!);
    const read = (head: string): string => rows[i]!.cells[heads.indexOf(head)] ?? '–';
    expectRecovery(read('Recovery'), view, experiment);
    expect(readRow(view, 'Node start') ?? '–', experiment).toContain(read('start'));
    const writes = view.summary.others.map(([, text]) => text).join('\n');
    // An overview says "≥" if a later, shorter outage had not ended. The page lists both.
    expect(writes, experiment).toContain(read('writes').replace('≥ ', ''));
  }
}

test.each(findSuites(reference).map((folder) => relative(reference, folder)))(
  'the overview of %s agrees with the pages of its runs',
  (name) => {
    const suite = readReference(name);
    if (hasAnswer(suite)) expectNightToAgree(suite);
    else expectTableToAgree(suite);
  },
);

test('a green night with a baseline fits one screen, and --verbose shows every row', () => {
  const night = readReference('teams/payments/green');
  const answer = answerNight(night, compareFolders(readReference('teams/payments/red'), night))!;
  const text = formatAnswer(answer);
  expect(text.split('\n').length + 2).toBeLessThanOrEqual(25);
  expect(text.match(/Not checked.*\n.*/g)).toEqual([expect.stringMatching(/\(see the report\)\.\n$/)]);
  expect(text).toContain('✓ broker-hangs');
  expect(formatAnswer(answer, '', [], true).match(/^ {2}✓ /gm)).toHaveLength(13);
});

describe('the red night of the shop', () => {
  const { results, objectives } = pageData(readReference('teams/shop/red'));
  const { view } = results.find(({ experiment }) => experiment === 'brokers-restart')!.run!;

  test('does not call a cause unknown beside a probable cause', () => {
    expect(objectives!.causes[0]!.evidence.join()).toMatch(/Probable cause.*acks=1/);
    expect(view.summary.own.flat()).not.toContain('unknown');
  });

  test('shows no node start for restarts whose end was not recorded', () => {
    expect([readRow(view, 'Node start'), readRow(view, 'Recovery')]).toEqual([undefined, undefined]);
  });

  test('says what is accepted', () => {
    expect(readRow(view, 'Accepted')).toMatch(/^outages of page-views \(page views only feed/);
  });

  test('names the value of a setting that is not safe yet', () => {
    expect(objectives!.causes[2]!.advice.join()).toMatch(
      /first set acks=all\. After that, .* socket\.timeout\.ms=\d+/,
    );
  });
});

test('an answer names the stored lost records, counts the others, and names no list that is missing', () => {
  const night = readReference('tutorial');
  const [cause] = answerNight(night, undefined, () => false)!.causes;
  expect(cause!.inputs).toEqual([expect.stringMatching(/^First lost: (id \d+, [^;]+; ){3}and 118 more$/)]);
  for (const format of [summaryMd, junitXml]) {
    expect(format(night, undefined, () => false)).not.toContain('affected-inputs');
    expect(format(night, undefined, () => true)).toContain('affected-inputs');
  }
});
