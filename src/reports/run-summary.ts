/** A run as labelled lines of plain text that fit one screen. */

import { defaultProbeTimeoutMs } from '../history/measures/workload.ts';
import { formatOutage, formatOutageOfPartitions, isOngoing } from '../results/outages.ts';
import { listReasons } from '../results/outcomes.ts';
import type { RecoveryStep } from '../results/repeats.ts';
import type { Run } from '../results/run-json.ts';
import {
  getServiceAvailability,
  isKafkajsWanted,
  isPerPartition,
  listServices,
  type Service,
} from '../results/services.ts';
import { formatCount, formatDuration, formatKnown, pluralize } from '../text/words.ts';
import { describeDifferences, explainLongestOutage, introduceChange } from './change.ts';
import { describeDelays, getOwnMs, isOfKafkajsGroup, summarizeDelays } from './delays.ts';
import { describeActions, describeAlerts } from './describe.ts';
import { describeOtherTopics } from './other-topics.ts';
import { summarizePipeline } from './pipeline.ts';
import { labelRows, type Row } from './rows.ts';
import { findingNames, nameTargets, outageLabels, recoverySteps } from './run-names.ts';

/** What a person wants to know first. It begins with the reason if the run did not pass. */
export function summarizeRun(run: Run, listDelays: (run: Run) => string[] = describeDelays): Row[] {
  const { faults, predicted, change } = run;
  const actions = describeActions(run);
  const delays = run.delays.filter((delay) => isKafkajsWanted(run) || !isOfKafkajsGroup(delay));
  const hasFaultRow = change === null && (faults.length > 0 || actions === undefined);
  return [
    ...explainReasons(run),
    ...(change === null ? [] : introduceChange(run, change)),
    ...labelRows('Fault', hasFaultRow ? describeFaults(faults) : []),
    ...labelRows('Actions', actions),
    ...labelRows('Commands', [...new Set(run.actions.flatMap(({ command }) => command ?? []))]),
    ...summarizePipeline(run),
    ...listServices([run])
      .filter((service) => service !== 'kafkajs group' || (isKafkajsWanted(run) && !isGroupSaid(run)))
      .map((service): Row => [outageLabels[service], describeOutage(run, service)]),
    ...labelRows('Patience', describePatience(run)),
    ...labelRows('Groups waited', describeGroups(run)),
    ...labelRows('Clients in zones', describeZones(run)),
    ...labelRows('Recovery', faults.every(isOfPipeline) ? [] : describeRecovery(run)),
    ...labelRows('Slower clients', listDelays({ ...run, delays })),
    [
      change === null ? 'Records' : 'Test records',
      `${describeRecords(run)}${run.pipeline === null ? '' : ' (of the probe)'}`,
    ],
    ...describeOtherTopics(run),
    ...(change === null ? [] : describeDifferences(run, change)),
    ...labelRows('Alerts', describeAlerts(run)),
    ...labelRows('Expected', predicted === null ? [] : describePrediction(run, predicted)),
    ...labelRows('Test machine', describeStolenTime(run)),
  ];
}

/** Kafka has nothing to recover from. */
const isOfPipeline = ({ kind, evidence }: Run['faults'][number]) =>
  kind.endsWith('-app') || evidence.of === 'pipeline';

/** Whether the kafkajs group did not wait, or the row of slower clients has all of its waiting. */
function isGroupSaid({ groups, delays }: Run): boolean {
  const waitedMs = groups.kafkajs?.longestMs ?? Infinity;
  const delay = delays.find(isOfKafkajsGroup);
  return waitedMs === 0 || (delay !== undefined && waitedMs - getOwnMs(delay) < 1_000);
}

/** What a table of several runs does not say about a run that passed. It has no times if they differ from run to run anyway. */
export function summarizeBesideTable(run: Run): Row[] {
  const { produce, predicted, safety } = run;
  const isIntact =
    describeRecords(run) === `${formatCount(safety.acknowledged)} acknowledged, 0 lost, 0 duplicated`;
  const isAsPredicted = predicted === null || (produce.longestMs ?? 0) <= predicted.atMostMs;
  const known = new Set<string>([
    ...listServices([run]).map((service) => outageLabels[service]),
    'Recovery',
    ...(isIntact ? ['Records'] : []),
    ...(isAsPredicted ? ['Expected'] : []),
  ]);
  const partitions = describeOutage(run, 'writes').replace(`${formatOutage(produce)} on `, 'on ');
  const timeout = run.recovery.detectedMs === null ? undefined : findTimeout(predicted);
  const reasons = [
    ...labelRows('Declared dead', timeout?.includes('session') ? `after ${timeout}` : []),
    ...labelRows('No writes', produce.longestMs ? partitions : []),
  ];
  return summarizeRun(run, summarizeDelays).flatMap((row) => {
    if (row[0] === outageLabels.writes) return reasons;
    return known.has(row[0]) ? [] : [row];
  });
}

/** A client that waits longer for an answer can notice later that the cluster is back. */
function describePatience({ workload: { probeTimeoutMs }, errors }: Run): string[] {
  const hasWaited = errors.CLIENT_TIMEOUT !== undefined || errors.UNANSWERED !== undefined;
  if (probeTimeoutMs === defaultProbeTimeoutMs || !hasWaited) return [];
  const [waited, usual] = [probeTimeoutMs, defaultProbeTimeoutMs].map(formatDuration);
  return [`attempts waited up to ${waited} for an answer, not ${usual}, which can lengthen outages`];
}

/** "java-share 14.7 s, 3 records delivered again": the groups of applications. */
function describeGroups({ groups }: Run): string[] {
  const { kafkajs: _, ...ofApplications } = groups;
  return Object.entries(ofApplications).map(([client, group]) => {
    const { undelivered, redelivered } = group.safety ?? {};
    const records = [
      ...(undelivered ? [`${pluralize(undelivered, 'record')} not delivered`] : []),
      ...(redelivered ? [`${pluralize(redelivered, 'record')} delivered again`] : []),
    ];
    return [`${client} ${formatOutage(group)}`, ...records].join(', ');
  });
}

/** "a: writes unavailable 13.8 s, reads 13.4 s". */
const describeZones = ({ zones }: Run): string[] =>
  Object.entries(zones).map(([zone, { produce, consume, safety }]) =>
    [
      `${zone}: writes unavailable ${formatOutage(produce)}, reads ${formatOutage(consume)}`,
      ...(safety.lost ? [`${pluralize(safety.lost, 'record')} lost`] : []),
    ].join(', '),
  );

/** With less than this share, the host of a virtual machine disturbs nothing. */
const noticeableShare = 0.02;

function describeStolenTime({ harness: { processors } }: Run): string[] {
  const { stolen } = processors;
  if (stolen === null || stolen < noticeableShare) return [];
  return [`its host took away ${Math.round(stolen * 100)} % of the processor time`];
}

/** Why a run did not pass, failed expectations first; empty if it passed. */
export function explainReasons(run: Run): Row[] {
  // Without a limit, nobody has asked whether to go on.
  const failed = (run.change?.maxOutageMs ?? null) === null ? 'Failed' : 'No-go';
  return listReasons(run).map(({ outcome, reason }) => [
    outcome === 'failed' ? failed : 'Inconclusive',
    reason,
  ]);
}

/** What was done to the nodes or links, as a verb. A fault without an entry is shown by its name. */
const faultVerbs: Record<string, string> = {
  bandwidth: 'limited the bandwidth of',
  blackhole: 'blackholed',
  corrupt: 'corrupted a file of',
  'cpu-starve': 'throttled the CPU of',
  cut: 'cut',
  'cut-consumer': 'cut off the consumer',
  disconnect: 'disconnected',
  'disk-full': 'filled the disk of',
  'elect-preferred': 'elected the preferred leader',
  kill: 'killed',
  'kill-app': 'killed',
  'pause-app': 'froze',
  'stop-app': 'shut down',
  latency: 'delayed',
  'lose-metadata': 'deleted the metadata log of',
  'out-of-memory': 'ran out of memory:',
  'packet-loss': 'lost packets of',
  partition: 'partitioned',
  pause: 'paused',
  reassign: 'reassigned a partition',
  reconfigure: 'changed the configuration',
  reformat: 'reformatted all nodes',
  reset: 'reset',
  restart: 'restarted',
  'slow-disk': 'slowed the disk of',
  stop: 'shut down',
  unregister: 'unregistered',
  wipe: 'wiped',
};

/** More different faults than this are only counted. */
const maxFaults = 4;

/** "killed broker-3, leader of 1 partition; cut 4 links of broker-1". */
function describeFaults(faults: Run['faults']): string {
  const phrases = faults.map((fault) => {
    const { kind, evidence } = fault;
    if (kind === 'request') return String(evidence.request);
    if (kind.endsWith('-app')) return `${faultVerbs[kind]} instance ${evidence.instance} of the pipeline`;
    const led = Number(evidence['partitions led'] ?? 0);
    return [
      `${faultVerbs[kind] ?? kind} ${nameTargets(fault)}`.trim(),
      ...(led > 0 ? [`leader of ${pluralize(led, 'partition')}`] : []),
      ...(evidence['active controller'] === true ? ['active controller'] : []),
    ].join(', ');
  });
  const groups = [...Map.groupBy(phrases, (phrase) => phrase).values()];
  const shown = groups
    .slice(0, maxFaults)
    .map(({ 0: phrase, length }) => (length > 1 ? `${phrase} (${length} times)` : phrase));
  const others = groups.slice(maxFaults).flat().length;
  return [...shown, ...(others > 0 ? [`${others} more`] : [])].join('; ') || '–';
}

/** "8.7 s on 3 of 3 partitions (acks=all waited until the dead replica left the ISR)". */
function describeOutage(run: Run, service: Service): string {
  const availability = getServiceAvailability(run, service)!;
  const outage = formatOutage(availability);
  const { partitions, longestMs } = availability;
  if (!longestMs) return outage;
  const ongoing = isOngoing(availability) ? ', not over at the end' : '';
  if (!isPerPartition(service)) return `${outage}${ongoing}`;
  const affected = partitions.filter(({ windows }) => windows.length > 0).length;
  const reason = service === 'writes' ? explainWriteOutage(run, affected) : '';
  const { topicPartitions = partitions.length } = run.workload;
  const all = topicPartitions > partitions.length ? 'probed partitions' : 'partitions';
  return `${formatOutageOfPartitions(availability, all)}${ongoing}${reason}`;
}

/** Why writes were unavailable; empty unless the run proves a reason. */
function explainWriteOutage(run: Run, affected: number): string {
  const refused = run.errors.NOT_ENOUGH_REPLICAS ?? 0;
  const failed = Object.values(run.errors).reduce((a, b) => a + b, 0);
  if (refused > (failed * 2) / 3) return ' (refused with NOT_ENOUGH_REPLICAS: too few replicas were in sync)';
  if (run.change !== null) return ` (${explainLongestOutage(run, run.change)})`;
  return hasWaitedForReplica(run, affected) ? ` (acks=all waited until ${replicaOf(run)} left the ISR)` : '';
}

/** Leaders accept writes this soon after the cluster has declared a broker dead, also with thousands of partitions. */
const maxElectionMs = 5_000;

/**
 * Whether the other leaders waited for a replica: more partitions were unavailable than the broken nodes led, and the longest outage
 * ended because a broker was declared dead.
 */
function hasWaitedForReplica(run: Run, affected: number): boolean {
  const { faults, workload, produce, replication, recovery } = run;
  const led = Math.max(0, ...faults.map(({ evidence }) => Number(evidence['partitions led'] ?? Infinity)));
  // Without a change of the ISR, the partitions were slow for another reason.
  if (workload.acks !== 'all' || affected <= led || replication.isrShrinks === 0) return false;
  const windows = produce.partitions.flatMap((each) => each.windows);
  const endMs = windows.find(({ atMostMs }) => atMostMs === produce.longestMs)?.toMs ?? Number.NaN;
  const deadAtMs = (faults[0]?.injectedAtMs ?? Infinity) + (recovery.detectedMs ?? Infinity);
  return endMs >= deadAtMs && endMs <= deadAtMs + maxElectionMs;
}

const replicaOf = ({ faults }: Run) =>
  faults.every(({ kind }) => kind === 'kill') ? 'the dead replica' : 'the missing replica';

/** The steps that a summary has. */
const mainSteps: readonly RecoveryStep[] = ['detectedMs', 'electedMs', 'firstAckMs', 'fullIsrMs'];

/** "detected 8.4 s → new leader 8.5 s → …": in the order of time, what was not reached last. */
export function describeRecovery({ recovery, produce }: Run, hasDetails = false): string {
  // If no leader was broken, nobody is elected, and no client has to find a new one.
  const isIrrelevant = (step: RecoveryStep) => step === 'firstAckMs' && produce.longestMs === 0;
  const canBeMissing = (step: RecoveryStep) =>
    step === 'clientMs' || (recovery.firstAckMs !== null && (step === 'detectedMs' || step === 'electedMs'));
  return recoverySteps
    .filter(([step]) => (hasDetails || mainSteps.includes(step)) && !isIrrelevant(step))
    .filter(([step]) => recovery[step] !== null || !canBeMissing(step))
    .toSorted(([a], [b]) => (recovery[a] ?? Infinity) - (recovery[b] ?? Infinity) || 0)
    .map(([step, name]) => `${name} ${formatKnown(recovery[step], formatDuration, 'not seen')}`)
    .join(' → ');
}

/** "3,922 acknowledged, 0 lost, 0 duplicated", and whatever else was found. Redelivery is normal, so only the details have it. */
export function describeRecords(run: Run, hasDetails = false): string {
  const { acknowledged } = run.safety;
  const findings = Object.entries(findingNames).flatMap(([key, name]) => {
    const number = run.safety[key as keyof typeof findingNames];
    const isAlways = key === 'lost' || key === 'duplicates';
    if (!isAlways && (number === 0 || (!hasDetails && (number === null || key === 'redelivered')))) return [];
    const expected = listExpectedFindings(run).includes(key) ? ' (expected)' : '';
    return number === null ? `${name}: unknown` : `${formatCount(number)} ${name}${expected}`;
  });
  return [`${formatCount(acknowledged)} acknowledged`, ...findings].join(', ');
}

/** The keys of `safety` whose findings the experiment demands: some experiments must lose records. */
export function listExpectedFindings({ expectations }: Pick<Run, 'expectations'>): string[] {
  return expectations
    .filter(({ bound, outcome }) => outcome === 'passed' && bound.startsWith('≥'))
    .flatMap(({ measure = '' }) => /^safety\.(\w+)$/.exec(measure)?.[1] ?? []);
}

export const isLossExpected = (run: Pick<Run, 'expectations'>) => listExpectedFindings(run).includes('lost');

/** "at most 12.1 s (broker.session.timeout.ms=9000 + election)": the details have all parts. */
function describePrediction({ produce }: Run, predicted: NonNullable<Run['predicted']>): string {
  const { atMostMs, because } = predicted;
  const timeout = findTimeout(predicted);
  const bound = `at most ${formatDuration(atMostMs)} (${timeout === undefined ? because : `${timeout} + election`})`;
  if ((produce.longestMs ?? 0) <= atMostMs) return bound;
  return `${bound}; writes were unavailable for longer`;
}

/** "broker.session.timeout.ms=9000": the setting with which a prediction begins. */
function findTimeout(predicted: Run['predicted']): string | undefined {
  const [, key, value] = /^([\w.]+)[ =](\d+)/.exec(predicted?.because ?? '') ?? [];
  return key && `${key}=${value}`;
}
