/**
 * Finishes the watches that were killed, or whose cluster was down at their end: writes their reports, and
 * deletes their topics.
 */
import { existsSync, globSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Say } from '../../base/say.ts';
import { writeWholeFile } from '../../base/write-files.ts';
import { accessAt } from '../../drivers/attached/access.ts';
import { type Result, serializeSuite, suiteSchema } from '../../judge/formats/suite-json.ts';
import { writeResults } from '../../judge/storage/write-results.ts';
import { writeReports } from '../../reports/write-reports.ts';
import { deleteResources } from './delete-resources.ts';
import { findMarksFile } from './marks.ts';
import { listWatches } from './running-watches.ts';

export async function finishInterruptedWatches(say: Say): Promise<void> {
  for (const { path, entry } of listWatches().filter(({ isRunning }) => !isRunning)) {
    const { folder, servers, topics } = entry;
    await writeMissingReport(folder, say).catch(({ message }: Error) =>
      say(`the report of an interrupted watch cannot be written: ${message}`),
    );
    try {
      await deleteResources(await accessAt([...servers], entry, say), entry);
      rmSync(path, { force: true });
      for (const topic of topics) say(`deleted topic ${topic}, which an earlier watch left behind`);
    } catch (error) {
      say(
        `an earlier watch left a topic behind on ${servers[0]}: ${(error as Error).message} (to stop kafka-chaos from trying to remove the topic, delete the file ${path})`,
      );
    }
  }
}

async function writeMissingReport(folder: string, say: Say): Promise<void> {
  const report = join(folder, 'report.html');
  const [history] = existsSync(report) ? [] : globSync('*/*/history.ndjson*', { cwd: folder }).sort();
  rmSync(findMarksFile(folder), { force: true });
  if (history === undefined) return;
  const run = await writeResults(join(folder, history));
  const suiteFile = join(folder, 'suite.json');
  const { schema: _, runs: __, ...head } = suiteSchema.parse(JSON.parse(readFileSync(suiteFile, 'utf8')));
  const { kafkaVersion, planned, ...about } = head;
  const { outcome, durationMs: tookMs } = run;
  const results: Result[] = [
    { ...planned[0]!, kafkaVersion, attempt: 1, outcome, tookMs, folder: dirname(history), run },
  ];
  writeWholeFile(suiteFile, serializeSuite(head, results));
  writeReports(folder, { ...about, results }, { experiments: new Map() });
  say(`an earlier watch was killed; its measurements up to that point are in ${report}`);
}
