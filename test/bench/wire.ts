/**
 * What it costs to record the requests of a service: the latency of writes with and without the tap, and the
 * size of the events. The mode is a security protocol without a login: PLAINTEXT or SSL.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel, Partitioners, type Producer } from 'kafkajs';
import { bootCluster, newClusterId } from '../../src/drivers/docker/boot.ts';
import { prepareEnvironment } from '../../src/drivers/docker/environment.ts';
import { recordWire } from '../../src/features/service/run/record-wire.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import type { Access } from '../../src/model/cluster/access.ts';
import { defaultSizes, newestKafkaVersion } from '../../src/model/cluster/mode.ts';
import { createTopology } from '../../src/model/cluster/topology.ts';
import { createEmit, startClock } from '../../src/model/history/clock.ts';
import { waitForFullIsr } from '../../src/runner/conditions.ts';

const topic = 'tapped';
const roundMs = 5_000;
const bounds = { latencyRatio: 1.1, bytesPerSecond: 20_000 };

export async function benchWire(repeats: number, security = 'PLAINTEXT'): Promise<boolean> {
  const { signal } = new AbortController();
  const wanted = { kafkaVersion: newestKafkaVersion, image: undefined };
  const { docker, image, toxiproxyImage } = await prepareEnvironment(wanted, console.error, signal);
  const serviceLinks = security === 'SSL' ? 'decrypted' : 'service';
  const topology = createTopology('kraft-combined', { ...defaultSizes, serviceLinks });
  const options = { topology, image, toxiproxyImage, settings: { cluster: { security } } };
  await using cleanUp = new AsyncDisposableStack();
  const cluster = cleanUp.adopt(await bootCluster(docker, newClusterId(), options, signal), (booted) =>
    booted.release(),
  );
  const admin = cleanUp.use(openAdmin(cluster.access, 'kafka-chaos'));
  await admin.createTopic({ name: topic, partitions: 1, replicationFactor: 3, config: {} });
  await waitForFullIsr(admin, topic, 60_000, signal);

  const clock = startClock();
  let [bytes, gaps] = [0, 0];
  const emit = createEmit(clock, (event) => {
    bytes += JSON.stringify(event).length + 1;
    if (event.kind === 'wire-gap') gaps++;
  });
  cleanUp.use(await recordWire(cluster.wire, { clock, emit }));
  const access = cluster.wire!.access!;
  const producers = await Promise.all([cluster.clientAccess, access].map((each) => connect(each, 'bench')));
  for (const producer of producers) cleanUp.defer(() => producer.disconnect());

  const latenciesMs: number[][] = [[], []];
  await repeatFor(2 * roundMs, () => Promise.all(producers.map(write)));
  await repeatFor(repeats * roundMs, async (turn) => {
    for (const index of [turn % 2, 1 - (turn % 2)]) latenciesMs[index]!.push(await write(producers[index]!));
  });
  const [ratio] = [50, 99].map((percent) => {
    const [plain = 0, tapped = 0] = latenciesMs.map(
      (all) => all.sort((a, b) => a - b)[Math.floor((all.length * percent) / 100)],
    );
    console.log(
      `p${percent} of ${latenciesMs[0]!.length} writes: ${plain.toFixed(2)} ms without the tap, ${tapped.toFixed(2)} ms with it (${(tapped / plain).toFixed(3)} times)`,
    );
    return tapped / plain;
  });

  const clients: Record<string, (turn: number) => Promise<unknown>> = {
    calm: () => Promise.all([write(producers[1]!), sleep(100)]),
    'tight loop': () => write(producers[1]!),
    async 'tight loop, with a new client id and connection for each write'(turn) {
      const producer = await connect(access, `bench-${turn}`);
      await write(producer).finally(() => producer.disconnect());
    },
  };
  const rates: number[] = [];
  for (const [name, act] of Object.entries(clients)) {
    bytes = 0;
    const turns = await repeatFor(roundMs, act);
    rates.push((1_000 * bytes) / roundMs);
    console.log(`${name}: ${turns} writes, ${rates.at(-1)!.toFixed()} bytes of events per second`);
  }
  console.log(`gaps: ${gaps}`);
  return (
    gaps === 0 &&
    ratio! <= bounds.latencyRatio &&
    rates.every((rate) => rate > 0 && rate <= bounds.bytesPerSecond)
  );
}

async function connect({ bootstrapServers, tls }: Access, clientId: string): Promise<Producer> {
  const ssl = tls !== undefined && { ca: tls.ca, cert: tls.certificate, key: tls.key };
  const kafka = new Kafka({
    brokers: [...bootstrapServers],
    clientId,
    ssl,
    connectionTimeout: 10_000,
    logLevel: logLevel.NOTHING,
  });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  return producer;
}

/** @returns the latency in ms */
async function write(producer: Producer): Promise<number> {
  const startMs = performance.now();
  await producer.send({ topic, messages: [{ value: Buffer.alloc(1_000) }] });
  return performance.now() - startMs;
}

/** @returns the number of turns */
async function repeatFor(ms: number, act: (turn: number) => Promise<unknown>): Promise<number> {
  const endMs = performance.now() + ms;
  let turns = 0;
  while (performance.now() < endMs) await act(turns++);
  return turns;
}
