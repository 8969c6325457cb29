/** The runs that a night adds to its plan: for the gate, and to try a miss with a fresh service. */
import { needsRepetition } from '../judge/analysis/gate/gate.ts';
import { addProvedChecks, needsFreshService } from '../judge/diagnosis/certainty.ts';
import type { Result } from '../judge/formats/suite-json.ts';
import type { Planned } from '../runner/suite/plan.ts';
import type { Suite } from '../runner/suite/run-suite.ts';
import type { Gate } from './gate-options.ts';

/** @param wholePlan the runs of all shards */
export function trackRepetitions(
  { planned, about, retry }: Pick<Suite, 'planned' | 'about' | 'retry'>,
  gate: Gate | undefined,
  wholePlan: readonly Planned[],
): NonNullable<Suite['findRepetition']> {
  const repeated = new Set<number>();
  const looksWorse = (newest: Result, results: Result[]): boolean =>
    gate !== undefined &&
    needsRepetition(gate.baseline, { ...about, results: addProvedChecks({ ...about, results }) }, newest);
  // It need not be the newest run, because a late duplicate can fail an earlier one.
  const findDoubtful = (results: Result[]): Planned | undefined => {
    const doubtful = results.find(
      (each) => retry && !repeated.has(each.index) && needsFreshService(each, { ...about, results }),
    );
    return planned.find(({ index }) => index === doubtful?.index);
  };
  return (last, newest, [...results]) => {
    const original = looksWorse(newest, results) ? last : findDoubtful(results);
    if (original === undefined) return undefined;
    repeated.add(original.index);
    return planRepetition(original, wholePlan);
  };
}

/** Its position and its number follow the whole plan, so that they are unique across shards. */
const planRepetition = (planned: Planned, wholePlan: readonly Planned[]): Planned => ({
  ...planned,
  index: planned.index + Math.max(...wholePlan.map(({ index }) => index)) + 1,
  n: planned.n + Math.max(...wholePlan.map(({ n }) => n)),
  isRepetition: true,
});
