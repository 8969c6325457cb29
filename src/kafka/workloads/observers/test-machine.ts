/**
 * Observes the test machine, so that its own delays are not charged to Kafka: stalls of this program and of
 * the relay, and the load of the engine's processors.
 */

import { readFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { sum } from 'd3-array';
import type { Cluster } from '../../../model/cluster/cluster.ts';
import type { RunClock } from '../../../model/history/clock.ts';
import type { Event } from '../../../model/history/entry.ts';

const tickMs = 5;
/** A tick with at least this delay is a stall. Shorter delays are below the interval of the probe. */
const stallMs = 15;
const samplePeriodMs = 500;

/** Emits an event for every stall, and two samples of the processors a second, until `signal` aborts. */
export function observeTestMachine(
  clock: RunClock,
  emit: (event: Event) => void,
  signal: AbortSignal,
  cluster: Pick<Cluster, 'relay' | 'getEngineStat'> = {},
): void {
  const originNs = process.hrtime.bigint() - BigInt(Math.round(clock.now()));
  const watchingRelay = cluster.relay?.watch({
    stall(from, to) {
      const [fromNs, toNs] = [Math.max(0, Number(from - originNs)), Number(to - originNs)];
      if (toNs > fromNs)
        emit({ type: 'event', timeNs: toNs, kind: 'harness-stall', fromNs, toNs, ofRelay: true });
    },
  });

  let lastNs = clock.now();
  const ticks = setInterval(() => {
    const nowNs = clock.now();
    if (nowNs - lastNs > (tickMs + stallMs) * 1e6) {
      emit({ type: 'event', timeNs: nowNs, kind: 'harness-stall', fromNs: lastNs, toNs: nowNs });
    }
    lastNs = nowNs;
  }, tickMs);

  let fromNs = clock.now();
  const readShares = trackProcessors(cluster);
  const samples = setInterval(() => {
    const toNs = clock.now();
    const shares = readShares();
    if (shares === undefined) return;
    emit({ type: 'event', timeNs: toNs, kind: 'processors', fromNs, toNs, ...shares });
    fromNs = toNs;
  }, samplePeriodMs);

  signal.addEventListener(
    'abort',
    () => {
      clearInterval(ticks);
      clearInterval(samples);
      watchingRelay?.[Symbol.dispose]();
    },
    { once: true },
  );
}

/**
 * @returns a function that says which shares of the processor time were idle and stolen since its last result
 */
export function trackProcessors({
  getEngineStat,
}: Pick<Cluster, 'getEngineStat'> = {}): () => { idle: number; stolen: number } | undefined {
  let before = readProcessorTimes(getEngineStat?.());
  return () => {
    const now = readProcessorTimes(getEngineStat?.());
    const total = now.total - before.total;
    if (total <= 0) return undefined;
    const shares = { idle: (now.idle - before.idle) / total, stolen: (now.stolen - before.stolen) / total };
    before = now;
    return shares;
  };
}

/**
 * Processor time since the machine started, of all processors together; in any unit, the same for all three.
 */
interface ProcessorTimes {
  total: number;
  idle: number;
  /** Taken away by the host of a virtual machine. */
  stolen: number;
}

function readProcessorTimes(ofEngine: string | undefined): ProcessorTimes {
  try {
    return parseProcStat(ofEngine || readFileSync('/proc/stat', 'utf8'));
  } catch {
    // Only Linux tells how much was stolen.
    const times = cpus().map((each) => each.times);
    return { total: sum(times.flatMap(Object.values)), idle: sum(times.map(({ idle }) => idle)), stolen: 0 };
  }
}

/**
 * The first line has user, nice, system, idle, iowait, irq, softirq, steal; the rest is contained in these.
 */
export function parseProcStat(text: string): ProcessorTimes {
  const [, ...fields] = text.split('\n', 1)[0]!.split(/\s+/);
  const times = fields.slice(0, 8).map(Number);
  const [, , , idle = 0, waiting = 0, , , stolen = 0] = times;
  return { total: sum(times), idle: idle + waiting, stolen };
}
