/** Writes the reports of a suite: report.html, summary.md and junit.xml. */

import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UsageError } from '../base/errors.ts';
import { removeControls } from '../base/text/controls.ts';
import { readLines } from '../base/text/read-lines.ts';
import { writeWholeFile } from '../base/write-files.ts';
import { type ComparedFolders, compareFolders } from '../judge/analysis/compare/compare.ts';
import type { Results } from '../judge/formats/suite-json.ts';
import { addTimeline } from '../judge/storage/read-results.ts';
import { logExcerpt, type NodeLogExcerpt } from './html/log-excerpts.ts';
import type { PageOptions, PageResult } from './html/page-data.ts';
import { reportHtml } from './html/report-html.ts';
import type { HasFile } from './objectives/answer.ts';
import { junitXml } from './suite/ci.ts';
import { summaryMd } from './suite/summary-md.ts';

/** Reserved when a suite starts, so that its reports still fit if the disk fills up. */
const reserveFile = 'space-for-reports';
const reservedBytes = 4 * 2 ** 20;

export function reserveSpace(folder: string): void {
  writeFileSync(join(folder, reserveFile), Buffer.alloc(reservedBytes));
}

export function releaseSpace(folder: string): void {
  rmSync(join(folder, reserveFile), { force: true });
}

/**
 * For a folder that only has results below it, such as the root of a project.
 * @throws UsageError if it has a file with the name of a report, but no report of kafka-chaos
 */
export function refuseForeignReports(folder: string): void {
  const paths = ['report.html', 'summary.md', 'junit.xml'].map((name) => join(folder, name));
  const existing = paths.find(existsSync);
  if (existing === undefined) return;
  if (existing === paths[0] && readFileSync(existing, 'utf8').includes('kafka-chaos</title>')) return;
  throw new UsageError(
    `${existing} already exists, and is not a report of kafka-chaos; add --out with a new folder for the reports`,
  );
}

/** @param folder the folder of the results, which has the folders of the runs */
export function writeReports(folder: string, results: Results, { previous, experiments }: PageOptions): void {
  releaseSpace(folder);
  // The small files first: they may still fit on a nearly full disk.
  writeCiReports(folder, results, previous && compareFolders(previous, results));
  const html = reportHtml(results, {
    previous,
    experiments,
    hasFile: findFilesIn(folder),
    addTimeline: (result) => addTimeline(folder, result),
    readNodeLogs: (result) => excerpts(folder, result),
  });
  writeWholeFile(join(folder, 'report.html'), html);
}

export const findFilesIn =
  (folder: string): HasFile =>
  (path) =>
    existsSync(join(folder, path));

export function writeCiReports(folder: string, results: Results, compared?: ComparedFolders): void {
  writeWholeFile(
    join(folder, 'summary.md'),
    removeControls(summaryMd(results, compared, findFilesIn(folder))),
  );
  writeWholeFile(join(folder, 'junit.xml'), junitXml(results, compared, findFilesIn(folder)));
}

/** What the nodes logged around each fault, its healing, and each crash; empty if the logs were not kept. */
function excerpts(folder: string, { folder: runFolder, run }: PageResult): NodeLogExcerpt[] {
  const logs = join(folder, runFolder, 'nodes');
  if (run === undefined || !existsSync(logs)) return [];
  const aroundMs = [
    ...run.faults.flatMap(({ injectedAtMs, healedAtMs }) => [injectedAtMs, healedAtMs ?? []].flat()),
    ...(run.wholeCluster?.deaths ?? []).map(({ atMs }) => atMs),
  ];
  return readdirSync(logs)
    .filter((name) => name.endsWith('.log'))
    .sort()
    .map((name) =>
      logExcerpt(basename(name, '.log'), readLines(join(logs, name)), {
        startedAt: run.startedAt,
        aroundMs,
      }),
    )
    .filter(({ lines }) => lines.length > 0);
}
