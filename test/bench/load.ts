/**
 * What the load costs. First its highest rate through Toxiproxy, beside that of Kafka's ProducerPerformance
 * on brokers of the same image and configuration that reach each other directly. Then the memory of
 * kafka-chaos at two rates.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { formatBytes, formatRate } from '../../src/base/text/bytes.ts';
import { bootCluster, newClusterId } from '../../src/drivers/docker/boot.ts';
import { startContainer } from '../../src/drivers/docker/container.ts';
import { removeCluster } from '../../src/drivers/docker/engine/leftovers.ts';
import { ownerLabels } from '../../src/drivers/docker/engine/ownership.ts';
import { prepareEnvironment } from '../../src/drivers/docker/environment.ts';
import { followLog } from '../../src/drivers/docker/logs.ts';
import { startNodeProcess } from '../../src/drivers/docker/node-process.ts';
import { driveGenerators, spawnGenerator } from '../../src/features/load/run/generator.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import { defaultSizes, newestKafkaVersion } from '../../src/model/cluster/mode.ts';
import { createTopology, getPort } from '../../src/model/cluster/topology.ts';

const [topic, partitions, recordBytes] = ['load', 6, 1_000];
const [warmUpSeconds, measuredSeconds] = [15, 10];
const bounds = { share: 0.8, memoryGrowth: 1.15 };
/**
 * ProducerPerformance gets the large batches that our generator has. With its default of 16 kB it would be
 * easy to beat.
 */
const producerSettings = ['acks=all', 'batch.size=1000000', 'linger.ms=10'];

const topology = createTopology('kraft-combined', defaultSizes);
const settings = {
  broker: {
    'num.partitions': `${partitions}`,
    'default.replication.factor': '3',
    'min.insync.replicas': '2',
  },
};
const { signal } = new AbortController();
type Environment = Awaited<ReturnType<typeof prepareEnvironment>>;

export async function benchLoad(repeats: number, only: string | undefined): Promise<boolean> {
  const isFast = only === 'memory' || (await compareRates(repeats));
  const isLevel = only === 'rate' || (await compareMemory());
  return isFast && isLevel;
}

async function compareRates(repeats: number): Promise<boolean> {
  const environment = await prepareEnvironment(
    { kafkaVersion: newestKafkaVersion, image: undefined },
    console.error,
    signal,
  );
  const shares: number[] = [];
  for (let round = 0; round < repeats; round++) {
    const ours = await withCluster(environment, measureOurs);
    const theirs = await withCluster(environment, measureProducerPerformance);
    shares.push(ours / theirs);
    console.log(
      `our load through Toxiproxy: ${formatRate(ours)}; ProducerPerformance without it: ${formatRate(theirs)}`,
    );
  }
  const share = shares.sort((a, b) => a - b)[Math.floor((repeats - 1) / 2)]!;
  console.log(`median: ${Math.round(share * 100)} % (at least ${bounds.share * 100} % is required)`);
  return share >= bounds.share;
}

async function withCluster(environment: Environment, measure: typeof measureOurs): Promise<number> {
  const id = newClusterId();
  try {
    return await measure(environment, id);
  } finally {
    await removeCluster(environment.docker, id);
  }
}

async function measureOurs({ docker, image, toxiproxyImage }: Environment, id: string): Promise<number> {
  const { access } = await bootCluster(docker, id, { topology, image, toxiproxyImage, settings }, signal);
  await using admin = openAdmin(access, 'kafka-chaos');
  await admin.createTopic({ name: topic, partitions, replicationFactor: 3, config: {} });
  const seconds: { writtenBytes: number; forMs: number }[] = [];
  const task = { topic, partitions, recordBytes, bytesPerSecond: 2e9, consumers: 0, dataBytes: 0 };
  await using generator = driveGenerators([spawnGenerator()], access, task, {
    onTotals: (totals) => seconds.push(totals),
    onFailure: console.error,
  });
  generator.run();
  await sleep((warmUpSeconds + measuredSeconds) * 1_000);
  const measured = seconds.slice(-measuredSeconds);
  const sum = (field: 'writtenBytes' | 'forMs') => measured.reduce((total, each) => total + each[field], 0);
  return (sum('writtenBytes') * 1_000) / sum('forMs');
}

async function measureProducerPerformance(
  { docker, image, toxiproxyImage }: Environment,
  id: string,
): Promise<number> {
  const shared = await docker.createNetwork({
    Name: `kafka-chaos-${id}-direct`,
    Internal: true,
    Labels: ownerLabels(id),
  });
  // In the network that all nodes share, their names lead to them instead of to Toxiproxy.
  const launch: typeof startNodeProcess = async (engine, options) => {
    const Container = options.host.container.id;
    await options.host.network.disconnect({ Container });
    await shared.connect({ Container, EndpointConfig: { Aliases: [options.node.name] } });
    return await startNodeProcess(engine, options);
  };
  await bootCluster(docker, id, { topology, image, toxiproxyImage, settings, launch }, signal);
  const servers = topology.nodes.map(
    (node) => `${node.name}:${getPort(topology.nodes, node, 'replication')}`,
  );
  const producer = await startContainer(docker, id, 'producer-performance', {
    Image: image.reference,
    Entrypoint: ['java', '-cp', '/opt/kafka/libs/*', 'org.apache.kafka.tools.ProducerPerformance'],
    Cmd: [
      ...[
        '--topic',
        topic,
        '--record-size',
        `${recordBytes}`,
        '--num-records',
        '1000000000',
        '--throughput',
        '-1',
      ],
      ...['--producer-props', `bootstrap.servers=${servers}`, ...producerSettings],
    ],
    HostConfig: { NetworkMode: shared.id },
  });
  // It prints its rate every five seconds.
  const rates: number[] = [];
  for await (const line of followLog(producer)) {
    const perSecond = /records sent, ([\d.]+) records\/sec/.exec(line)?.[1];
    if (perSecond !== undefined) rates.push(Number(perSecond) * recordBytes);
    if (rates.length * 5 < warmUpSeconds + measuredSeconds) continue;
    const measured = rates.slice(warmUpSeconds / 5);
    return measured.reduce((a, b) => a + b) / measured.length;
  }
  throw new Error('ProducerPerformance has exited');
}

async function compareMemory(): Promise<boolean> {
  const [low, high] = [await measureMemory('1MB/s'), await measureMemory('20MB/s')];
  console.log(
    `at 20 MB/s, both together need ${(high / low).toFixed(2)} times as much (at most ${bounds.memoryGrowth} is allowed)`,
  );
  return high / low <= bounds.memoryGrowth;
}

/** @returns the sum of the peak resident memory of kafka-chaos and of its generator, in bytes */
async function measureMemory(rate: string): Promise<number> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-bench-'));
  const args = [
    'run',
    'kill-leader',
    '--mode',
    'kraft-combined',
    '--load',
    rate,
    '--no-retry',
    '--out',
    join(folder.path, 'results'),
  ];
  const run = spawn(process.execPath, [join(import.meta.dirname, '../../src/cli.ts'), ...args], {
    stdio: 'ignore',
  });
  const peaks = { own: 0, generator: 0 };
  const read = (pid: unknown, file: string) => {
    try {
      return readFileSync(`/proc/${pid}/${file}`, 'utf8');
    } catch {
      return '';
    }
  };
  const readPeak = (pid: unknown) => Number(/VmHWM:\s*(\d+)/.exec(read(pid, 'status'))?.[1] ?? 0) * 1024;
  const sampling = setInterval(() => {
    const children = read(run.pid, `task/${run.pid}/children`).split(' ');
    const generator = children.find((pid) => read(pid, 'cmdline').includes('load/run/program'));
    peaks.own = Math.max(peaks.own, readPeak(run.pid));
    peaks.generator = Math.max(peaks.generator, readPeak(generator));
  }, 500);
  const [status] = await once(run, 'exit');
  clearInterval(sampling);
  if (peaks.generator === 0) throw new Error('the process of the load generator was not found');
  console.log(
    `kill-leader at ${rate} (exit status ${status}): kafka-chaos ${formatBytes(peaks.own)}, its generator ${formatBytes(peaks.generator)}`,
  );
  return peaks.own + peaks.generator;
}
