/** `compare`: the results of two folders side by side: which numbers got better, and which got worse. */

import { resolve, sep } from 'node:path';
import {
  compareFolders,
  defaultThreshold,
  hasMoreInconclusiveRuns,
  isWorse,
} from '../analysis/compare/compare.ts';
import { exitStatus, UsageError } from '../base/errors.ts';
import { reportInMarkdown, reportInTerminal, reportSections } from '../reports/compare/comparison.ts';
import { writeTextFile } from '../request/arguments.ts';
import { readResults } from '../results/read-results.ts';
import type { Command } from './definitions/index.ts';

/** @returns the exit status: 2 if the folders have no experiment in common; with `gate`, 1 if anything is worse, and 2 if HEAD has more inconclusive runs */
export const compare: Command<'compare'> = async ({ base, head, ...flags }) => {
  const threshold = {
    percent: flags.smallestPercent ?? defaultThreshold.percent,
    ms: flags.smallestMs ?? defaultThreshold.ms,
  };
  refuseSameRuns(base, head);
  const [before, after] = [readResults(base), readResults(head)];
  const compared = compareFolders(before, after, threshold);
  const { all = false, out: file } = flags;
  const markdown = () => reportInMarkdown(reportSections(compared, all));
  // First, because the exit status of a comparison that cannot be written is no verdict.
  if (file !== undefined) writeTextFile(file, markdown());
  process.stdout.write(
    flags.format === 'markdown' ? markdown() : reportInTerminal(reportSections(compared, all, true)),
  );
  if (compared.cells.length === 0) return exitStatus.inconclusive;
  if (!flags.gate) return exitStatus.passed;
  if (isWorse(compared)) return exitStatus.failed;
  if (!hasMoreInconclusiveRuns(before, after)) return exitStatus.passed;
  process.stderr.write(
    'the new results have more inconclusive runs than the old results, so --gate cannot decide whether anything got worse\n',
  );
  return exitStatus.inconclusive;
};

/** A wrong path in CI must not pass the gate: results never differ from themselves. */
function refuseSameRuns(base: string, head: string): void {
  const [inBase, inHead] = [base, head].map((folder) => `${resolve(folder)}${sep}`) as [string, string];
  if (inBase.startsWith(inHead) || inHead.startsWith(inBase))
    throw new UsageError(
      `${base} and ${head} have runs in common, because they are the same folder or one contains the other; specify two separate folders`,
    );
}
