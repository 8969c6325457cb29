/**
 * Results for CI servers: `junit.xml`, and annotations for GitHub Actions. Failed runs are failures,
 * inconclusive ones and those that were not run are errors or warnings, so that nobody takes silence for
 * success.
 */

import { sum } from 'd3-array';
import { labelRows, toPlainText } from '../../base/document/blocks.ts';
import { formatRows } from '../../base/document/terminal.ts';
import { removeControls } from '../../base/text/controls.ts';
import { escapeXml } from '../../base/text/markup.ts';
import {
  type ComparedFolders,
  isRegression,
  mapWorseRuns,
  selectRegressions,
} from '../../judge/analysis/compare/compare.ts';
import { getGateOutcome, selectCounted } from '../../judge/analysis/gate/gate.ts';
import { listMissedRisks } from '../../judge/formats/risks.ts';
import type { Result, Results } from '../../judge/formats/suite-json.ts';
import { nameVariant } from '../../judge/verdicts/outcomes.ts';
import { explainOutcome } from '../../judge/verdicts/reasons.ts';
import { listWorsened, listWorsenedOf } from '../compare/worsened.ts';
import { answerNight, type HasFile } from '../objectives/answer.ts';
import { listCauseLines } from '../objectives/text.ts';
import { detailRun } from '../run/details.ts';
import { summarizeRun } from '../run/summary.ts';

interface TestCase {
  suite: string;
  name: string;
  tookMs: number;
  /** Missing if it passed. */
  problem: 'failure' | 'error' | 'skipped' | undefined;
  message: string;
  text: string;
}

const problems = { passed: undefined, failed: 'failure', inconclusive: 'error', 'not run': 'error' } as const;

/**
 * A test case for each run, in a suite for each experiment. The gate of `--since` is a test case of its
 * own.
 * @param compared the results and earlier ones: the output of a run begins with what got worse
 */
export function junitXml(suite: Results, compared?: ComparedFolders, hasFile?: HasFile): string {
  const cases = [
    ...listRiskCases(suite),
    ...listGateCases(compared),
    ...listRunCases(suite, compared, hasFile),
  ];
  const suites = Array.from(
    Map.groupBy(cases, (each) => each.suite),
    ([name, own]) =>
      element(
        'testsuite',
        { name, timestamp: suite.startedAt, ...totals(own) },
        own.map(formatCase).join('\n'),
      ),
  );
  const root = element('testsuites', { name: suite.what, ...totals(cases) }, suites.join('\n'));
  return `<?xml version="1.0" encoding="UTF-8"?>\n${root}\n`;
}

function listRiskCases({ assessment }: Results): TestCase[] {
  return Array.from(
    Map.groupBy(listMissedRisks(assessment), ({ name }) => name),
    ([name, risks]) => ({
      suite: 'risks',
      name,
      tookMs: 0,
      problem: 'failure',
      message: risks[0]!.problem,
      text: risks.map(({ problem, remedy }) => `${problem}; ${remedy}`).join('\n'),
    }),
  );
}

function listGateCases(compared: ComparedFolders | undefined): TestCase[] {
  if (compared === undefined) return [];
  const lines = listWorsened(compared);
  const problem = problems[getGateOutcome(compared)];
  return [
    {
      suite: 'gate',
      name: 'nothing got worse',
      tookMs: 0,
      problem,
      message: lines[0]!,
      text: lines.join('\n'),
    },
  ];
}

function listRunCases(suite: Results, compared: ComparedFolders | undefined, hasFile?: HasFile): TestCase[] {
  const answer = answerNight(suite, compared, hasFile);
  const counted = new Set(selectCounted(suite, compared));
  const worsened = mapWorseRuns(compared && selectRegressions(compared), listWorsenedOf);
  return [...Map.groupBy(suite.results, ({ experiment }) => experiment).values()].flatMap((same) => {
    const names = nameCases(same);
    return same.map((result, i) => {
      const { experiment, tookMs, outcome, reason = '', run } = result;
      const ids = answer?.rows.find(({ index }) => index === result.index)?.causes ?? [];
      const causes = (answer?.causes ?? []).flatMap((cause, i) =>
        outcome === 'failed' && ids.includes(cause.id)
          ? labelRows(`Cause ${i + 1}`, listCauseLines(cause).map(toPlainText))
          : [],
      );
      const change = labelRows('Worse than before', run && worsened.get(run));
      return {
        suite: experiment,
        name: names[i]!,
        tookMs,
        problem: counted.has(result) ? problems[outcome] : 'skipped',
        message: explainOutcome(result) || outcome,
        text:
          run === undefined
            ? reason
            : formatRows([...change, ...causes, ...summarizeRun(run), ...detailRun(run)]),
      };
    });
  });
}

function totals(cases: readonly TestCase[]) {
  const count = (wanted: TestCase['problem']) => cases.filter(({ problem }) => problem === wanted).length;
  return {
    tests: cases.length,
    failures: count('failure'),
    errors: count('error'),
    skipped: count('skipped'),
    time: seconds(sum(cases, ({ tookMs }) => tookMs)),
  };
}

/** Names are unique, because CI servers show only one case of each name. */
function nameCases(results: readonly Result[]): string[] {
  const names = results.map(nameVariant);
  const sameName = Map.groupBy(names, (name) => name);
  return names.map((name, i) =>
    sameName.get(name)!.length > 1 ? `${name} (${results[i]!.index + 1})` : name,
  );
}

function formatCase({ suite, name, tookMs, problem, message, text }: TestCase): string {
  const body = [
    ...(problem === undefined
      ? []
      : [element(problem, { message }, problem === 'skipped' ? '' : escapeXml(text))]),
    ...(text === '' ? [] : [element('system-out', {}, escapeXml(text))]),
  ];
  return element('testcase', { classname: suite, name, time: seconds(tookMs) }, body.join('\n'));
}

const seconds = (ms: number) => (ms / 1000).toFixed(3);

function element(name: string, attributes: Record<string, string | number>, content: string): string {
  const written = Object.entries(attributes).map(([key, value]) => ` ${key}="${escapeXml(String(value))}"`);
  if (content === '') return `<${name}${written.join('')}/>`;
  return `<${name}${written.join('')}>${content.startsWith('<') ? `\n${content}\n` : content}</${name}>`;
}

/** GitHub shows no more errors, and no more warnings, of a step. */
const shownByGithub = 10;

/** The runs that did not pass, in the format that GitHub's runner reads from the output of a job. */
export function githubAnnotations(suite: Results, compared?: ComparedFolders): string[] {
  const gate = listGateCases(compared)
    .filter(({ problem }) => problem === 'failure')
    .map(
      ({ text }) =>
        `::error title=${isRegression(compared!) ? 'Worse than before' : 'New failures'}::${escapeData(text)}`,
    );
  const final = selectCounted(suite, compared);
  const failed = final.filter(({ outcome }) => outcome === 'failed');
  const unclear = final.filter(({ outcome }) => outcome !== 'failed' && outcome !== 'passed');
  const risks = listRiskCases(suite).map(
    ({ name, text }) => `::error title=Risk ${escapeProperty(name)}::${escapeData(text)}`,
  );
  return [...risks, ...gate, ...annotate('error', failed), ...annotate('warning', unclear)];
}

/** If there are too many runs, the last annotation names the rest. */
function annotate(kind: 'error' | 'warning', results: readonly Result[]): string[] {
  const name = (result: Result) => `${result.experiment} ${nameVariant(result)}`;
  const format = (title: string, text: string) =>
    `::${kind} title=${escapeProperty(title)}::${escapeData(text)}`;
  const own = results.length > shownByGithub ? shownByGithub - 1 : results.length;
  const rest = results.slice(own);
  return [
    ...results.slice(0, own).map((each) => format(name(each), explainOutcome(each) || each.outcome)),
    ...(rest.length === 0 ? [] : [format(`${rest.length} more runs`, rest.map(name).join(', '))]),
  ];
}

/**
 * The runner's own escapes: a line break would end the annotation, and text of a broker could begin another
 * one.
 */
const escapeData = (text: string) =>
  removeControls(text).replace(/%/g, '%25').replace(/\r/g, '%0D').replace(/\n/g, '%0A');
const escapeProperty = (text: string) => escapeData(text).replace(/:/g, '%3A').replace(/,/g, '%2C');
