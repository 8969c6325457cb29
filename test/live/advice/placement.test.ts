/** The computed effects of lost brokers and racks, against what an independent producer finds. */

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test, vi } from 'vitest';
import { ownerLabels } from '../../../src/drivers/docker/engine/ownership.ts';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { startCluster } from '../../../src/index.ts';
import { librdkafkaPackage } from '../../../src/kafka/clients/librdkafka-package.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { fetchClusterState } from '../../../src/kafka/requests/partitions.ts';
import { fetchReassignments } from '../../../src/kafka/requests/reassignments.ts';
import { enterProject } from '../../jobs/config/project/in-project.ts';
import { placeAtRandom } from '../../jobs/risks/files.ts';
import { docker } from '../engine.ts';
import { execute } from '../program.ts';
import { linkLibrdkafka } from '../teams/copy-team.ts';

const topics = placeAtRandom(91, { topics: 24, partitions: 9, brokers: 6 });
const partitions = topics.flatMap(({ name, replicas }) => replicas.map((_, index) => [name, index] as const));

/** Sends one record to each partition with librdkafka. */
async function findUnwritable(servers: readonly string[]): Promise<string[]> {
  const { KafkaJS } = createRequire(`${process.cwd()}/`)(librdkafkaPackage);
  const producer = new KafkaJS.Kafka().producer({
    'bootstrap.servers': servers.join(),
    acks: -1,
    'message.timeout.ms': 12_000,
    'retry.backoff.ms': 1_000,
    log_level: 0,
  });
  await producer.connect();
  const sends = await Promise.allSettled(
    partitions.map(([topic, partition]) => producer.send({ topic, messages: [{ partition, value: 'x' }] })),
  );
  await producer.disconnect();
  return partitions.flatMap((each, i) => (sends[i]!.status === 'rejected' ? each.join('/') : [])).sort();
}

const readPrediction = (failure: string): string[] =>
  readFileSync('kafka-chaos/partitions-at-risk.tsv', 'utf8')
    .split('\n')
    .map((line) => line.split('\t'))
    .flatMap(([of, topic, index]) => (of === failure ? `${topic}/${index}` : []))
    .sort();

/** With the class behind kafka-reassign-partitions.sh. */
async function applyReassignment(server: string): Promise<void> {
  const { reference } = await findKafkaImage(docker, { version: '3.9.2', say: () => {} });
  const tool = `java -cp '/opt/kafka/libs/*' org.apache.kafka.tools.reassign.ReassignPartitionsCommand --bootstrap-server ${server}`;
  const container = await docker.createContainer({
    Image: reference,
    Entrypoint: [
      'sh',
      '-c',
      `echo "$PLAN" > /tmp/plan.json && ${tool} --reassignment-json-file /tmp/plan.json --execute`,
    ],
    Env: [`PLAN=${readFileSync('kafka-chaos/reassignment.json', 'utf8')}`],
    Labels: ownerLabels('independent'),
    HostConfig: { NetworkMode: 'host' },
  });
  await container.start();
  const { StatusCode } = await container.wait();
  await container.remove({ v: true });
  expect(StatusCode).toBe(0);
}

test.each([
  ['kraft', {}],
  ['zk', { 'zookeeper.session.timeout.ms': '9000', 'zookeeper.connection.timeout.ms': '18000' }],
] as const)(
  'in %s, exactly the predicted partitions refuse writes, also after the reassignment',
  async (mode, own) => {
    enterProject({});
    await linkLibrdkafka('.');
    const broker = { 'min.insync.replicas': '2', ...own };
    await using cluster = await startCluster({ mode, brokers: 6, zones: 3, settings: { broker } });
    await using admin = openAdmin(cluster.access, 'placement');
    for (const topic of topics)
      await admin.createTopic({ ...topic, partitions: 9, replicationFactor: topic.replicas[0]!.length });
    await cluster.reset();
    expect(await findUnwritable(cluster.bootstrapServers)).toEqual([]);

    const fail = async (kind: 'rack' | 'broker', name: string): Promise<string[]> => {
      await cluster.inject('kill', kind === 'rack' ? { zone: name } : { node: `broker-${name}` });
      const listBrokers = async () => (await admin.topicState('topic-0')).brokers;
      await vi.waitFor(async () => expect(await listBrokers()).toHaveLength(kind === 'rack' ? 4 : 5), {
        timeout: 90_000,
        interval: 500,
      });
      // A write that waits for a dead follower holds up all later writes on its connection.
      const countWaiting = async () => {
        const { brokers, partitions } = await admin.connections.sendToAny(fetchClusterState);
        return [...partitions.values()].filter(
          ({ leader, isr }) => leader !== null && isr.some((id) => !brokers.has(id)),
        ).length;
      };
      console.log(`${mode}: ${await countWaiting()} ISRs still have a dead broker`);
      await vi.waitFor(async () => expect(await countWaiting()).toBe(0), { timeout: 60_000, interval: 500 });
      const found = await findUnwritable((await listBrokers()).map(({ server }) => server));
      const predicted = readPrediction(`${kind} ${name}`);
      console.log(
        `${mode}, ${kind} ${name}: ${found.length} of ${partitions.length} unwritable, ${predicted.length} predicted`,
      );
      const registered = (await listBrokers()).map(({ id }) => id);
      expect(found, `with the brokers ${registered}`).toEqual(predicted);
      await cluster.reset();
      return found;
    };

    const { stdout } = await execute(['init', cluster.bootstrapServers[0]!]);
    console.log(stdout);
    expect(stdout).toContain('✗ rack-placement');
    for (const rack of 'abc') await fail('rack', rack);
    for (const id of '156') await fail('broker', id);

    await applyReassignment(cluster.bootstrapServers[0]!);
    await vi.waitFor(async () => expect((await fetchReassignments(admin.connections)).size).toBe(0), 90_000);
    await cluster.reset();
    const refreshed = await execute(['init', cluster.bootstrapServers[0]!, '--refresh']);
    console.log(refreshed.stdout);
    expect(refreshed.stdout).toMatch(/Risk gone +rack-placement/);
    expect(refreshed.stdout).not.toContain('✗ rack-placement');
    const sound = topics.filter(
      ({ replicas, config }) => Number(config['min.insync.replicas'] ?? 2) < replicas[0]!.length,
    );
    const unwritable = await fail('rack', 'a');
    expect(unwritable.filter((each) => sound.some(({ name }) => each.startsWith(`${name}/`)))).toEqual([]);
  },
);
