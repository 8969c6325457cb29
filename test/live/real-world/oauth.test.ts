/** Logins with OAuth: Kafka's own validator, and a real OpenID Connect server. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import * as yaml from 'yaml';
import { waitUntil } from '../../../src/base/promises.ts';
import { runCommand } from '../../../src/base/run-command.ts';
import { outlastingMessage } from '../../../src/jobs/watch/report-progress.ts';
import { readClientConfig } from '../../../src/kafka/access/client-config.ts';
import { writeClientFiles } from '../../../src/kafka/access/client-files.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { tokenRejection } from '../../../src/kafka/requests/explain-refusal.ts';
import { fetchMetadata } from '../../../src/kafka/requests/request.ts';
import { hasPassed } from './checks.ts';
import { fetchKafka, host, type KafkaProcesses } from './kafka-process.ts';
import {
  client,
  type LoginService,
  oauthPackage,
  startLoginService,
  startOauthKafka,
} from './login-service.ts';
import { createTeamTopic } from './team-topic.ts';
import { createUserFolder } from './user-folder.ts';

const findAddress = ({ brokers }: KafkaProcesses) => `${host}:${brokers[0]!.ports.CLIENT}`;
const began = /\[watch 0\.0 s\]/;
const module = `${oauthPackage}.OAuthBearerLoginModule required`;

/** The same login in each spelling, and the arguments with which `watch` uses one of them. */
function prepareUser(service: LoginService, kafka: KafkaProcesses, secret = client.secret) {
  const user = createUserFolder();
  const { id, scope } = client;
  const { tokenEndpoint } = service;
  user.write('login-ca.pem', service.ca);
  const trust = (prefix: string) =>
    `${prefix}ssl.truststore.type="PEM" ${prefix}ssl.truststore.location="login-ca.pem"`;
  const files = {
    java: [
      `sasl.login.callback.handler.class=${oauthPackage}.OAuthBearerLoginCallbackHandler`,
      `sasl.oauthbearer.token.endpoint.url=${tokenEndpoint}`,
      `sasl.jaas.config=${module} clientId="${id}" clientSecret="${secret}" scope="${scope}" extension_logicalCluster="lkc-1" ${trust('')};`,
    ],
    strimzi: [
      'sasl.login.callback.handler.class=io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler',
      `sasl.jaas.config=${module} oauth.token.endpoint.uri="${tokenEndpoint}" oauth.client.id="${id}" oauth.client.secret="${secret}" ${trust('oauth.')};`,
    ],
    librdkafka: [
      'sasl.oauthbearer.method=oidc',
      `sasl.oauthbearer.token.endpoint.url=${tokenEndpoint}`,
      `sasl.oauthbearer.client.id=${id}`,
      `sasl.oauthbearer.client.secret=${secret}`,
      `sasl.oauthbearer.scope=${scope}`,
      'sasl.oauthbearer.extensions=logicalCluster=lkc-1',
      'https.ca.location=login-ca.pem',
    ],
    command: [
      `sasl.oauthbearer.token.command=curl --silent --fail --noproxy '*' --cacert login-ca.pem --user ${id}:${secret} --data grant_type=client_credentials ${tokenEndpoint}`,
    ],
  };
  for (const [name, lines] of Object.entries(files))
    user.write(
      `${name}.properties`,
      ['security.protocol=SASL_PLAINTEXT', 'sasl.mechanism=OAUTHBEARER', ...lines].join('\n'),
    );
  const secrets = [secret, btoa(`${id}:${secret}`)];
  return {
    ...user,
    watch: (file: keyof typeof files, ...args: string[]) =>
      user.start([
        'watch',
        findAddress(kafka),
        '--client-config',
        `${file}.properties`,
        '--out',
        'results',
        ...args,
      ]),
    expectNoLeaks: () => expect(user.findLeaks([...secrets, ...service.issued])).toEqual([]),
  };
}

const listLoginFailures = ({ brokers }: KafkaProcesses) =>
  brokers.flatMap((broker) => broker.readLog().match(/.*Failed (re-)?authentication.*/g) ?? []);

test('a watch outlives three tokens, and a restart of one broker', async () => {
  await using service = await startLoginService(30);
  await using kafka = await startOauthKafka(service, 3, { 'connections.max.reauth.ms': 3_600_000 });
  await createTeamTopic(kafka);
  const user = prepareUser(service, kafka);
  // Three new brokers on a small machine are too slow for more load.
  const watch = user.watch('java', '--for', '90s', '--max-outage', '10s', '--rate', '12');
  await watch.says(began);
  // By then, the first token has expired.
  await sleep(35_000);
  await kafka.brokers[1]!.stop();
  await kafka.brokers[1]!.start();

  const { status } = await watch.ended;
  const { decision, change } = user.readRun('results');
  expect(change!.happenings.filter(({ what }) => what === 'left' || what === 'joined')).toMatchObject([
    { what: 'left', broker: 2 },
    { what: 'joined', broker: 2 },
  ]);
  expect([status, decision?.verdict]).toEqual([0, 'go']);
  console.log(`${service.issued.length} tokens were issued`);
  // One for each 15 s, however many connections there are.
  expect(service.issued.length).toBeGreaterThanOrEqual(6);
  expect(service.issued.length).toBeLessThan(15);
  expect(listLoginFailures(kafka)).toEqual([]);
  user.expectNoLeaks();
});

describe('one broker with sessions of 8 s, and tokens of 24 s', () => {
  let service: LoginService;
  let kafka: KafkaProcesses;
  beforeAll(async () => {
    service = await startLoginService(24);
    kafka = await startOauthKafka(service, 1, { 'connections.max.reauth.ms': 8_000 });
    await createTeamTopic(kafka);
  });
  afterAll(async () => {
    await kafka?.[Symbol.asyncDispose]();
    await service?.stop();
  });
  beforeEach(() => service.start());

  test('no client notices that it logs in again', async () => {
    const user = prepareUser(service, kafka);
    const failuresBefore = listLoginFailures(kafka);
    await user.watch('librdkafka', '--for', '40s', '--client', 'kafkajs,platformatic').ended;
    const { decision, errors, produce, consume, clients, groups } = user.readRun('results');
    expect([decision?.verdict, errors]).toEqual(['no change', {}]);
    expect(Object.keys(clients).sort()).toEqual(['kafkajs', 'platformatic']);
    const writers = [produce, consume!, ...Object.values(clients).map((each) => each.produce)];
    expect(writers.flatMap(({ partitions }) => partitions.flatMap(({ windows }) => windows))).toEqual([]);
    // A consumer that is disconnected needs much longer.
    for (const { longestMs } of Object.values(groups)) expect(longestMs ?? 0).toBeLessThan(2_000);
    expect(listLoginFailures(kafka)).toEqual(failuresBefore);
    user.expectNoLeaks();
  });

  test.each(['strimzi', 'command'] as const)('watch logs in with the file "%s"', async (file) => {
    const user = prepareUser(service, kafka);
    const issuedBefore = service.issued.length;
    expect((await user.watch(file, '--dry-run').ended).status).toBe(0);
    expect(service.issued.length).toBeGreaterThan(issuedBefore);
    user.expectNoLeaks();
  });

  test('a wrong secret is named', async () => {
    const user = prepareUser(service, kafka, 'wrong-s3cret');
    const { status, text } = await user.watch('java').ended;
    expect(text).toContain('invalid_client');
    expect(status).toBe(2);
    user.expectNoLeaks();
  });

  test('a token for another audience is named', async () => {
    const { audience } = service.tokens;
    service.tokens.audience = 'urn:another-cluster';
    onTestFinished(() => void Object.assign(service.tokens, { audience }));
    const user = prepareUser(service, kafka);
    const { status, text } = await user.watch('java').ended;
    expect(text).toContain(`${findAddress(kafka)} ${tokenRejection}`);
    expect(status).toBe(64);
    user.expectNoLeaks();
  });

  test('a login service that stops midway is blamed, and the command runs to its end', async () => {
    const user = prepareUser(service, kafka);
    const command = 'until test -e finish; do sleep 0.2; done; echo command-"finished"';
    const watch = user.watch('java', '--', 'sh', '-c', command);
    await watch.says(began);
    await service.stop();
    await watch.says(new RegExp(RegExp.escape(outlastingMessage)));
    user.write('finish', '');

    const { status, text } = await watch.ended;
    expect(text).toContain('command-finished');
    const run = user.readRun('results');
    expect([status, run.decision?.verdict, run.errors]).toEqual([2, 'inconclusive', {}]);
    expect(run.decision?.reasons[0]).toContain(new URL(service.tokenEndpoint).origin);
    expect(hasPassed(run, 'test-records')).toBeNull();
    // The rest of the last token is enough to delete the test topic.
    await using admin = openAdmin({ bootstrapServers: kafka.bootstrapServers }, 'test');
    const listOwnTopics = async () => {
      const { topics } = await admin.connections.sendToAny((each) => fetchMetadata(each, null));
      return topics.filter(({ name }) => name!.startsWith('kafka-chaos'));
    };
    await expect.poll(listOwnTopics, { timeout: 10_000 }).toEqual([]);
    user.expectNoLeaks();
  });

  test('attach and a run on the attached cluster log in', async () => {
    const user = prepareUser(service, kafka);
    const attached = await user.run('attach', findAddress(kafka), '--client-config', 'java.properties');
    expect(attached.text).toContain('revoke-access:');
    const cluster = yaml.parse(readFileSync(join(user.folder, 'cluster.yaml'), 'utf8'));
    expect(cluster.nodes).toMatchObject([{ id: 1, address: findAddress(kafka) }]);
    const experiment = {
      name: 'longer-than-a-token',
      shows: 'A run outlives its first token.',
      topic: { partitions: 1, replicationFactor: 1, config: { 'min.insync.replicas': '1' } },
      method: [
        {
          do: 'command',
          run: 'grep -q clientSecret "$KAFKA_CLIENT_PROPERTIES" && sleep 25',
          atMostMs: 60_000,
        },
      ],
      expectations: [{ name: 'no outage', measure: 'produce.longestMs', atMost: 2_000 }],
    };
    const file = user.write('experiment.ts', `export default ${JSON.stringify(experiment)};`);
    const { status } = await user.run('run', file, '--cluster', 'cluster.yaml', '--yes', '--out', 'results');
    expect([status, user.readRun('results').errors]).toEqual([0, {}]);
    user.expectNoLeaks();
  });

  test("Kafka's Java client logs in with the settings that an application gets from a file for librdkafka", async () => {
    const { folder } = prepareUser(service, kafka);
    const security = await readClientConfig(join(folder, 'librdkafka.properties'), console.log);
    using files = writeClientFiles({ ...security, bootstrapServers: [findAddress(kafka)] });
    const tool = [
      'org.apache.kafka.tools.ClusterTool',
      'cluster-id',
      '-b',
      findAddress(kafka),
      '-c',
      files.properties!,
    ];
    expect(await runCommand('java', ['-cp', await fetchKafka('3.9.2'), ...tool])).toContain('Cluster ID');
  });

  test('a program with watchCluster exits, although the broker has closed connections with long sessions', async () => {
    service.tokens.lifetimeSeconds = 3_600;
    const [broker] = kafka.brokers;
    const restart = async () => {
      await broker!.stop();
      await broker!.start({ settings: { 'connections.max.reauth.ms': 3_600_000 } });
    };
    await restart();
    const user = prepareUser(service, kafka);
    const program = user.start(
      [findAddress(kafka), 'java.properties'],
      join(import.meta.dirname, 'watch-and-exit.ts'),
    );
    await program.says(/watching/);
    await restart();
    program.process.stdin.end();
    await program.says(/verdict: /);
    expect(await waitUntil(async () => program.process.exitCode === 0, { atMostMs: 60_000 })).toBe(true);
    await program.ended;
    user.expectNoLeaks();
  });
});
