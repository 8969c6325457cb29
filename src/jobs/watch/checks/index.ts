import { formatDuration } from '../../../base/text/words.ts';
import {
  amend,
  type Check,
  type CheckedRun,
  type CheckResult,
  claiming,
  doubtFailure,
  inconclusive,
  isObjection,
  leaveUnchecked,
  runChecks,
  weighEvidence,
} from '../../../judge/extensions/check.ts';
import type { Job } from '../../../judge/extensions/job.ts';
import type { Decision, MeasuredRun } from '../../../judge/formats/run-json.ts';
import { getOutageMs, listAcceptedTopics, listFragileTopics } from '../../../judge/numbers/fragile-topics.ts';
import { getValue } from '../../../judge/numbers/measures.ts';
import { servingAtEnd } from '../../../judge/verdicts/checks/availability.ts';
import { healthyAfter, healthyBefore, sameInventory } from '../../../judge/verdicts/checks/cluster.ts';
import { checkPerformance, safetyOfFeatures } from '../../../judge/verdicts/checks/features.ts';
import { withinLimits } from '../../../judge/verdicts/checks/objectives.ts';
import { replicatedTopics } from '../../../judge/verdicts/checks/topics.ts';
import { testRecords, workingClients } from '../../../judge/verdicts/checks/user-clients.ts';
import { collectReasons } from '../../../judge/verdicts/decide-run.ts';
import { listJudgedOutages } from '../../../judge/verdicts/objectives/limits.ts';
import type { StatementName } from '../evidence/finding.ts';
import type { MeasuredChange } from '../measure.ts';
import { listNames, nameBrokers } from '../names.ts';
import { excuseBlindSpots, excuseDrainedBrokers } from './excuse-outages.ts';
import { checkStatement, statements } from './findings.ts';

function conclude(decision: Decision, run: CheckedRun): Decision {
  const change = run.change!;
  if (decision.verdict === 'no-go') {
    // Other doubts can wait for the next attempt, but lost records have to be sent again.
    const unknown = change.findings.filter(({ state }) => state === 'unknown');
    const doubts = collectReasons([checkStatement('topic-records', unknown)], 'inconclusive');
    return { ...decision, reasons: [...decision.reasons, ...doubts] };
  }
  if (decision.verdict !== 'go' || hasEffect(run, change)) return decision;
  return { ...decision, verdict: 'no change', reasons: ['Kafka showed no change'] };
}

/** A busy machine causes shorter pauses by itself. */
const noticeablePauseMs = 2_000;

/** Only these notes show a change. Consumers leave, records expire and the latency varies without one. */
const notesOfChange: readonly StatementName[] = ['permissions-kept', 'unread-records'];

/** A script that has done nothing, or has only asked an operator to begin, proves nothing. */
function hasEffect({ produce, serviceHealth, controllers }: MeasuredRun, change: MeasuredChange): boolean {
  const { happenings, changed, incidental, findings, movedLeaders } = change;
  return (
    happenings.some(({ what }) => what !== 'mark') ||
    changed.length > incidental.length ||
    movedLeaders > 0 ||
    findings.some(({ statement, state }) => state === 'noted' && notesOfChange.includes(statement)) ||
    Math.max(produce.longestMs ?? 0, serviceHealth?.longestMs ?? 0) > noticeablePauseMs ||
    Boolean(controllers.changes)
  );
}

/**
 * A watch that was broken off has not looked at the cluster's health, and must not call the cluster
 * unhealthy.
 */
const unseenHealth = { subject: 'the health of the cluster', reason: 'the watch ended before this check' };

/** A blind spot within the limits needs no doubt: even a real outage of that length would pass. */
function checkProvenOutages(run: CheckedRun): CheckResult[] {
  const change = run.change!;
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
    ...checkOutages({ ...run, ...blind.run }, change).filter(isObjection),
  ];
}

/** The limit is one claim, for which all outages must be within it. */
function checkOutages(measured: CheckedRun, change: MeasuredChange): CheckResult[] {
  const excused = excuseDrainedBrokers(measured, change);
  const run = { ...measured, ...excused.run };
  const limits = runChecks([withinLimits], run);
  const isClaimed =
    change.maxOutageMs !== null && !limits.some(isObjection) && listFragileTopics(run).length === 0;
  const claims = isClaimed ? [claimLimit(run, change.maxOutageMs!)] : [];
  const serving = amend(servingAtEnd, (result) => ({ ...result, notices: excused.notes, claims }));
  return [...limits, ...runChecks([serving, workingClients], run)];
}

/** Names the longer outages that the user has allowed. */
function claimLimit(run: MeasuredRun, limitMs: number): string {
  const topics = listAcceptedTopics(run)
    .filter((each) => getOutageMs(each) > limitMs)
    .map(({ topic }) => topic);
  const exceptions = [
    ...(topics.length === 0 ? [] : [`in ${listNames(topics)}`]),
    ...listJudgedOutages(run).flatMap(({ measure, label }) => {
      const ms = getValue(run, measure) ?? 0;
      return ms > limitMs ? `${label} for ${formatDuration(ms)}` : [];
    }),
  ];
  const except = exceptions.length === 0 ? '' : ` (except ${exceptions.join(', ')}, as allowed)`;
  return `no outage over ${formatDuration(limitMs)}${except}`;
}

function qualifyContent(check: CheckResult, run: MeasuredRun): CheckResult {
  const { notCompared, unsupported = [] } = run.change!;
  const gaps =
    run.inventory === null
      ? [{ subject: 'topics, settings and ACLs', reason: 'they could not be read after the change' }]
      : [
          ...notCompared.map((subject) => ({ subject, reason: 'the Kafka user has no Describe permission' })),
          ...unsupported,
        ];
  return {
    ...(check.state === 'held' && gaps.length > 0 ? { ...check, state: 'not-checked' } : check),
    title: 'No topic, setting, permission or offset lost',
    gaps,
    advice:
      "Restore the items that are listed. If a difference is intended, pass it to --allow, such as --allow retention.ms or --allow 'ci-*'.",
  };
}

function checkCommand({ endedBy, exitStatus, beganAtMs, endedAtMs }: MeasuredChange): CheckResult {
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

/** The health check can pass between two restarts, so the watch may have ended before the last one. */
const watchedToEnd: Check = {
  id: 'change-complete',
  title: 'The change was watched to its end',
  judge({ change }) {
    const { command, endedBy, endedAtMs, happenings } = change!;
    if (command === null || endedBy !== 'itself') return undefined;
    const late = happenings.flatMap(({ what, atMs, broker }) =>
      what === 'left' && atMs > endedAtMs! ? broker! : [],
    );
    if (late.length === 0) return undefined;
    return inconclusive(
      `${nameBrokers(new Set(late))} stopped after your command had exited, so the change may still be going on; use a command that waits for the last restart`,
    );
  },
};

const fromFindings = (id: StatementName): Check => ({
  id,
  title: statements[id].title,
  judge: ({ change }) => checkStatement(id, change!.findings),
});

const onlyIf = (isWanted: (change: MeasuredChange) => boolean, check: Check): Check => ({
  ...check,
  judge: (run) => (isWanted(run.change!) ? runChecks([check], run) : []),
});

const ifObserved = (name: StatementName): Check =>
  onlyIf(({ findings }) => findings.some(({ statement }) => statement === name), fromFindings(name));

const hasWaited = ({ healed, harness }: MeasuredRun): boolean =>
  healed !== null || harness.troubles.some(({ task }) => task === 'recovery');

/** The cluster may have been about to recover. */
const ifWaited = (result: CheckResult, run: MeasuredRun): CheckResult =>
  hasWaited(run) ? result : doubtFailure(result);

const checks: Check[] = [
  {
    id: 'measured',
    title: 'kafka-chaos could measure',
    judge: ({ harness }) =>
      harness.troubles
        .filter(({ task }) => task !== 'recovery')
        .map(({ what }) => ({ ...inconclusive(what), isUnlisted: true })),
  },
  healthyBefore,
  ifObserved('topics-visible'),
  fromFindings('topic-records'),
  amend(testRecords, (result, { change }) => {
    const topicRecords = checkStatement('topic-records', change!.findings);
    const isClaimed = topicRecords.claims?.length && !isObjection(topicRecords);
    return isClaimed ? result : claiming('no test records lost', result);
  }),
  fromFindings('unread-records'),
  safetyOfFeatures,
  {
    id: 'command',
    title: 'Command succeeded',
    judge: ({ change }) => (change!.command === null ? [] : checkCommand(change!)),
  },
  watchedToEnd,
  fromFindings('new-clients'),
  amend(sameInventory, qualifyContent),
  fromFindings('permissions-kept'),
  amend(healthyAfter, (result, run) =>
    run.harness.troubles.some(({ task }) => task === 'environment') && !hasWaited(run)
      ? { ...leaveUnchecked(result, unseenHealth.reason), gaps: [unseenHealth] }
      : ifWaited(claiming('cluster healthy at the end', result), run),
  ),
  fromFindings('safe-restarts'),
  ifObserved('clean-stops'),
  amend({ ...withinLimits, judge: checkProvenOutages }, ifWaited),
  onlyIf(({ maxOutageMs }) => maxOutageMs !== null, replicatedTopics),
  // Earlier releases did not look at producers.
  ifObserved('writes-resume'),
  fromFindings('groups-resume'),
  checkPerformance(fromFindings('latency')),
  fromFindings('leader-spread'),
  fromFindings('brokers-measured'),
  ifObserved('operator'),
];

export const job: Job = {
  name: 'watch',
  isOwn: ({ change }) => change !== null,
  checks,
  locate: ({ fromMs }, { change }) =>
    `at ${Math.round(Math.max(0, fromMs - change!.beganAtMs) / 1_000)} s into the change`,
  conclude,
  describe(run) {
    const { maxOutageMs, allowed, resolutionMs, unwritableBefore } = run.change!;
    return {
      maxOutageMs: maxOutageMs ?? undefined,
      isUsersCluster: true,
      ignoresOwnGroup: true,
      allowedTopics: allowed,
      // Earlier versions recorded no resolution, and did not tell the broken partitions of a topic from its
      // other ones.
      brokenTopics: resolutionMs === null ? unwritableBefore : [],
      topicResolutionMs: resolutionMs ?? undefined,
      // The brokers of a rehearsal keep their addresses.
      adviceOnOutage:
        'Brokers that return at new addresses, as pods do, need a short DNS cache (-Dsun.net.inetaddr.ttl=1).',
    };
  },
};
