/**
 * The page of an experiment: the timelines of its runs, and their numbers side by side, with the same time
 * axis and the same scales.
 */

import { statusClass } from '../../../base/document/html.ts';
import { formatDuration, pluralize } from '../../../base/text/words.ts';
import {
  computeSpread,
  formatSpread,
  formatSpreadParts,
  groupRepeats,
  sumFindings,
} from '../../../judge/numbers/repeats.ts';
import { filterConclusive, getFinalResults, nameVariant } from '../../../judge/verdicts/outcomes.ts';
import {
  formatNoOutage,
  formatStartPart,
  getLongestOutage,
  type MeasuredTime,
} from '../../../model/history/measures/outages.ts';
import {
  countErrorsPerRun,
  describeLatency,
  formatErrors,
  formatRecovery,
  formatStart,
} from '../../impact/figures.ts';
import { isLossExpected, listExpectedFindings } from '../../run/expected-findings.ts';
import { findMilestones, nameElection, toMeasuredTime } from '../../run/milestones.ts';
import { listRecoverySteps, nameCluster } from '../../run/names.ts';
import type { PageData, PageResult, PageRun } from '../page-data.ts';
import { type Child, h, list, section, table } from './dom.ts';
import { breadcrumb } from './filter.ts';
import { judgedOutages } from './outage-bars.ts';
import { recoveryText } from './recovery.ts';
import {
  answerList,
  descriptionOf,
  expectedText,
  findingText,
  hasOwnResults,
  listFindings,
  type Outage,
  outageLabel,
  outageOf,
  outageText,
  outcomeTotals,
  resultMark,
  runAddress,
} from './run-text.ts';
import { chartHelp, frameOf, timelineCharts } from './timeline.ts';

type FinishedResult = PageResult & { run: PageRun };

export function comparePage(data: PageData, experiment: string, signal: AbortSignal): HTMLElement {
  const all = data.results.filter((result) => result.experiment === experiment);
  const finished = getFinalResults(all).filter(
    (result): result is FinishedResult => result.run !== undefined,
  );
  const notRun = all.filter(({ run }) => run === undefined);
  const repeats = groupRepeats(finished);
  const singles = finished.map((result) => [result]);
  const hasRepeats = repeats.length < finished.length;
  // Of several repeats only one is drawn: the first that did not pass, if there is one.
  const drawn = repeats.map((same) => same.find(({ outcome }) => outcome !== 'passed') ?? same[0]!);
  const selection = `The charts show ${drawn.length} of ${pluralize(finished.length, 'run')}.`;
  return h(
    'article',
    h(
      'header',
      breadcrumb(),
      h('h1', experiment),
      descriptionOf(data, experiment),
      hasRepeats && h('p', { class: 'under' }, selection),
    ),
    ...timelines(drawn, signal),
    drawn.some(({ timeline }) => timeline !== undefined) && chartHelp(drawn[0]!.run),
    hasRepeats && section('Summary of repeated runs', comparisonTable('summary of repeated runs', repeats)),
    finished.length > 0 && section('Individual runs', comparisonTable('runs side by side', singles)),
    notRun.length > 0 &&
      list(
        notRun.map((result) =>
          h('span', runLink(result), ': ', resultMark(result), ` ${result.reason ?? ''}`),
        ),
      ),
    h('div', { class: 'columns' }, ...metricColumns(drawn, signal)),
  );
}

const runLink = (result: PageResult) => h('a', { href: runAddress(result) }, nameVariant(result));

type Steps = readonly (readonly [step: keyof PageRun['recovery'], name: string])[];

/** A column for each group of results: a single run, or repeats with their medians and sums. */
function comparisonTable(title: string, groups: readonly FinishedResult[][]): HTMLElement {
  // With several faults, the other steps can belong to any of them. The page of a run tells them apart.
  const hasSeveralFaults = groups.flat().some(({ run }) => run.faults.length > 1);
  const steps: Steps = hasSeveralFaults
    ? [['fullIsrMs', 'full ISR (measured from the first fault)']]
    : listRecoverySteps(nameElection(groups.flat().map(({ run }) => run)));
  const names = [
    'outcome',
    'fault',
    'cluster startup',
    outageLabel('writes'),
    'lower bound of the write outage',
    outageLabel('reads'),
    outageLabel('administration'),
    'recovery',
    'node start (depends on the machine)',
    'producer errors per run',
    'latency during a fault that slows',
    'predicted maximum outage',
    ...steps.map(([, name]) => name),

    'test records acknowledged',
    'test records rejected',
    'test records with an unknown outcome',
    'test records lost',
    'test records duplicated',
  ];
  const columns = groups.map((group) => comparisonColumn(group, steps));
  const heads = ['', ...groups.map(([first, second]) => (second ? nameVariant(first!) : runLink(first!)))];
  const rows = names
    .map((name, i) => [name, ...columns.map((cells) => cells[i])])
    .filter(([, ...cells]) => cells.some((cell) => cell !== '–' && cell !== 'not measured'));
  return table({ title, heads, rows }, 'numbers');
}

function comparisonColumn(results: readonly FinishedResult[], steps: Steps): Child[] {
  const isSingle = results.length === 1;
  const { run: first } = results[0]!;
  const runs = (isSingle ? results : filterConclusive(results)).map(({ run }) => run);
  const broken = runs.filter(({ faults }) => faults.length > 0);
  const median = (times: (MeasuredTime | null)[], nothing = '–') => {
    const spread = computeSpread(times);
    return spread && isSingle
      ? `${formatSpreadParts(spread, nothing).median}${formatStartPart(spread)}`
      : formatSpread(spread, nothing);
  };
  const toTime = (ms: number | undefined | null) => (ms == null ? null : { ms, ongoing: false });
  const toLowerBound = (longest: Outage | null) =>
    toTime(longest && Math.max(0, longest.atLeastMs - (longest.startMs ?? 0)));
  const outage = (measured: PageRun['produce'][]) =>
    median(measured.map(getLongestOutage), formatNoOutage(measured));
  const counts = sumFindings(
    results.map(({ run: { safety, produce } }) => ({
      ...safety,
      refused: produce.fail,
      unknown: produce.unknown,
    })),
  );
  return [
    isSingle ? resultMark(results[0]!) : h('span', { class: 'outcomes' }, outcomeTotals(results)),
    first.faults.map(({ text }) => text).join(' + ') || '–',
    median(runs.map(({ cluster }) => toTime(cluster.bootMs))),
    outage(runs.map(({ produce }) => produce)),
    median(runs.map(({ produce }) => toLowerBound(outageOf(produce)))),
    outage(runs.flatMap(({ consume }) => consume ?? [])),
    outage(runs.flatMap(({ admin }) => admin ?? [])),
    formatRecovery(runs)?.median ?? '–',
    formatStart(runs) ?? '–',
    formatErrors(countErrorsPerRun(runs)),
    describeLatency(runs) ?? '–',
    first.predicted === null ? '–' : formatDuration(first.predicted.atMostMs),
    ...steps.map(([step]) => (isSingle ? recoveryText(first, step) : formatMilestone(broken, step))),
    ...[counts.acknowledged, counts.refused, counts.unknown].map(findingText),
    `${findingText(counts.lost)}${expectedText(results.some(({ run }) => isLossExpected(run)))}`,
    findingText(counts.duplicates),
  ];
}

/** "after 8.4 s (8.1 to 8.6 s, 5 runs)". */
function formatMilestone(runs: readonly PageRun[], step: keyof PageRun['recovery']): string {
  const spread = computeSpread(runs.map((run) => toMeasuredTime(findMilestones(run)[step])));
  const text = formatSpread(spread);
  return spread === undefined || spread.median.ms === Infinity ? text : `after ${text}`;
}

const drawnOf = ({ run, timeline }: FinishedResult) => (timeline === undefined ? [] : [{ run, timeline }]);

/** "ZooKeeper 3.9.2", with the settings of a sweep. */
const clusterLink = (result: PageResult) =>
  h('a', { href: runAddress(result) }, [nameCluster(result), ...(result.set ?? [])].join(', '));

/** The answer of each run, and its events below each other: the fault is at the same place in all of them. */
function timelines(results: readonly FinishedResult[], signal: AbortSignal): HTMLElement[] {
  const frame = frameOf(results.flatMap(drawnOf));
  return results.map((result) => {
    const { run, outcome, reasons } = result;
    const outage = outageOf(run.produce);
    const hasOwn = hasOwnResults(run);
    const answer =
      outage?.atMostMs === 0 ? 'no write outage' : `${outageLabel('writes')} ${outageText(outage)}`;
    const ofProbe = [answer, listFindings(run.safety, listExpectedFindings(run)).join(', ')];
    return h(
      'div',
      { class: 'variant' },
      h('h2', clusterLink(result), resultMark(result), !hasOwn && ofProbe.map((text) => h('span', text))),
      reasons.length > 0 && h('div', { class: `reasons ${statusClass(outcome)}` }, list(reasons)),
      judgedOutages(run),
      answerList(run),
      hasOwn && h('p', { class: 'under' }, `Probe: ${ofProbe.join(', ')}`),
      drawnOf(result).map((drawn) => timelineCharts(drawn, signal, frame, ['events'])),
    );
  });
}

function metricColumns(results: readonly FinishedResult[], signal: AbortSignal): HTMLElement[] {
  const frame = frameOf(results.flatMap(drawnOf));
  return results.flatMap((result) =>
    drawnOf(result).map((drawn) =>
      h('div', h('h2', clusterLink(result)), timelineCharts(drawn, signal, frame, ['metrics'])),
    ),
  );
}
