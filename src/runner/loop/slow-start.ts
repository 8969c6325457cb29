/**
 * How the probe starts in a cluster that others use. A small cluster can be so close to its limit that a few
 * dozen writes per second slow down its other clients. So the probe begins at a low rate, and doubles it only
 * while writes stay fast.
 */

import { sum } from 'd3-array';
import { EnvironmentError } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import { getBudget } from '../../kafka/requests/budget/broker-budget.ts';
import type { PartitionStatus, Probe } from '../../kafka/workloads/probe.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import { thresholdIntervals } from '../../model/history/measures/windows.ts';

/** Outages of more than 2 s are still detected at this interval. */
const slowStartIntervalMs = 400;

/**
 * The probe may remain at its first interval, so that has to be short enough to check the user's limit for
 * outages.
 */
export const chooseSlowInterval = (wantedMs: number, maxOutageMs = Infinity): number =>
  Math.max(wantedMs, Math.min(slowStartIntervalMs, Math.floor(maxOutageMs / thresholdIntervals)));

/**
 * All clients of a run connect during the warm-up. They are not measured yet, so the brokers get long rests
 * in between.
 */
export function setWarmingUp({ access }: Cluster, isWarmingUp: boolean): void {
  for (const server of access.bootstrapServers) getBudget(server).isWarmingUp = isWarmingUp;
}

/** With slow handshakes, the clients of a run need this long to connect one after the other. */
const firstWritesWithinMs = 60_000;
/** When the first partition works, the other partitions and clients get this much more time. */
const otherClientsWithinMs = 20_000;

/** @throws EnvironmentError if no write is acknowledged on any partition */
export async function waitForFirstWrites(probe: Probe, signal: AbortSignal): Promise<void> {
  const listWorking = () => probe.status().map(({ lastOkNs }) => lastOkNs !== null);
  if (
    !(await waitUntil(async () => listWorking().includes(true), { atMostMs: firstWritesWithinMs, signal }))
  ) {
    const errors = new Set(probe.status().map(({ lastError }) => lastError ?? 'CLIENT_TIMEOUT'));
    const causes = [...errors].map((name) =>
      name === 'CLIENT_TIMEOUT' ? 'the brokers did not respond in time' : name,
    );
    throw new EnvironmentError(
      `no write to the test topic succeeded within ${firstWritesWithinMs / 1_000} s (${causes.join(', ')}), so nothing can be measured; check the cluster`,
    );
  }
  await waitUntil(async () => !listWorking().includes(false), { atMostMs: otherClientsWithinMs, signal });
}

/** Otherwise, a reader that is still waiting for its first connection would be measured as an outage. */
export async function waitForConnections({ access }: Cluster, signal: AbortSignal): Promise<void> {
  const areConnected = async () =>
    !access.bootstrapServers.some((server) => getBudget(server).isConnecting());
  await waitUntil(areConnected, { atMostMs: otherClientsWithinMs, signal });
}

const trialMs = 2_000;
/** A rate is too high if more than this share of the writes of a trial is slow. */
const slowShare = 0.02;
/** A single pause, such as a garbage collection, should not decide the rate of the whole run. */
const trialsAtFirstRate = 3;
/** Each partition may keep the cluster busy for this share of the time. */
const busyShare = 0.04;

/** The part of each latency that is no work for the cluster. */
export function getRoundTripMs({ access }: Cluster): number {
  const fastestMs = Math.min(...access.bootstrapServers.map((server) => getBudget(server).roundTripMs));
  return fastestMs === Infinity ? 0 : fastestMs;
}

/**
 * Halves the interval until it is `wantedMs`, or until the writes would keep the cluster too busy. Goes back
 * one step as soon as writes get slower.
 */
export async function raiseRate(
  probe: Probe,
  { wantedMs, roundTripMs }: { wantedMs: number; roundTripMs: number },
  signal: AbortSignal,
): Promise<void> {
  if (probe.intervalMs() <= wantedMs) return;
  let latencyMs: number | undefined;
  for (let trial = 0; latencyMs === undefined && trial < trialsAtFirstRate; trial++)
    latencyMs = await tryRate(probe, signal);
  while (latencyMs !== undefined && probe.intervalMs() > wantedMs) {
    const lastMs = probe.intervalMs();
    const nextMs = Math.max(wantedMs, Math.floor(lastMs / 2));
    if (latencyMs - roundTripMs > busyShare * nextMs) return;
    probe.changeInterval(nextMs);
    latencyMs = await tryRate(probe, signal);
    if (latencyMs === undefined) probe.changeInterval(lastMs);
  }
}

/** @returns the mean latency in ms; undefined if too many writes were slow */
async function tryRate(probe: Probe, signal: AbortSignal): Promise<number | undefined> {
  const startCounting = (read: (status: PartitionStatus) => number): (() => number) => {
    const addUp = () => sum(probe.status(), (status) => read(status));
    const before = addUp();
    return () => addUp() - before;
  };
  const countSlow = startCounting(({ slow }) => slow);
  const countOk = startCounting(({ counts }) => counts.ok);
  const sumLatenciesNs = startCounting(({ totalOkNs }) => totalOkNs);
  const writes = (probe.status().length * trialMs) / probe.intervalMs();
  const isSlow = await waitUntil(async () => countSlow() > slowShare * writes, { atMostMs: trialMs, signal });
  return isSlow || countOk() === 0 ? undefined : sumLatenciesNs() / countOk() / 1e6;
}
