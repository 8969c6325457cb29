/** Why a comparison cannot say that nothing got worse. */

import { pluralize } from '../../../base/text/words.ts';
import type { Results } from '../../formats/suite-json.ts';
import { filterConclusive, getFinalResults } from '../../verdicts/outcomes.ts';
import { mean } from '../statistics/bootstrap.ts';
import { mannWhitney } from '../statistics/significance.ts';
import type { Cell } from './cells.ts';
import { significanceLevel } from './judge.ts';

interface Coverage {
  /** Cells that both sides have, and that only BASE has. */
  common: number;
  missing: readonly Cell[];
  /** Cells that look worse, without proof either way. */
  suspects: number;
  /** Cells with a baseline that does not fit, because the input rate or the probe's timeout differs. */
  uncompared: { byRate: number; byProbe: number };
}

/** @returns phrases; none if the results are complete */
export function listGaps(base: Results, head: Results, coverage: Coverage): string[] {
  const ofBase = base.damaged?.length ? ['some of the earlier results cannot be read'] : [];
  const { byRate, byProbe } = coverage.uncompared;
  return [
    ...listGapsOfHead(base, head, coverage),
    ...(byRate > 0 ? [`your service had another input rate in ${pluralize(byRate, 'experiment')}`] : []),
    ...(byProbe > 0 ? [`the probe had another timeout in ${pluralize(byProbe, 'experiment')}`] : []),
    ...ofBase,
  ];
}

function listGapsOfHead(base: Results, head: Results, { common, missing, suspects }: Coverage): string[] {
  const outcomes = getFinalResults(head.results).map(({ outcome }) => outcome);
  const describe = (wanted: (typeof outcomes)[number], what: string): string[] => {
    const { length } = outcomes.filter((outcome) => outcome === wanted);
    return length === 0 ? [] : [`${length} of ${pluralize(outcomes.length, 'run')} ${what}`];
  };
  const notRun = describe('not run', 'did not take place');
  // Such a night has already retried what was inconclusive, and repeated what looked worse.
  if (head.isGated) {
    const open = `${pluralize(suspects, 'experiment')} looked worse, and could not be repeated reliably`;
    return [...notRun, ...describe('inconclusive', 'remained inconclusive'), ...(suspects > 0 ? [open] : [])];
  }
  if (notRun.length > 0) return notRun;
  if (common === 0) return ['no experiment could be compared with the earlier results'];
  // Another suite can leave out some experiments on purpose, but not those that it has tried to run.
  const isTried = ({ experiment, mode }: Cell): boolean => {
    const own = head.results.filter((each) => each.experiment === experiment && each.mode === mode);
    return own.length > 0 && filterConclusive(own).length === 0;
  };
  const { length } = missing;
  if (missing.some(isTried) || (length > common && head.shard === undefined))
    return [
      `${length} of ${pluralize(length + common, 'experiment')} ${length === 1 ? 'has' : 'have'} no result this time`,
    ];
  return hasMoreInconclusiveRuns(base, head) ? ['more runs were inconclusive than before'] : [];
}

/**
 * Whether HEAD has more inconclusive runs than chance explains, of one experiment or of all. They are not
 * compared, so a cluster that never becomes healthy again would look fine.
 */
function hasMoreInconclusiveRuns(base: Results, head: Results): boolean {
  const group = ({ results }: Results) =>
    Map.groupBy(getFinalResults(results), ({ experiment, mode }) => `${experiment} ${mode}`);
  const after = group(head);
  const common = [...group(base)].flatMap(([name, runs]) => {
    const later = after.get(name);
    return later === undefined ? [] : [{ before: runs, after: later }];
  });
  const all = { before: common.flatMap((each) => each.before), after: common.flatMap((each) => each.after) };
  return [...common, all].some((each) => {
    const [was, is] = [each.before, each.after].map((runs) =>
      runs.map(({ outcome }) => Number(outcome === 'inconclusive')),
    ) as [number[], number[]];
    return was.length > 0 && mean(is) > mean(was) && mannWhitney(was, is).p < significanceLevel;
  });
}
