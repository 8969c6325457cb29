/** Judges a rehearsal: all checks, and the verdict that follows from them. */

import type { Window } from '../../history/measures/windows.ts';
import {
  checkGroups,
  checkNewClients,
  checkReads,
  checkWrites,
  isDisturbed,
  type Judged,
} from '../checks/availability.ts';
import type { Statement } from '../checks/statement.ts';
import {
  checkCrashes,
  checkHealthAfter,
  checkHealthBefore,
  checkInventory,
  checkLatency,
  checkRecords,
} from '../checks/cluster.ts';
import { listLoadChecks } from '../checks/load.ts';
import { listPipelineChecks } from '../checks/pipeline.ts';
import { checkTopics } from '../checks/topics.ts';
import { findLongestOutage, formatWindow } from '../checks/unavailability.ts';
import { decide, describeGaps } from '../checks/decision.ts';
import { describeExpectation } from '../outcomes.ts';
import type { Run } from '../run-json.ts';
import { formatDuration } from '../../text/words.ts';
import type { Execution } from './final-state.ts';
import type { RollbackOption } from './rollback-cost.ts';
import {
  checkFeatures,
  checkMigration,
  checkReplicas,
  checkRollback,
  checkSteps,
  checkVersions,
} from './step-checks.ts';
import { findStep } from './steps.ts';

export interface UpgradeDecision {
  verdict: 'go' | 'no-go' | 'inconclusive';
  /** Phrases, the most important first. */
  reasons: string[];
  /** What to do about a no-go, as sentences. */
  advice?: string[];
}

export function judge(execution: Execution, checklist: readonly Statement[]): UpgradeDecision {
  const { run } = execution;
  const { verdict, reasons, notChecked, advice } = decide(checklist);
  if (verdict === 'no-go') return { verdict, reasons, advice };
  if (verdict === 'inconclusive') return { verdict, reasons };
  // What the experiment expects is mostly what the checks have found already, in other words.
  const failed = listExpectations('failed', run);
  if (failed.length > 0 && !isDisturbed(run)) return { verdict: 'no-go', reasons: failed };
  const unknown = run.outcome === 'inconclusive' ? listExpectations('inconclusive', run) : [];
  if (failed.length + unknown.length > 0)
    return { verdict: 'inconclusive', reasons: [...failed, ...unknown] };
  if (run.outcome === 'inconclusive')
    return { verdict: 'inconclusive', reasons: ['the run was inconclusive'] };
  return { verdict, reasons: [...describeSuccess(execution), ...describeGaps(notChecked)] };
}

/** In the order in which their reasons are given: the worst first. */
export function listChecks(execution: Execution, rollbacks: readonly RollbackOption[]): Statement[] {
  const { request, run, steps } = execution;
  const judged: Judged = {
    run,
    limits: request,
    locate(outage) {
      const step = findStep(outage, steps, run);
      return step === undefined ? 'outside any upgrade step' : `during ${step.name}`;
    },
  };
  const isMigration = request.mode === 'zk-to-kraft';
  const hasUpgrade = request.from !== request.to;
  return [
    checkHealthBefore(run),
    checkRecords(run),
    ...listPipelineChecks(run),
    checkCrashes(run),
    checkNewClients(run),
    checkSteps(execution),
    ...(isMigration ? [checkMigration(execution)] : []),
    ...(hasUpgrade ? [checkVersions(execution), checkFeatures(execution)] : []),
    checkReplicas(execution),
    ...(isMigration || run.inventory !== null ? [checkInventory(run)] : []),
    checkHealthAfter(run),
    checkTopics(run),
    checkWrites(judged),
    checkReads(judged),
    checkGroups(judged),
    checkRollback(execution, rollbacks),
    // Under load, the load's own writes are the better measure.
    ...(run.load === null ? [checkLatency(run)] : listLoadChecks(run, execution.request.maxOutageMs)),
  ];
}

function listExpectations(outcome: 'failed' | 'inconclusive', { expectations }: Run): string[] {
  return expectations
    .filter((each) => each.outcome === outcome)
    .map((each) => `${outcome}: ${describeExpectation(each)}`);
}

/** The longest outage of each consumer group that had one. */
export function listGroupWaits({ groups }: Run): { client: string; longest: Window }[] {
  return Object.entries(groups).flatMap(([client, group]) => {
    const longest = findLongestOutage(group);
    return longest === null ? [] : [{ client, longest }];
  });
}

/** What people notice although it is a go, and what they have to do first. */
function describeSuccess({ run, request }: Execution): string[] {
  const writes = findLongestOutage(run.produce);
  const [worst] = listGroupWaits(run).toSorted((a, b) => b.longest.atMostMs - a.longest.atMostMs);
  return [
    'no acknowledged record lost',
    ...listPipelineChecks(run).map(({ finding }) => `pipeline: ${finding}`),
    writes === null ? 'writes always available' : `writes unavailable for ${formatWindow(writes)}`,
    ...(worst !== undefined && worst.longest.atMostMs > (writes?.atMostMs ?? 0)
      ? [
          `a ${worst.client} consumer group received no records for up to ${formatDuration(worst.longest.atMostMs)}`,
        ]
      : []),
    ...listLoadChecks(run, request.maxOutageMs).flatMap(({ claims = [] }) => claims),
    ...(request.configuration?.preparations ?? []).map((phrase) => `first ${phrase}`),
  ];
}
