/**
 * Results for CI servers: `junit.xml`, and annotations for GitHub Actions. Failed runs are failures, inconclusive ones and those
 * that were not run are errors or warnings, so that nobody takes silence for success.
 */
import type { ComparedFolders } from '../../analysis/compare/compare.ts';
import { getFinalResults, nameVariant } from '../../results/outcomes.ts';
import { explainOutcome } from '../../results/reasons.ts';
import type { Result, Results } from '../../results/results.ts';
import { escapeXml } from '../../text/markup.ts';
import { listWorsenedOf } from '../compare/worsened.ts';
import { formatRows, labelRows } from '../rows.ts';
import { detailRun } from '../run/details.ts';
import { summarizeRun } from '../run/summary.ts';

/**
 * A test case for each run, in a suite for each experiment.
 * @param compared the results and earlier ones: the output of a run begins with what got worse
 */
export function junitXml({ what, startedAt, results }: Results, compared?: ComparedFolders): string {
  const last = new Set(getFinalResults(results));
  const worsened = new Map(
    compared?.cells.flatMap((each) => {
      const worse = listWorsenedOf(each);
      return each.cell.head.map((run) => [run, worse]);
    }),
  );
  const suites = [...Map.groupBy(results, ({ experiment }) => experiment)].map(([name, each]) => {
    const names = nameCases(each);
    const cases = each.map((result, i) => {
      const worse = result.run && worsened.get(result.run);
      return testCase(result, names[i]!, last.has(result), worse);
    });
    return element('testsuite', { name, timestamp: startedAt, ...totals(each, last) }, cases.join('\n'));
  });
  const root = element('testsuites', { name: what, ...totals(results, last) }, suites.join('\n'));
  return `<?xml version="1.0" encoding="UTF-8"?>\n${root}\n`;
}

function totals(results: readonly Result[], last: ReadonlySet<Result>) {
  const counted = results.filter((result) => last.has(result));
  return {
    tests: results.length,
    failures: counted.filter(({ outcome }) => outcome === 'failed').length,
    errors: counted.filter(({ outcome }) => outcome === 'inconclusive' || outcome === 'not run').length,
    skipped: results.length - counted.length,
    time: seconds(results.reduce((total, { tookMs }) => total + tookMs, 0)),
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

function testCase(result: Result, name: string, isFinal: boolean, worse: readonly string[] = []): string {
  const { experiment, tookMs, outcome, reason, run } = result;
  const change = labelRows('Worse than before', worse);
  const text =
    run === undefined ? (reason ?? '') : formatRows([...change, ...summarizeRun(run), ...detailRun(run)]);
  const message = explainOutcome(result) || outcome;
  const tag = !isFinal ? 'skipped' : outcome === 'failed' ? 'failure' : 'error';
  const body = [
    ...(isFinal && outcome === 'passed'
      ? []
      : [element(tag, { message }, tag === 'skipped' ? '' : escapeXml(text))]),
    ...(text === '' ? [] : [element('system-out', {}, escapeXml(text))]),
  ];
  return element('testcase', { classname: experiment, name, time: seconds(tookMs) }, body.join('\n'));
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
export function githubAnnotations({ results }: Results): string[] {
  const final = getFinalResults(results);
  const failed = final.filter(({ outcome }) => outcome === 'failed');
  const unclear = final.filter(({ outcome }) => outcome !== 'failed' && outcome !== 'passed');
  return [...annotate('error', failed), ...annotate('warning', unclear)];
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

/** The runner's own escapes: a line break would end the annotation, and text of a broker could begin another one. */
const escapeData = (text: string) => text.replace(/%/g, '%25').replace(/\r/g, '%0D').replace(/\n/g, '%0A');
const escapeProperty = (text: string) => escapeData(text).replace(/:/g, '%3A').replace(/,/g, '%2C');
