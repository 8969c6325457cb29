/** The cells of tables about runs, and the clients of one run side by side. */

import { formatNoOutage, formatOutage, getLongestOutage, type MeasuredTime } from '../history/measures/outages.ts';
import { countOutcomes, filterConclusive } from '../results/outcomes.ts';
import {
  computeSpread,
  formatSpreadParts,
  getRecoveryTime,
  type Spread,
  sumFindings,
} from '../results/repeats.ts';
import type { Result } from '../results/results.ts';
import type { Run } from '../results/run-json.ts';
import { getServiceAvailability, type Service } from '../results/services.ts';
import { dividedTable } from '../text/table.ts';
import { formatCount, formatDuration, formatKnown } from '../text/words.ts';
import { type ClientRow, listClients, tabulateClients } from './run/clients.ts';
import { isLossExpected } from './run/summary.ts';

/** "passed", or "1 failed, 4 passed" for repeated runs. */
export function formatOutcomes(results: readonly Pick<Result, 'outcome'>[]): string {
  return countOutcomes(results)
    .map(({ outcome, times }) => `${results.length === 1 ? '' : `${times} `}${outcome}`)
    .join(', ');
}

/** The longest outage of a run, or the median of repeated runs. */
export function formatOutages(runs: readonly Run[], service: Service): string {
  const served = selectMeasured(runs).flatMap((run) => getServiceAvailability(run, service) ?? []);
  if (served.length === 0) return 'not measured';
  return formatSpread(computeSpread(served.map(getLongestOutage)), formatNoOutage(served));
}

/** When a step of the recovery was reached, or the median of repeated runs. */
export function formatStep(runs: readonly Run[], step: keyof Run['recovery']): string {
  const broken = selectMeasured(runs).filter(({ faults }) => faults.length > 0);
  return formatSpread(computeSpread(broken.map((run) => getRecoveryTime(run, step))));
}

/** Inconclusive runs would distort a median. */
export const selectMeasured = (runs: readonly Run[]) => (runs.length === 1 ? runs : filterConclusive(runs));

/** "469 (expected)" if the experiments must lose records. */
export function formatTotal(runs: readonly Run[], finding: 'acknowledged' | 'lost'): string {
  const isExpected = finding === 'lost' && runs.some(isLossExpected);
  return `${formatFound(sumFindings(runs.map(({ safety }) => safety))[finding])}${isExpected ? ' (expected)' : ''}`;
}

type Column = readonly [head: string, format: (runs: readonly Run[]) => string];

/** What happened to the inputs of pipelines: totals, and the median of the longest stall. Empty if none of the runs has a pipeline. */
export function listPipelineColumns(all: readonly Run[]): Column[] {
  if (all.every(({ pipeline }) => pipeline === null)) return [];
  const total =
    (count: (pipeline: NonNullable<Run['pipeline']>) => number | null) => (runs: readonly Run[]) => {
      const counts = runs.flatMap(({ pipeline }) => (pipeline === null ? [] : [count(pipeline)]));
      if (counts.length === 0) return '–';
      const sum = counts.reduce<number>((a, b) => a + (b ?? 0), 0);
      if (!counts.includes(null)) return formatCount(sum);
      return sum === 0 ? 'unknown' : `≥ ${formatCount(sum)}`;
    };
  return [
    [
      'Pipeline inputs lost',
      total(({ lost, lostByKafka }) => (lostByKafka > 0 ? (lost ?? 0) + lostByKafka : lost)),
    ],
    ['Pipeline inputs duplicated', total(({ duplicated }) => duplicated)],
    [
      'Longest pipeline stall',
      (runs) => formatSpread(computeSpread(selectMeasured(runs).map(getLongestStall))),
    ],
  ];
}

const getLongestStall = ({ pipeline }: Run): MeasuredTime | null =>
  pipeline && { ms: pipeline.silenceMs, ongoing: pipeline.state === 'stuck' };

export const sortAppFirst = (services: readonly Service[]): Service[] =>
  services.toSorted((a, b) => Number(b === 'the application') - Number(a === 'the application'));

/** "8.4 s (8.1 to 8.6 s)": the median, and the interval that it lies in. */
export function formatSpread(spread: Spread | undefined, nothing = '0 ms'): string {
  if (spread === undefined) return '–';
  const { median, interval } = formatSpreadParts(spread, nothing);
  return interval === '' ? median : `${median} (${interval})`;
}

const formatFound = (number: number | null | undefined) =>
  number === undefined ? '–' : formatKnown(number, formatCount);

/** How the same faults affected each client. Empty if only the probe ran. */
export function compareClients(run: Run): string {
  const clients = listClients(run);
  if (clients.length === 1) return '';
  const formatMs = (ms: number | null) => formatKnown(ms, formatDuration, '–');
  const recovery: ClientRow[] = [
    ['Found new leader', (each) => formatMs(each.recovery.clientMs)],
    ['All writable', (each) => formatMs(each.recovery.firstAckMs)],
    ['Back to normal', (each) => formatMs(each.recovery.steadyMs)],
  ];
  const rows: ClientRow[] = [
    ['Writes unavailable', (each) => formatOutage(each.produce)],
    ['Longest send', (each) => formatMs(each.longestSendMs)],
    // These count from the first fault, and may end after any other.
    ...(run.faults.length > 1 ? [] : recovery),
    ['Acknowledged', (each) => formatCount(each.produce.ok)],
    ['Rejected', (each) => formatCount(each.produce.fail)],
    ['Outcome unknown', (each) => formatCount(each.produce.unknown)],
    [
      'Lost',
      ({ safety }) =>
        `${formatFound(safety?.lost)}${safety?.lost && isLossExpected(run) ? ' (expected)' : ''}`,
    ],
    ['Duplicated', ({ safety }) => formatFound(safety?.duplicates)],
    ['Out of order', ({ safety }) => formatFound(safety?.reordered)],
  ];
  return dividedTable(tabulateClients(clients, rows));
}
