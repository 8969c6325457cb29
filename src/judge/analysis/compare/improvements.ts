/** What got better. A red night is no part of the baseline, but a fix is measured against that night. */

import type { Run } from '../../formats/run-json.ts';
import { getValue } from '../../numbers/measures.ts';
import type { Cell } from './cells.ts';
import { type ComparedFolders, defaultThreshold } from './compare.ts';
import { selectComparable } from './input-rate.ts';
import { listOutages } from './measures.ts';
import { listViolated } from './new-damage.ts';
import { findLongerOutage, type LongerOutage, missesLimit } from './usual-range.ts';

export interface Improvements {
  /** The damage of the last earlier run that no run has now. */
  repaired: { label: string; count: number }[];
  /** The outage that was longest comes first. */
  shorter: Omit<LongerOutage, 'state'>[];
  isPassingAgain: boolean;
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

export function findImprovements(compared: ComparedFolders, cell: Cell): Improvements {
  const excluded = listExcludedRuns(compared, cell);
  const [earlier, later] = [excluded.length > 0 ? excluded : cell.base, cell.head];
  const last = earlier.at(-1);
  if (last === undefined) return { repaired: [], shorter: [], isPassingAgain: false };
  const shorter = listOutages(later).flatMap((metric) => {
    const findLonger = (head: readonly Run[]): LongerOutage | undefined =>
      findLongerOutage(
        metric,
        { base: later, head: selectComparable(head, later[0]!, metric), hasChanged: false },
        defaultThreshold,
      );
    // An improvement is news only on its first night.
    const longer = findLonger([last]) && findLonger(earlier);
    const isFixed = missesLimit(last, metric) && !later.some((run) => missesLimit(run, metric));
    return longer && (isFixed || longer.state === 'worse')
      ? { metric, before: longer.now, now: longer.before }
      : [];
  });
  return {
    repaired: listViolated(last)
      .filter(({ measure }) => later.every((run) => getValue(run, measure) === 0))
      .map(({ label, measure }) => ({ label, count: getValue(last, measure)! })),
    shorter: shorter.sort((a, b) => b.before[0]!.value - a.before[0]!.value),
    isPassingAgain: last.outcome === 'failed' && later.every(({ outcome }) => outcome === 'passed'),
  };
}
