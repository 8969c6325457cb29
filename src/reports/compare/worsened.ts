/** What got worse since earlier results, in the first lines of a report: the worst first, and which settings are different. */
import { cellName } from '../../analysis/compare/cells.ts';
import {
  type ComparedCell,
  type ComparedFolders,
  listCertainFailures,
} from '../../analysis/compare/compare.ts';
import { pluralize, shortenList, wrapParagraph } from '../../text/words.ts';
import { formatMedian } from './formats.ts';

/** More differences, such as all defaults of another version of Kafka, are only counted. */
const mostDifferences = 3;

/** For the terminal. */
export function formatWorsened(compared: ComparedFolders): string {
  const [answer, ...others] = listWorsened(compared);
  if (answer === undefined) return '';
  return `${[answer, ...others.map((line) => `  ${line}`)].map(wrapParagraph).join('\n')}\n`;
}

/** "kill-leader kraft: writes unavailable 28.7 s instead of 11.6 s". The first line is the answer. */
export function listWorsened({ cells, onlyBase }: Pick<ComparedFolders, 'cells' | 'onlyBase'>): string[] {
  if (cells.length === 0) return ['No experiment could be compared with the earlier results.'];
  const worse = cells.flatMap((compared) => {
    const what = listWorsenedOf(compared);
    return what.length === 0 ? [] : [{ compared, line: `${cellName(compared.cell)}: ${what.join('; ')}` }];
  });
  const count = pluralize(cells.length, 'experiment');
  const changed = describeDifferences(worse.length > 0 ? worse.map(({ compared }) => compared) : cells);
  const doubtful = cells.filter(mayBeWorse).length;
  const nothing =
    doubtful === 0
      ? `Nothing got worse in ${count}.`
      : `Nothing got significantly worse in ${count}. In ${doubtful} of them, an outage was longer than before, but that may be due to chance.`;
  return [
    worse.length === 0 ? nothing : `Worse than before: ${worse.length} of ${count}.`,
    ...worse.map(({ line }) => line),
    ...(onlyBase.length === 0
      ? []
      : [`No conclusive run this time: ${shortenList(onlyBase.map(cellName).join(', '))}`]),
    ...(changed === undefined ? [] : [`Changed since then: ${changed}`]),
  ];
}

const mayBeWorse = ({ comparisons }: ComparedCell): boolean =>
  comparisons.some(
    ({ verdict, measure, difference, margin }) =>
      verdict === 'inconclusive' && measure.unit === 'ms' && difference.value >= margin,
  );

/** "writes unavailable 28.7 s instead of 11.6 s". */
export function listWorsenedOf(compared: ComparedCell): string[] {
  const { cell, brokenGuarantees, comparisons } = compared;
  const failed = listCertainFailures(compared).map(({ name, runs }) => {
    const { length } = cell.head;
    return `"${name}" failed${length === 1 ? '' : ` in ${runs} of ${length} runs`} (new failure)`;
  });
  const longer = comparisons
    .filter(({ verdict, measure }) => verdict === 'worse' && measure.measure !== 'outcome')
    .map(({ measure, base, head }) => {
      return `${measure.label} ${formatMedian(head, measure)} instead of ${formatMedian(base, measure)}`;
    });
  return [...brokenGuarantees.map(({ violation }) => `${violation} (new violation)`), ...failed, ...longer];
}

/** Those that all of these cells have: one cause for all of them. */
function describeDifferences(cells: readonly ComparedCell[]): string | undefined {
  const common = cells[0]!.differences.filter((each) =>
    cells.every(({ differences }) => differences.includes(each)),
  );
  if (common.length === 0) return undefined;
  return shortenList(common.join(', '), mostDifferences);
}
