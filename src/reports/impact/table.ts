import { aside, group, mark } from '../../base/document/blocks.ts';
import { renderTable, renderTerminal } from '../../base/document/terminal.ts';
import { formatCount, formatDuration, formatKnown, indent, wrapText } from '../../base/text/words.ts';
import { countLost } from '../../judge/diagnosis/diagnose.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { computeSpread, formatSpreadParts, type Spread, sumFindings } from '../../judge/numbers/repeats.ts';
import { getLongestOutage, getResolutionMs } from '../../model/history/measures/outages.ts';
import type { Availability } from '../../model/history/measures/windows.ts';
import { isLossExpected } from '../run/expected-findings.ts';
import { formatErrorTable } from './error-table.ts';
import {
  aboutRecovery,
  describeStartInOutages,
  formatRecovery,
  formatStart,
  listRemarks,
} from './figures.ts';
import { listVariants, selectProbed, type Variant } from './variants.ts';

/** Several experiments on one screen: what was unavailable, the recovery, the latency and the errors. */
export function formatImpact(results: readonly Result[]): string {
  const variants = listVariants(results);
  const isSweep = new Set(results.map(({ set = [] }) => set.join())).size > 1;
  const blocks = [formatOutages(variants), formatRemarks(variants), formatErrorTable(variants, isSweep)];
  const legend = indent(wrapText(explainTable(variants), 78).join('\n'));
  return [...blocks, legend].filter((block) => block.trim() !== '').join('\n\n');
}

type Read = (run: Run) => Availability | null | undefined;

const findSpread = (runs: readonly Run[], read: Read): Spread | undefined =>
  computeSpread(runs.flatMap((run) => read(run) ?? []).map(getLongestOutage));

const formatOutage = (spread: Spread | undefined): string =>
  spread === undefined ? '–' : formatSpreadParts(spread, 'none').median;

const formatOutageStart = (spread: Spread | undefined): string =>
  spread?.startMs ? formatDuration(spread.startMs) : '';

const startLabel = '+ start';

const readProbe: Record<string, Read> = {
  writes: (run) => run.produce,
  reads: (run) => run.consume,
  admin: (run) => run.admin,
};

const readClient = (client: string): Record<string, Read> => ({
  writes: (run) => run.clients[client]?.produce,
  reads: (run) => run.groups[client]?.silence,
});

const listClients = (run: Run | undefined): string[] =>
  run?.workload.applications.map(({ client }) => client) ?? [];

export interface ImpactTable {
  heads: string[];
  /** One for each variant. Its details are its node start and its clients, each with a label first. */
  rows: { cells: string[]; details: string[][] }[];
}

/** The terminal and report.html show the same figures. */
export function tabulateImpact(variants: readonly Variant[]): ImpactTable {
  const hasAdmin = variants.some(({ runs }) => runs.some(({ admin }) => admin !== null));
  const columns = Object.keys(readProbe).filter((column) => hasAdmin || column !== 'admin');
  const hasStarts = variants.some((variant) => formatStart(selectProbed(variant)));
  const ifStarted = (cell: string): string[] => (hasStarts ? [cell] : []);
  const rows = variants.map(({ runs }) => {
    const probed = selectProbed({ runs });
    const listOutages = (readers: Record<string, Read>, format = formatOutage): string[] =>
      columns.map((column) => (readers[column] ? format(findSpread(probed, readers[column])) : ''));
    const starts = listOutages(readProbe, formatOutageStart);
    const recovery = [formatRecovery(probed)?.median ?? '–', ...ifStarted(formatStart(probed) ?? '–')];
    return {
      cells: [...listOutages(readProbe), ...recovery, formatLost(runs)],
      details: [
        ...(starts.some(Boolean) ? [[startLabel, starts, '', ifStarted(''), ''].flat()] : []),
        ...listClients(probed[0]).map((client) =>
          [client, listOutages(readClient(client)), '', ifStarted(''), formatLostOf(client, runs)].flat(),
        ),
      ],
    };
  });
  return { heads: [...columns, 'Recovery', ...ifStarted('start'), 'Lost'], rows };
}

function formatOutages(variants: readonly Variant[]): string {
  const { heads, rows } = tabulateImpact(variants);
  const lines = variants.flatMap(({ experiment, name, outcome }, i) => [
    {
      sign: mark(outcome, ''),
      cells: [variants[i - 1]?.experiment === experiment ? '' : experiment, name, ...rows[i]!.cells],
    },
    ...rows[i]!.details.map(([name, ...cells]) => ({ sign: ' ', cells: ['', `  ${name}`, ...cells] })),
  ]);
  const text = renderTable({
    heads: ['', '', ...heads],
    rows: lines.map(({ cells }) => cells),
    signs: lines.map(({ sign }) => sign),
    fit: 'labels',
  });
  const above = `${' '.repeat(text.indexOf('writes'))}Unavailable for`;
  return `${heads.includes('start') ? `${above.padEnd(text.indexOf('start'))}Node` : above}\n${text}`;
}

/** Also what a service or a mirror lost, as in the table of a night. */
function formatLost(runs: readonly Run[]): string {
  if (runs.length === 0) return '–';
  const { lost } = sumFindings(runs.map((run) => ({ lost: countLost(run) })));
  return `${formatKnown(lost, formatCount)}${runs.some(isLossExpected) ? ' (expected)' : ''}`;
}

function formatLostOf(client: string, runs: readonly Run[]): string {
  const counts = runs.flatMap(({ clients }) =>
    clients[client] ? { lost: clients[client].safety.lost } : [],
  );
  return counts.length === 0 ? '–' : formatKnown(sumFindings(counts).lost, formatCount);
}

function formatRemarks(variants: readonly Variant[]): string {
  const lines = variants.flatMap((variant) =>
    listRemarks(variant.runs, selectProbed(variant)).map((remark) =>
      aside(`${variant.experiment}, ${variant.name}: ${remark}`),
    ),
  );
  return renderTerminal(group(lines));
}

export function explainTable(variants: readonly Variant[]): string {
  const runs = variants.flatMap(selectProbed);
  if (runs.length === 0) return '';
  const calm = runs
    .flatMap((run) =>
      [readProbe, ...listClients(run).map(readClient)]
        .flatMap((readers) => Object.values(readers))
        .flatMap((read) => read(run) ?? []),
    )
    .filter((each) => each.longestMs === 0);
  const sentences = [
    aboutRecovery,
    variants.some((variant) => describeStartInOutages(selectProbed(variant))) &&
      `"${startLabel}" is how much longer the outage lasted, because Kafka needed that node.`,
    calm.length > 0 &&
      `"none" means that no outage was longer than ${formatDuration(getResolutionMs(calm))}.`,
    variants.some(({ runs }) => runs.length > 1) &&
      'Repeated runs show the median time, and the errors per run.',
  ];
  return sentences.filter(Boolean).join(' ');
}
