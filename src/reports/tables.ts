/** The cells of tables about runs, and the clients of one run side by side. */

import { renderTable } from '../base/document/terminal.ts';
import { formatCount, formatDuration, formatKnown } from '../base/text/words.ts';
import { hasLeftCluster } from '../judge/extensions/installed.ts';
import type { Run } from '../judge/formats/run-json.ts';
import type { Result } from '../judge/formats/suite-json.ts';
import { type Activity, getAvailability } from '../judge/numbers/activities.ts';
import { computeSpread, formatSpreadParts, type Spread, sumFindings } from '../judge/numbers/repeats.ts';
import { countOutcomes, filterConclusive } from '../judge/verdicts/outcomes.ts';
import {
  formatNoOutage,
  formatOutage,
  formatStartPart,
  getLongestOutage,
} from '../model/history/measures/outages.ts';
import { formatRecovery } from './impact/figures.ts';
import { type ClientRow, listClients, tabulateClients } from './run/clients.ts';
import { isLossExpected } from './run/expected-findings.ts';
import { findMilestones } from './run/milestones.ts';

/** "passed", or "1 failed, 4 passed" for repeated runs. */
export function formatOutcomes(results: readonly Pick<Result, 'outcome'>[]): string {
  return countOutcomes(results)
    .map(({ outcome, times }) => `${results.length === 1 ? '' : `${times} `}${outcome}`)
    .join(', ');
}

/** The longest outage of a run, or the median of repeated runs. */
export function formatOutages(runs: readonly Run[], activity: Activity): string {
  if (runs.length > 0 && runs.every(hasLeftCluster)) return '–';
  const served = selectMeasured(runs).flatMap((run) => getAvailability(run, activity) ?? []);
  if (served.length === 0) return 'not measured';
  return formatSpread(computeSpread(served.map(getLongestOutage)), formatNoOutage(served));
}

/** The recovery time of a run, or the median of repeated runs. */
export function formatRecoveries(runs: readonly Run[]): string {
  const { median = '–', interval = '' } = runs.some(hasLeftCluster)
    ? {}
    : (formatRecovery(selectMeasured(runs)) ?? {});
  return interval === '' ? median : `${median} (${interval})`;
}

/** Inconclusive runs would distort a median. */
export const selectMeasured = (runs: readonly Run[]) => (runs.length === 1 ? runs : filterConclusive(runs));

/** "469 (expected)" if the experiments must lose records. */
export function formatTotal(runs: readonly Run[], finding: 'acknowledged' | 'lost'): string {
  const isExpected = finding === 'lost' && runs.some(isLossExpected);
  return `${formatFound(sumFindings(runs.map(({ safety }) => safety))[finding])}${isExpected ? ' (expected)' : ''}`;
}

export const sortServiceFirst = (activities: readonly Activity[]): Activity[] =>
  activities.toSorted((a, b) => Number(b === 'the service') - Number(a === 'the service'));

/** "8.4 s (8.1 to 8.6 s)": the median, and the interval that it lies in. */
export function formatSpread(spread: Spread | undefined, nothing = '0 ms'): string {
  if (spread === undefined) return '–';
  const { median, interval } = formatSpreadParts(spread, nothing);
  return `${interval === '' ? median : `${median} (${interval})`}${formatStartPart(spread)}`;
}

const formatFound = (number: number | null | undefined) =>
  number === undefined ? '–' : formatKnown(number, formatCount);

/**
 * How the same faults affected each client. Empty if only the probe ran.
 * @param isBrief only the outage, and the damage that a client had
 */
export function compareClients(run: Run, isBrief = false): string {
  if (hasLeftCluster(run)) return '';
  const clients = listClients(run);
  if (clients.length === 1) return '';
  const formatMs = (ms: number | null = null) => formatKnown(ms, formatDuration, '–');
  const recovery: ClientRow[] = [
    ['Found new leader', (each) => formatMs(findMilestones(run, each).clientMs)],
    ['Back to normal', (each) => formatMs(findMilestones(run, each).steadyMs)],
  ];
  const details: ClientRow[] = [
    ['Longest send', (each) => formatMs(each.longestSendMs)],
    // These count from the first fault, and may end after any other.
    ...(run.faults.length > 1 ? [] : recovery),
    ['Succeeded', (each) => formatCount(each.produce.ok)],
    ['Rejected', (each) => formatCount(each.produce.fail)],
    ['Outcome unknown', (each) => formatCount(each.produce.unknown)],
  ];
  const damage: ClientRow[] = [
    [
      'Lost',
      ({ safety }) =>
        `${formatFound(safety?.lost)}${safety?.lost && isLossExpected(run) ? ' (expected)' : ''}`,
    ],
    ['Dropped', ({ safety }) => formatFound(safety?.dropped)],
    ['Duplicated', ({ safety }) => formatFound(safety?.duplicates)],
    ['Out of order', ({ safety }) => formatFound(safety?.reordered)],
  ];
  const rows: ClientRow[] = [
    ['Writes unavailable', (each) => formatOutage(each.produce)],
    ...(isBrief ? [] : details),
    ...damage.filter(([, format]) => !isBrief || clients.some((each) => !/^[0–]$/.test(format(each)))),
  ];
  return renderTable({ ...tabulateClients(clients, rows), fit: 'divide' });
}
