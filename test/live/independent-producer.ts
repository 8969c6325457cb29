/**
 * Measures an outage independently of the probe: with Kafka's own Java producer in a container, and with its
 * own clock.
 */

import { ownerLabels } from '../../src/drivers/docker/engine/ownership.ts';
import { findKafkaImage } from '../../src/drivers/docker/images/kafka-image.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import { docker } from './engine.ts';

const topic = 'independent';
const recordsPerSecond = 50;
/** The resolution, in ms: the interval between records, and the longest backoff of the Java client. */
export const resolutionMs = 1_000 / recordsPerSecond + 1_000;

export interface IndependentProducer {
  /** Stops the producer. Returns when each record was acknowledged, in ms by its own clock. */
  end(): Promise<number[]>;
}

/** Starts the producer on the only running cluster. */
export async function startIndependentProducer(): Promise<IndependentProducer> {
  const servers = await bootstrapServers();
  const admin = openAdmin({ bootstrapServers: servers }, 'independent-admin');
  await admin.createTopic({
    name: topic,
    partitions: 1,
    replicationFactor: 3,
    config: { 'min.insync.replicas': '2' },
  });
  await admin.close();
  return await startProducer(servers);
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
async function startProducer(servers: readonly string[]): Promise<IndependentProducer> {
  const image = await findKafkaImage(docker, { version: '3.9.2', say: () => {} });
  const container = await docker.createContainer({
    Image: image.reference,
    Entrypoint: ['java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'],
    Cmd: [
      ...['-cp', '/opt/kafka/libs/*', 'org.apache.kafka.tools.VerifiableProducer'],
      ...['--bootstrap-server', servers.join(','), '--topic', topic],
      ...['--throughput', String(recordsPerSecond), '--acks', '-1'],
    ],
    Labels: ownerLabels('independent'),
    HostConfig: { NetworkMode: 'host', CpuShares: 8192 },
  });
  await container.start();
  return {
    async end(): Promise<number[]> {
      const raw = (await container.logs({ stdout: true, stderr: false, follow: false })) as unknown as Buffer;
      await container.remove({ force: true, v: true });
      return textOf(raw)
        .split('\n')
        .filter((line) => line.includes('producer_send_success'))
        .map((line) => JSON.parse(line).timestamp);
    },
  };
}

/** Docker puts eight bytes before each piece of output: a stream number and the piece's length. */
function textOf(raw: Buffer): string {
  const pieces: Buffer[] = [];
  for (let at = 0; at + 8 <= raw.length; ) {
    const length = raw.readUInt32BE(at + 4);
    pieces.push(raw.subarray(at + 8, at + 8 + length));
    at += 8 + length;
  }
  return Buffer.concat(pieces).toString();
}
