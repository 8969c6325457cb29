/** Judges a change that somebody else made. */

import { formatDuration, shortenList } from '../../../base/text/words.ts';
import type { Statement } from '../../../judge/extensions/statement.ts';
import { weighEvidence } from '../../../judge/extensions/statement.ts';
import { getOutageMs, listAcceptedTopics, listFragileTopics } from '../../../judge/numbers/fragile-topics.ts';
import type { MeasuredRun } from '../../../judge/numbers/measures.ts';
import { getValue } from '../../../judge/numbers/measures.ts';
import { checkServing } from '../../../judge/verdicts/checks/availability.ts';
import {
  checkHealthAfter,
  checkHealthBefore,
  checkInventory,
} from '../../../judge/verdicts/checks/cluster.ts';
import {
  claiming,
  collectReasons,
  type Decision,
  decide,
  doubtFailure,
  isObjection,
  leaveUnchecked,
} from '../../../judge/verdicts/checks/decision.ts';
import { checkFeatureResults } from '../../../judge/verdicts/checks/features.ts';
import type { Judged } from '../../../judge/verdicts/checks/objectives.ts';
import { checkObjectives, qualifyDecision } from '../../../judge/verdicts/checks/objectives.ts';
import { checkWatchedTopics } from '../../../judge/verdicts/checks/topics.ts';
import { checkTestRecords, checkUserClients } from '../../../judge/verdicts/checks/user-clients.ts';
import { listJudgedOutages } from '../../../judge/verdicts/objectives/limits.ts';
import type { StatementName } from '../evidence/finding.ts';
import type { MeasuredChange } from '../measure.ts';
import { excuseBlindSpots } from './blind-spots.ts';
import { excuseDrainedBrokers } from './excuse-outages.ts';
import { checkStatement } from './findings.ts';

export function judgeChange(measured: MeasuredRun, change: MeasuredChange): Decision {
  const run = { ...measured, change };
  const troubles = run.harness.troubles.filter(({ task }) => task !== 'recovery').map(({ what }) => what);
  const decision = qualifyDecision(decide(listChecks(run, change), troubles), run);
  if (decision.verdict === 'no-go') {
    // Other doubts can wait for the next attempt, but lost records have to be sent again.
    const unknown = change.findings.filter(({ state }) => state === 'unknown');
    const doubts = collectReasons([checkStatement('topic-records', unknown)], 'inconclusive');
    return { ...decision, reasons: [...decision.reasons, ...doubts] };
  }
  if (decision.verdict !== 'go' || hasEffect(run, change)) return decision;
  const reasons = change.isRequired ? ['--require-change was given, but Kafka showed no change'] : [];
  return { ...decision, verdict: 'no change', reasons };
}

/** A busy machine causes shorter pauses by itself. */
const noticeablePauseMs = 2_000;

/** A script that has done nothing, or has only asked an operator to begin, proves nothing. */
function hasEffect({ produce, serviceHealth, controllers }: MeasuredRun, change: MeasuredChange): boolean {
  const { happenings, changed, incidental, findings, movedLeaders } = change;
  return (
    happenings.some(({ what }) => what !== 'mark') ||
    changed.length > incidental.length ||
    movedLeaders > 0 ||
    // Consumers come and go by themselves, and a warning changes nothing.
    findings.some(
      ({ statement, state }) => state === 'noted' && !['groups-resume', 'operator'].includes(statement),
    ) ||
    Math.max(produce.longestMs ?? 0, serviceHealth?.longestMs ?? 0) > noticeablePauseMs ||
    Boolean(controllers.changes)
  );
}

/** In the order in which their reasons are given. */
function listChecks(run: MeasuredRun, change: MeasuredChange): Statement[] {
  const check = (name: StatementName) => checkStatement(name, change.findings);
  const checkIfObserved = (name: StatementName): Statement[] =>
    change.findings.some(({ statement }) => statement === name) ? [check(name)] : [];
  const { safety, performance } = checkFeatureResults(run);
  const topicRecords = check('topic-records');
  const testRecords = checkTestRecords(run);
  const hasWaited = run.healed !== null || run.harness.troubles.some(({ task }) => task === 'recovery');
  // The cluster may have been about to recover.
  const ifWaited = (each: Statement) => (hasWaited ? each : doubtFailure(each));
  const health = claiming('cluster healthy at the end', checkHealthAfter(run));
  const isBrokenOff = run.harness.troubles.some(({ task }) => task === 'environment');
  return [
    checkHealthBefore(run),
    topicRecords,
    topicRecords.claims?.length && !isObjection(topicRecords)
      ? testRecords
      : claiming('no test records lost', testRecords),
    check('unread-records'),
    ...safety,
    ...(change.command === null ? [] : [checkCommand(change)]),
    check('new-clients'),
    checkContent(run, change),
    check('permissions-kept'),
    isBrokenOff && !hasWaited
      ? { ...leaveUnchecked(health, unseenHealth.reason), gaps: [unseenHealth] }
      : ifWaited(health),
    check('safe-restarts'),
    ...checkProvenOutages(run, change).map(ifWaited),
    ...(change.maxOutageMs === null ? [] : [checkWatchedTopics(run)]),
    // Earlier releases did not look at producers.
    ...checkIfObserved('writes-resume'),
    check('groups-resume'),
    ...(performance.length === 0 ? [check('latency')] : performance),
    check('leader-spread'),
    check('brokers-measured'),
    ...checkIfObserved('operator'),
  ];
}

/**
 * A watch that was broken off has not looked at the cluster's health, and must not call the cluster
 * unhealthy.
 */
const unseenHealth = { subject: 'the health of the cluster', reason: 'the watch ended before this check' };

/** A blind spot within the limits needs no doubt: even a real outage of that length would pass. */
function checkProvenOutages(run: MeasuredRun, change: MeasuredChange): Statement[] {
  const statements = checkOutages(run, change);
  const blind = excuseBlindSpots(run, change);
  if (blind === undefined || !statements.some(isObjection)) return statements;
  return [
    {
      id: 'outages-measured',
      title: 'Outages measured throughout',
      finding: blind.doubt,
      ...weighEvidence([], [blind.doubt]),
    },
    ...checkOutages(blind.run, change).filter(isObjection),
  ];
}

/** The limit is one claim, for which all outages must be within it. */
function checkOutages(measured: MeasuredRun, change: MeasuredChange): Statement[] {
  const { run, notes } = excuseDrainedBrokers(measured, change);
  const judged: Judged = {
    run,
    locate: ({ fromMs }) =>
      `at ${Math.round(Math.max(0, fromMs - change.beganAtMs) / 1_000)} s into the change`,
  };
  const limits = checkObjectives(judged);
  const isClaimed =
    change.maxOutageMs !== null && !limits.some(isObjection) && listFragileTopics(run).length === 0;
  const claims = isClaimed ? [claimLimit(run, change.maxOutageMs!)] : [];
  return [...limits, { ...checkServing(run), notes, claims }, ...checkUserClients(judged)];
}

/** Names the longer outages that the user has allowed. */
function claimLimit(run: MeasuredRun, limitMs: number): string {
  const topics = listAcceptedTopics(run)
    .filter((each) => getOutageMs(each) > limitMs)
    .map(({ topic }) => topic);
  const exceptions = [
    ...(topics.length === 0 ? [] : [`in ${shortenList(topics.join(', '), 3)}`]),
    ...listJudgedOutages(run).flatMap(({ measure, label }) => {
      const ms = getValue(run, measure) ?? 0;
      return ms > limitMs ? `${label} for ${formatDuration(ms)}` : [];
    }),
  ];
  const except = exceptions.length === 0 ? '' : ` (except ${exceptions.join(', ')}, as allowed)`;
  return `no outage over ${formatDuration(limitMs)}${except}`;
}

function checkContent(run: MeasuredRun, { notCompared, unsupported = [] }: MeasuredChange): Statement {
  const gaps =
    run.inventory === null
      ? [{ subject: 'topics, settings and ACLs', reason: 'they could not be read after the change' }]
      : [
          ...notCompared.map((subject) => ({ subject, reason: 'the Kafka user has no Describe permission' })),
          ...unsupported,
        ];
  const check = checkInventory(run, 'No topic, setting, permission or offset lost');
  return {
    ...(check.state === 'proved' && gaps.length > 0 ? { ...check, state: 'not-checked' } : check),
    gaps,
    advice:
      "Restore the items that are listed. If a difference is intended, pass it to --allow, such as --allow retention.ms or --allow 'ci-*'.",
  };
}

function checkCommand({ endedBy, exitStatus, beganAtMs, endedAtMs }: MeasuredChange): Statement {
  const id = 'command';
  const title = 'Command succeeded';
  if (endedBy === 'itself') {
    const failures = exitStatus === 0 ? [] : [`the command exited with status ${exitStatus}`];
    const advice =
      'Read the output of your command (printed above), and check which steps the command completed.';
    return { id, title, ...weighEvidence(failures), finding: `exit status ${exitStatus}`, advice };
  }
  const doubt =
    endedBy === 'limit'
      ? `the command was stopped after ${formatDuration(endedAtMs! - beganAtMs)} (--for)`
      : 'the command was interrupted';
  return { id, title, ...weighEvidence([], endedBy === null ? [] : [doubt], 'not-checked'), finding: doubt };
}
