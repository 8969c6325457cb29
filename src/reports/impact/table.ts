/** Several experiments on one screen: what was unavailable, the recovery, the latency and the errors. */
import { layOutRows } from '../../base/text/table.ts';
import { formatCount, formatDuration, formatKnown, indent, wrapText } from '../../base/text/words.ts';
import { hasLeftCluster } from '../../judge/formats/features.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { computeSpread, formatSpreadParts, groupRepeats, sumFindings } from '../../judge/numbers/repeats.ts';
import { nameRecords } from '../../judge/numbers/test-records.ts';
import { getFinalResults, sortWorstFirst } from '../../judge/verdicts/outcomes.ts';
import { getLongestOutage, getResolutionMs } from '../../model/history/measures/outages.ts';
import type { Availability } from '../../model/history/measures/windows.ts';
import { nameCluster } from '../run/names.ts';
import { terminalSigns } from '../signs.ts';
import { formatTotal, selectMeasured } from '../tables.ts';
import {
  aboutRecovery,
  addUpErrors,
  countErrorsPerRun,
  describeLatency,
  type ErrorCounts,
  formatErrors,
  formatRecovery,
} from './figures.ts';

/** The repeated runs of an experiment, on one kind of cluster. */
interface Variant {
  experiment: string;
  /** What distinguishes it from the other variants, such as "KRaft". */
  name: string;
  outcome: Result['outcome'];
  runs: readonly Run[];
}

export function formatImpact(results: readonly Result[]): string {
  const variants = listVariants(getFinalResults(results).toSorted((a, b) => a.index - b.index));
  const blocks = [formatOutages(variants), formatLatencies(variants), formatErrorTable(variants)];
  return [...blocks, explainTable(variants)].filter((block) => block !== '').join('\n\n');
}

const bySettings = ({ set: a = [] }: Result, { set: b = [] }: Result): number =>
  a.join().localeCompare(b.join(), 'en', { numeric: true });

function listVariants(results: readonly Result[]): Variant[] {
  const differs = (read: (result: Result) => unknown): boolean => new Set(results.map(read)).size > 1;
  const getValues = ({ set = [] }: Result): string => set.map((each) => each.replace(/^.*?=/, '')).join(', ');
  const [hasVersions, hasSettings] = [differs(({ kafkaVersion }) => kafkaVersion), differs(getValues)];
  const hasCluster = !hasSettings || differs(nameCluster);
  const nameVariant = (result: Result): string => {
    const cluster = hasVersions ? nameCluster(result) : nameCluster(result).replace(/ [\d.]+$/, '');
    return [...(hasCluster ? [cluster] : []), ...(hasSettings ? [getValues(result)] : [])].join(', ');
  };
  return [...Map.groupBy(results, ({ experiment }) => experiment).values()].flatMap((same) =>
    groupRepeats(same.toSorted(bySettings)).map((repeats) => ({
      experiment: repeats[0]!.experiment,
      name: nameVariant(repeats[0]!),
      outcome: sortWorstFirst(repeats)[0]!.outcome,
      runs: repeats.flatMap(({ run }) => run ?? []),
    })),
  );
}

/** The probe of a run that switched to a standby cluster says nothing about its clients. */
const selectProbed = ({ runs }: Variant): Run[] => selectMeasured(runs).filter((run) => !hasLeftCluster(run));

type Read = (run: Run) => Availability | null | undefined;

function formatOutage(runs: readonly Run[], read: Read): string {
  const spread = computeSpread(runs.flatMap((run) => read(run) ?? []).map(getLongestOutage));
  return spread === undefined ? '–' : formatSpreadParts(spread, 'none').median;
}

function formatOutages(variants: readonly Variant[]): string {
  const hasAdmin = variants.some(({ runs }) => runs.some(({ admin }) => admin !== null));
  const withAdmin = (cell: string): string[] => (hasAdmin ? [cell] : []);
  const rows = variants.flatMap((variant, i) => {
    const { experiment, name, outcome, runs } = variant;
    const probed = selectProbed(variant);
    const label = variants[i - 1]?.experiment === experiment ? '' : experiment;
    const ofKafka = [
      ...[
        label,
        name,
        formatOutage(probed, (run) => run.produce),
        formatOutage(probed, (run) => run.consume),
      ],
      ...withAdmin(formatOutage(probed, (run) => run.admin)),
      ...[formatRecovery(probed)?.median ?? '–', runs.length === 0 ? '–' : formatTotal(runs, 'lost')],
    ];
    const ofClients = (probed[0]?.workload.applications ?? []).map(({ client }) => [
      ...['', `  ${client}`, formatOutage(probed, (run) => run.clients[client]?.produce)],
      formatOutage(probed, (run) => run.groups[client]?.silence ?? run.groups[client]),
      ...[...withAdmin(''), '', formatLostOf(client, runs)],
    ]);
    return [
      { sign: terminalSigns[outcome], cells: ofKafka },
      ...ofClients.map((cells) => ({ sign: ' ', cells })),
    ];
  });
  const heads = ['', '', 'writes', 'reads', ...withAdmin('admin'), 'Recovery', 'Lost'];
  const [head, ...lines] = layOutRows([heads, ...rows.map(({ cells }) => cells)], Infinity, '  ');
  return [
    `  ${' '.repeat(head!.indexOf('writes'))}Unavailable for`,
    `  ${head}`,
    ...rows.map(({ sign }, i) => `${sign} ${lines[i]}`),
  ].join('\n');
}

function formatLostOf(client: string, runs: readonly Run[]): string {
  const counts = runs.flatMap(({ clients }) =>
    clients[client] ? { lost: clients[client].safety.lost } : [],
  );
  return counts.length === 0 ? '–' : formatKnown(sumFindings(counts).lost, formatCount);
}

const wrap = (text: string): string => indent(wrapText(text, 76).join('\n  '));

function formatLatencies(variants: readonly Variant[]): string {
  const lines = variants.flatMap((variant) => {
    const latency = describeLatency(selectProbed(variant));
    return latency === undefined ? [] : wrap(`${variant.experiment}, ${variant.name}: ${latency}`);
  });
  return lines.join('\n');
}

/** With more experiments or variants, the errors are added up. */
const maxErrorTable = { experiments: 8, variants: 6 };
const namesPerExperiment = 3;

function formatErrorTable(variants: readonly Variant[]): string {
  const experiments = Map.groupBy(variants, ({ experiment }) => experiment);
  const names = [...new Set(variants.map(({ name }) => name))];
  const all = addUpErrors(variants.flatMap(selectProbed));
  if (
    all.length === 0 ||
    experiments.size > maxErrorTable.experiments ||
    names.length > maxErrorTable.variants
  )
    return wrap(`Producer errors: ${formatErrors(all, 8)}`);
  const rows = [...experiments].flatMap(([experiment, own]) => {
    const columns = names.map((name) => own.find((each) => each.name === name));
    const counted = columns.map((variant) => variant && countErrorsPerRun(selectProbed(variant)));
    return tabulateErrors(addUpErrors(own.flatMap(selectProbed)), counted).map((cells, i) => [
      i === 0 ? experiment : '',
      ...cells,
    ]);
  });
  const lines = layOutRows([
    ['', '', ...names],
    ...rows.map(([experiment, ...cells]) => [`  ${experiment}`, ...cells]),
  ]);
  const title = 'Producer errors';
  return indent([title + lines[0]!.slice(title.length), ...lines.slice(1)].join('\n'));
}

/**
 * A row for each frequent error, and one for all others.
 * @param columns undefined for a variant that did not run
 */
export function tabulateErrors(all: ErrorCounts, columns: readonly (ErrorCounts | undefined)[]): string[][] {
  const names = all.map(([name]) => name);
  const shown = names.length > namesPerExperiment + 1 ? names.slice(0, namesPerExperiment) : names;
  const count = (isCounted: (name: string) => boolean): string[] =>
    columns.map((errors) =>
      errors
        ? formatCount(errors.reduce((sum, [name, times]) => sum + (isCounted(name) ? times : 0), 0))
        : '–',
    );
  return [
    ...shown.map((name) => [name, ...count((each) => each === name)]),
    ...(shown.length < names.length ? [['others', ...count((each) => !shown.includes(each))]] : []),
  ];
}

function explainTable(variants: readonly Variant[]): string {
  const runs = variants.flatMap(selectProbed);
  if (runs.length === 0) return '';
  const calm = runs
    .flatMap(({ produce, consume }) => [produce, consume ?? []].flat())
    .filter((each) => each.longestMs === 0);
  const sentences = [
    aboutRecovery,
    calm.length > 0 &&
      `"none" means that no outage was longer than ${formatDuration(getResolutionMs(calm))}.`,
    nameRecords(runs) !== 'Records' && '"Lost" counts test records.',
    variants.some(({ runs }) => runs.length > 1) &&
      'Repeated runs show the median time, and the errors per run.',
  ];
  return indent(wrapText(sentences.filter(Boolean).join(' '), 78).join('\n'));
}
