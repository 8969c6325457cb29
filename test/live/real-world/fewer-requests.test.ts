/**
 * `watch` on services that only speak Kafka's protocol. No such service runs here: a filter hides requests
 * and versions of a real Kafka, so these tests show what kafka-chaos does with a small offer, and nothing
 * about the behaviour of any real service.
 */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { withoutReleases, withoutTopicIds } from '../../../src/jobs/watch/comparable.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { sendRequest } from '../../../src/kafka/requests/apis.ts';
import type { ClusterPart } from '../../../src/model/cluster/description.ts';
import { listBrokerErrors } from './broker-errors.ts';
import { hasPassed, listFailedChecks, listTruncatedTopics } from './checks.ts';
import { findFreePort, host, type KafkaProcesses, startKafka } from './kafka-process.ts';
import { type Limits, type Service, startRequestFilter } from './request-filter.ts';
import { runCli, runWatch } from './run-cli.ts';
import { openShop, type Shop } from './shop.ts';

const records = { ApiVersions: 2, Metadata: 5, Produce: 7, Fetch: 6, ListOffsets: 2 };
const groups = {
  FindCoordinator: 1,
  JoinGroup: 2,
  SyncGroup: 1,
  Heartbeat: 1,
  LeaveGroup: 1,
  OffsetCommit: 3,
  OffsetFetch: 3,
};
/** Metadata and Produce as Azure Event Hubs has them, and other requests of the same age. */
const small: Limits = {
  ...records,
  ...groups,
  ListGroups: 1,
  DescribeGroups: 1,
  CreateTopics: 2,
  DeleteTopics: 1,
  DescribeConfigs: 1,
};
/** Metadata, Fetch and Produce as Redpanda had them in 2024. */
const large: Limits = {
  ...small,
  Metadata: 8,
  Fetch: 11,
  ListOffsets: 4,
  OffsetForLeaderEpoch: 4,
  DeleteGroups: 1,
  DescribeAcls: 1,
  DescribeClientQuotas: 0,
};

const stack = new AsyncDisposableStack();
const service: Service = { limits: {}, refused: [] };
let kafka: KafkaProcesses;
let shop: Shop;
let address: string;

beforeAll(async () => {
  const ports = [await findFreePort(), await findFreePort(), await findFreePort()];
  const advertise = (listener: string, id: number) =>
    listener === 'FILTERED' ? `${host}:${ports[id - 1]}` : undefined;
  kafka = stack.use(
    await startKafka({ version: '3.9.2', brokers: 3, listeners: { FILTERED: 'PLAINTEXT' }, advertise }),
  );
  for (const broker of kafka.brokers)
    stack.use(await startRequestFilter(ports[broker.id - 1]!, broker.ports.FILTERED!, service));
  shop = stack.use(await openShop(kafka));
  address = advertise('FILTERED', 1)!;
});
afterEach(() => {
  expect(service.refused.splice(0)).toEqual([]);
  expect(listBrokerErrors(kafka)).toEqual([]);
});
afterAll(() => stack.disposeAsync());

async function watch(limits: Limits, change: () => Promise<void>, options: string[] = []) {
  service.limits = limits;
  const { readRun, text } = await runWatch(kafka.folder, [address, ...options], change);
  const run = readRun();
  expect(run.safety.acknowledged).toBeGreaterThan(0);
  const { unsupported = [], findings } = run.change!;
  return {
    run,
    text,
    verdict: run.decision!.verdict,
    notCompared: unsupported.map(({ subject }) => subject),
    notChecked: findings.filter(({ state }) => state === 'not-checked').map(({ statement }) => statement),
  };
}

const restart = async () => {
  await kafka.brokers[1]!.stop();
  await kafka.brokers[1]!.start();
  await shop.waitUntilInSync();
};
const alwaysLacking = ['SCRAM users', withoutTopicIds, withoutReleases];

test('with leader epochs, a restart is a Go that covers the records', async () => {
  await using admin = openAdmin({ bootstrapServers: kafka.bootstrapServers }, 'operator');
  const entities = [{ entityType: 'client-id', entityName: 'backfill' } as const];
  const ops = [{ key: 'producer_byte_rate', value: 1_000, remove: false } as const];
  await admin.connections.sendToAny((connection) =>
    sendRequest(connection, 'AlterClientQuotas', [{ entities, ops }], false),
  );

  const { run, text, ...result } = await watch(large, restart);
  expect(result).toEqual({ verdict: 'go', notCompared: alwaysLacking, notChecked: [] });
  expect(hasPassed(run, 'topic-records')).toBe(true);
  expect(text).toMatch(/\b1 quota/);
  expect(text).not.toContain('ZooKeeper');
  expect((await shop.administer((each) => each.listGroups())).groups).toMatchObject([{ groupId: 'billing' }]);
});

test('without leader epochs, a restart is a Go that claims nothing about the records', async () => {
  const { run, text, ...result } = await watch(small, restart);
  expect(result, text).toEqual({
    verdict: 'go',
    notCompared: ['ACLs', 'quotas', ...alwaysLacking],
    // Those of the team's topics, and the test records on followers.
    notChecked: ['topic-records', 'topic-records'],
  });
  expect(hasPassed(run, 'topic-records')).toBeNull();
});

test('with only the requests for records, an existing topic is enough, and a loss is still a No-go', async () => {
  await shop.createTopic('probe');
  const recreate = async () => {
    await shop.administer((admin) => admin.deleteTopics({ topics: ['archive'] }));
    await shop.createTopic('archive');
  };
  const limits = { ...records, Metadata: 7, Produce: 3 };
  const { run, verdict, notCompared, notChecked } = await watch(limits, recreate, ['--topic', 'probe']);
  expect([verdict, listFailedChecks(run)]).toEqual(['no-go', ['topic-records']]);
  expect(listTruncatedTopics(run)).toEqual(['archive']);
  expect(notChecked).toContain('groups-resume');
  const lacking: ClusterPart[] = ['settings of topics', 'settings of brokers', 'committed offsets'];
  expect(notCompared).toEqual(expect.arrayContaining(lacking));
});

test.each<[Limits, RegExp]>([
  [{ ...small, Metadata: 3 }, /Metadata.*\b4, 7, 8\b/],
  [{ ...small, ListOffsets: undefined }, /ListOffsets/],
  [{ ...small, DeleteTopics: undefined }, /DeleteTopics.*--topic/],
])('names the request without which it cannot start: %$', async (limits, request) => {
  service.limits = limits;
  const { status, text } = await runCli(kafka.folder, ['watch', address, '--dry-run']);
  expect(text).toMatch(request);
  expect(status).toBe(64);
});
