import { join } from 'node:path';
import { formatCommand } from '../base/format-command.ts';
import { shortenPath } from '../base/shorten-path.ts';
import { pluralize, shortenList } from '../base/text/words.ts';
import { isRegression } from '../judge/analysis/compare/compare.ts';
import { patchName } from '../judge/formats/patch.ts';
import { listMissedRisks } from '../judge/formats/risks.ts';
import { formatOutcomeCounts, getFinalResults, isSingleExperiment } from '../judge/verdicts/outcomes.ts';
import { githubAnnotations } from '../reports/suite/ci.ts';
import type { EndedSuite } from './run-and-report.ts';

/**
 * Prints the totals of several runs, where the report is, and on GitHub annotations for runs that did not
 * pass.
 */
export function printTotals(
  { suite, folder, hasReports, compared }: Omit<EndedSuite, 'status'>,
  stream: NodeJS.WritableStream = process.stdout,
): void {
  const path = shortenPath(folder);
  const worse = compared && isRegression(compared) ? '; worse than before' : '';
  // The answer above counts experiments, not runs.
  const repeats = isSingleExperiment(suite) ? [] : getFinalResults(suite.results).filter(({ n }) => n > 1);
  const repeated = repeats.length > 0 ? `, including ${pluralize(repeats.length, 'repetition')}` : '';
  const missed = [...new Set(listMissedRisks(suite.assessment).map(({ name }) => name))];
  const lines = [
    ...(missed.length > 0 ? [`  Risks   ${shortenList(missed.join(', '), 3)} (see above)`] : []),
    ...(suite.results.length > 1
      ? [`  Runs    ${formatOutcomeCounts(suite.results)}${repeated}${worse}`]
      : []),
    ...(suite.patched ? [`  Patch   ${formatCommand(['git', 'apply', join(path, patchName)])}`] : []),
    hasReports ? `  Report  ${join(path, 'report.html')}` : `  Files   ${path}`,
    ...(process.env.GITHUB_ACTIONS === 'true' ? githubAnnotations(suite, compared) : []),
  ];
  stream.write(`${lines.join('\n')}\n`);
}
