/**
 * Computes run.json from a history, after a run and for `check`.
 */

import { findJob, getCircumstances } from '../extensions/job.ts';
import { readHeader, readHistory } from '../formats/read-history.ts';
import { parseRunFacts } from '../formats/run-facts.ts';
import { type MeasuredRun, type Run, runSchemaVersion } from '../formats/run-json.ts';
import { measureHistory } from '../numbers/measure-history.ts';
import { markNodeStarts } from '../numbers/node-starts.ts';
import { buildTimeline } from '../numbers/timeline.ts';
import { decideRun } from './decide-run.ts';
import { judgeExpectations } from './expectations.ts';
import { addObjectives } from './objectives/expectations.ts';
import { explainOutages } from './objectives/implied-limits.ts';
import { listJudgedOutages } from './objectives/limits.ts';

/** @throws UsageError with the position of the error if the history is damaged */
export async function evaluate(historyPath: string): Promise<Run> {
  const header = await readHeader(historyPath);
  const { expectations, harness, ...facts } = parseRunFacts(historyPath, header);
  const { workload } = facts;
  const { isComplete, ...measured } = await measureHistory(readHistory(historyPath), {
    intervalMs: workload.intervalMs,
    partitions: Array.from({ length: workload.partitions }, (_, partition) => partition),
    readableEveryMs: getReadableEveryMs(workload),
    consumer: workload.consumer ?? true,
    hasWholeCluster: facts.breaks !== undefined,
    applications: workload.applications,
    timeouts: workload.timeouts,
    zones: workload.zones,
    administerEveryMs: workload.administer?.intervalMs,
    newClientsEveryMs: workload.newClients?.intervalMs,
    serviceHealthEveryMs: workload.serviceHealth?.intervalMs,
    nodes: facts.cluster.nodes,
  });
  const unexplained = markNodeStarts<MeasuredRun>({
    schema: runSchemaVersion,
    experiment: header.experiment,
    startedAt: header.startedAt,
    ...facts,
    ...measured,
    harness: { ...measured.harness, ...harness },
  });
  const explainedOutages = explainOutages(unexplained, listJudgedOutages(unexplained));
  const explained = { ...unexplained, ...(explainedOutages && { explainedOutages }) };
  const run = findJob(explained)?.revise?.(explained) ?? explained;
  // The limits of a watch are in its checks, and not in the experiment that carries it.
  const judged = judgeExpectations(
    getCircumstances(run).isUsersCluster ? [] : addObjectives(expectations, run),
    run,
    { isComplete },
  );
  const timeline = findJob(run)?.needsTimeline ? await buildTimeline(historyPath) : undefined;
  return decideRun({ ...run, expectations: judged, timeline });
}

/** Records after an open transaction become readable when it ends. */
function getReadableEveryMs({ intervalMs, isolation, transactions }: Run['workload']): number {
  if (isolation === 'uncommitted' || transactions === undefined) return intervalMs;
  return Math.max(intervalMs, transactions.intervalMs);
}
