/**
 * The recovery. It begins when kafka-chaos starts to heal the last fault, such as by restarting a broker. It
 * ends when the nodes are back, all replicas of the test topic are in sync, and the last outage of writes,
 * reads or admin requests is over.
 *
 * It has two parts. The start of a JVM takes 3 s on an idle machine and a minute on a busy one, so it says
 * nothing about production. Reports, comparisons and our own limits use the rest, which is Kafka's part.
 */

import { hasEffect } from '../../model/history/fault-effects.ts';
import type { NodeStart } from '../../model/history/measures/node-starts.ts';
import type { Run } from '../formats/run-json.ts';
import { secondOutageMs } from './several-faults.ts';

type BrokenRun = Pick<Run, 'faults' | 'phases' | 'processes'>;
type RecoveringRun = BrokenRun & Pick<Run, 'recovery' | 'produce' | 'consume' | 'admin'>;

/** When the healing of the last fault began. A restart heals itself, as soon as its process has ended. */
export function findHealingStartMs({ faults, phases }: Pick<Run, 'faults' | 'phases'>): number {
  const startsMs = faults.map(({ kind, injectedAtMs, healedAtMs }) => {
    if (hasEffect(kind, 'restarts')) return injectedAtMs;
    // A later step has replaced the node instead.
    if (healedAtMs === null)
      return Math.max(injectedAtMs, phases.findLast(({ name }) => name === 'fault')?.atMs ?? 0);
    const healing = phases.findLast(
      ({ name, atMs }) => name === 'healing' && injectedAtMs <= atMs && atMs <= healedAtMs,
    );
    // Earlier versions did not record when the healing of a scheduled fault began.
    return healing?.atMs ?? healedAtMs;
  });
  return Math.max(...startsMs);
}

/** Earlier versions, and clusters without events of their processes, show only how long the healing took. */
export const listStarts = ({ faults, phases, processes }: BrokenRun): NodeStart[] =>
  processes.starts ??
  faults.flatMap((fault) => {
    const { kind, nodes, healedAtMs: toMs } = fault;
    const fromMs = findHealingStartMs({ faults: [fault], phases });
    const isStarted = toMs !== null && toMs > fromMs && hasEffect(kind, 'ends the process');
    return isStarted ? nodes.map((node) => ({ node, fromMs, toMs })) : [];
  });

/** Earlier versions recorded only that a restarted node was back when the run healed all faults. */
export const areStartsKnown = ({ faults, processes }: BrokenRun): boolean =>
  processes.starts !== undefined || !faults.some(({ kind }) => hasEffect(kind, 'restarts'));

export const listKnownStarts = (run: BrokenRun): NodeStart[] => (areStartsKnown(run) ? listStarts(run) : []);

/** @returns the longest start of a node; null if none was started, or if it was not measured */
export function measureStartMs(run: BrokenRun): number | null {
  const times = listKnownStarts(run).map(({ fromMs, toMs }) => toMs - fromMs);
  return times.length === 0 ? null : Math.ceil(Math.max(...times));
}

/** The healing of other faults takes only the time in which kafka-chaos verifies it. */
const waitsForNodes = ({ kind, nodes }: Run['faults'][number]): boolean =>
  nodes.length > 0 && !hasEffect(kind, 'restarts');

/**
 * @param hiccupMs shorter outages do not count if they begin when all nodes and replicas are back
 * @returns in ms since the run began; null without a fault, or if Kafka had not recovered at the end
 */
function findEndMs(run: RecoveringRun, hiccupMs: number): number | null {
  const { faults, recovery, produce, consume, admin } = run;
  if (faults.length === 0) return null;
  const backMs = Math.max(
    findHealingStartMs(run),
    faults[0]!.injectedAtMs + (recovery.fullIsrMs ?? Infinity),
    ...faults.filter(waitsForNodes).flatMap(({ healedAtMs }) => healedAtMs ?? []),
  );
  const outages = [produce, consume, admin]
    .flatMap((activity) => (activity?.partitions ?? []).flatMap(({ windows }) => windows))
    .filter(({ fromMs, toMs }) => fromMs <= backMs || (toMs ?? Infinity) - fromMs >= hiccupMs);
  const endMs = Math.max(backMs, ...outages.map(({ toMs }) => toMs ?? Infinity));
  return endMs === Infinity ? null : endMs;
}

const measureUntil = (endMs: number | null, ...beginningsMs: number[]): number | null =>
  endMs && Math.max(0, Math.ceil(endMs - Math.max(...beginningsMs)));

/** Both parts. */
export const measureRecoveryMs = (run: RecoveringRun): number | null =>
  measureUntil(findEndMs(run, 0), findHealingStartMs(run));

/** A busy machine delays some writes at any time, which would add all the seconds before that moment. */
export const measureKafkaRecoveryMs = (run: RecoveringRun): number | null =>
  measureUntil(
    findEndMs(run, secondOutageMs),
    findHealingStartMs(run),
    ...listStarts(run).map(({ toMs }) => toMs),
  );

/** For reports. The measures cover only the test topic, which can recover while another topic does not. */
export const findRecoveredAtMs = (run: RecoveringRun & Pick<Run, 'wholeCluster'>): number | null =>
  run.wholeCluster?.unrecovered ? null : findEndMs(run, secondOutageMs);
