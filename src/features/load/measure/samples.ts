import { sum } from 'd3-array';
import { formatRate } from '../../../base/text/bytes.ts';
import type { EventOf } from '../../../model/history/entry.ts';
import { nsPerMs } from '../../../model/history/measures/time.ts';
import type { LoadSample, LoadShape } from '../events.ts';

export const getDurationMs = (samples: readonly LoadSample[]): number =>
  sum(samples.map(({ forMs }) => forMs));

export function addErrors(samples: readonly Pick<LoadSample, 'errors'>[]): Record<string, number> {
  const total: Record<string, number> = {};
  for (const { errors } of samples)
    for (const [name, times] of Object.entries(errors)) total[name] = (total[name] ?? 0) + times;
  return total;
}

/** Acknowledged bytes per second. */
export const getRate = (samples: readonly LoadSample[]): number =>
  Math.round(
    (sum(samples.map(({ writtenBytes }) => writtenBytes)) * 1_000) / Math.max(1, getDurationMs(samples)),
  );

/** Some records are always on their way. Clients are behind if more than a second of the load is. */
export const areProducersBehind = ({ waitMs }: LoadSample): boolean => waitMs > 1_000;
export const areConsumersBehind = (
  { lagBytes }: LoadSample,
  { bytesPerSecond, partitions, recordBytes }: LoadShape,
): boolean => lagBytes > Math.max(bytesPerSecond, partitions * recordBytes);

/** The share of the load that one broker stores. */
export const getShareOfBroker = ({ replicationFactor, brokers }: LoadShape): number =>
  replicationFactor / brokers;

const saturatedFrom = 0.9;

/** Whether the test machine could not have gone faster. */
export const isMachineSaturated = (samples: readonly LoadSample[]): boolean =>
  samples.length > 0 &&
  sum(samples.map((each) => Math.max(each.machineBusy, each.generatorBusy))) >=
    saturatedFrom * samples.length;

/** After a fault, the backlog and a returning broker need as much again as the load itself. */
export function describeMachineLimit(requested: number, reached: number): string {
  const advised = formatRate(Number((Math.min(requested, reached) / 2).toPrecision(2))).replace(' ', '');
  return `the test machine was the limit: its CPUs were saturated at ${formatRate(reached)}, with a load of ${formatRate(requested)} requested. Use --load ${advised} or less, which leaves room to catch up after a fault`;
}

/** @returns the latency that this share of the records did not exceed; null without records */
export function getPercentile(samples: readonly LoadSample[], share: number): number | null {
  const sorted = samples.flatMap(({ latencies }) => latencies).sort(([a], [b]) => a - b);
  let remaining = share * sum(sorted.map(([, records]) => records));
  for (const [ms, records] of sorted) {
    remaining -= records;
    if (remaining <= 0) return ms;
  }
  return null;
}

/** The timeout of a write. A partition that is merely overloaded answers sooner. */
const longestAnswerMs = 30_000;

/**
 * Whether every partition acknowledged a write after the last fault, healing or action, and until the end.
 * The load does not read its records back. It notices a loss when a partition acknowledges the next write at
 * an offset that it had assigned before. So a partition that stays silent may have lost everything.
 */
export function isLossChecked(samples: readonly EventOf<'load'>[], disturbedUntilNs: number): boolean {
  // A sample without a length comes from only some of the generators.
  const last = samples.findLast(({ forMs }) => forMs > 0);
  if (last === undefined || last.silentMs > longestAnswerMs) return false;
  return last.timeNs - last.silentMs * nsPerMs > disturbedUntilNs;
}

export const whyUnchecked = 'a partition of the load acknowledged no write at the end';
