/**
 * A matrix of failures and client libraries: how long each one could not write or read, and what happened to
 * its records.
 */

import { type Block, section, type Table, table } from '../base/document/blocks.ts';
import { renderTable } from '../base/document/terminal.ts';
import { formatCount, formatDuration, wrapParagraph } from '../base/text/words.ts';
import type { Run } from '../judge/formats/run-json.ts';
import type { Result } from '../judge/formats/suite-json.ts';
import { computeSpread, formatSpreadParts } from '../judge/numbers/repeats.ts';
import { filterConclusive, getFinalResults } from '../judge/verdicts/outcomes.ts';
import { hasEffect } from '../model/history/fault-effects.ts';
import { getLongestOutage } from '../model/history/measures/outages.ts';
import type { Availability } from '../model/history/measures/windows.ts';
import { describeStartInOutages } from './impact/figures.ts';
import { describeDelays } from './run/delays.ts';
import { nameCluster } from './run/names.ts';

export const hasClients = ({ workload }: Run) => workload.applications.length > 1;

const none = '–';

/** The medians of repeated runs. */
function formatOutages(served: readonly (Availability | undefined)[]): string {
  const outages = served.map((each) => (each === undefined ? null : getLongestOutage(each)));
  const spread = computeSpread(outages);
  return spread === undefined ? '' : formatSpreadParts(spread, none).median;
}

function listClients(runs: readonly Run[], of: (run: Run) => object): string[] {
  return [...new Set(runs.flatMap((run) => Object.keys(of(run))))];
}

const sum = (counts: readonly (number | null | undefined)[]) =>
  formatCount(counts.reduce<number>((total, count) => total + (count ?? 0), 0));

/** Writes that failed in the end. Those that were unanswered when the run ended may have succeeded later. */
const countFailed = ({ errors: { UNANSWERED: _, ...errors } }: Run['clients'][string]) =>
  Object.values(errors).reduce((total, count) => total + count, 0);

const groupByFailure = (runs: readonly Run[]): [string, Run[]][] => [
  ...Map.groupBy(runs, ({ experiment }) => experiment),
];

/** Earlier versions measured only the wait for records that were in the log, which is another table. */
function tabulateWaits(cluster: string, runs: readonly Run[], starts: readonly string[]): Table<string> {
  const names = listClients(runs, ({ groups }) => groups);
  const isWhole = runs.every(({ groups }) => Object.values(groups).every(({ silence }) => silence));
  const rows = groupByFailure(runs).map(([failure, same]) => [
    failure,
    ...(isWhole ? [formatOutages(same.map(({ produce }) => produce))] : []),
    ...names.map((name) =>
      formatOutages(same.map(({ groups }) => (isWhole ? groups[name]?.silence : groups[name]))),
    ),
  ]);
  const note = isWhole
    ? 'The longest time in which a group received nothing, including the outage of the cluster.'
    : 'The longest time in which a group did not receive records that were already in the log. These runs did not measure the time in which it also waited for the cluster.';
  return {
    title: `Consumer groups waited${isWhole ? '' : ' for written records'}, ${cluster}`,
    notes: [note, ...starts],
    heads: ['', ...(isWhole ? ['cluster'] : []), ...names],
    rows,
  };
}

function tablesOf(cluster: string, runs: readonly Run[]): Table<string>[] {
  const failures = groupByFailure(runs);
  const writers = listClients(runs, ({ clients }) => clients);
  const groups = listClients(runs, ({ groups }) => groups);
  const resolutionMs = Math.max(
    ...runs.flatMap(({ clients }) => Object.values(clients).map((each) => each.produce.thresholdMs)),
  );
  const note = `Each value is the longest outage of a run, shown as the median of ${Math.min(...failures.map(([, each]) => each.length))} or more runs. "${none}" means no outage longer than ${formatDuration(resolutionMs)}. The "cluster" column is measured by the probe.`;
  const starts = failures.flatMap(([failure, same]) => {
    const remark = describeStartInOutages(same);
    return remark === undefined ? [] : `In ${failure}, ${remark}.`;
  });
  const hasClientDns = runs.some(({ faults }) =>
    faults.some(({ kind }) => hasEffect(kind, 'breaks DNS for clients')),
  );
  return [
    {
      title: `Writes unavailable, ${cluster}`,
      notes: [
        note,
        ...starts,
        ...(hasClientDns
          ? ['The fault client-dns also affects the probe, so Kafka may have been available.']
          : []),
      ],
      heads: ['', 'cluster', ...writers],
      rows: failures.map(([failure, runs]) => [
        failure,
        formatOutages(runs.map(({ produce }) => produce)),
        ...writers.map((name) => formatOutages(runs.map(({ clients }) => clients[name]?.produce))),
      ]),
    },
    tabulateWaits(cluster, runs, starts),
    {
      title: `Records, ${cluster}`,
      heads: ['', ...new Set([...writers, ...groups])],
      rows: (
        [
          ['lost', ({ clients }, name) => clients[name]?.safety.lost],
          ['written twice', ({ clients }, name) => clients[name]?.safety.duplicates],
          ['out of order', ({ clients }, name) => clients[name]?.safety.reordered ?? undefined],
          ['failed writes', ({ clients }, name) => clients[name] && countFailed(clients[name])],
          ['not delivered', ({ groups }, name) => groups[name]?.safety?.undelivered],
          ['delivered twice', ({ groups }, name) => groups[name]?.safety?.redelivered],
        ] satisfies [string, (run: Run, name: string) => number | null | undefined][]
      ).map(([label, count]) => [
        label,
        ...Array.from(new Set([...writers, ...groups]), (name) => {
          const counts = runs.map((run) => count(run, name));
          return counts.every((each) => each === undefined) ? '' : sum(counts);
        }),
      ]),
    },
  ];
}

/** Empty unless runs have several client libraries. */
export function clientTables(results: readonly Result[]): Table<string>[] {
  const runs = filterConclusive(getFinalResults(results).flatMap(({ run }) => run ?? [])).filter(hasClients);
  return [...Map.groupBy(runs, nameCluster)].flatMap(([cluster, each]) => tablesOf(cluster, each));
}

export const showClients = (results: readonly Result[]): Block[] =>
  clientTables(results).map((each) => section(each.title!, each.notes, table(each)));

export function formatClients(results: readonly Result[]): string {
  const tables = clientTables(results).map(({ title, notes = [], heads, rows }) =>
    [title, ...notes.map(wrapParagraph), '', renderTable({ fit: 'divide', heads, rows })].join('\n'),
  );
  const [run] = results.flatMap((each) => each.run ?? []);
  const reasons = results.length === 1 && run !== undefined ? describeDelays(run) : [];
  return `\n${[...tables, ...reasons].join('\n\n')}\n`;
}
