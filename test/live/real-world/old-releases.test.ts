/** `watch` on releases whose brokers lack some of the requests of today's, in clusters that are in use. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import kafkajs from 'kafkajs';
import { expect, test } from 'vitest';
import { withoutTopicIds } from '../../../src/jobs/watch/comparable.ts';
import { acl, createAcls, deleteAcls } from '../../../src/kafka/requests/acls.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { addPartitions } from '../../../src/kafka/requests/topics.ts';
import { getOutageMs } from '../in-use/run-watch.ts';
import { listBrokerErrors } from './broker-errors.ts';
import { hasPassed, listFailedChecks, listTruncatedTopics } from './checks.ts';
import { fetchKafka, host, type KafkaProcesses, startKafka } from './kafka-process.ts';
import { runWatch } from './run-cli.ts';
import { openShop, type Shop } from './shop.ts';

/**
 * Also checks what is true for any change: the outage is the one that the independent client saw, and no
 * broker logged an error.
 */
async function watch(
  kafka: KafkaProcesses,
  shop: Shop,
  change: () => Promise<unknown>,
  options: string[] = [],
) {
  let beganMs = 0;
  const { status, readRun } = await runWatch(
    kafka.folder,
    [kafka.bootstrapServers[0]!, '--recover-within', '60s', ...options],
    async () => {
      beganMs = performance.now();
      await change();
    },
  );
  const [orders] = await shop.independent.finish(beganMs);
  const run = readRun();
  const outageMs = getOutageMs(run, 'orders');
  console.log(
    `orders: ${outageMs} ms by watch, ${orders!.gapMs} ms by the independent client; test topic: ${run.produce.longestMs} ms`,
  );
  expect.soft(listBrokerErrors(kafka)).toEqual([]);
  expect.soft(orders!.lost).toBe(0);
  expect.soft(Math.abs(outageMs - orders!.gapMs)).toBeLessThanOrEqual(Math.max(500, 0.1 * orders!.gapMs));
  const topics = await shop.administer((admin) => admin.listTopics());
  expect.soft(topics.filter((name) => name.startsWith('kafka-chaos'))).toEqual([]);
  const { happenings, unsupported = [] } = run.change!;
  const gaps = Object.fromEntries(unsupported.map(({ subject, reason }) => [subject, reason]));
  const departures = happenings.filter(({ what }) => what === 'left').map(({ broker }) => broker);
  return { run, status, verdict: run.decision!.verdict, gaps, departures };
}

const gapsOf24 = {
  quotas: expect.stringContaining('DescribeClientQuotas'),
  'SCRAM users': expect.stringContaining('DescribeUserScramCredentials'),
  [withoutTopicIds]: expect.any(String),
};
const protocol = (version: string) => ({ 'inter.broker.protocol.version': version });

test.each([
  ['2.8.2', '2.8', {}],
  ['2.4.1', '2.4', gapsOf24],
])('a rolling upgrade from %s with ZooKeeper to 3.9.2 is a Go', async (version, release, gaps) => {
  await fetchKafka('3.9.2');
  await using kafka = await startKafka({ version, mode: 'zk', brokers: 3, settings: protocol(release) });
  await using shop = await openShop(kafka);
  const result = await watch(kafka, shop, async () => {
    await shop.roll({ version: '3.9.2' });
    await shop.roll({ settings: protocol('3.9') });
  });
  expect(result).toMatchObject({ verdict: 'go', status: 0, departures: [1, 2, 3, 1, 2, 3] });
  expect(result.gaps).toEqual(gaps);
  expect(result.run.kafkaVersion).toBe(release);
  expect(result.run.change!.changed).toContainEqual(expect.stringMatching(`${release}\\b.*\\b3\\.9`));
  expect(hasPassed(result.run, 'topic-records')).toBe(true);
});

test('a rolling restart of 3.3.2 in KRaft is a Go', async () => {
  await using kafka = await startKafka({ version: '3.3.2', mode: 'kraft', brokers: 3 });
  await using shop = await openShop(kafka);
  const result = await watch(kafka, shop, () => shop.roll());
  expect(result).toMatchObject({ verdict: 'go', status: 0, departures: [1, 2, 3] });
  expect(result.gaps).toEqual({ 'SCRAM users': gapsOf24['SCRAM users'] });
  expect(result.run.kafkaVersion).toBe('3.3');
  expect(hasPassed(result.run, 'topic-records')).toBe(true);
});

test('harmful changes on 2.4.1 are a No-go, each with its reason', async () => {
  await using kafka = await startKafka({ version: '2.4.1', mode: 'zk', brokers: 3 });
  await using shop = await openShop(kafka);
  const change = async () => {
    const retention = {
      type: kafkajs.ConfigResourceTypes.TOPIC,
      name: 'orders',
      configEntries: [{ name: 'retention.ms', value: '3600000' }],
    };
    await shop.administer((admin) => admin.alterConfigs({ validateOnly: false, resources: [retention] }));
    await shop.administer((admin) => admin.deleteTopics({ topics: ['archive'] }));
    await shop.createTopic('archive');
    // Until its ZooKeeper session expires, the dead broker stays the leader.
    await kafka.brokers[1]!.kill();
    await sleep(8_000);
    await kafka.brokers[1]!.start();
  };
  const { run, verdict, status } = await watch(kafka, shop, change, ['--max-outage', '3s']);
  expect([verdict, status]).toEqual(['no-go', 1]);
  expect(listFailedChecks(run)).toEqual(
    expect.arrayContaining(['topic-records', 'inventory', expect.stringMatching(/^limit:/)]),
  );
  expect(listTruncatedTopics(run)).toContain('archive');
  expect(run.inventory!.found.map(({ what }) => what)).toContainEqual(
    expect.stringMatching(/retention\.ms.*3600000/),
  );
});

test('with a login on 2.4.1, a deleted ACL is a No-go', async () => {
  const plain = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
  await using kafka = await startKafka({
    version: '2.4.1',
    mode: 'zk',
    listeners: { LOGIN: 'SASL_PLAINTEXT' },
    settings: {
      'sasl.enabled.mechanisms': 'PLAIN',
      'listener.name.login.plain.sasl.jaas.config': `${plain} user_admin="secret";`,
      'authorizer.class.name': 'kafka.security.authorizer.AclAuthorizer',
      'super.users': 'User:ANONYMOUS;User:admin',
    },
  });
  await using admin = openAdmin({ bootstrapServers: kafka.bootstrapServers }, 'operator');
  const [mayRead, mayWrite] = [
    acl('shop', ['ALLOW', 'READ'], ['TOPIC', 'orders']),
    acl('shop', ['ALLOW', 'WRITE'], ['TOPIC', 'or'], { isPrefix: true }),
  ];
  await createAcls(admin, [mayRead, mayWrite]);
  await admin.createTopic({ name: 'orders', partitions: 1, replicationFactor: 1, config: {} });
  const file = join(kafka.folder, 'client.properties');
  writeFileSync(
    file,
    `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=${plain} username="admin" password="secret";\n`,
  );

  const address = `${host}:${kafka.brokers[0]!.ports.LOGIN}`;
  const { readRun } = await runWatch(kafka.folder, [address, '--client-config', file], async () => {
    await deleteAcls(admin, [mayWrite]);
    await addPartitions(admin.connections, 'orders', 1, [[1]]);
  });
  const run = readRun();
  expect([run.decision!.verdict, listFailedChecks(run)]).toEqual(['no-go', ['inventory']]);
  expect(run.inventory!.found).toMatchObject([{ what: expect.stringMatching(/User:shop.*WRITE.*PREFIXED/) }]);
  expect(run.change!.changed).toContainEqual(expect.stringMatching(/orders.*partitions.*2/));
  expect(listBrokerErrors(kafka)).toEqual([]);
});
