/**
 * A wall clock can step and drift, so its relation to the monotonic clock of this process is a sequence of
 * measured offsets. Unless a name says otherwise, times are those of `performance.now()`.
 */
import { getSteadyMs } from './steady-time.ts';

/** Bounds of a clock's time minus the monotonic time. */
interface Bounds {
  leastMs: number;
  mostMs: number;
}

/** Consecutive readings that agree on one offset. */
interface Period extends Bounds {
  offsetMs: number;
  /** The offset of this machine's wall clock at the latest reading. */
  ownOffsetMs: number;
  /** It began after the last reading of the previous period, and ended before the first one of the next. */
  fromMs: number;
  toMs: number;
  lastReadMs: number;
}

export interface ClockStep {
  /** Negative if the clock went back. */
  stepMs: number;
  /** The step happened between these times. */
  fromMs: number;
  toMs: number;
}

export interface TimeConverter {
  /** How far the clock is ahead of this machine's wall clock; exactly 0 if no difference can be proved. */
  getAheadMs(): number;
  /** Converts a timestamp that has just arrived to steady time. */
  toSteadyMs(timestampMs: number): number;
}

/** Clocks are read in whole milliseconds. */
const resolutionMs = 2;
/** Smaller changes count as drift. */
export const smallestStepMs = 50;

const readOwnOffsetMs = (): number => Date.now() - performance.now();
const isWithin = (ms: number, { leastMs, mostMs }: Bounds): boolean => leastMs <= ms && ms <= mostMs;

/** For a clock that could not be read. It is assumed to show the time of this machine. */
export const unmeasuredClock: TimeConverter = {
  getAheadMs: () => 0,
  toSteadyMs: (timestampMs) => Math.round(getSteadyMs(timestampMs - readOwnOffsetMs())),
};

/** It needs a reading before anything else is called. */
export class WallClock implements TimeConverter {
  /** Whose clock it is, such as "the engine". */
  readonly owner: string;
  readonly #periods: Period[] = [];

  constructor(owner: string) {
    this.owner = owner;
  }

  /** The clock showed `timestampMs` at some time between `askedMs` and now. */
  addReading(timestampMs: number, askedMs: number): void {
    const nowMs = performance.now();
    const leastMs = timestampMs - nowMs - resolutionMs;
    const mostMs = timestampMs - askedMs + resolutionMs;
    let period = this.#periods.at(-1);
    if (period === undefined || leastMs > period.mostMs || mostMs < period.leastMs) {
      if (period !== undefined) period.toMs = nowMs;
      const fromMs = period?.lastReadMs ?? -Infinity;
      period = { leastMs, mostMs, fromMs, toMs: Infinity, offsetMs: 0, ownOffsetMs: Infinity, lastReadMs: 0 };
      this.#periods.push(period);
    } else if (Math.max(period.leastMs - leastMs, mostMs - period.mostMs) > smallestStepMs) {
      // So slow a response agrees with the old offset even after a step.
      return;
    }
    period.leastMs = Math.max(period.leastMs, leastMs);
    period.mostMs = Math.min(period.mostMs, mostMs);
    period.lastReadMs = askedMs;
    // Rounding must not change the offset, or log lines would lose their order.
    const ownOffsetMs = readOwnOffsetMs();
    if (Math.abs(ownOffsetMs - period.ownOffsetMs) > resolutionMs) period.ownOffsetMs = ownOffsetMs;
    // Most engines share the clock of this machine, whose offset is known without a round trip.
    if (isWithin(period.ownOffsetMs, period)) period.offsetMs = period.ownOffsetMs;
    else period.offsetMs = (period.leastMs + period.mostMs) / 2;
  }

  /** Bounds of how far the clock is ahead of this machine's wall clock. */
  getAheadBounds(): Bounds {
    const { leastMs, mostMs, ownOffsetMs } = this.#periods.at(-1)!;
    return { leastMs: leastMs - ownOffsetMs, mostMs: mostMs - ownOffsetMs };
  }

  getAheadMs(): number {
    const { offsetMs, ownOffsetMs } = this.#periods.at(-1)!;
    return Math.round(offsetMs - ownOffsetMs);
  }

  /**
   * Near a step, a timestamp can have two meanings. This chooses the later one, unless that is after its
   * arrival. So the result is wrong only near a step, and by no more than that step.
   */
  toSteadyMs(timestampMs: number): number {
    const arrivedMs = performance.now();
    const hasBegun = ({ leastMs, fromMs }: Period) => timestampMs - leastMs >= fromMs;
    const isPossible = (period: Period) =>
      hasBegun(period) && timestampMs - period.mostMs <= Math.min(period.toMs, arrivedMs);
    const index = this.#periods.findLastIndex(isPossible);
    const meanings = [this.#periods[index - 1], this.#periods[index], this.#guessNextPeriod()].flatMap(
      (period) => (period !== undefined && isPossible(period) ? timestampMs - period.offsetMs : []),
    );
    // Without a meaning, the clock has skipped this time, or has stepped forward since the latest reading.
    const atMs = meanings.length > 0 ? Math.max(...meanings) : this.#periods.findLast(hasBegun)!.toMs;
    return Math.round(getSteadyMs(Math.min(atMs, arrivedMs)));
  }

  /** Every change of the offset since a time. Drift appears as many tiny steps. */
  listSteps(sinceMs = -Infinity): ClockStep[] {
    const periods = this.#periods.slice(this.#periods.findLastIndex(({ fromMs }) => fromMs <= sinceMs));
    return periods.slice(1).map(({ offsetMs, fromMs }, i) => {
      const before = periods[i]!;
      return { stepMs: offsetMs - before.offsetMs, fromMs, toMs: before.toMs };
    });
  }

  /** The least size of the latest step that the readings prove, with its sign; 0 if there was none. */
  getProvedStepMs(): number {
    const [before, after] = this.#periods.slice(-2);
    if (before === undefined || after === undefined) return 0;
    return after.leastMs > before.mostMs ? after.leastMs - before.mostMs : after.mostMs - before.leastMs;
  }

  /** If this machine's clock has stepped since the latest reading, this clock may have stepped with it. */
  #guessNextPeriod(): Period | undefined {
    const last = this.#periods.at(-1)!;
    const stepMs = readOwnOffsetMs() - last.ownOffsetMs;
    if (Math.abs(stepMs) <= resolutionMs) return undefined;
    const { leastMs, mostMs, offsetMs, lastReadMs: fromMs } = last;
    return {
      ...last,
      fromMs,
      leastMs: leastMs + stepMs,
      mostMs: mostMs + stepMs,
      offsetMs: offsetMs + stepMs,
    };
  }
}
