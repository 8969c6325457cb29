/** The experiments for any cluster work on a StatefulSet, and report the outage that another team's client has had. */
import { beforeAll, expect, test } from 'vitest';
import { attach, onCluster, writeExperiment } from './attach-user.ts';
import { measureOutage } from './measure-outage.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { deployKafka, type Kafka } from './stateful-set.ts';
import { createUser, type User } from './user.ts';

let namespace: Namespace;
let kafka: Kafka;

beforeAll(async () => {
  namespace = await createNamespace();
  kafka = await deployKafka(namespace, { firstNodePort: 30100 });
  return () => namespace[Symbol.asyncDispose]();
});

/** @param atLeastMs so that two clients without any outage do not agree */
async function compareOutages(user: User, experiment: string, atLeastMs: number) {
  await kafka.waitUntilHealthy();
  const { result, truth } = await measureOutage(kafka, async (startCounting) => {
    expect(await attach(user, namespace, kafka)).toMatch(/node-0 \S+ pod kafka-0 .*node-2 \S+ pod kafka-2 /);
    const running = user.start(['run', experiment, ...onCluster]);
    // The proxies reset all connections before the warm-up.
    await running.says(/warming up/);
    startCounting();
    return await running.ended;
  });
  const run = user.readRun('results');
  const reportedMs = run.produce.longestMs!;
  console.log(`${experiment}: kafka-chaos ${reportedMs} ms, the independent client ${truth.gapMs} ms`);
  expect(result.status).toBe(0);
  expect(truth).toMatchObject({ isStopped: false, lost: 0, deleted: 0 });
  expect(truth.gapMs).toBeGreaterThanOrEqual(atLeastMs);
  expect(Math.abs(reportedMs - truth.gapMs)).toBeLessThanOrEqual(Math.max(500, 0.1 * truth.gapMs));
  return run;
}

test('every broker has a Kubernetes node of its own, and its JVM is process 1', async () => {
  const pods = await namespace.list('pods');
  expect(new Set(pods.map(({ spec }) => spec.nodeName)).size).toBe(3);
  expect(await namespace.run('exec', kafka.pods[0]!, '--', 'cat', '/proc/1/comm')).toBe('java\n');
});

test.each(['kill-leader', 'frozen-leader', 'isolated-leader'])('%s', async (experiment) => {
  await compareOutages(createUser(), experiment, 5_000);
});

test('a latency between the clients and a leader', async () => {
  const user = createUser();
  const latencyMs = 1_000;
  const experiment = writeExperiment(user, [
    { do: 'inject', fault: 'latency', target: { from: 'clients', to: { leaderOf: 0 } }, with: { latencyMs } },
    { do: 'wait', durationMs: 8_000 },
    { do: 'heal' },
  ]);
  const run = await compareOutages(user, experiment, latencyMs);
  expect(run.latencyMs.before.p50).toBeLessThan(latencyMs / 2);
  expect(run.latencyMs.during.max).toBeGreaterThanOrEqual(latencyMs);
});
