/** Judges a change that somebody else made, with the checks of an upgrade. */

import type { MeasuredChange } from '../../history/measures/change.ts';
import type { Window } from '../../history/measures/windows.ts';
import { formatDuration, shortenList } from '../../text/words.ts';
import { isMeasuredTopicFragile } from '../fragile-topics.ts';
import type { MeasuredRun } from '../measures.ts';
import type { Run } from '../run-json.ts';
import { checkOutages, checkReads, checkWrites, type Judged } from './availability.ts';
import type { Check } from './check.ts';
import {
  checkHealthAfter,
  checkHealthBefore,
  checkInventory,
  checkLatency,
  checkRecords,
} from './cluster.ts';
import { listPipelineChecks } from './pipeline.ts';
import { describeFragileTopics } from './topics.ts';

type Decision = NonNullable<Run['decision']>;

export function judgeChange(run: MeasuredRun, change: MeasuredChange): Decision {
  const checks = listChecks(run, change);
  const checklist = checks.map(({ title, passed, finding }) => ({ title, passed, finding }));
  const failures = checks.flatMap((check) => check.failures ?? []);
  if (failures.length > 0) return { verdict: 'no-go', reasons: failures, checklist };
  const troubles = run.harness.troubles.filter(({ task }) => task !== 'recovery').map(({ what }) => what);
  const doubts = [...troubles, ...checks.flatMap((check) => check.doubts ?? [])];
  if (doubts.length > 0) return { verdict: 'inconclusive', reasons: doubts, checklist };
  return { verdict: hasEffect(run, change) ? 'go' : 'no change', reasons: [], checklist };
}

/** A script that has done nothing, or has only asked an operator to begin, proves nothing. */
const hasEffect = ({ produce, app, controllers }: MeasuredRun, { happenings, changed }: MeasuredChange) =>
  happenings.some(({ what }) => what !== 'mark') ||
  changed.length > 0 ||
  Boolean(produce.longestMs || app?.longestMs || controllers.changes);

/** In the order in which their reasons are given. */
function listChecks(run: MeasuredRun, change: MeasuredChange): Check[] {
  const limitMs = change.maxOutageMs ?? Infinity;
  const judged: Judged = {
    // The topic has the defaults of the brokers, and its outages count whatever they are.
    run: { ...run, workload: { ...run.workload, minIsr: undefined } },
    limits: { maxOutageMs: limitMs },
    locate: ({ fromMs }) => `at second ${Math.round(Math.max(0, fromMs - change.beganAtMs) / 1_000)}`,
  };
  const health = checkHealthAfter(run);
  const outages = [checkWrites(judged), checkReads(judged), ...checkClients(judged)];
  const hasWaited = run.healed !== null || run.harness.troubles.some(({ task }) => task === 'recovery');
  return [
    checkHealthBefore(run),
    checkRecords(withoutRetries(run)),
    ...listPipelineChecks(run),
    ...(change.command === null ? [] : [checkCommand(change)]),
    checkInventory(run, 'No topic, setting, permission or offset lost'),
    // The cluster may have been about to recover.
    ...(hasWaited ? [health] : [doubtFailures(health)]),
    ...(hasWaited && !isProlongedByStalls(run, limitMs) ? outages : outages.map(doubtFailures)),
    ...(change.maxOutageMs === null ? [] : [checkTopics(run, change, limitMs), checkStalls(run, limitMs)]),
    checkLatency(run),
  ];
}

/** A library that retries without idempotence writes duplicates at any restart. The table of the clients shows them. */
function withoutRetries(run: MeasuredRun): MeasuredRun {
  const ofLibraries = Object.values(run.clients).reduce(
    (sum, { safety }) => sum + (safety.duplicates ?? 0),
    0,
  );
  if (ofLibraries !== run.safety.duplicates) return run;
  return { ...run, verdicts: run.verdicts.filter(({ name }) => name !== 'no-duplicates') };
}

/** Whether outages are over the limit, and would all be within it without the time in which this program did not run. */
function isProlongedByStalls({ produce, harness }: MeasuredRun, limitMs: number): boolean {
  const tooLong = produce.partitions
    .flatMap(({ windows }) => windows)
    .filter(({ atMostMs }) => atMostMs > limitMs);
  const withoutStalls = ({ fromMs, atMostMs }: Window) =>
    harness.stalls.reduce(
      (ms, stall) =>
        ms - Math.max(0, Math.min(stall.toMs, fromMs + atMostMs) - Math.max(stall.fromMs, fromMs)),
      atMostMs,
    );
  return tooLong.length > 0 && tooLong.every((each) => withoutStalls(each) <= limitMs);
}

const doubtFailures = ({ failures = [], doubts = [], ...check }: Check): Check => ({
  ...check,
  ...(failures.length > 0 && { passed: null }),
  doubts: [...failures, ...doubts],
});

function checkCommand({ endedBy, exitStatus, beganAtMs, endedAtMs }: MeasuredChange): Check {
  const title = 'Command succeeded';
  if (endedBy === 'itself') {
    const failures = exitStatus === 0 ? [] : [`the command ended with status ${exitStatus}`];
    return { title, passed: exitStatus === 0, finding: `exit status ${exitStatus}`, failures };
  }
  const doubt =
    endedBy === 'limit'
      ? `the command was stopped after ${formatDuration(endedAtMs! - beganAtMs)} (--for)`
      : 'the command was interrupted';
  return { title, passed: null, finding: doubt, doubts: endedBy === null ? [] : [doubt] };
}

/** How long a client library waits depends on its settings, so it only has to recover. */
function checkClients(judged: Judged): Check[] {
  const { app, clients } = judged.run;
  const check = (what: string, availability: Run['produce'], limitMs: number) =>
    checkOutages(judged, availability, { what, title: `Available: ${what}`, count: 'measured', limitMs });
  return [
    ...(app === null ? [] : [check('your application', app, judged.limits.maxOutageMs)]),
    ...Object.entries(clients).map(([name, { produce }]) => check(`writes of ${name}`, produce, Infinity)),
  ];
}

/** In a large cluster, two brokers can be away without sharing a partition of the test topic. */
function checkTopics(
  run: MeasuredRun,
  { allowed, unwritableBefore }: MeasuredChange,
  limitMs: number,
): Check {
  const { replicationFactor, minIsr } = run.workload;
  const affected = (run.otherTopics?.affected ?? []).filter(
    ({ topic }) => !allowed.includes(topic) && !unwritableBefore.includes(topic),
  );
  const isFragile = (topic: (typeof affected)[number]) => topic.minIsr >= topic.replicationFactor;
  const tooLong = affected
    .filter((topic) => !isFragile(topic))
    .map(({ topic, offlineMs, refusedMs }) => ({ topic, ms: Math.max(offlineMs, refusedMs) }))
    .filter(({ ms }) => ms > limitMs);
  const names = shortenList(tooLong.map(({ topic }) => topic).join(', '));
  const longestMs = Math.max(...tooLong.map(({ ms }) => ms));
  const failures = [
    ...(isMeasuredTopicFragile(run) && run.errors.NOT_ENOUGH_REPLICAS !== undefined
      ? [
          `min.insync.replicas=${minIsr} needs all ${replicationFactor} replicas, so each restart stops writes`,
        ]
      : []),
    ...describeFragileTopics(affected.filter(isFragile)),
    ...(tooLong.length === 0
      ? []
      : [`${names}: no writes for up to ${formatDuration(longestMs)}, limit ${formatDuration(limitMs)}`]),
  ];
  const finding = failures.join('; ') || (run.otherTopics === null ? 'no other topic is visible' : 'all');
  return { title: 'Topics writable', passed: failures.length === 0, finding, failures };
}

/** Such as a laptop that fell asleep. */
function checkStalls({ produce: { longestMaskedMs } }: MeasuredRun, limitMs: number): Check {
  const title = 'Measured throughout';
  if (longestMaskedMs <= limitMs) return { title, passed: true, finding: 'no stall above the limit' };
  const doubt = `this machine stalled for ${formatDuration(longestMaskedMs)}, which may hide an outage`;
  return { title, passed: null, finding: doubt, doubts: [doubt] };
}
