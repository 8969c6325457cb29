/**
 * How the probe starts in a cluster that others use. A small cluster can be so close to its limit that a few dozen writes per
 * second slow down its other clients. So the probe begins at a low rate, and doubles it only while writes stay fast.
 */

import { EnvironmentError } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { thresholdIntervals } from '../../history/measures/windows.ts';
import { getBudget } from '../../kafka/budget/broker-budget.ts';
import type { Probe } from '../../workloads/probe.ts';

/** Outages of more than 2 s are still detected at this interval. */
const slowStartIntervalMs = 400;

/** The probe may remain at its first interval, so that has to be short enough to check the user's limit for outages. */
export const chooseSlowInterval = (wantedMs: number, maxOutageMs = Infinity): number =>
  Math.max(wantedMs, Math.min(slowStartIntervalMs, Math.floor(maxOutageMs / thresholdIntervals)));

/** All clients of a run connect during the warm-up. They are not measured yet, so the brokers get long rests in between. */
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

/** Halves the interval until it is `wantedMs`, or goes back one step as soon as writes get slower. */
export async function raiseRate(probe: Probe, wantedMs: number, signal: AbortSignal): Promise<void> {
  if (probe.intervalMs() <= wantedMs) return;
  for (let trial = 1; !(await staysFast(probe, signal)); trial++) if (trial === trialsAtFirstRate) return;
  while (probe.intervalMs() > wantedMs) {
    const lastMs = probe.intervalMs();
    probe.changeInterval(Math.max(wantedMs, Math.floor(lastMs / 2)));
    if (!(await staysFast(probe, signal))) return probe.changeInterval(lastMs);
  }
}

async function staysFast(probe: Probe, signal: AbortSignal): Promise<boolean> {
  const countSlow = () => probe.status().reduce((sum, { slow }) => sum + slow, 0);
  const writes = (probe.status().length * trialMs) / probe.intervalMs();
  const limit = countSlow() + slowShare * writes;
  return !(await waitUntil(async () => countSlow() > limit, { atMostMs: trialMs, signal }));
}
