import type { EngineSensor } from './abilities/surroundings.ts';
import { WallClock } from './wall-clock.ts';

/** How far another clock is ahead of this machine's. A negative offset means that it is behind. */
export interface Offset {
  leastMs: number;
  mostMs: number;
  /** Exactly 0 if no difference can be proved. */
  aheadMs: number;
}

const samples = 5;
/** Kafka 4 rejects records that are further in its future (log.message.timestamp.after.max.ms). */
const largestOffsetMs = 3_600_000;
/**
 * The shortest timeout that Kafka measures with the wall clock is controller.quorum.fetch.timeout.ms (2 s),
 * and a fetch waits for up to 0.5 s. So a larger step can start an election in a healthy quorum.
 */
const largestStepMs = 1_500;

/** Reads the clock several times, because the fastest response gives the narrowest bounds. */
export async function measureOffset(
  sensor: Pick<EngineSensor, 'read'>,
  clock = new WallClock('the engine'),
): Promise<Offset> {
  for (let sample = 0; sample < samples; sample++) {
    const askedMs = performance.now();
    clock.addReading((await sensor.read()).systemMs, askedMs);
  }
  return { ...clock.getAheadBounds(), aheadMs: clock.getAheadMs() };
}

/** Such as "3.0 s behind this machine". */
export const describeOffset = (aheadMs: number): string =>
  `${(Math.abs(aheadMs) / 1_000).toFixed(Math.abs(aheadMs) < 100 ? 3 : 1)} s ${aheadMs > 0 ? 'ahead of' : 'behind'} this machine`;

/** @returns what to do if the offset would change what Kafka does; otherwise undefined */
export function adviseOnOffset({ leastMs, mostMs }: Omit<Offset, 'aheadMs'>): string | undefined {
  if (leastMs <= largestOffsetMs && mostMs >= -largestOffsetMs) return undefined;
  return 'correct the clock or restart the virtual machine, because Kafka may reject or delete records whose timestamps are more than an hour off';
}

/** @returns why the latest step of the clock invalidates a run; undefined if it does not */
export function explainLargeStep(clock: WallClock): string | undefined {
  const stepMs = clock.getProvedStepMs();
  if (Math.abs(stepMs) <= largestStepMs) return undefined;
  // The monotonic clock stops while a machine is asleep, so waking up looks like a step forward.
  const how = stepMs > 0 ? 'forward' : 'back';
  const sleep = stepMs > 0 ? ' (or this machine was asleep)' : '';
  return `the clock of ${clock.owner} jumped ${how} by ${(Math.abs(stepMs) / 1_000).toFixed(1)} s${sleep}, which changes the timeouts of Kafka and its clients`;
}
