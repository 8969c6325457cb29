/**
 * Measures an outage independently of the probe: with Kafka's own Java producer in a container, and with its
 * own clock.
 */

import { ownerLabels } from '../../src/drivers/docker/engine/ownership.ts';
import { findKafkaImage } from '../../src/drivers/docker/images/kafka-image.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import { docker } from './engine.ts';

const topic = 'independent';
const propertiesFile = '/tmp/producer.properties';
const recordsPerSecond = 50;
/** The resolution, in ms: the interval between records, and the longest backoff of the Java client. */
export const resolutionMs = 1_000 / recordsPerSecond + 1_000;

export interface IndependentProducer {
  /** Stops the producer. Returns when each record was acknowledged, in ms by its own clock. */
  end(): Promise<number[]>;
  /** The exceptions of the sends that failed, by their class. It is filled by `end`. */
  exceptions: string[];
}

/** Starts the producer on the only running cluster. `properties` are the lines of its configuration file. */
export async function startIndependentProducer(properties = ''): Promise<IndependentProducer> {
  const servers = await createTopic();
  const args = [
    ...['--bootstrap-server', servers.join(','), '--topic', topic],
    ...['--throughput', String(recordsPerSecond), '--acks', '-1', '--producer.config', propertiesFile],
  ];
  const tool = await startTool('VerifiableProducer', args, properties);
  const exceptions: string[] = [];
  return {
    exceptions,
    async end() {
      const events = (await tool.end()).flatMap(({ line }) => (line.startsWith('{') ? JSON.parse(line) : []));
      const select = (wanted: string) => events.filter(({ name }) => name === wanted);
      exceptions.push(...select('producer_send_error').map(({ exception }) => exception.split('.').at(-1)));
      return select('producer_send_success').map(({ timestamp }) => timestamp);
    },
  };
}

/** Starts Kafka's performance tool. `end` returns the average latency of each period of five seconds. */
export async function startLatencyMeter() {
  const servers = await createTopic();
  const tool = await startTool('ProducerPerformance', [
    ...['--topic', topic, '--num-records', '100000', '--record-size', '100', '--throughput', '5'],
    ...['--producer-props', `bootstrap.servers=${servers.join(',')}`, 'acks=all'],
  ]);
  return {
    end: async () =>
      (await tool.end()).flatMap(({ line, atMs }) => {
        const average = /([\d.]+) ms avg latency/.exec(line)?.[1];
        return average === undefined ? [] : { fromMs: atMs - 5_200, toMs: atMs, latencyMs: Number(average) };
      }),
  };
}

/** @returns the bootstrap servers */
async function createTopic(): Promise<string[]> {
  const servers = await bootstrapServers();
  const admin = openAdmin({ bootstrapServers: servers }, 'independent-admin');
  await admin.createTopic({
    name: topic,
    partitions: 1,
    replicationFactor: 3,
    config: { 'min.insync.replicas': '2' },
  });
  await admin.close();
  return servers;
}

/** The published ports of the only running Toxiproxy, without its API. */
export async function bootstrapServers(): Promise<string[]> {
  const containers = await docker.listContainers({ filters: { name: ['-toxiproxy'] } });
  return containers[0]!.Ports.filter((port) => port.PublicPort && port.PrivatePort > 9_000).map(
    (port) => `127.0.0.1:${port.PublicPort}`,
  );
}

/**
 * In the network of this machine, like all clients. It must write before the fault, on a busy machine too: so
 * its JVM starts with the quick compiler, and ahead of the brokers.
 */
async function startTool(name: string, args: readonly string[], properties = '') {
  const image = await findKafkaImage(docker, { version: '3.9.2', say: () => {} });
  const container = await docker.createContainer({
    Image: image.reference,
    Entrypoint: ['sh', '-c', `echo "$0" > ${propertiesFile} && exec "$@"`, properties],
    Cmd: [
      ...['java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'],
      ...['-cp', '/opt/kafka/libs/*', `org.apache.kafka.tools.${name}`, ...args],
    ],
    Labels: ownerLabels('independent'),
    HostConfig: { NetworkMode: 'host', CpuShares: 8192 },
  });
  await container.start();
  return {
    /** @returns its output, with the time of each line */
    async end() {
      const raw = await container.logs({ stdout: true, stderr: false, follow: false, timestamps: true });
      await container.remove({ force: true, v: true });
      return Array.from(textOf(raw).matchAll(/^(\S+) (.*)$/gm), ([, time, line]) => ({
        atMs: Date.parse(time!),
        line: line!,
      }));
    },
  };
}

/** Docker puts eight bytes before each piece of output: a stream number and the piece's length. */
function textOf(raw: Buffer): string {
  const pieces: Buffer[] = [];
  for (let at = 0; at + 8 <= raw.length;) {
    const length = raw.readUInt32BE(at + 4);
    pieces.push(raw.subarray(at + 8, at + 8 + length));
    at += 8 + length;
  }
  return Buffer.concat(pieces).toString();
}
