/** The input rate decides the backlog of a service, and so its durations are comparable only at one rate. */
import { findServiceFacts, splitMeasure } from '../../extensions/installed.ts';
import type { Run } from '../../formats/run-json.ts';
import type { Cell } from './cells.ts';
import type { ComparedMeasure } from './measures.ts';

/** All numbers are inputs per second. */
export interface RateChange {
  before: number;
  now: number;
  /** What the service handled in the warm-up, unless the rate was set, or has risen. */
  capacity: number | undefined;
  /** What it had handled in BASE at least, if that was clearly more. */
  earlierCapacity: number | undefined;
}

/** Two measurements of the same service differ by this factor. */
const capacityNoise = 1.25;

export const getInputRate = ({ workload }: Run): number | undefined => workload.service?.rate;
const getCapacity = (run: Run): number | undefined => findServiceFacts(run)?.capacity;

export const isServiceDuration = ({ measure, unit }: ComparedMeasure): boolean =>
  unit === 'ms' && splitMeasure(measure).part === 'service';

export const selectComparable = (runs: readonly Run[], to: Run, measure: ComparedMeasure): readonly Run[] =>
  isServiceDuration(measure) ? runs.filter((run) => getInputRate(run) === getInputRate(to)) : runs;

/** Whether BASE has a service, but at no rate that the service of HEAD got. */
export function hasOtherRate({ base, head }: Cell): boolean {
  const [before, now] = [base.flatMap((run) => getInputRate(run) ?? []), getInputRate(head[0]!)];
  return now !== undefined && before.length > 0 && !before.includes(now);
}

/** Whether the warm-up lowered the rate of the baseline, because the service could not handle it. */
export const hasFallenBehind = (run: Run, { base }: Cell): boolean =>
  getCapacity(run) !== undefined && getInputRate(run)! < (base.map(getInputRate).at(-1) ?? 0);

/** @returns undefined if the service got the same rate as before, and has not become slower */
export function findRateChange(cells: readonly Cell[]): RateChange | undefined {
  const changes = cells.flatMap((cell) => {
    const [earlier, run] = [cell.base.at(-1)!, cell.head[0]!];
    const now = getInputRate(run);
    const before = hasOtherRate(cell) ? getInputRate(earlier) : now;
    if (before === undefined || now === undefined) return [];
    const capacity = now <= before ? getCapacity(run) : undefined;
    // Earlier versions never lowered the rate, so a lower rate alone does not prove a slower service.
    const handled = Math.min(...cell.base.map((each) => getCapacity(each) ?? before));
    const isSlower = capacity !== undefined && capacityNoise * capacity < handled;
    return before === now && !isSlower
      ? []
      : { before, now, capacity, earlierCapacity: isSlower ? handled : undefined };
  });
  return changes.find(({ before, now }) => before !== now) ?? changes[0];
}
