/**
 * The warm-up: brokers compile their code, the consumer joins its group, and the probe finds its interval.
 *
 * The probe begins with the shortest interval that is likely to suit the machine. Where the cluster does not
 * answer in time, the probe sends less often: an overloaded cluster would measure the machine, not Kafka. In
 * a cluster that others use, it begins slowly instead (slow-start.ts).
 */

import { availableParallelism } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { waitUntil } from '../../base/promises.ts';
import { formatDuration } from '../../base/text/words.ts';
import type { RunningConsumer } from '../../kafka/workloads/consumer.ts';
import type { Probe } from '../../kafka/workloads/probe.ts';
import { budgetLimits } from '../../model/cluster/budget.ts';
import { isExisting } from '../../model/cluster/cluster.ts';
import type { RunClock } from '../../model/history/clock.ts';
import { getThresholdNs } from '../../model/history/measures/windows.ts';
import { isRecent } from '../conditions.ts';
import { countProbedPartitions } from '../experiment/workload.ts';
import type { Scene } from './scene.ts';
import {
  chooseSlowInterval,
  getRoundTripMs,
  raiseRate,
  setWarmingUp,
  waitForConnections,
  waitForFirstWrites,
} from './slow-start.ts';

/** The shortest interval that the probe uses by itself. */
const shortestIntervalMs = 20;
const longestIntervalMs = 1_000;
/**
 * Attempts a second that one processor bears beside a cluster: of one partition, and of all together.
 * Measured on two processors.
 */
const attemptsPerProcessor = { ofOne: 10, ofAll: 75 };
/**
 * A broker may come to lead all partitions. Their writes and reads then still leave it room in its budget.
 */
const mostWritesPerSecond = budgetLimits.requestsPerSecond / 3;

/**
 * The interval with which the probe begins, in ms: as short as the machine bears without slowing down the
 * cluster.
 */
export function firstIntervalMs(partitions: number, processors = availableParallelism()): number {
  const perSecond =
    Math.min(attemptsPerProcessor.ofOne, attemptsPerProcessor.ofAll / partitions) * processors;
  return Math.max(
    shortestIntervalMs,
    Math.ceil(100 / Math.min(perSecond, mostWritesPerSecond / partitions)) * 10,
  );
}

const outageMeasures = /^(produce|consume)\.(longestMs|unavailableMs)$/;

/** The interval with which the probe starts, and the one that it uses if the cluster is fast. */
export function planIntervals({ experiment, cluster }: Scene): { firstMs: number; wantedMs: number } {
  const chosenMs = experiment.workload.intervalMs;
  if (chosenMs !== undefined)
    return { firstMs: cluster.watched?.firstIntervalMs ?? chosenMs, wantedMs: chosenMs };
  const processors = Math.min(availableParallelism(), cluster.engine?.processors ?? Infinity);
  const wantedMs = firstIntervalMs(
    countProbedPartitions(experiment.topic.partitions, cluster.topology),
    processors,
  );
  if (!isExisting(cluster)) return { firstMs: wantedMs, wantedMs };
  const limitsMs = experiment.expectations.flatMap(({ measure, atMost }) =>
    outageMeasures.test(measure) && typeof atMost === 'number' && atMost > 0 ? atMost : [],
  );
  return { firstMs: chooseSlowInterval(wantedMs, Math.min(...limitsMs)), wantedMs };
}

/** The cluster is warm when writes and deliveries have had no noticeable pause for this long. */
const steadyForMs = { writes: 1_000, deliveries: 250 };
/** A new cluster is slow at first; after this time the interval is too short. */
const firstPatienceMs = 7_000;
const patienceMs = 3_000;

interface WarmUp {
  probe: Probe;
  consumer: Pick<RunningConsumer, 'lastDeliveryNs'> | undefined;
  clock: RunClock;
  atMostMs: number;
  /** Whether the user has chosen the interval. */
  isFixed: boolean;
  /** When the last leadership was moved. Writes may pause because of that, but only a moment later. */
  movedAtNs?: number | undefined;
}

/**
 * @returns the interval of the probe for the rest of the run, in ms
 * @throws EnvironmentError if a cluster that others use accepts no write at all
 */
export async function warmUpRun(
  scene: Scene,
  load: Pick<WarmUp, 'probe' | 'consumer' | 'movedAtNs'>,
): Promise<number> {
  const { experiment, cluster, clock, emit, signal } = scene;
  const { probe } = load;
  const { wantedMs } = planIntervals(scene);
  if (isExisting(cluster)) {
    await waitForFirstWrites(probe, signal);
    await waitForConnections(cluster, signal);
    await raiseRate(probe, { wantedMs, roundTripMs: getRoundTripMs(cluster) }, signal);
  }
  if (experiment.warmUpAtLeastMs) await sleep(experiment.warmUpAtLeastMs, undefined, { signal });
  const isFixed = experiment.workload.intervalMs !== undefined && cluster.watched === undefined;
  await warmUp({ ...load, clock, atMostMs: experiment.warmUpAtMostMs, isFixed }, signal);
  setWarmingUp(cluster, false);
  const intervalMs = probe.intervalMs();
  if (isExisting(cluster) && intervalMs > wantedMs) {
    const what = `a higher rate could slow down other clients of this cluster, so the probe writes to each partition every ${intervalMs} ms instead of every ${wantedMs} ms, and detects only outages over ${formatDuration(getThresholdNs(intervalMs) / 1e6)}`;
    emit({ kind: 'note', what, qualifiesFault: true });
  }
  return intervalMs;
}

/**
 * Waits until the cluster answers in time, and lengthens the interval where it does not.
 * @returns whether the cluster was warm within `atMostMs`
 */
export function warmUp(
  { probe, consumer, clock, atMostMs, isFixed, movedAtNs = -Infinity }: WarmUp,
  signal: AbortSignal,
): Promise<boolean> {
  let deliveredSinceNs: number | undefined;
  let changeAtNs = clock.now() + firstPatienceMs * 1e6;
  const isWarm = async () => {
    const nowNs = clock.now();
    const intervalMs = probe.intervalMs();
    const isDelivered = consumer === undefined || isRecent(consumer.lastDeliveryNs(), nowNs, intervalMs);
    deliveredSinceNs = isDelivered ? (deliveredSinceNs ?? nowNs) : undefined;
    const areWritesSteady = probe
      .status()
      .every(
        ({ lastOkNs, steadySinceNs }) =>
          isRecent(lastOkNs, nowNs, intervalMs) && isOlder(steadySinceNs, steadyForMs.writes, nowNs),
      );
    const hasSettled = isOlder(movedAtNs, steadyForMs.writes, nowNs);
    if (areWritesSteady && hasSettled && isOlder(deliveredSinceNs, steadyForMs.deliveries, nowNs))
      return true;
    if (!isFixed && !areWritesSteady && nowNs >= changeAtNs && intervalMs < longestIntervalMs) {
      probe.changeInterval(Math.min(2 * intervalMs, longestIntervalMs));
      changeAtNs = nowNs + patienceMs * 1e6;
    }
    return false;
  };
  return waitUntil(isWarm, { atMostMs, signal });
}

function isOlder(sinceNs: number | null | undefined, ms: number, nowNs: number): boolean {
  return sinceNs != null && nowNs - sinceNs >= ms * 1e6;
}
