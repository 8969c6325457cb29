import { greatest } from 'd3-array';
import { formatBytes, formatRate } from '../../base/text/bytes.ts';
import { hasMinimum } from '../../base/text/quantity.ts';
import { formatCount, formatDuration, formatKnown } from '../../base/text/words.ts';
import type { JudgedContext, RunContext } from '../../judge/extensions/context.ts';
import type { Strain } from '../../judge/extensions/feature.ts';
import {
  type Figure,
  type FigureTable,
  inTable,
  row,
  type SummaryParts,
} from '../../judge/extensions/view.ts';
import { brokerName } from '../../model/cluster/broker-name.ts';
import type { CatchUp } from './measure/catch-up.ts';
import type { Load } from './measure/index.ts';
import type { LoadPhase } from './measure/phase.ts';
import { describeMachineLimit, whyUnchecked } from './measure/samples.ts';

const phases = ['before', 'during', 'after'] as const;
const mostCatchUps = 3;
const limitedByMachine = "limited by the test machine's CPUs";

export function summarizeLoad(load: Load, run: JudgedContext): SummaryParts {
  const longest = load.catchUps.toSorted(
    (a, b) => Number(a.isFinished) - Number(b.isFinished) || b.forMs - a.forMs,
  );
  const shown = load.catchUps.filter((each) => longest.indexOf(each) < mostCatchUps);
  const others = longest.slice(mostCatchUps);
  const catchUps = [
    ...shown.map((each) => `${brokerName(run, each.broker)} ${describeCatchUp(each, load)}`),
    ...(others.length === 0 ? [] : [`${others.length} more, of up to ${formatDuration(others[0]!.forMs)}`]),
    ...describeClients(load),
  ];
  const request = describeRequest(load);
  const achieved = `achieved ${describePhases(load, ({ bytesPerSecond }) => formatRate(bytesPerSecond))}`;
  const latencies = [
    `median ${describePhases(load, ({ p50Ms }) => formatKnown(p50Ms, formatDuration))}`,
    `p99 ${describePhases(load, ({ p99Ms }) => formatKnown(p99Ms, formatDuration))}`,
  ];
  return {
    outages: [row('load-outage', 'Load unavailable', describeOutage(load, run))],
    records: [
      row('load-rate', 'Load', [request, achieved], { besideTable: [request] }),
      row('load-overload', 'Overloaded', describeOverload(run, load)),
      row('load-latency', 'Load latency', latencies, inTable),
      row('load-catch-up', 'Catch-up', catchUps, {
        besideTable: getStrain(load).isCatchUpLimited ? [limitedByMachine] : [],
      }),
      row('load-records', 'Load records', describeRecords(load), load.isLossChecked ? inTable : {}),
    ],
  };
}

function describeRecords({ acknowledged, lost, isLossChecked }: Load): string {
  const written = `${formatCount(acknowledged)} acknowledged`;
  if (isLossChecked) return `${written}, ${formatCount(lost!)} lost`;
  const found = lost === null ? 'lost: unknown' : `at least ${formatCount(lost)} lost`;
  return `${written}, ${found} (${whyUnchecked})`;
}

function describeRequest({
  requested: { bytesPerSecond, dataBytes, capacity, replicationThrottle },
}: Load): string {
  return [
    `${formatRate(bytesPerSecond)} requested`,
    ...(dataBytes === 0 ? [] : [`on top of ${formatBytes(dataBytes)} of data`]),
    ...(capacity === null ? [] : [`networks limited to ${formatRate(capacity)}`]),
    ...(replicationThrottle === null ? [] : [`replication throttled to ${formatRate(replicationThrottle)}`]),
  ].join(', ');
}

/** "12 ms before, 8.7 s during, 14 ms after". */
function describePhases(load: Load, describe: (phase: NonNullable<LoadPhase>) => string): string {
  return phases.flatMap((name) => (load[name] === null ? [] : `${describe(load[name])} ${name}`)).join(', ');
}

function describeOverload({ expectations }: JudgedContext, { overload, requested }: Load): string[] {
  // If the test machine was the limit, the reason for the outcome says so.
  if (overload === null || overload.wasMachineSaturated) return [];
  const rates = `${formatRate(overload.bytesPerSecond)} of ${formatRate(requested.bytesPerSecond)}`;
  const isExpected = expectations.some(
    ({ measure, bound }) => measure === 'load.overload.forMs' && hasMinimum(bound),
  );
  // Without a known capacity, the limit can also be on the way to the brokers.
  const who = requested.capacity === null ? 'the brokers, or the network to them,' : 'the brokers';
  return [
    `${who} could not carry the load: for ${formatDuration(overload.forMs)}, they accepted only ${rates}${isExpected ? ' (expected)' : ''}`,
  ];
}

function describeCatchUp(catchUp: CatchUp, { spareBytesPerSecond }: Load): string {
  const { forMs, isFinished, behindBytes, remainingBytes, predictedMs, wasMachineSaturated } = catchUp;
  const behind = behindBytes === null ? '' : `was ${formatBytes(behindBytes)} behind, and `;
  const remaining = remainingBytes === null ? 'out of sync' : `${formatBytes(remainingBytes)} behind`;
  const result = isFinished ? 'caught up in' : `was still ${remaining} after`;
  const remarks = [
    ...(predictedMs === null ? [] : [`predicted: ${formatDuration(predictedMs)}`]),
    ...((spareBytesPerSecond ?? Infinity) > 0 ? [] : ['the load leaves no capacity for catching up']),
    ...(wasMachineSaturated ? [limitedByMachine] : []),
  ];
  return `${behind}${result} ${formatDuration(forMs)}${remarks.length === 0 ? '' : ` (${remarks.join('; ')})`}`;
}

function describeClients(load: Load): string[] {
  const { backlogBytes, caughtUpMs } = load.producers;
  return [
    `producers ${describeBacklog(backlogBytes, caughtUpMs)}`,
    ...(load.requested.consumers === 0 ? [] : [describeConsumers(load)]),
  ];
}

/** Records that are gone cause no lag, so a low lag says nothing about them. */
function describeConsumers({ consumers: { lagBytes, caughtUpMs }, lost, isLossChecked }: Load): string {
  if (!isLossChecked) return 'consumers got no new records from at least one partition at the end';
  if (lost !== 0 && caughtUpMs === 0) return 'consumers had no lag, but may have missed the lost records';
  return `consumers ${describeBacklog(lagBytes, caughtUpMs)}`;
}

function describeBacklog(bytes: number, caughtUpMs: number | null): string {
  if (caughtUpMs === 0) return 'kept up';
  const end =
    caughtUpMs === null
      ? 'had not caught up at the end'
      : `caught up ${formatDuration(caughtUpMs)} after the first fault`;
  return `were up to ${formatBytes(bytes)} behind, and ${end}`;
}

/** The load is sampled once per second, and its writes also wait for a limited network. */
const noticeableMs = 2_000;

/**
 * The partitions of the probe have almost nothing to catch up, so the load can be unavailable for much longer
 * than the probe.
 * @returns nothing if the probe's outage covers that of the load
 */
export const describeOutage = ({ producers: { outageMs } }: Load, { produce }: RunContext): string[] =>
  outageMs > (produce.longestMs ?? 0) + noticeableMs
    ? [`a partition of the load accepted no writes for at least ${formatDuration(outageMs)}`]
    : [];

export const getStrain = ({ replicas, stillBehind, catchUps, machineLimit, requested }: Load): Strain => ({
  bytesPerSecond: requested.bytesPerSecond,
  fullIsrMs: replicas.caughtUpMs,
  hasCaughtUp: stillBehind === 0,
  isCatchUpLimited: catchUps.some(({ wasMachineSaturated }) => wasMachineSaturated),
  machineLimit:
    machineLimit === null ? undefined : describeMachineLimit(requested.bytesPerSecond, machineLimit),
});

const findLongest = ({ catchUps }: Load): CatchUp | undefined => greatest(catchUps, ({ forMs }) => forMs);

/** The background load in a table of several runs. */
export const table: FigureTable<Load> = {
  title: 'Load',
  figures: [
    ...phases.map(
      (name): Figure<Load> => ({
        label: `rate ${name} the fault`,
        unit: 'bytes/s',
        read: (load) => load[name]?.bytesPerSecond,
      }),
    ),
    ...phases.map(
      (name): Figure<Load> => ({
        label: `p99 latency ${name}`,
        unit: 'ms',
        read: (load) => load[name]?.p99Ms,
      }),
    ),
    { label: 'broker was behind by', unit: 'bytes', read: (load) => findLongest(load)?.behindBytes },
    {
      label: 'its catch-up took',
      unit: 'ms',
      read: (load) => findLongest(load) && (load.catchUpMs ?? Infinity),
    },
    { label: 'predicted catch-up', unit: 'ms', read: (load) => findLongest(load)?.predictedMs },
    {
      label: 'producers caught up',
      unit: 'ms',
      zero: 'no delay',
      read: ({ producers }) => producers.caughtUpMs ?? Infinity,
    },
    {
      label: 'consumers caught up',
      unit: 'ms',
      zero: 'no delay',
      read: ({ consumers, requested }) =>
        requested.consumers === 0 ? undefined : (consumers.caughtUpMs ?? Infinity),
    },
    { label: 'records lost', read: ({ lost }) => lost },
  ],
};
