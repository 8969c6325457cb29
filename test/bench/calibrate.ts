/**
 * Whether the instrument tells the truth: outages of a known length on a real cluster, measured by the real
 * probe and the real measures. A link that is switched off for two seconds, and a broker that is frozen for
 * as long.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { bootCluster, newClusterId } from '../../src/drivers/docker/boot.ts';
import { removeCluster } from '../../src/drivers/docker/engine/leftovers.ts';
import { prepareEnvironment } from '../../src/drivers/docker/environment.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import { rawProducer } from '../../src/kafka/requests/raw-producer.ts';
import { observeTestMachine } from '../../src/kafka/workloads/observers/test-machine.ts';
import { startProbe } from '../../src/kafka/workloads/probe.ts';
import type { Switches } from '../../src/model/cluster/abilities/switches.ts';
import type { Cluster } from '../../src/model/cluster/cluster.ts';
import { defaultSizes } from '../../src/model/cluster/mode.ts';
import { createTopology, findBroker, type Node } from '../../src/model/cluster/topology.ts';
import { startClock } from '../../src/model/history/clock.ts';
import type { Entry } from '../../src/model/history/entry.ts';
import { addInOrder } from '../../src/model/history/in-order.ts';
import { measureAvailability } from '../../src/model/history/measures/availability.ts';
import type { Window } from '../../src/model/history/measures/windows.ts';
import { waitForFullIsr, waitUntilWritable } from '../../src/runner/conditions.ts';

const topic = 'calibration';
const outageMs = 2_000;
const pauseMs = 3_000;
const intervalMs = 20;
/** What is demanded of the error of a window's length. */
const bounds = { medianMs: 25, p95Ms: 60 };

/** An outage as it was made; both ends lie between the begin and the end of a call. */
interface Truth {
  begin: [earliestNs: number, latestNs: number];
  end: [earliestNs: number, latestNs: number];
}

interface Damage {
  name: string;
  on(cluster: Cluster, leader: Node): Promise<unknown>;
  off(cluster: Cluster, leader: Node): Promise<unknown>;
}

const cuts = new Map<Node, Switches>();

/** The same switches every time: each has a damage of its own. */
function cut({ links, topology }: Cluster, leader: Node): Switches {
  const own = topology.links.filter(({ name }) => name === `clients->${leader.name}`);
  cuts.set(leader, cuts.get(leader) ?? links!.refuse(own));
  return cuts.get(leader)!;
}

const damages: Damage[] = [
  {
    name: 'a link switched off',
    on: (cluster, leader) => cut(cluster, leader).on(),
    off: (cluster, leader) => cut(cluster, leader).off(),
  },
  {
    name: 'a broker frozen',
    on: ({ pausing }, leader) => pausing!.pause(leader),
    off: ({ pausing }, leader) => pausing!.resume(leader),
  },
];

export async function benchCalibrate(repeats: number): Promise<boolean> {
  const { signal } = new AbortController();
  const { docker, image, toxiproxyImage } = await prepareEnvironment(
    { kafkaVersion: '3.9.2', image: undefined },
    console.error,
    signal,
  );
  const topology = createTopology('kraft-combined', defaultSizes);
  const id = newClusterId();
  try {
    const cluster = await bootCluster(docker, id, { topology, image, toxiproxyImage, settings: {} }, signal);
    const admin = openAdmin(cluster.access, 'kafka-chaos');
    await admin.createTopic({ name: topic, partitions: 1, replicationFactor: 3, config: {} });
    await waitForFullIsr(admin, topic, 60_000, signal);
    const { partitions } = await admin.topicState(topic);
    const leader = findBroker(topology, partitions[0]!.leader!);
    await admin.close();
    let good = true;
    for (const damage of damages)
      good = report(damage, await calibrate(cluster, leader, damage, repeats)) && good;
    return good;
  } finally {
    await removeCluster(docker, id);
  }
}

async function calibrate(
  cluster: Cluster,
  leader: Node,
  { on, off }: Damage,
  repeats: number,
): Promise<{ truths: Truth[]; windows: readonly Window[] }> {
  const { access } = cluster;
  const clock = startClock();
  const entries: Entry[] = [];
  const end = new AbortController();
  const record = (entry: Entry) => entries.push(entry);
  observeTestMachine(clock, record, end.signal);
  const producer = await rawProducer({ access, topic, clientId: 'kafka-chaos-probe', giveUpAfterMs: 2_000 });
  const probe = startProbe(clock, { partitions: [0], intervalMs, producer, record, brokerAt: () => 0 });
  await waitUntilWritable(probe, clock, 60_000, end.signal);
  const measuredFrom = clock.now();
  const truths: Truth[] = [];
  const timed = async (work: () => Promise<unknown>): Promise<[number, number]> => {
    const before = clock.now();
    await work();
    return [before, clock.now()];
  };
  for (let n = 0; n < repeats; n++) {
    const begin = await timed(() => on(cluster, leader));
    await sleep(outageMs - (clock.now() - (begin[0] + begin[1]) / 2) / 1e6);
    truths.push({ begin, end: await timed(() => off(cluster, leader)) });
    await sleep(pauseMs);
  }
  await probe.stop();
  end.abort();
  const fold = measureAvailability({ kind: 'produce', intervalMs, partitions: [0] });
  const isMeasured = (entry: Entry) => entry.type === 'event' || entry.invokedNs >= measuredFrom;
  await addInOrder(entries.filter(isMeasured), fold);
  return { truths, windows: fold.result().partitions[0]!.windows };
}

function report({ name }: Damage, { truths, windows }: Awaited<ReturnType<typeof calibrate>>): boolean {
  console.log(`\n${name} for ${outageMs} ms, ${truths.length} times; probed every ${intervalMs} ms`);
  if (windows.length !== truths.length) {
    console.log(`${windows.length} windows were found instead of ${truths.length}`);
    return false;
  }
  const ms = (ns: number) => ns / 1e6;
  const compared = truths.map(({ begin, end }, index) => {
    const { atLeastMs, atMostMs } = windows[index]!;
    const trueMs = ms((end[0] + end[1]) / 2 - (begin[0] + begin[1]) / 2);
    const [shortestMs, longestMs] = [ms(end[0] - begin[1]), ms(end[1] - begin[0])];
    const inside = atLeastMs <= longestMs && atMostMs >= shortestMs;
    return { trueMs, atLeastMs, atMostMs, errorMs: atMostMs - trueMs, inside };
  });
  for (const { trueMs, atLeastMs, atMostMs, errorMs, inside } of compared) {
    const numbers = [trueMs, atLeastMs, atMostMs, errorMs].map((each) => each.toFixed(1).padStart(8));
    console.log(
      `  true ${numbers[0]}  at least ${numbers[1]}  at most ${numbers[2]}  error ${numbers[3]}${inside ? '' : '  OUTSIDE'}`,
    );
  }
  const errors = compared.map(({ errorMs }) => Math.abs(errorMs)).sort((a, b) => a - b);
  const quantile = (q: number) => errors[Math.min(errors.length - 1, Math.ceil(q * errors.length) - 1)]!;
  const [medianMs, p95Ms] = [quantile(0.5), quantile(0.95)];
  const allInside = compared.every(({ inside }) => inside);
  const good = medianMs <= bounds.medianMs && p95Ms <= bounds.p95Ms && allInside;
  console.log(
    `error of "at most": median ${medianMs.toFixed(1)} ms (demanded ${bounds.medianMs}), p95 ${p95Ms.toFixed(1)} ms (demanded ${bounds.p95Ms}); true length within the bounds: ${allInside ? 'always' : 'NOT ALWAYS'}: ${good ? 'good' : 'NOT GOOD'}`,
  );
  return good;
}
