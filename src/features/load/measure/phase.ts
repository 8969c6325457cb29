import { sum } from 'd3-array';
import { z } from 'zod';
import type { EventOf } from '../../../model/history/entry.ts';
import { ms, msOrNull, rate } from '../../../model/history/measures/schema.ts';
import { nsPerMs } from '../../../model/history/measures/time.ts';
import { getDurationMs, getPercentile, getRate } from './samples.ts';

/** How long an upgrade measures the load before and after its restarts: long enough for six slices. */
export const comparedMs = 21_000;

const latency = (what: string) =>
  msOrNull(`${what} of the load's writes, measured from the time at which they were due`);

export const loadPhase = z
  .object({
    forMs: ms('Length of the period'),
    bytesPerSecond: rate('Achieved rate of the load: acknowledged bytes per second'),
    p50Ms: latency('Median latency'),
    p99Ms: latency('99th percentile of the latency'),
    maxMs: latency('Maximum latency'),
    cpuMsPerMb: z
      .number()
      .nullable()
      .describe('CPU time that all brokers together used for each MB of the load, in ms; null if unknown'),
    otherCpus: z
      .number()
      .nullable()
      .describe(
        'Share of the CPU time of the test machine that other programs than the brokers used; null if unknown',
      ),
    slices: z
      .array(z.object({ p50Ms: ms('Median latency'), cpuMsPerMb: ms('CPU time of the brokers for each MB') }))
      .describe('The same measures for every three seconds, which shows their noise'),
  })
  .nullable();
export type LoadPhase = z.output<typeof loadPhase>;

type Sample = EventOf<'load'>;
const round = (value: number) => Number(value.toPrecision(3));

/**
 * @param samples those of the period
 * @param cpus those of the whole run
 * @returns null without samples
 */
export function measurePhase(
  samples: readonly Sample[],
  cpus: readonly EventOf<'load-cpus'>[],
  processors: number,
): LoadPhase {
  if (samples.length === 0) return null;
  const slices = listSlices(samples, cpus);
  const average = (read: (slice: (typeof slices)[number]) => number) =>
    slices.length === 0 ? null : round(sum(slices.map(read)) / slices.length);
  const bytesPerSecond = getRate(samples);
  return {
    forMs: getDurationMs(samples),
    bytesPerSecond,
    p50Ms: getPercentile(samples, 0.5),
    p99Ms: getPercentile(samples, 0.99),
    maxMs: getPercentile(samples, 1),
    cpuMsPerMb: average(({ brokerCpus }) => (brokerCpus * 1e9) / bytesPerSecond),
    otherCpus: average(({ machineBusy, brokerCpus }) => Math.max(0, machineBusy - brokerCpus / processors)),
    slices: slices.map(({ p50Ms, cpuMsPerMb }) => ({ p50Ms, cpuMsPerMb })),
  };
}

/**
 * The times between two readings of the brokers' CPU time in which records were written, and no broker
 * restarted.
 */
function listSlices(samples: readonly Sample[], cpus: readonly EventOf<'load-cpus'>[]) {
  const [fromNs, toNs] = [samples[0]!.timeNs - samples[0]!.forMs * nsPerMs, samples.at(-1)!.timeNs];
  const readings = cpus.filter(({ timeNs }) => timeNs >= fromNs && timeNs <= toNs);
  return readings.slice(1).flatMap((now, index) => {
    const before = readings[index]!;
    const usedMs = now.usedMs.map((each, broker) => each - (before.usedMs[broker] ?? Infinity));
    const own = samples.filter(({ timeNs }) => timeNs > before.timeNs && timeNs <= now.timeNs);
    const rate = getRate(own);
    if (rate === 0 || usedMs.some((each) => each <= 0)) return [];
    const brokerCpus = (sum(usedMs) * nsPerMs) / (now.timeNs - before.timeNs);
    const machineBusy = sum(own.map((each) => each.machineBusy)) / own.length;
    return {
      p50Ms: getPercentile(own, 0.5)!,
      cpuMsPerMb: round((brokerCpus * 1e9) / rate),
      brokerCpus,
      machineBusy,
    };
  });
}
