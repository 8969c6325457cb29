/**
 * The delays of the test machine itself. They widen the bounds of every outage that they overlap and are
 * never charged to Kafka.
 *
 * - A *stall*: this program could not run, so it saw late, or not at all, what happened.
 * - A *busy* machine: no processor was free, so brokers had to wait for one.
 */
import { max, sum } from 'd3-array';
import { z } from 'zod';
import type { Entry, EventOf } from '../entry.ts';
import type { Fold } from './fold.ts';
import { ms } from './schema.ts';
import { ceilMs, floorMs, getCoveredNs, getLengthNs, merge, nsPerMs, type Span } from './time.ts';

export const stallList = z
  .array(z.object({ fromMs: ms('Start'), toMs: ms('End') }))
  .describe('When the test machine stalled');
export type Stall = z.output<typeof stallList>[number];

export interface Stalls extends Fold<Stall[]> {
  /** Whether one of the stalls so far was that of the relay, and ended after this time. */
  hasRelayStalledSince(atNs: number): boolean;
  /** For how many nanoseconds of a span this program did not run. */
  overlapNs(fromNs: number, toNs: number): number;
  /**
   * When an event that was noticed at `atNs` may have happened: at the start of the stall that had just
   * ended, or at `atNs`. After a stall everything that waited is noticed at once, so an older stall hides
   * nothing.
   */
  earliestNs(atNs: number): number;
  /** Whether a pause before the first fault is explained by a machine without a free processor. */
  explainsPause(fromNs: number, toNs: number): boolean;
  /** Whether no processor was free in most of a span before the first fault. */
  isBusy(span: Span): boolean;
  /** Whether the machine stalled or had no free processor in most of a span, at any time of the run. */
  wasStarved(span: Span): boolean;
}

/** How soon after a stall everything that it delayed is noticed. */
const catchUpNs = 50 * nsPerMs;
/**
 * With less idle time than this share of all processors, or more stolen time, a broker may have to wait for
 * one.
 */
const leastIdle = 0.1;
const mostStolen = 0.1;
const isBusy = ({ idle, stolen }: Sample): boolean => idle < leastIdle || stolen > mostStolen;
/** The longest pause that waiting for a processor explains. */
const longestWaitNs = 1_000 * nsPerMs;

export function stalls(): Stalls {
  let spans: Span[] = [];
  const busy: Span[] = [];
  let firstFaultNs = Infinity;
  let relayStalledUntilNs = -Infinity;
  const overlapping = (fromNs: number, toNs: number): Span[] => {
    let first = spans.length;
    while (first > 0 && spans[first - 1]!.toNs > fromNs) first--;
    return spans.slice(first).filter((span) => span.fromNs < toNs);
  };
  return {
    readsOnlyEvents: true,
    add(entry: Entry) {
      if (entry.type !== 'event') return;
      if (entry.kind === 'phase' && entry.name === 'fault') {
        firstFaultNs = Math.min(firstFaultNs, entry.timeNs);
      } else if (entry.kind === 'processors') {
        if (!isBusy(entry)) return;
        // Many measures keep this list, and a machine can be busy for a whole day.
        const last = busy.at(-1);
        if (last?.toNs === entry.fromNs) last.toNs = entry.toNs;
        else busy.push({ fromNs: entry.fromNs, toNs: entry.toNs });
      } else if (entry.kind === 'harness-stall' && entry.toNs > entry.fromNs) {
        const span = { fromNs: entry.fromNs, toNs: entry.toNs };
        if (entry.ofRelay) relayStalledUntilNs = entry.toNs;
        const last = spans.at(-1);
        if (last === undefined || span.fromNs > last.toNs) spans.push(span);
        else spans = merge([...spans, span]);
      }
    },
    hasRelayStalledSince: (atNs) => relayStalledUntilNs > atNs,
    overlapNs(fromNs, toNs) {
      return sum(
        overlapping(fromNs, toNs),
        (span) => Math.min(span.toNs, toNs) - Math.max(span.fromNs, fromNs),
      );
    },
    earliestNs(atNs) {
      let earliestNs = atNs;
      for (let i = spans.length - 1; i >= 0 && spans[i]!.toNs + catchUpNs >= earliestNs; i--) {
        earliestNs = Math.min(earliestNs, spans[i]!.fromNs);
      }
      return earliestNs;
    },
    explainsPause: (fromNs, toNs) =>
      toNs <= firstFaultNs &&
      toNs - fromNs <= longestWaitNs &&
      busy.some((span) => span.fromNs < toNs && span.toNs > fromNs),
    isBusy: (span) => span.toNs <= firstFaultNs && coversMost(busy, span),
    wasStarved: (span) => coversMost([...busy, ...spans], span),
    result: () => spans.map(toPeriod),
  };
}

const toPeriod = ({ fromNs, toNs }: Span): Stall => ({ fromMs: floorMs(fromNs), toMs: ceilMs(toNs) });

const coversMost = (spans: readonly Span[], span: Span): boolean =>
  getCoveredNs(span, spans) > getLengthNs(span) / 2;

export const processorLoad = z
  .object({
    busy: z.number().nullable().describe('Average share of CPU time used by all programs'),
    stolen: z.number().nullable().describe('Share of CPU time stolen by the host of the virtual machine'),
    busiestMinute: z
      .number()
      .optional()
      .describe('The highest share that was used or stolen in one minute after the first fault'),
    busyPeriods: stallList.optional().describe('When no CPU was free, or much CPU time was stolen'),
  })
  .describe('CPU load of the test machine, as shares of CPU time from 0 to 1; null if unknown');

type Sample = EventOf<'processors'>;

const minuteNs = 60_000 * nsPerMs;

export function measureProcessorLoad(): Fold<z.output<typeof processorLoad>> {
  const samples: Sample[] = [];
  let firstFaultNs = Infinity;
  return {
    readsOnlyEvents: true,
    add(entry) {
      if (entry.type !== 'event') return;
      if (entry.kind === 'processors') samples.push(entry);
      if (entry.kind === 'phase' && entry.name === 'fault')
        firstFaultNs = Math.min(firstFaultNs, entry.timeNs);
    },
    result() {
      if (sum(samples, getLengthNs) === 0) return { busy: null, stolen: null };
      const minutes = listMinutes(samples.filter(({ fromNs }) => fromNs >= firstFaultNs));
      const busiestMinute = max(minutes, (minute) => average(minute, ({ idle }) => 1 - idle));
      return {
        busy: average(samples, ({ idle, stolen }) => 1 - idle - stolen),
        stolen: average(samples, ({ stolen }) => stolen),
        ...(busiestMinute !== undefined && { busiestMinute }),
        busyPeriods: merge(samples.filter(isBusy).map(({ fromNs, toNs }) => ({ fromNs, toNs }))).map(
          toPeriod,
        ),
      };
    },
  };
}

/** For each sample, the shortest sequence that begins with it and lasts a minute. */
function* listMinutes(samples: readonly Sample[]): Generator<Sample[]> {
  let first = 0;
  for (const [last, { toNs }] of samples.entries())
    while (first <= last && toNs - samples[first]!.fromNs >= minuteNs) yield samples.slice(first++, last + 1);
}

function average(samples: readonly Sample[], getShare: (sample: Sample) => number): number {
  const share = sum(samples, (each) => getShare(each) * getLengthNs(each)) / sum(samples, getLengthNs);
  return Math.round(share * 1_000) / 1_000;
}
