/** The computed effects of lost brokers and racks, against what an independent producer finds. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test, vi } from 'vitest';
import { ownerLabels } from '../../../src/drivers/docker/engine/ownership.ts';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { startCluster } from '../../../src/index.ts';
import { librdkafkaPackage } from '../../../src/kafka/clients/librdkafka-package.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { describeConfig } from '../../../src/kafka/requests/configuration.ts';
import { fetchClusterState } from '../../../src/kafka/requests/partitions.ts';
import { enterProject } from '../../session/project/in-project.ts';
import { placeAtRandom, readCommands } from '../../session/risks/files.ts';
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

const impactsPath = 'kafka-chaos/partitions-at-risk.tsv';

const readPrediction = (failure: string): string[] =>
  (existsSync(impactsPath) ? readFileSync(impactsPath, 'utf8') : '')
    .split('\n')
    .map((line) => line.split('\t'))
    .flatMap(([of, topic, index]) => (of === failure ? `${topic}/${index}` : []))
    .sort();

const toolClasses: Record<string, string> = {
  'kafka-reassign-partitions.sh': 'org.apache.kafka.tools.reassign.ReassignPartitionsCommand',
  'kafka-configs.sh': 'kafka.admin.ConfigCommand',
};

/** Runs the class behind one of Kafka's scripts, and returns its output. */
async function runTool(command: string): Promise<string> {
  const { reference } = await findKafkaImage(docker, { version: '3.9.2', say: () => {} });
  const java = command.replace(/^\S+/, (script) => `java -cp '/opt/kafka/libs/*' ${toolClasses[script]}`);
  const file = /--reassignment-json-file (\S+)/.exec(command)?.[1] ?? 'reassignment.json';
  const container = await docker.createContainer({
    Image: reference,
    Entrypoint: ['sh', '-c', `cd /tmp && mkdir reassignment-batches && echo "$PLAN" > ${file} && ${java}`],
    Env: [`PLAN=${readFileSync(`kafka-chaos/${file}`, 'utf8')}`],
    Tty: true,
    Labels: ownerLabels('independent'),
    HostConfig: { NetworkMode: 'host' },
  });
  await container.start();
  const { StatusCode } = await container.wait();
  const output = String(await container.logs({ stdout: true, stderr: true }));
  await container.remove({ v: true });
  expect(StatusCode, `${command}\n${output}`).toBe(0);
  return output;
}

/** Does what reassignment.md says. */
async function applyPlan(server: string): Promise<void> {
  for (const command of readCommands('kafka-chaos').map((each) => each.replace('HOST:9092', server))) {
    console.log(command);
    if (command.endsWith('--verify'))
      await expect
        .poll(() => runTool(command), { timeout: 180_000 })
        .toContain('Clearing broker-level throttles');
    else await runTool(command);
  }
}

test('with two racks, only the quorum is at risk after the commands of the plan', async () => {
  enterProject({});
  const broker = { 'min.insync.replicas': '2' };
  await using cluster = await startCluster({ mode: 'kraft', brokers: 4, zones: 2, settings: { broker } });
  await using admin = openAdmin(cluster.access, 'placement');
  // Together, they need two batches.
  for (const replicationFactor of [1, 2, 3])
    await admin.createTopic({
      name: `copies-${replicationFactor}`,
      partitions: 70,
      replicationFactor,
      config: {},
    });
  await cluster.reset();
  const server = cluster.bootstrapServers[0]!;
  const { stdout } = await execute(['init', server]);
  console.log(stdout);
  expect(stdout).toMatch(/✗ too-few-replicas.*✗ rack-placement.*reassignment-batches/s);

  await applyPlan(server);
  const config = await describeConfig(admin, { broker: 1 });
  expect(config.get('leader.replication.throttled.rate')?.isOverridden).not.toBe(true);
  const refreshed = await execute(['init', server, '--refresh']);
  console.log(refreshed.stdout);
  expect(refreshed.stdout.match(/(?<=✗ )[a-z-]+(?=:)/g)).toEqual(['weak-quorum']);
  expect(readdirSync('kafka-chaos').filter((name) => name.startsWith('reassignment'))).toEqual([]);
});

test('exactly the predicted partitions refuse writes, also after the reassignment', async () => {
  enterProject({});
  await linkLibrdkafka('.');
  const broker = { 'min.insync.replicas': '2' };
  await using cluster = await startCluster({ mode: 'kraft', brokers: 6, zones: 3, settings: { broker } });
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
    console.log(`${await countWaiting()} ISRs still have a dead broker`);
    await vi.waitFor(async () => expect(await countWaiting()).toBe(0), { timeout: 60_000, interval: 500 });
    const found = await findUnwritable((await listBrokers()).map(({ server }) => server));
    const predicted = readPrediction(`${kind} ${name}`);
    console.log(
      `${kind} ${name}: ${found.length} of ${partitions.length} unwritable, ${predicted.length} predicted`,
    );
    const registered = (await listBrokers()).map(({ id }) => id);
    expect(found, `with the brokers ${registered}`).toEqual(predicted);
    await cluster.reset();
    return found;
  };

  const { stdout } = await execute(['init', cluster.bootstrapServers[0]!]);
  console.log(stdout);
  expect(stdout).toContain('✗ rack-placement');
  expect(await fail('rack', 'a')).not.toEqual([]);
  expect(await fail('broker', '5')).not.toEqual([]);

  await applyPlan(cluster.bootstrapServers[0]!);
  await cluster.reset();
  const refreshed = await execute(['init', cluster.bootstrapServers[0]!, '--refresh']);
  console.log(refreshed.stdout);
  expect(refreshed.status, refreshed.stderr).toBe(0);
  expect(refreshed.stdout).not.toContain('✗ rack-placement');
  expect(await fail('rack', 'a')).toEqual([]);
});
