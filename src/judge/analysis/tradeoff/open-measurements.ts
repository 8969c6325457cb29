/**
 * Which measurements of a sweep can still change its answer. A team passes its limits to `recommend` later,
 * so the answer is the choice for any limits. Nothing is concluded from the order of a setting's values.
 */

import { sum } from 'd3-array';
import type { Sweep } from '../../formats/suite-json.ts';
import { getToleratedPauseMs, listPauses } from './pauses.ts';
import { type CompletePoint, isComplete, type SweepPoint } from './points.ts';
import { getLongestOutageMs, hasPauses, type Limits, recommend } from './recommend.ts';

/** One run says nothing about how much runs differ. */
export const leastRuns = 2;

/** @param chosen is treated like Kafka's default, whose runs are always needed for the comparison */
export function listOpenMeasurements(points: readonly SweepPoint[], sweep: Sweep, chosen?: SweepPoint) {
  const complete = points.filter(isComplete);
  const isByPause = hasPauses(complete);
  return points.flatMap((point) => {
    const isCandidate = (outage: 'from' | 'median'): boolean =>
      !isComplete(point) ||
      point.isDefault ||
      point === chosen ||
      canBeChosen(point, outage, complete, sweep);
    // The median of five runs is below the shorter of the first two in 1 of 10 cases, and never below the
    // shortest of three. Further runs cannot raise the tolerated pause, so they wait until the point leads.
    const isInLead = isCandidate('median');
    const canLead = isInLead || isCandidate('from');
    return [
      ...point.speed.map(({ experiment, outagesMs }) => ({ experiment, values: outagesMs, isOpen: canLead })),
      ...point.steadiness.map(({ experiment, falseFailovers, isPausing }) => ({
        experiment,
        values: falseFailovers,
        // A choice by pauses only reports the other experiments, so they end once their runs agree.
        isOpen: isInLead && (!isByPause || isPausing || new Set(falseFailovers).size > 1),
      })),
    ]
      .filter(({ values, isOpen }) => isOpen || values.length < leastRuns)
      .map(({ experiment, values }) => ({ point, experiment, runs: values.length }));
  });
}

/** Whether any limits select the point, if it has this outage and the false failovers of its best runs. */
function canBeChosen(
  point: CompletePoint,
  outage: 'from' | 'median',
  all: readonly CompletePoint[],
  sweep: Sweep,
): boolean {
  const fewest = sum(point.steadiness, ({ falseFailovers }) => Math.min(...falseFailovers));
  const hoped = {
    ...point,
    outage: { ...point.outage, median: point.outage[outage] },
    falseFailovers: { ...point.falseFailovers, value: fewest },
  };
  const points = all.map((each) => (each === point ? hoped : each));
  const preferences = hasPauses(all)
    ? [getToleratedPauseMs(point), ...listPauses(point).map(({ lengthMs }) => lengthMs)].map(
        (longestPauseMs) => ({ longestPauseMs }),
      )
    : [{ maxFalseFailovers: fewest }];
  return [{}, ...preferences].some((limits: Limits) => {
    // The tightest limit that the point meets excludes the most rivals. Teams state it in whole seconds.
    const tightestMs = Math.ceil(getLongestOutageMs(hoped, limits.longestPauseMs) / 1000) * 1000;
    return [Infinity, tightestMs].some((maxOutageMs) => {
      const answer = recommend(points, sweep, { ...limits, maxOutageMs });
      return answer.kind === 'recommended' && answer.point === hoped;
    });
  });
}
