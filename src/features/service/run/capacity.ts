/**
 * Chooses an input rate that the service can handle. It gets ever larger bursts of inputs, each when it has
 * finished the previous one. A fixed delay, such as a flush interval, is the same for all bursts, so only the
 * additional time for the additional inputs counts.
 */
import { waitUntil } from '../../../base/promises.ts';
import type { ServiceParts } from './launch-service.ts';
import { requireFirstOutput, untilDrained } from './warm-up.ts';

interface Burst {
  inputs: number;
  tookMs: number;
}

/** Inputs pile up while the service starts. */
const startRate = 2;
/** After this time, the service may be waiting for a full batch. */
const slowStartMs = 30_000;
const smallestBurst = 5;
const largerBursts = [20, 60, 180];
const burstRate = 100;
/** Well above the noise of polling. With the largest burst, it shows any capacity below 48 a second. */
const noticeableMs = 2_500;
const silentForMs = 15_000;
/** Few steps, so that most nights have the same rate. */
const lowerRates = [10, 5, 2, 1];
/** The service also has to work off the backlog of an outage. */
const maxLoad = 0.4;
/** The rate of a baseline stays up to this load, so that no chance measurement ends the comparison. */
const maxLoadOfBaseline = 0.8;

/** In inputs a second. Without a capacity, the rate stays as it is. */
export interface FittedRate {
  rate: number;
  capacity?: number;
  /** The measurement failed, so the rate may be too high. */
  isCapacityUnknown?: true;
}

/** Whether a night has inherited a rate that the warm-up of an earlier night had lowered. */
export const hasLowBaselineRate = ({ isRateOfBaseline, rate }: ServiceParts['options']): boolean =>
  Boolean(isRateOfBaseline) && lowerRates.includes(rate);

export async function fitRate(parts: ServiceParts): Promise<FittedRate> {
  parts.inputs.write('warm-up', startRate);
  const speedUp = setTimeout(() => parts.inputs.write('warm-up', parts.rate), slowStartMs);
  await requireFirstOutput(parts).finally(() => clearTimeout(speedUp));
  const capacity = await measureCapacity(parts);
  // A lower rate would make a service that waits for full batches look stalled.
  if (capacity === undefined) return { rate: parts.rate, isCapacityUnknown: true };
  if (capacity === Infinity) return { rate: parts.rate };
  const isKept = parts.options.isRateOfBaseline && parts.rate <= maxLoadOfBaseline * capacity;
  const rate = isKept ? parts.rate : (lowerRates.find((each) => each <= maxLoad * capacity) ?? 1);
  return { rate, capacity: Number(capacity.toPrecision(2)) };
}

/** @returns Infinity if the service showed no limit, and undefined if a burst did not come out */
async function measureCapacity(parts: ServiceParts): Promise<number | undefined> {
  // The first burst waits behind the inputs of the start.
  let smaller = (await sendBurst(parts, smallestBurst)) && (await sendBurst(parts, smallestBurst));
  for (const size of largerBursts) {
    if (smaller === undefined) return undefined;
    let larger = await sendBurst(parts, size);
    // A single slow burst can be due to a rebalance, or to code that is not compiled yet.
    if (findCapacity(smaller, larger) !== undefined) larger = await sendBurst(parts, size);
    const capacity = findCapacity(smaller, larger);
    if (capacity !== undefined) return capacity;
    smaller = larger;
  }
  return smaller && Infinity;
}

function findCapacity(smaller: Burst, larger: Burst | undefined): number | undefined {
  if (larger === undefined) return undefined;
  const [moreInputs, moreMs] = [larger.inputs - smaller.inputs, larger.tookMs - smaller.tookMs];
  return moreInputs > 0 && moreMs > noticeableMs ? (1_000 * moreInputs) / moreMs : undefined;
}

/** @returns undefined if some inputs do not come out, as when the service waits for a full batch */
async function sendBurst(parts: ServiceParts, size: number): Promise<Burst | undefined> {
  const { inputs, pending, signal } = parts;
  const [first, beganMs] = [pending.next(), performance.now()];
  inputs.write('warm-up', burstRate);
  await waitUntil(async () => pending.next() >= first + size, { atMostMs: silentForMs, pollMs: 10, signal });
  await inputs.pause();
  if (!(await untilDrained(parts, first, silentForMs))) return undefined;
  return { inputs: pending.next() - first, tookMs: performance.now() - beganMs };
}
