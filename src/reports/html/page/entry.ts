/** The cells of the overview: one run, or several repeats of a run. */

import { statusClass } from '../../../base/document/html.ts';
import { getAvailability, listActivities } from '../../../judge/numbers/activities.ts';
import {
  computeSpread,
  formatSpreadParts,
  getRepeatKey,
  type Spread,
  sumFindings,
} from '../../../judge/numbers/repeats.ts';
import {
  filterConclusive,
  getFinalResults,
  isFinalAttempt,
  outcomeOrder,
} from '../../../judge/verdicts/outcomes.ts';
import { getLongestOutage, type MeasuredTime } from '../../../model/history/measures/outages.ts';
import {
  countErrorsPerRun,
  describeLatency,
  formatErrors,
  formatRecovery,
  hasKafkaFault,
} from '../../impact/figures.ts';
import { listExpectedFindings } from '../../run/expected-findings.ts';
import type { Change, PageData, PageResult, PageRun } from '../page-data.ts';
import { listAnswers } from './answers.ts';
import { changeOf } from './changes.ts';
import { type Child, h } from './dom.ts';
import { bar, percent } from './outage-bars.ts';
import {
  keepCountsWithNames,
  lowerBoundText,
  type Outage,
  outageLabel,
  outageOf,
  outageText,
  outcomeTotals,
  resultMark,
  runAddress,
  safetyText,
} from './run-text.ts';

/** Reads or admin requests can still have had an outage. */
const noWriteOutage = 'no write outage';

/** The repeats that the reader has opened. They stay open while the reader looks at a run. */
const opened = new Set<string>();

/**
 * One entry for each run, or a collapsed entry for all repeats.
 * @param all all repeats and attempts of the same run
 * @param shown the results that pass the filter
 */
export function entriesOf(
  data: PageData,
  all: readonly PageResult[],
  shown: readonly PageResult[],
  scaleMs: number,
): Child[] {
  const final = getFinalResults(all);
  if (final.length === 1) return shown.map((result) => runEntry(data, result, scaleMs));
  const key = getRepeatKey(all[0]!);
  const details = h(
    'details',
    { class: 'repeats' },
    h('summary', repeatsEntry(data, final, scaleMs)),
    ...shown.map((result) => runEntry(data, result, scaleMs, true)),
  );
  details.open = opened.has(key);
  details.addEventListener('toggle', () => (details.open ? opened.add(key) : opened.delete(key)));
  return [details];
}

/** The probe's write outage, unless the clients have left its cluster. */
export function getShownOutage({ produce, view: { afterSwitch } }: PageRun): MeasuredTime | null {
  if (afterSwitch === null) return getLongestOutage(produce);
  return afterSwitch.ms === null ? null : { ms: afterSwitch.ms, ongoing: false };
}

function outageParts(run: PageRun | undefined, scaleMs: number): HTMLElement[] {
  if (run === undefined) return [h('span', '–'), bar()];
  const { afterSwitch } = run.view;
  if (afterSwitch !== null)
    return [
      outageCell(afterSwitch.text, undefined, run),
      spreadBar(computeSpread([getShownOutage(run)]), scaleMs, undefined),
    ];
  const outage = outageOf(run.produce);
  return [
    outageCell(outage?.atMostMs === 0 ? noWriteOutage : outageText(outage), lowerBoundText(outage), run),
    outageBar(outage, scaleMs, run.predicted?.atMostMs),
  ];
}

function runEntry(data: PageData, result: PageResult, scaleMs: number, isRepeat = false): HTMLElement {
  const { run, outcome, n, attempt, reasons } = result;
  const isRetried = !isFinalAttempt(result, data.results);
  const details = [
    ...(n > 1 || isRepeat ? [`repeat ${n}`] : []),
    ...(attempt > 1 ? [`attempt ${attempt}`] : []),
    ...(isRetried ? ['retried'] : []),
    ...(run === undefined ? [] : [safetyText(run.safety, listExpectedFindings(run)), ...runDetails([run])]),
  ];
  return h(
    'a',
    { class: `entry ${statusClass(outcome)}${isRetried ? ' earlier' : ''}`, href: runAddress(result) },
    ...answerLines(run),
    resultMark(result),
    ...outageParts(run, scaleMs),
    ...entryText(reasons, details, isRepeat ? undefined : changeOf(data, result)),
    errorLine(run === undefined ? [] : [run]),
  );
}

/** Medians and sums of repeats. */
function repeatsEntry(data: PageData, results: readonly PageResult[], scaleMs: number): HTMLElement {
  const finished = results.flatMap(({ run }) => run ?? []);
  const runs = filterConclusive(results).flatMap(({ run }) => run ?? []);
  const spread = computeSpread(runs.map(getShownOutage));
  const parts = spread && formatSpreadParts(spread, noWriteOutage);
  const expected = finished.flatMap(listExpectedFindings);
  const safety = sumFindings(finished.map((run) => run.safety));
  const worst = results.toSorted(
    (a, b) => outcomeOrder.indexOf(a.outcome) - outcomeOrder.indexOf(b.outcome),
  )[0]!;
  return h(
    'span',
    { class: `entry ${statusClass(worst.outcome)}` },
    ...answerLines(worst.run, ` in repeat ${worst.n}`),
    h('span', { class: 'outcomes' }, outcomeTotals(results)),
    parts === undefined ? h('span', '–') : outageCell(parts.median, parts.around, runs[0]!),
    spreadBar(spread, scaleMs, runs[0]?.predicted?.atMostMs),
    ...entryText(
      worst.reasons,
      [...(finished.length === 0 ? [] : [safetyText(safety, expected)]), ...runDetails(runs)],
      changeOf(data, results[0]!),
    ),
    errorLine(runs),
  );
}

function answerLines(run: PageRun | undefined, which = ''): HTMLElement[] {
  return (run === undefined ? [] : listAnswers(run)).map(({ subject, text }) =>
    h('span', { class: 'answer' }, `${subject}${which}: ${text}`),
  );
}

function outageCell(length: string, details: string | undefined, run: PageRun): HTMLElement {
  return h(
    'span',
    { class: 'outage', title: outageLabel('writes') },
    listAnswers(run).length > 0 && (run.view.afterSwitch ? 'after the switch: ' : 'probe: '),
    h('b', length),
    ' ',
    details !== undefined && h('small', `(${details})`),
  );
}

const maxReasons = 2;

function entryText(
  reasons: readonly string[],
  details: readonly string[],
  change: Change | undefined,
): Child[] {
  const more = reasons.length > maxReasons ? [`${reasons.length - maxReasons} more`] : [];
  return [
    reasons.length > 0 &&
      h('span', { class: 'reason' }, [...reasons.slice(0, maxReasons), ...more].join('; ')),
    change !== undefined && h('em', { class: change.isWorse ? 'change worse' : 'change' }, change.text),
    h('span', { class: 'more' }, details.join(' · ')),
  ];
}

/** The other outages and the recovery: medians if there are several runs. */
function runDetails(runs: readonly PageRun[]): string[] {
  if (runs.some(({ view }) => view.afterSwitch)) return [];
  const text = (spread: Spread) => {
    const { median, around } = formatSpreadParts(spread);
    return runs.length > 1 ? `${median} (${around})` : median;
  };
  const outages = listActivities(runs, ['writes']).flatMap((activity) => {
    const spread = computeSpread(
      runs.flatMap((run) => getAvailability(run, activity) ?? []).map(getLongestOutage),
    );
    return spread === undefined || spread.median.ms === 0 ? [] : [`${outageLabel(activity)} ${text(spread)}`];
  });
  const recovery = formatRecovery(runs);
  if (recovery === undefined) return outages;
  return [...outages, `recovery ${recovery.median}${recovery.interval && ` (${recovery.interval})`}`];
}

/** The producers' errors, and the latency if a fault slowed Kafka down. */
function errorLine(runs: readonly PageRun[]): Child {
  if (runs.some(({ view }) => view.afterSwitch)) return null;
  const errors = countErrorsPerRun(runs);
  const label = runs.length > 1 ? 'errors per run' : 'errors';
  const ofErrors = `${label}: ${keepCountsWithNames(formatErrors(errors, 2))}`;
  const parts = [errors.length > 0 || runs.some(hasKafkaFault) ? ofErrors : [], describeLatency(runs) ?? []];
  const line = parts.flat().join(' · ');
  return line !== '' && h('span', { class: 'more' }, line);
}

/** Solid up to the lower bound, pale up to the upper bound, with a line at the predicted end. */
function outageBar(outage: Outage | null, scaleMs: number, predictedMs: number | undefined): HTMLElement {
  const { atMostMs = 0, atLeastMs = 0, ongoing = false } = outage ?? {};
  return bar(
    h('i', { class: ongoing ? 'most open' : 'most', style: `width:${percent(atMostMs, scaleMs)}` }),
    h('i', { class: 'least', style: `width:${percent(atLeastMs, scaleMs)}` }),
    predictedLine(scaleMs, predictedMs),
  );
}

/** Solid up to the median, with a line over the interval of the repeats. */
function spreadBar(
  spread: Spread | undefined,
  scaleMs: number,
  predictedMs: number | undefined,
): HTMLElement {
  if (spread === undefined) return bar();
  const { median, from, to } = spread;
  const [left, right] = [percent(from.ms, scaleMs), percent(to.ms, scaleMs)];
  const openClass = (name: string, isOpen: boolean) => (isOpen ? `${name} open` : name);
  return bar(
    h('i', { class: openClass('least', median.ongoing), style: `width:${percent(median.ms, scaleMs)}` }),
    from.ms !== to.ms &&
      h('i', {
        class: openClass('spread', to.ongoing),
        style: `left:${left};width:calc(${right} - ${left})`,
      }),
    predictedLine(scaleMs, predictedMs),
  );
}

function predictedLine(scaleMs: number, predictedMs: number | undefined): Child {
  if (predictedMs === undefined || predictedMs > scaleMs) return null;
  return h('i', { class: 'predicted', style: `left:${percent(predictedMs, scaleMs)}` });
}
