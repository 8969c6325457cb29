/**
 * The charts of what happened to a service, for timeline.json: the offsets of the affected partition, and
 * what happened meanwhile. Their size depends neither on the rate nor on the length of the run.
 */

import type { OffsetChart, OffsetLine, OffsetRange, Period } from '../../../judge/extensions/view.ts';
import { keepHeaviest } from '../../../model/history/measures/keep-heaviest.ts';
import { getLengthNs, merge, nsPerMs, type Span } from '../../../model/history/measures/time.ts';
import type { Interruption } from '../measure/group-history.ts';
import type { ServiceAnalysis } from '../measure/index.ts';
import { groupBySource, isMissing, type JudgedInput } from '../measure/ledger.ts';
import { type Requests, sliceNs } from '../measure/wire-history.ts';
import { type Fate, followRecord, isFailure, type RecordStep } from './follow-record.ts';
import type { Line, PartitionProgress } from './progress.ts';

export type PartitionChart = Omit<OffsetChart, 'title' | 'fate'> & { source: string };

export interface ServiceCharts {
  whole: PartitionChart;
  /** The seconds around the record, or the other partition in which it waits. */
  detail?: PartitionChart;
  record?: { fate: Fate; id?: string | undefined; steps: RecordStep[] };
  interruptions: (Pick<Interruption, 'instance' | 'by'> & { atMs: number })[];
  rebalancesMs: number[];
  failedRequests: (Period & Pick<Requests, 'api' | 'outcome'>)[];
}

const maxBins = 250;
const maxItems = 100;
const maxGroups = 3;
const maxWarmUpNs = 10_000 * nsPerMs;
/** Around the records in a close-up. */
const [marginNs, minMarginRecords] = [1_500 * nsPerMs, 15];

const toMs = (ns: number): number => Math.round(ns / nsPerMs);
const findBin = (atNs: number, span: Span): number =>
  Math.floor(((atNs - span.fromNs) / getLengthNs(span)) * maxBins);

interface Subject {
  source: string;
  record?: { fate: Fate; offset?: number | undefined; id?: string | undefined };
  /** An oddity of the commits shows best where the inputs end. */
  isWarning?: boolean;
  isRewind?: boolean;
}

/** The first lost or stuck input, or else the worst that the verdict has found. */
function chooseSubject({ service, inputs, waiting: all }: ServiceAnalysis): Subject | undefined {
  const waiting = all[0]?.[0];
  const { firstAffected = [], guarantees = [] } = service;
  const findFirst = (fate: Fate): Subject | undefined => {
    const first = firstAffected.find(({ result, offset }) => result === fate && offset !== undefined);
    return first && { source: first.source, record: { fate, offset: first.offset, id: first.id } };
  };
  if (waiting) return { source: waiting.source, record: { fate: 'stuck', offset: waiting.offset } };
  const first = findFirst('lost') ?? findFirst('stuck');
  if (first) return first;
  const worst = guarantees.find(({ state }) => state === 'broken');
  if (worst?.source) return { source: worst.source, isRewind: worst.id === 'restart-resumes' };
  // The user's check function names no input, so any partition has to do.
  const wrong = worst && (inputs.find(({ defect }) => defect !== undefined) ?? inputs[0]);
  const source = wrong?.source ?? guarantees.find(({ warning }) => warning !== undefined)?.source;
  return findFirst('duplicated') ?? (source ? { source, isWarning: wrong === undefined } : undefined);
}

/** @returns undefined if nothing went wrong, or if the partition is unknown */
export function buildCharts(analysis: ServiceAnalysis): ServiceCharts | undefined {
  const { progress, wire, inputs, began } = analysis;
  const subject = chooseSubject(analysis);
  // In a chain, the inputs, the commits and the outputs belong to different services.
  if (subject === undefined || began.chain) return undefined;
  const { source, record, isWarning, isRewind } = subject;
  const waiting = analysis.waiting.map(([input, place]) => ({ ...input, ...place }));
  const { partitions, groups, interruptions, untilNs } = progress;
  const partition = partitions.find((each) => each.source === source);
  if (partition === undefined) return undefined;
  const { written, readers } = partition;
  const whole = { fromNs: Math.max(written[0]?.atNs ?? 0, began.timeNs - maxWarmUpNs), toNs: untilNs };
  const listRanges = (all: readonly JudgedInput[], of: string): OffsetRange[] =>
    record ? joinAffected(new Map(groupBySource(all)).get(of) ?? [], record.fate, untilNs) : [];
  const affected = listRanges(inputs, source);
  const drawCloseUp = (fromNs: number, toNs: number, fromOffset: number, count: number): PartitionChart => {
    const span = { fromNs: fromNs - marginNs, toNs: Math.min(toNs + marginNs, untilNs) };
    const margin = Math.max(minMarginRecords, count);
    return {
      ...drawPartition(partition, span, affected),
      offsets: [fromOffset - margin, fromOffset + count + margin],
    };
  };
  const rebalancesNs = groups
    .flatMap(({ id, rebalancesNs }) => (readers.some(({ group }) => group === id) ? rebalancesNs : []))
    .filter((atNs) => atNs > began.timeNs)
    .sort((a, b) => a - b);
  const charts: ServiceCharts = {
    whole: { ...drawPartition(partition, whole, affected), ...(isRewind && { isRewind }) },
    interruptions: interruptions
      .slice(0, maxItems)
      .map(({ instance, by, fromNs }) => ({ instance, by, atMs: toMs(fromNs) })),
    rebalancesMs: [...Map.groupBy(rebalancesNs, (atNs) => findBin(atNs, whole)).values()].map(([atNs]) =>
      toMs(atNs!),
    ),
    failedRequests: joinFailures(wire?.requests.filter(({ toNs }) => toNs > began.timeNs) ?? []),
  };
  const last = written.at(-1);
  if (isWarning && last) {
    const commitsNs = readers.map(({ committed }) => committed.at(-1)?.atNs ?? 0);
    return { ...charts, detail: drawCloseUp(last.atNs, Math.max(last.atNs, ...commitsNs), last.offset, 0) };
  }
  const input = record && inputs.find((each) => each.source === source && each.offset === record.offset);
  if (record === undefined || input === undefined) return charts;

  const steps = followRecord(input, record.fate, rebalancesNs, analysis);
  const lastNs = Math.max(...steps.map(({ atMs = 0 }) => atMs * nsPerMs));
  const count = affected.find(({ fromOffset }) => fromOffset === input.offset)?.count ?? 1;
  const other = partitions.find((each) => each !== partition && each.source === waiting[0]?.source);
  const detail = other
    ? drawPartition(other, whole, listRanges(waiting, other.source))
    : drawCloseUp(input.sentNs, lastNs, input.offset!, count);
  return { ...charts, detail, record: { fate: record.fate, id: record.id, steps } };
}

function drawPartition(partition: PartitionProgress, span: Span, affected: OffsetRange[]): PartitionChart {
  const { source, written, fetched, processed, readers } = partition;
  const committing = readers.filter(({ committed }) => committed.length > 0).slice(0, maxGroups);
  // Of the fetches of a slice, only the lowest has an exact time.
  const exact = fetched.filter(({ atNs }, i) => atNs !== fetched[i - 1]?.atNs);
  const lines: OffsetLine[] = [
    { kind: 'written', points: thin(written, span) },
    { kind: 'fetched', points: thin(exact, span) },
    { kind: 'processed', points: thin(skipOvertaken(processed), span) },
    ...committing.map(({ group, committed, ownCommits }) => ({
      kind: 'committed' as const,
      group,
      // Nobody polls the coordinator during the warm-up.
      points: thin([...ownCommits.filter(({ atNs }) => atNs < committed[0]!.atNs), ...committed], span),
    })),
  ];
  const [fromMs, untilMs] = [toMs(span.fromNs), toMs(span.toNs)];
  return { source, fromMs, toMs: untilMs, lines: lines.filter(({ points }) => points.length > 0), affected };
}

/** The partitions of the output are read in any order. The line should go back only for a repeated input. */
function skipOvertaken(processed: Line): Line {
  const seen = new Set<number>();
  let highest = 0;
  return processed.filter(({ offset }) => {
    const isRepeated = seen.has(offset);
    seen.add(offset);
    highest = Math.max(highest, offset);
    return isRepeated || offset === highest;
  });
}

/** Keeps the last point of each bin, and its extremes if the line goes back in it. */
function thin(line: Line, span: Span): OffsetLine['points'] {
  const lastBefore = line.findLastIndex(({ atNs }) => atNs <= span.fromNs);
  const visible = line.filter(({ atNs }, index) => index >= lastBefore && atNs <= span.toNs);
  const bins = [...Map.groupBy(visible, ({ atNs }) => findBin(atNs, span)).values()];
  return bins.flatMap((bin, i) => {
    const sorted = bin.toSorted((a, b) => a.offset - b.offset);
    const [lowest, highest, last] = [sorted[0]!, sorted.at(-1)!, bin.at(-1)!];
    const hasGoneBack = lowest.offset < (bins[i - 1]?.at(-1) ?? bin[0]!).offset;
    return bin
      .filter((point) => point === last || point === highest || (point === lowest && hasGoneBack))
      .map(({ atNs, offset }): [number, number] => [toMs(atNs), offset]);
  });
}

/** Joins neighbours with the same fate. A duplicate is affected until it comes out again. */
function joinAffected(inputs: readonly JudgedInput[], fate: Fate, endNs: number): OffsetRange[] {
  const ranges: OffsetRange[] = [];
  let open: OffsetRange | undefined;
  for (const input of inputs) {
    if (fate === 'duplicated' ? input.copies < 2 : !isMissing(input)) {
      open = undefined;
      continue;
    }
    const [sentMs, offset, untilMs] = [toMs(input.sentNs), input.offset!, toMs(input.secondNs ?? endNs)];
    if (open === undefined) {
      open = { fromMs: sentMs, toMs: sentMs, untilMs, fromOffset: offset, toOffset: offset, count: 0 };
      ranges.push(open);
    }
    Object.assign(open, { toMs: sentMs, untilMs, toOffset: offset + 1, count: open.count + 1 });
  }
  return keepHeaviest(ranges, maxItems, ({ count }) => count);
}

function joinFailures(requests: readonly Requests[]): ServiceCharts['failedRequests'] {
  const kinds = Map.groupBy(requests.filter(isFailure), ({ api, outcome }) => `${api} ${outcome}`);
  const joined = [...kinds.values()].flatMap((same) => {
    const { api, outcome } = same[0]!;
    const spans = merge(same.map(({ fromNs, toNs }) => ({ fromNs, toNs: toNs + sliceNs })));
    return spans.map(({ fromNs, toNs }) => ({
      api,
      outcome,
      fromMs: toMs(fromNs),
      toMs: toMs(toNs - sliceNs),
    }));
  });
  return keepHeaviest(joined, maxItems, ({ fromMs, toMs }) => toMs - fromMs);
}
