/**
 * Computes run.json from a history, after a run and for `check`.
 */
import { renameExperiment } from '../compatibility/names.ts';
import { worstOutcome } from '../history/checkers/checker.ts';
import { readHeader, readHistory } from '../history/reader.ts';
import { judgeChange } from './checks/change.ts';
import { judgeExpectations } from './expectations.ts';
import { measureHistory } from './measure-history.ts';
import type { MeasuredRun } from './measures.ts';
import { parseRunFacts } from './run-facts.ts';
import { type Run, runSchemaVersion } from './run-json.ts';

const outcomeOfVerdict = {
  go: 'passed',
  'no change': 'passed',
  'no-go': 'failed',
  inconclusive: 'inconclusive',
} as const;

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
    applications: workload.applications,
    timeouts: workload.timeouts,
    zones: workload.zones,
    administerEveryMs: workload.administer?.intervalMs,
    newClientsEveryMs: workload.newClients?.intervalMs,
    appEveryMs: workload.app?.intervalMs,
    nodes: facts.cluster.nodes,
  });
  const run: MeasuredRun = {
    schema: runSchemaVersion,
    experiment: renameExperiment(header.experiment),
    startedAt: header.startedAt,
    ...facts,
    ...measured,
    harness: { ...measured.harness, ...harness },
  };
  if (run.change !== null) {
    const decision = judgeChange(run, run.change);
    return { ...run, outcome: outcomeOfVerdict[decision.verdict], expectations: [], decision };
  }
  const { noiseBeforeFault, troubles, notes } = run.harness;
  const isTooSlow = noiseBeforeFault.length > 0 || run.load?.machineLimit != null;
  const isDisturbed = isTooSlow || !isComplete || notes.some(({ disturbs }) => disturbs);
  const judged = judgeExpectations(expectations, run, { isDisturbed });
  const ofMachine = isTooSlow || troubles.length > 0 ? 'inconclusive' : 'passed';
  return {
    ...run,
    outcome: worstOutcome([...judged.map((each) => each.outcome), ofMachine]),
    expectations: judged,
  };
}

/** Records after an open transaction become readable when it ends. */
function getReadableEveryMs({ intervalMs, isolation, transactions }: Run['workload']): number {
  if (isolation === 'uncommitted' || transactions === undefined) return intervalMs;
  return Math.max(intervalMs, transactions.intervalMs);
}
