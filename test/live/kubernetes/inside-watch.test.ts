/** `watch` as a Job during `kubectl rollout restart`, with two kinds of probes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Kafka as Client, ConfigResourceTypes, logLevel, Partitioners } from 'kafkajs';
import { beforeAll, expect, test } from 'vitest';
import { packageFolder } from '../../../src/base/installation.ts';
import '../../with-kafkajs-fixes.ts';
import { startJob } from './job.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { deployKafka, java, type Kafka } from './stateful-set.ts';

const topic = 'orders';
const bytesPerSecond = 400_000;
const catchUpRate = 2 * bytesPerSecond;

let namespace: Namespace;
let kafka: Kafka;

beforeAll(async () => {
  await using stack = new AsyncDisposableStack();
  namespace = stack.use(await createNamespace());
  // Small fetches and a short window, so that the throttle allows no burst.
  const settings = { 'replica.fetch.max.bytes': 65_536, 'replication.quota.window.num': 2 };
  kafka = await deployKafka(namespace, { firstNodePort: 30300, settings });
  stack.use(await startTraffic());
  const owned = stack.move();
  return () => owned.disposeAsync();
});

const createClient = () => new Client({ brokers: kafka.bootstrapServers, logLevel: logLevel.NOTHING });

/** A throttle stands in for a large backlog. */
async function throttleBroker(id: number, rate: number): Promise<void> {
  const admin = createClient().admin();
  const configEntries = [{ name: 'follower.replication.throttled.rate', value: String(rate) }];
  const resources = [{ type: ConfigResourceTypes.BROKER, name: String(id), configEntries }];
  await admin.alterConfigs({ validateOnly: false, resources });
  await admin.disconnect();
}

async function throttleBrokers(rate: number): Promise<void> {
  for (const id of kafka.pods.keys()) await throttleBroker(id, rate);
}

async function startTraffic(): Promise<AsyncDisposable> {
  const client = createClient();
  const admin = client.admin();
  const configEntries = [{ name: 'follower.replication.throttled.replicas', value: '*' }];
  await admin.createTopics({ topics: [{ topic, numPartitions: 3, configEntries }], waitForLeaders: false });
  await admin.disconnect();
  await throttleBrokers(catchUpRate);

  const producer = client.producer({
    createPartitioner: Partitioners.DefaultPartitioner,
    retry: { retries: 0 },
  });
  await producer.connect();
  const messages = [{ value: Buffer.alloc(bytesPerSecond / 10) }];
  // Writes fail during the restarts. It is for `watch` to judge that.
  const writing = setInterval(() => producer.send({ topic, messages }).catch(() => {}), 100);
  return {
    async [Symbol.asyncDispose]() {
      clearInterval(writing);
      await producer.disconnect();
    },
  };
}

const readPodUids = async () =>
  await Promise.all(kafka.pods.map(async (pod) => (await namespace.get('pod', pod)).metadata.uid));

async function watchRollout(afterRollout?: () => Promise<void>) {
  const before = await readPodUids();
  const job = startJob(namespace, 'watch');
  if (afterRollout) await job.says(/roll out complete/).then(afterRollout);
  const { results, status } = await job.ended;
  expect((await readPodUids()).filter((uid) => before.includes(uid))).toEqual([]);
  expect(readFileSync(join(results!, 'report.html'), 'utf8')).toContain('</html>');
  const { decision, change } = job.readRun();
  const restarts = change!.findings.filter(({ statement }) => statement === 'safe-restarts');
  return { status, verdict: decision!.verdict, restarts: restarts.map(({ state }) => state) };
}

test('No-go with a probe that only checks the port', async () => {
  // At the usual rate, the first broker can catch up before Kubernetes notices its open port.
  await throttleBroker(2, 1_000);
  const { restarts, ...ended } = await watchRollout(() => throttleBroker(2, catchUpRate));
  expect(restarts).toContain('broken');
  expect(ended).toEqual({ status: 1, verdict: 'no-go' });
});

test('Go with the probe that waits for the ISR, which also lets all brokers start at once', async () => {
  const patch = readFileSync(join(packageFolder, 'compose/kubernetes/wait-for-isr.yaml'), 'utf8');
  // Our image has Kafka's tools, but not their start scripts.
  const tool = `${java} -Xmx128m org.apache.kafka.tools.TopicCommand`;
  // One pod can return much later than the others, and would need minutes to catch up at the usual rate.
  await throttleBrokers(100 * catchUpRate);
  await namespace.run(
    'patch',
    'statefulset',
    kafka.name,
    `--patch=${patch.replace('kafka-topics.sh', tool)}`,
  );
  await namespace.run('delete', 'pods', ...kafka.pods, '--grace-period=1');
  await kafka.waitUntilHealthy();
  await throttleBrokers(catchUpRate);

  expect(await watchRollout()).toMatchObject({ status: 0, verdict: 'go' });
});
