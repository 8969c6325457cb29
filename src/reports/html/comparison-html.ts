/** The page of `compare`: two results on one time axis, their numbers, and what changed between them. */

import { type Block, toBlocks } from '../../base/document/blocks.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { pluralize, shortenList } from '../../base/text/words.ts';
import { type Cell, cellName } from '../../judge/analysis/compare/cells.ts';
import {
  type ComparedCell,
  type ComparedFolders,
  listOverallWorse,
} from '../../judge/analysis/compare/compare.ts';
import { findImprovements } from '../../judge/analysis/compare/improvements.ts';
import { getGateOutcome } from '../../judge/analysis/gate/gate.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result, Results } from '../../judge/formats/suite-json.ts';
import { addTimeline } from '../../judge/storage/read-results.ts';
import { type AnyOutcome, sortWorstFirst } from '../../judge/verdicts/outcomes.ts';
import { describeSide } from '../compare/comparison.ts';
import {
  describeErrorsSinceBase,
  describeRateChange,
  explainDiffering,
  formatMedian,
} from '../compare/formats.ts';
import { nameOwner, showDifferences, showNumbers, sideNames } from '../compare/page-tables.ts';
import {
  describeImprovements,
  describeRepair,
  listExclusions,
  listWorsened,
  listWorsenedOf,
} from '../compare/worsened.ts';
import { formatOutcomes } from '../tables.ts';
import { type PageData, pageResult } from './page-data.ts';
import { renderPage } from './report-html.ts';

export interface ComparisonData extends Pick<PageData, 'results' | 'leftOut'> {
  sides: { name: string; text: string }[];
  answer: { outcome: AnyOutcome; text: string };
  /** What was not compared. */
  notes: string[];
  changes: Block[];
  experiments: ComparedExperiment[];
}

export interface ComparedExperiment {
  name: string;
  /** For each side, the outcomes of its runs, and the position of its worst run in `results`. */
  sides: { outcomes: string; runs: number; position: number }[];
  worse: string[];
  better: string[];
  changes: Block[];
  numbers: Block[];
}

type StoredResults = Results & { folder: string };

/** @param isGate the page has the answer of the gate */
export function comparisonHtml(
  compared: ComparedFolders,
  { base, head }: Record<'base' | 'head', StoredResults>,
  isGate = false,
): string {
  const { cells } = compared;
  const findWorst = ({ results }: Results, runs: readonly Run[]): Result =>
    sortWorstFirst(results.filter(({ run }) => run && runs.includes(run)))[0]!;
  const drawn = cells.flatMap(({ cell }) => [findWorst(base, cell.base), findWorst(head, cell.head)]);
  const experiments = cells.map((each, i) => describeExperiment(compared, each, 2 * i));
  const [ofGate, ...reasons] = listWorsened(compared);
  const answer = summarize(compared, experiments);
  const data: ComparisonData = {
    sides: [compared.base, compared.head].map((side, i) => ({
      name: sideNames[i]!,
      text: `${maskText([base, head][i]!.folder)}: ${describeSide(side)}`,
    })),
    answer: isGate ? { outcome: getGateOutcome(compared), text: ofGate! } : answer,
    notes: isGate ? reasons : listUncompared(compared),
    changes: cells.length === 0 ? [] : toBlocks(showDifferences(cells)),
    experiments,
    results: drawn.map((result, index) => ({ ...pageResult(result), index })),
    leftOut: [],
  };
  return renderPage(`Before and after: ${shortenList(head.what)}`, data, {
    addTimeline: (result) => addTimeline([base, head][result.index % 2]!.folder, result),
    readNodeLogs: () => [],
  });
}

function describeExperiment(
  all: ComparedFolders,
  compared: ComparedCell,
  position: number,
): ComparedExperiment {
  const { cell } = compared;
  return {
    name: cellName(cell),
    sides: [cell.base, cell.head].map((runs, i) => ({
      outcomes: formatOutcomes(runs),
      runs: runs.length,
      position: position + i,
    })),
    worse: listWorsenedOf(compared),
    better: listBetter(all, compared),
    changes: toBlocks(showDifferences([compared])),
    numbers: toBlocks(showNumbers(compared)),
  };
}

/** One outage shows in several measures, so each owner has only its greatest gain, as its table has it. */
function listBetter(all: ComparedFolders, compared: ComparedCell): string[] {
  const better = compared.comparisons
    .filter(({ verdict, measure }) => verdict === 'better' && measure.party && !measure.wholeOutage)
    .toSorted((a, b) => a.difference.value - b.difference.value);
  const outages = Array.from(Map.groupBy(better, ({ measure }) => nameOwner(measure)).values(), ([first]) => {
    const { measure, base, head } = first!;
    return `${measure.label} ${formatMedian(head, measure)} instead of ${formatMedian(base, measure)}`;
  });
  if (outages.length === 0) return describeImprovements(all, compared);
  return [...findImprovements(all, compared.cell).repaired.map(describeRepair), ...outages];
}

function summarize(
  compared: ComparedFolders,
  experiments: readonly ComparedExperiment[],
): ComparisonData['answer'] {
  const { length } = experiments;
  if (length === 0)
    return { outcome: 'inconclusive', text: 'These results have no experiment that can be compared.' };
  const count = (is: (each: ComparedExperiment) => boolean): number => experiments.filter(is).length;
  const worse = count((each) => each.worse.length > 0);
  const better = count((each) => each.better.length > 0 && each.worse.length === 0);
  const failing = compared.cells.filter(({ cell }) =>
    cell.head.some(({ outcome }) => outcome === 'failed'),
  ).length;
  const areMostLonger = listOverallWorse(compared).length > 0;
  const name = (some: number): string =>
    length === 1 ? experiments[0]!.name : `${some} of ${pluralize(length, 'experiment')}`;
  const sentences = [
    worse > 0 && `${name(worse)} got worse.`,
    areMostLonger && 'Most outages are longer.',
    better > 0 && `${name(better)} got better.`,
    worse + better === 0 && !areMostLonger && 'Nothing was proved better or worse.',
    failing > 0 && `${length === 1 ? 'It' : name(failing)} ${failing === 1 ? 'fails' : 'fail'} now.`,
  ];
  const isRed = worse + failing > 0 || areMostLonger;
  return {
    outcome: isRed ? 'failed' : better > 0 ? 'passed' : 'inconclusive',
    text: sentences.filter(Boolean).join(' '),
  };
}

function listUncompared(compared: ComparedFolders): string[] {
  const name = (side: string, cells: readonly Cell[]): string[] =>
    cells.length === 0
      ? []
      : [`Only the ${side} results have a conclusive run of ${cells.map(cellName).join(', ')}.`];
  return [
    ...name('earlier', compared.onlyBase),
    ...name('later', compared.onlyHead),
    ...[explainDiffering(compared.differing) ?? []].flat(),
    ...describeRateChange(compared),
    ...describeErrorsSinceBase(compared),
    ...listExclusions(compared),
  ];
}
