/**
 * The warm-up: brokers compile their code, the consumer joins its group, and the probe finds its interval.
 *
 * The probe begins with the shortest interval that is likely to suit the machine. Where the cluster does not answer in
 * time, the probe sends less often: an overloaded cluster would measure the machine, not Kafka.
 */

import { availableParallelism } from 'node:os';
import { EnvironmentError } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import type { RunClock } from '../../history/clock.ts';
import type { RunningConsumer } from '../../workloads/consumer.ts';
import type { Probe } from '../../workloads/probe.ts';
import { isRecent } from '../conditions.ts';
import type { Scene } from './scene.ts';

/** The shortest interval that the probe uses by itself. */
const shortestIntervalMs = 20;
const longestIntervalMs = 1_000;
/** Attempts a second that one processor bears beside a cluster: of one partition, and of all together. Measured on two processors. */
const attemptsPerProcessor = { ofOne: 10, ofAll: 75 };

/** The interval with which the probe begins, in ms: as short as the machine bears without slowing down the cluster. */
export function firstIntervalMs(partitions: number, processors = availableParallelism()): number {
  const perSecond =
    Math.min(attemptsPerProcessor.ofOne, attemptsPerProcessor.ofAll / partitions) * processors;
  return Math.max(shortestIntervalMs, Math.ceil(100 / perSecond) * 10);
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
 * @throws EnvironmentError if a cluster that others use is already slow
 */
export async function warmUpRun(
  { experiment, cluster, clock, signal }: Scene,
  load: Pick<WarmUp, 'probe' | 'consumer' | 'movedAtNs'>,
): Promise<number> {
  const isFixed = experiment.workload.intervalMs !== undefined;
  const isWarm = await warmUp({ ...load, clock, atMostMs: experiment.warmUpAtMostMs, isFixed }, signal);
  if (cluster.watched !== undefined) requireFastWrites(load.probe, isWarm);
  return load.probe.intervalMs();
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

/** An attempt that waits for this many later ones is as long as an outage. */
const slowInFlight = 4;

/** @throws EnvironmentError if writes are slow before anything has happened: a cluster in trouble needs no further load */
export function requireFastWrites(probe: Probe, isWarm: boolean): void {
  const slow = probe.status().filter(({ inFlight }) => inFlight >= slowInFlight);
  if (isWarm && slow.length === 0) return;
  const error = probe.status().find(({ lastError }) => lastError !== null)?.lastError;
  const advice = probe.status().some(({ wasThrottled }) => wasThrottled)
    ? 'a quota throttles kafka-chaos, so raise that quota'
    : 'check the cluster';
  throw new EnvironmentError(
    `writing or consuming is already slow${error ? ` (${error})` : ''}, so the run stopped during the warm-up; ${advice}, or use a lower --rate`,
  );
}
