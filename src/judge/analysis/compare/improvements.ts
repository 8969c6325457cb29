/**
 * What changed since the last night. A red night is no part of the baseline, but a fix is measured against
 * it.
 */

import type { Run } from '../../formats/run-json.ts';
import { getValue } from '../../numbers/measures.ts';
import type { Metric } from '../../numbers/metrics.ts';
import { listBrokenCommonChecks } from '../../verdicts/checks/index.ts';
import { listJudgedOutages } from '../../verdicts/objectives/limits.ts';
import type { Cell } from './cells.ts';
import { type ComparedFolders, defaultThreshold } from './compare.ts';
import { selectComparable } from './input-rate.ts';
import { listDurations } from './measures.ts';
import { listFailed, listViolated } from './new-damage.ts';
import { getSessionLimitMs } from './session-spread.ts';
import { findLongerOutage, type LongerOutage, missesLimit } from './usual-range.ts';

export interface Improvements {
  /** The damage of the last earlier run that no run has now. */
  repaired: { label: string; count: number }[];
  /** The outage that was longest comes first. */
  shorter: Omit<LongerOutage, 'state'>[];
  isPassingAgain: boolean;
  /** The last earlier run failed a check of every run. */
  hadBrokenCheck?: boolean;
}

/** The earlier runs of a cell that did not join the baseline. */
export function listExcludedRuns(
  { excluded }: ComparedFolders,
  { experiment, mode, variant, head, set }: Cell,
): Run[] {
  const { kafkaVersion, workload } = head[0]!;
  return excluded
    .filter((each) => each.experiment === experiment && each.mode === mode)
    .filter(
      (each) =>
        variant.length === 0 ||
        (each.kafkaVersion === kafkaVersion && (each.set ?? []).join() === set.head.join()),
    )
    .flatMap(({ run }) => (run?.workload.probeTimeoutMs === workload.probeTimeoutMs ? run : []));
}

/** An experiment that has failed in every night has no baseline, but its outage can still grow. */
export function findLongerThanExcluded(compared: ComparedFolders, cell: Cell): LongerOutage[] {
  const { head } = cell;
  return listDurations(head).flatMap((metric) => {
    const base = selectComparable(listExcludedRuns(compared, cell), head[0]!, metric);
    const longer = findLongerOutage(metric, { base, head, hasChanged: false }, defaultThreshold);
    return longer?.state === 'worse' ? longer : [];
  });
}

export function findImprovements(compared: ComparedFolders, cell: Cell): Improvements {
  const excluded = listExcludedRuns(compared, cell);
  const [earlier, later] = [excluded.length > 0 ? excluded : cell.base, cell.head];
  const last = earlier.at(-1);
  if (last === undefined) return { repaired: [], shorter: [], isPassingAgain: false };
  const isLuck = (metric: Metric): boolean =>
    (getValue(last, metric.measure) ?? Infinity) <=
    getSessionLimitMs(metric, { base: later, head: [last], hasChanged: false });
  const missed = listFailed([last]);
  const lucky = listJudgedOutages(last).filter((metric) => missesLimit(last, metric) && isLuck(metric));
  const shorter = listDurations(later).flatMap((metric) => {
    const findLonger = (head: readonly Run[]): LongerOutage | undefined =>
      findLongerOutage(
        metric,
        { base: later, head: selectComparable(head, later[0]!, metric), hasChanged: false },
        defaultThreshold,
      );
    // An improvement is news only on its first night.
    const longer = findLonger([last]) && findLonger(earlier);
    const isFixed = missesLimit(last, metric) && !later.some((run) => missesLimit(run, metric));
    return longer && ((isFixed && !isLuck(metric)) || longer.state === 'worse')
      ? { metric, before: longer.now, now: longer.before }
      : [];
  });
  return {
    repaired: listViolated(last)
      .filter(({ measure }) => later.every((run) => getValue(run, measure) === 0))
      .map(({ label, measure }) => ({ label, count: getValue(last, measure)! })),
    shorter: shorter.sort((a, b) => b.before[0]!.value - a.before[0]!.value),
    hadBrokenCheck: listBrokenCommonChecks(last).length > 0,
    isPassingAgain:
      last.outcome === 'failed' &&
      later.every(({ outcome }) => outcome === 'passed') &&
      (lucky.length === 0 || lucky.length < missed.length),
  };
}
