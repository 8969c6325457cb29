/**
 * What the probe costs, and how well it keeps its schedule: thirty partitions every 20 ms against a real
 * cluster on this machine, which has to do the cluster's work as well.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { build } from 'hdr-histogram-js';
import { waitUntil } from '../../src/base/promises.ts';
import { bootCluster, newClusterId } from '../../src/drivers/docker/boot.ts';
import { removeCluster } from '../../src/drivers/docker/engine/leftovers.ts';
import { prepareEnvironment } from '../../src/drivers/docker/environment.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import { rawProducer } from '../../src/kafka/requests/raw-producer.ts';
import { startProbe } from '../../src/kafka/workloads/probe.ts';
import { defaultSizes } from '../../src/model/cluster/mode.ts';
import { createTopology } from '../../src/model/cluster/topology.ts';
import { startClock } from '../../src/model/history/clock.ts';
import { waitForFullIsr } from '../../src/runner/conditions.ts';

const topic = 'probed';
const partitions = 30;
const intervalMs = 20;
/** Until the cluster keeps the pace: what queues up before comes in bursts, and is the cluster's doing. */
const warmUpAtMostMs = 240_000;
const unqueued = 5;
const calmForMs = 5_000;
const measuredMs = 20_000;
/** What is demanded: of one core, and of the lateness of an attempt behind its schedule. */
const bounds = { cores: 0.5, p99LateMs: 10 };

export async function benchProbe(): Promise<boolean> {
  const { signal } = new AbortController();
  const { docker, image, toxiproxyImage } = await prepareEnvironment(
    { kafkaVersion: '3.9.2', image: undefined },
    console.error,
    signal,
  );
  const topology = createTopology('kraft-combined', defaultSizes);
  const id = newClusterId();
  try {
    const { access } = await bootCluster(
      docker,
      id,
      { topology, image, toxiproxyImage, settings: {} },
      signal,
    );
    const admin = openAdmin(access, 'kafka-chaos');
    await admin.createTopic({ name: topic, partitions, replicationFactor: 3, config: {} });
    await waitForFullIsr(admin, topic, 60_000, signal);
    await admin.close();

    const clock = startClock();
    const lateness = build({ numberOfSignificantValueDigits: 3 });
    let measuring = false;
    let ok = 0;
    const probe = startProbe(clock, {
      partitions: Array.from({ length: partitions }, (_, n) => n),
      intervalMs,
      producer: await rawProducer({ access, topic, clientId: 'kafka-chaos-probe', giveUpAfterMs: 2_000 }),
      brokerAt: () => 0,
      record({ scheduledNs, invokedNs, outcome }) {
        if (!measuring) return;
        if (outcome === 'ok') ok++;
        lateness.recordValue(Math.max(0, Math.round((invokedNs - scheduledNs) / 1000)));
      },
    });
    const isCalm = async () => probe.status().every(({ inFlight }) => inFlight <= unqueued);
    const calm = await waitUntil(isCalm, { atMostMs: warmUpAtMostMs, forMs: calmForMs, signal });
    if (!calm)
      console.log(
        `the cluster has not kept the pace for ${calmForMs / 1000} s on end: too much for this machine`,
      );
    measuring = true;
    const before = process.cpuUsage();
    await sleep(measuredMs);
    const { user, system } = process.cpuUsage(before);
    measuring = false;
    await probe.stop();

    const cores = (user + system) / (measuredMs * 1000);
    const [p50, p99] = [50, 99].map((q) => lateness.getValueAtPercentile(q) / 1000) as [number, number];
    const good = cores < bounds.cores && p99 < bounds.p99LateMs;
    console.log(
      `${partitions} partitions every ${intervalMs} ms: ${Math.round(ok / (measuredMs / 1000))} acknowledged a second, ${cores.toFixed(2)} of a core (allowed ${bounds.cores}), late by ${p50.toFixed(1)} ms (median) and ${p99.toFixed(1)} ms (p99; allowed ${bounds.p99LateMs}): ${good ? 'good' : 'NOT GOOD'}`,
    );
    return good;
  } finally {
    await removeCluster(docker, id);
  }
}
