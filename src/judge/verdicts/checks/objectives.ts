/**
 * The user's objectives as statements of `upgrade` and `watch`. They are judged like the expectations of any
 * run, and this file only finds the words.
 */

import { formatDuration, shortenList } from '../../../base/text/words.ts';
import type { Window } from '../../../model/history/measures/windows.ts';
import type { Party } from '../../extensions/feature.ts';
import { askFeatures, splitMeasure } from '../../extensions/installed.ts';
import type { Standing, Statement } from '../../extensions/statement.ts';
import { formatMeasure } from '../../numbers/format-measure.ts';
import { getOutageMs, listReplicatedTopics } from '../../numbers/fragile-topics.ts';
import type { Measure, MeasuredRun } from '../../numbers/measures.ts';
import { findAvailability, getThresholdMs, getValue, isOutageOngoing } from '../../numbers/measures.ts';
import { listMetrics } from '../../numbers/metrics.ts';
import { explainMachineLimit } from '../../numbers/strain.ts';
import type { Expectation } from '../expectations.ts';
import { judgeExpectations } from '../expectations.ts';
import { listUsedAcceptances } from '../objectives/acceptances.ts';
import { expectGuarantees, expectLimits } from '../objectives/expectations.ts';
import { listJudgedOutages, listUncheckedObjectives } from '../objectives/limits.ts';
import type { Decision } from './decision.ts';
import { isObjection } from './decision.ts';
import { explainInexactness } from './inexactness.ts';
import { followsFromStop } from './stopped-clients.ts';
import { findLongestOutage, formatWindow } from './unavailability.ts';

export interface Judged {
  run: MeasuredRun;
  /** When an outage began, such as "while broker-1 restarted with Kafka 4.3.1". */
  locate(outage: Window): string;
}

const advice: Record<Party, string> = {
  kafka:
    'Find out which node stopped when the outage began. If a broker is killed instead of shut down cleanly, clients wait until its session times out.',
  clients: 'Check the timeouts of the client; "recommend" shows which values fit your limit.',
  service: 'Read the log of your service at the time of its outage, and check its timeouts.',
};

/** The brokers of a rehearsal keep their addresses. */
const adviceOnAddresses =
  'Brokers that return at new addresses, as pods do, need a short DNS cache (-Dsun.net.inetaddr.ttl=1).';

/** The statements about the limits, and about each broken guarantee that has no statement of its own. */
export function checkObjectives(judged: Judged): Statement[] {
  const { run } = judged;
  const limits = expectLimits(run);
  // The test topic and some features state their guarantees in their own words.
  const stated = ['safety', ...askFeatures(run, ({ statements }, _, name) => statements && name)];
  const others = expectGuarantees(limits, run).filter(
    ({ measure }) => !stated.includes(splitMeasure(measure).part),
  );
  const checked = limits.map((limit) => ({
    limit,
    statement: limit.isOutageLimit ? checkOutage(limit, judged) : checkCount(limit, run),
  }));
  const { met = [], open = [] } = Object.groupBy(checked, ({ statement }) =>
    statement.state === 'proved' ? 'met' : 'open',
  );
  // A team has a dozen limits, and the checklist has to fit on one page.
  const seen = met.flatMap(({ limit: { name, measure }, statement }) =>
    getValue(run, measure) ? `${name}: ${statement.finding}` : [],
  );
  const title = open.length === 0 ? 'Within all limits' : 'Within the other limits';
  return [
    ...others.map((each) => checkCount(each, run)).filter(isObjection),
    ...open.map(({ statement }) => statement),
    ...(met.length === 0
      ? []
      : [{ id: 'limits', title, state: 'proved', finding: seen.join('; ') || 'no outage seen' } as const]),
  ];
}

/** Adds what the team has accepted, and what its objectives leave unchecked. */
export function qualifyDecision(decision: Decision, run: MeasuredRun): Decision {
  return {
    ...decision,
    notes: [
      ...decision.notes,
      ...listUsedAcceptances(run).map(({ why }) => `your project file accepts an exception: ${why}`),
    ],
    notChecked: [...listUncheckedObjectives(run), ...decision.notChecked],
  };
}

export const isDisturbed = (run: MeasuredRun): boolean =>
  run.harness.noiseBeforeFault.length > 0 ||
  explainMachineLimit(run).length > 0 ||
  run.harness.notes.some(({ disturbs }) => disturbs);

function judge(expectation: Expectation, run: MeasuredRun, reason: string): Standing {
  const { outcome, measured } = judgeExpectations([expectation], run, { isDisturbed: isDisturbed(run) })[0]!;
  const isNoticeable = getThresholdMs(run, expectation.measure) <= (expectation.atMost ?? Infinity);
  if (outcome === 'passed') return { state: isNoticeable ? 'proved' : 'not-checked' };
  if (outcome === 'failed')
    return { state: 'broken', reasons: followsFromStop(expectation.measure, run) ? [] : [reason] };
  if (measured === null) return { state: 'inconclusive', reasons: [reason] };
  // Without a number, a cause that affects several measures is named once.
  const cause = explainInexactness(run, expectation);
  return { state: 'inconclusive', reasons: [measured === 0 ? cause : `${reason}, but ${cause}`] };
}

function checkCount(expectation: Expectation, run: MeasuredRun): Statement {
  const { name, measure, atMost = 0 } = expectation;
  const value = getValue(run, measure);
  const finding = `${value === null ? 'unknown' : formatMeasure(measure, value)} (limit ${formatMeasure(measure, atMost)})`;
  const { label = name, unit } = listMetrics(run).find((each) => each.measure === measure) ?? {};
  const subject = unit === 'times' ? `the number of ${label}` : `the value of "${label}"`;
  return {
    id: `limit:${measure}`,
    title: `Within the limit: ${label}`,
    finding,
    ...judge(expectation, run, `${subject} was ${finding}`),
  };
}

function checkOutage(expectation: Expectation & { atMost: number }, judged: Judged): Statement {
  const { name, measure, atMost } = expectation;
  const { run } = judged;
  const ms = getValue(run, measure);
  const { party = 'clients', clause = name } =
    listJudgedOutages(run).find((each) => each.measure === measure) ?? {};
  const limit = `(limit ${formatDuration(atMost)})`;
  const finding = `${describeOutage(measure, judged)} ${limit}`;
  const lead =
    ms && measure === 'topics.longestOutageMs' ? blameTopics(run, Math.min(ms, atMost)) : `${clause} for`;
  const reason = ms ? `${lead} ${finding}` : `kafka-chaos could not measure how long ${clause} ${limit}`;
  const ofWatch = party === 'kafka' && run.change !== null ? [adviceOnAddresses] : [];
  const steps = [advice[party], ...ofWatch, explainAcceptance(run, party)];
  return {
    id: `limit:${measure}`,
    title: `Within the limit: ${name}`,
    finding,
    ...judge(expectation, run, reason),
    // An outage that has not ended is no question of the limit.
    ...(!isOutageOngoing(run, measure) && { advice: steps.join(' ') }),
  };
}

/** One stall of a service shows in several measures, and an acceptance by name needs all of them. */
function explainAcceptance(run: MeasuredRun, party: Party): string {
  const measures = listJudgedOutages(run).flatMap((each) => (each.party === party ? each.measure : []));
  const what = party === 'service' ? `limits for ${measures.join(' and ')}` : 'it';
  return `To accept the outage, raise --max-outage, or add ${what} under accept.${run.change ? 'watch' : 'upgrade'} in the project file.`;
}

/** "9.6 to 10.0 s while broker-1 restarted with Kafka 4.3.1". */
function describeOutage(measure: Measure, { run, locate }: Judged): string {
  const ms = getValue(run, measure);
  if (!ms) return ms === null ? 'not measured' : 'no outage seen';
  const availability = findAvailability(run, measure);
  const longest = availability && findLongestOutage(availability);
  return longest ? `${formatWindow(longest)} ${locate(longest)}` : formatDuration(ms);
}

/** "writes to orders, payments were unavailable for up to". */
function blameTopics(run: MeasuredRun, fromMs: number): string {
  const names = listReplicatedTopics(run).flatMap((each) => (getOutageMs(each) >= fromMs ? each.topic : []));
  return `writes to ${shortenList(names.join(', '))} were unavailable for${names.length > 1 ? ' up to' : ''}`;
}
