import { type Block, tableSection } from '../../../base/document/blocks.ts';
import { UsageError } from '../../../base/errors.ts';
import { pluralize } from '../../../base/text/words.ts';
import { cellName } from '../../../judge/analysis/compare/cells.ts';
import { compareFolders } from '../../../judge/analysis/compare/compare.ts';
import { verdicts } from '../../../judge/analysis/compare/judge.ts';
import type { Results } from '../../../judge/formats/suite-json.ts';
import { readResults } from '../../../judge/storage/read-results.ts';
import { countVerdicts } from '../../../reports/compare/comparison.ts';
import {
  explainDiffering,
  formatDifference,
  formatMedian,
  formatNeededRuns,
} from '../../../reports/compare/formats.ts';
import { listSuspicions, listWorsenings } from '../../../reports/compare/worsened.ts';
import type { FailureComparison, UpgradeRequest } from '../model/upgrade-json.ts';

/** @throws UsageError if a folder has no results, or the two have no experiment in common */
export function compareBeforeAfter(
  before: string,
  after: string,
  { mode }: UpgradeRequest,
): FailureComparison {
  const isMigration = mode === 'zk-to-kraft';
  const compared = compareFolders(
    isMigration ? selectMode(before, 'zk') : readResults(before),
    isMigration ? selectMode(after, 'kraft') : readResults(after),
  );
  const { base, head, cells } = compared;
  if (cells.length === 0) {
    const why = explainDiffering(compared.differing) ?? 'they have no experiment in common';
    throw new UsageError(`--before ${before} (BASE) and --after ${after} (HEAD): ${why}`);
  }
  const all = cells.flatMap(({ cell, comparisons }) => comparisons.map((each) => ({ cell, ...each })));
  const news = all
    .filter(({ verdict }) => verdict === 'worse' || verdict === 'better')
    .toSorted((a, b) => verdicts.indexOf(a.verdict) - verdicts.indexOf(b.verdict))
    .map((each) => [
      cellName(each.cell),
      each.measure.label,
      formatMedian(each.base, each.measure),
      formatMedian(each.head, each.measure),
      formatDifference(each),
      each.verdict,
    ]);
  const tooFew = all.some(({ doubt }) => doubt === 'too few runs');
  return {
    before: `${base.what}, ${pluralize(base.runs.conclusive, 'run')}`,
    after: `${head.what}, ${pluralize(head.runs.conclusive, 'run')}`,
    alarms: listWorsenings(compared).map((each) => `${each}.`),
    missing: compared.gaps,
    undecided: listSuspicions(compared),
    news,
    counts: countVerdicts(all),
    remarks: tooFew ? [`There are too few runs for some comparisons: ${formatNeededRuns(compared)}.`] : [],
  };
}

/** The results of one mode, labelled as the migration, so that both sides of it can be compared. */
function selectMode(folder: string, mode: 'zk' | 'kraft'): Results {
  const results = readResults(folder);
  const selected = results.results.filter((each) => each.mode === mode);
  if (selected.length === 0) throw new UsageError(`${folder} has no results in ${mode} mode`);
  return { ...results, results: selected.map((each) => ({ ...each, mode: 'zk-to-kraft' })) };
}

export function writeFailureComparison({
  before,
  after,
  alarms,
  news,
  counts,
  remarks,
}: FailureComparison): Block {
  const heads = ['experiment', 'metric', 'before', 'after', 'difference (95 % interval)', 'verdict'];
  return tableSection(
    { title: 'Fault experiments before and after the upgrade', heads, rows: news },
    `Before: ${before}. After: ${after}.`,
    alarms,
    news.length === 0 ? `No significant difference: ${counts}.` : `${counts}.`,
    remarks,
  );
}
