/** The input rate decides the backlog of a service, and so its durations are comparable only at one rate. */
import { findServiceFacts, splitMeasure } from '../../extensions/installed.ts';
import type { Run } from '../../formats/run-json.ts';
import type { Results } from '../../formats/suite-json.ts';
import type { Cell } from './cells.ts';
import type { ComparedMeasure } from './measures.ts';

/** All numbers are inputs per second. */
export interface RateChange {
  before: number;
  now: number;
  /** What the service handled in the warm-up, if that made the rate fall. */
  capacity: number | undefined;
  /** What it had handled in BASE at least, if that was clearly more. */
  earlierCapacity: number | undefined;
}

/** A capacity close to the step between two rates gets either of them by chance. */
const capacityNoise = 1.25;

const getRate = ({ workload }: Run): number | undefined => workload.service?.rate;

export const isServiceDuration = ({ measure, unit }: ComparedMeasure): boolean =>
  unit === 'ms' && splitMeasure(measure).part === 'service';

export const selectComparable = (runs: readonly Run[], to: Run, measure: ComparedMeasure): readonly Run[] =>
  isServiceDuration(measure) ? runs.filter((run) => getRate(run) === getRate(to)) : runs;

export function findRateChange(cells: readonly Cell[], base: Results, head: Results): RateChange | undefined {
  for (const cell of cells) {
    const [before, now] = [getRate(cell.base.at(-1)!), getRate(cell.head[0]!)];
    if (before === undefined || now === undefined || before === now) continue;
    const capacity = now < before ? findCapacity(head, now) : undefined;
    // Earlier versions never lowered the rate, so a lower rate alone does not prove a slower service.
    const handled = findCapacity(base, before) ?? before;
    const isSlower = capacity !== undefined && capacityNoise * capacity < handled;
    return { before, now, capacity, earlierCapacity: isSlower ? handled : undefined };
  }
  return undefined;
}

const findCapacity = ({ results }: Results, rate: number): number | undefined =>
  results
    .map(({ run }) => (run && getRate(run) === rate ? findServiceFacts(run)?.capacity : undefined))
    .findLast(Boolean);
