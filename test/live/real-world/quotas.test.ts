/** A real broker whose quotas are too small for the probe. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClientQuotaKeyValue } from '@platformatic/kafka';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { restartBeginsWithinMs } from '../../../src/jobs/watch/follow-restarts.ts';
import { type Admin, openAdmin } from '../../../src/kafka/requests/admin.ts';
import { sendRequest } from '../../../src/kafka/requests/apis.ts';
import { sendWithRetries } from '../../../src/kafka/requests/request.ts';
import { listFailedChecks } from './checks.ts';
import { type KafkaProcesses, startKafka } from './kafka-process.ts';
import { runWatch } from './run-cli.ts';

/**
 * A broker throttles for request_percentage for at most one sample. Under a quota, the probe stays so slow
 * that it would not notice the default of 1 s, so the test could not fail.
 */
const settings = { 'quota.window.size.seconds': '3', 'quota.window.num': '4' };
const quotaWindowMs = 12_000;
let kafka: KafkaProcesses;
let admin: Admin;

beforeAll(async () => {
  kafka = await startKafka({ version: '3.9.2', settings });
  admin = openAdmin({ bootstrapServers: kafka.bootstrapServers }, 'test');
  await admin.createTopic({ name: 'orders', partitions: 1, replicationFactor: 1, config: {} });
});
afterAll(async () => {
  await admin?.close();
  await kafka?.[Symbol.asyncDispose]();
});

/** Sets a quota until the test ends: for one client id, or as the default for each. */
async function setQuota(
  key: ClientQuotaKeyValue,
  value: number,
  entityName: string | null = null,
): Promise<void> {
  const alter = (remove: boolean) => {
    const entry = {
      entities: [{ entityType: 'client-id' as const, entityName }],
      ops: [remove ? { key, remove } : { key, value, remove }],
    };
    return sendWithRetries(admin.connections, 'any', 'the quota cannot be changed', (connection) =>
      sendRequest(connection, 'AlterClientQuotas', [entry], false),
    );
  };
  onTestFinished(async () => void (await alter(true)));
  await alter(false);
}

const watch = (maxOutage: string, change: () => Promise<void>) =>
  runWatch(
    kafka.folder,
    [...kafka.bootstrapServers, '--max-outage', maxOutage, '--allow', 'latency'],
    change,
  );

/** Shorter pauses are those of a busy machine. */
const noiseMs = 1_000;

test.each([
  ['producer_byte_rate', 'produce', { default: 100 }],
  // The default also throttles the final read.
  ['consumer_byte_rate', 'consume', { default: 5_000, 'kafka-chaos-reader': 100 }],
  ['request_percentage', 'produce', { 'kafka-chaos-probe': 0.005, 'kafka-chaos-heartbeat': 0.005 }],
] as const)('%s is named, and causes no outage', async (key, part, byClientId) => {
  for (const [id, value] of Object.entries(byClientId))
    await setQuota(key, value, id === 'default' ? null : id);
  // The watch goes on after its command, to wait for restarts.
  const { text, readRun } = await watch('1m', () =>
    sleep(Math.max(0, quotaWindowMs - restartBeginsWithinMs)),
  );
  expect(text).toContain(key);
  const run = readRun();
  expect(run[part]!.longestThrottledMs).toBeGreaterThan(run[part]!.thresholdMs);
  expect(run[part]!.longestMs).toBeLessThan(noiseMs);
  expect(run.errors).toEqual({});
  expect(run.otherTopics!.affected.filter(({ outageMs }) => outageMs! > noiseMs)).toEqual([]);
  expect(run.decision!.verdict).toMatch(/^(go|no change)$/);
});

test('a broker that dies while it throttles the probe is an outage', async () => {
  await setQuota('producer_byte_rate', 30);
  const broker = kafka.brokers[0]!;
  let downMs = 0;
  const { status, readRun } = await watch('3s', async () => {
    await broker.kill();
    const killedMs = performance.now();
    await sleep(3_000);
    await broker.start();
    downMs = performance.now() - killedMs;
  });
  const run = readRun();
  const { produce } = run;
  console.log(
    `the broker was down for ${Math.round(downMs)} ms, and the outage lasted ${produce.longestMs} ms`,
  );
  expect(produce.longestThrottledMs).toBeDefined();
  expect(produce.longestMs).toBeGreaterThan(downMs - noiseMs);
  expect(listFailedChecks(run)).toContain('limit:produce.longestMs');
  expect(status).toBe(1);
});
