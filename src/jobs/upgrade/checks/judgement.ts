/** Judges a rehearsal: all checks, and the verdict that follows from them. */

import { formatDuration } from '../../../base/text/words.ts';
import type { Statement } from '../../../judge/extensions/statement.ts';
import { weighEvidence } from '../../../judge/extensions/statement.ts';
import type { Timeline } from '../../../judge/formats/timeline-json.ts';
import { isKafkajsWanted } from '../../../judge/numbers/activities.ts';
import { isMeasuredTopicFragile } from '../../../judge/numbers/fragile-topics.ts';
import type { MeasuredRun, UndecidedRun } from '../../../judge/numbers/measures.ts';
import { hasOtherRecords } from '../../../judge/numbers/test-records.ts';
import {
  checkNewClients,
  checkServing,
  getJudgedReads,
} from '../../../judge/verdicts/checks/availability.ts';
import {
  checkCrashes,
  checkHealthAfter,
  checkHealthBefore,
  checkInventory,
  checkLatency,
} from '../../../judge/verdicts/checks/cluster.ts';
import {
  claiming,
  type Decision,
  decide,
  doubtFailure,
  isObjection,
  leaveUnchecked,
} from '../../../judge/verdicts/checks/decision.ts';
import { listExperimentStatements } from '../../../judge/verdicts/checks/experiment.ts';
import { checkFeatureResults } from '../../../judge/verdicts/checks/features.ts';
import type { Judged } from '../../../judge/verdicts/checks/objectives.ts';
import { checkObjectives, isDisturbed, qualifyDecision } from '../../../judge/verdicts/checks/objectives.ts';
import { checkTopics } from '../../../judge/verdicts/checks/topics.ts';
import { findLongestOutage, formatWindow } from '../../../judge/verdicts/checks/unavailability.ts';
import { checkTestRecords, checkUserClients } from '../../../judge/verdicts/checks/user-clients.ts';
import { expectLimits } from '../../../judge/verdicts/objectives/expectations.ts';
import type { Window } from '../../../model/history/measures/windows.ts';
import { findStage } from '../model/stages.ts';
import type { FailureComparison, UpgradeRequest } from '../model/upgrade-json.ts';
import { type Execution, traceExecution } from './execution.ts';
import { findOwnTroubles, findTroubles } from './final-state.ts';
import { checkPreflight } from './preflight.ts';
import { listRollbacks } from './rollback-cost.ts';
import {
  checkFeatures,
  checkMigration,
  checkReplicas,
  checkRollback,
  checkSteps,
  checkVersions,
} from './step-checks.ts';
import { describeTime } from './step-names.ts';
import { findStep } from './steps.ts';

export function judgeUpgrade(request: UpgradeRequest, measured: UndecidedRun, timeline?: Timeline): Decision {
  const run = { ...measured, upgrade: request };
  const statements = listStatements(traceExecution(request, run, timeline));
  // The expectations mostly repeat these statements in other words, so they appear only if they stop a go.
  const unmet = statements.some(isObjection) ? [] : listExperimentStatements(run).filter(isObjection);
  return qualifyDecision(decide([...statements, ...unmet]), run);
}

const endedEarly = 'the rehearsal ended early';

/** In the order in which their reasons are given: the worst first. */
function listStatements(execution: Execution): Statement[] {
  const { request, run, steps, groups } = execution;
  const judged: Judged = {
    run: { ...run, consume: getJudgedReads(run) },
    locate: (outage) => describeTime(findStep(outage, steps, run), request),
  };
  const ownTroubles = findOwnTroubles(run);
  // Without its engine or its proxy, every cluster looks broken.
  const hasWaited = run.healed !== null || run.harness.troubles.some(({ task }) => task === 'recovery');
  const isBrokenOff = ownTroubles.some(({ task }) => task === 'environment' || !hasWaited);
  const isIncomplete = groups.some(({ missing }) => missing.length > 0);
  const isEndedByUs =
    isIncomplete && ownTroubles.length > 0 && (isBrokenOff || findTroubles(run).length === 0);

  const ifComplete = (each: Statement): Statement =>
    isIncomplete && !isObjection(each) ? leaveUnchecked(each, endedEarly) : each;
  const ifUndisturbed = (each: Statement): Statement =>
    isBrokenOff ? leaveUnchecked(each, endedEarly) : each;
  const ofProgress = (each: Statement): Statement => (isEndedByUs ? leaveUnchecked(each, endedEarly) : each);
  const ofEffects = (each: Statement): Statement => ifUndisturbed(ifComplete(each));

  const { safety, performance } = checkFeatureResults(run);
  const isMigration = request.mode === 'zk-to-kraft';
  const hasNewVersion = request.from !== request.to;
  const preflight = request.configuration?.preflight;
  return [
    // A go begins with its condition.
    ...(preflight === undefined ? [] : [checkPreflight(preflight)]),
    ...ownTroubles.map(stateOwnTrouble),
    checkHealthBefore(run),
    ifComplete(claiming(describeNoLoss(run), checkTestRecords(run))),
    ...[...safety, checkCrashes(run), checkNewClients(run), ...checkUserClients(judged)].map(ofEffects),
    ...[
      checkSteps(execution),
      ...(isMigration ? [checkMigration(execution)] : []),
      ...(hasNewVersion ? [checkVersions(execution)] : []),
      ...(hasNewVersion && findStage(request, 'upgrade') ? [checkFeatures(execution)] : []),
    ].map(ofProgress),
    ofEffects(checkReplicas(execution)),
    ...(isMigration || run.inventory !== null ? [ifComplete(checkInventory(run))] : []),
    ifUndisturbed(checkHealthAfter(run)),
    ...[checkTopics(run), ...checkOutages(judged)].map(ofEffects),
    ofProgress(checkRollback(execution, listRollbacks(execution))),
    ...(performance.length === 0 ? [checkLatency(run)] : performance).map(ofEffects),
    ...(request.beforeAfter === undefined ? [] : [checkFaultExperiments(request.beforeAfter)]),
  ];
}

const stateOwnTrouble = ({ what }: { what: string }): Statement => ({
  id: 'rehearsal',
  title: 'kafka-chaos could carry out the rehearsal',
  state: 'inconclusive',
  finding: what,
  reasons: [`the test itself failed, which says nothing about the upgrade: ${what}`],
});

function checkOutages(judged: Judged): Statement[] {
  const { run } = judged;
  const serving = { ...checkServing(run), claims: [describeWrites(run), ...describeSlowestGroup(run)] };
  const all = [...checkObjectives(judged), isDisturbed(run) ? doubtFailure(serving) : serving];
  // A topic that needs all of its replicas explains the outages already.
  return isMeasuredTopicFragile(run) ? all.map((each) => ({ ...each, reasons: [] })) : all;
}

function checkFaultExperiments({ alarms, missing = [], undecided = [] }: FailureComparison): Statement {
  const failures = alarms.map(
    (alarm) => `a fault experiment was worse after the upgrade: ${alarm.replace(/\.$/, '')}`,
  );
  return {
    id: 'fault-experiments',
    title: 'No fault experiment is worse after the upgrade',
    ...weighEvidence(
      failures,
      missing.map((each) => `--before and --after cannot be compared: ${each}`),
      undecided.length > 0 ? 'not-checked' : 'proved',
    ),
    finding: alarms.join(' ') || [...missing, ...undecided].join('; ') || 'none',
    gaps:
      undecided.length === 0
        ? []
        : [{ subject: 'whether failures are worse after the upgrade', reason: undecided.join('; ') }],
    advice: 'Run "compare --gate" on the folders of --before and --after to see what got worse.',
  };
}

/** The longest outage of each consumer group that had one. */
export function listGroupWaits(run: MeasuredRun): { client: string; longest: Window }[] {
  return Object.entries(run.groups).flatMap(([client, group]) => {
    const longest = findLongestOutage(group.silence ?? group);
    return longest === null || (client === 'kafkajs' && !isKafkajsWanted(run)) ? [] : [{ client, longest }];
  });
}

const describeNoLoss = (run: MeasuredRun): string =>
  hasOtherRecords(run) ? 'the test topic lost no acknowledged record' : 'no acknowledged record was lost';

/** A slow probe would not have noticed an outage that people do. */
export const describeNoOutage = (what: string, { thresholdMs }: MeasuredRun['produce']): string =>
  thresholdMs > 1_000
    ? `${what} were never unavailable for more than ${formatDuration(thresholdMs)}`
    : `${what} were always available`;

function describeWrites({ produce }: MeasuredRun): string {
  const longest = findLongestOutage(produce);
  return longest === null
    ? describeNoOutage('writes', produce)
    : `writes were unavailable for ${formatWindow(longest)}`;
}

/** Even in a go, people notice a group that waits longer than the producers. */
function describeSlowestGroup(run: MeasuredRun): string[] {
  const [worst] = listGroupWaits(run).toSorted((a, b) => b.longest.atMostMs - a.longest.atMostMs);
  const writesMs = findLongestOutage(run.produce)?.atMostMs ?? 0;
  if (worst === undefined || worst.longest.atMostMs <= writesMs) return [];
  const wait = formatDuration(worst.longest.atMostMs);
  const isJudged = expectLimits(run).some(({ measure }) => measure.startsWith(`groups.${worst.client}.`));
  const remark = isJudged ? '' : ` (not judged without --client ${worst.client})`;
  return [`a ${worst.client} consumer group received no records for up to ${wait}${remark}`];
}
