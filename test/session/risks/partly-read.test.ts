/** A file that was only partly read gets no ✓, and every command names the part that it did not read. */
import { afterEach, expect, test, vi } from 'vitest';
import { readProjectSetup } from '../../../src/jobs/init/refresh.ts';
import { readSetup } from '../../../src/kafka/setup/read-setup.ts';
import { summarizeGaps } from '../../../src/reports/gap-summary.ts';
import { answerRisks } from '../../../src/reports/risks.ts';
import { assessRisks, type RiskOptions } from '../../../src/session/risks/assess.ts';
import { execute } from '../../entry/commands/execute.ts';
import { enterProject } from '../project/in-project.ts';
import { printTopics } from './files.ts';

type Files = Record<string, string>;

afterEach(() => vi.unstubAllEnvs());

const printSafeTopics = (...names: string[]): string =>
  printTopics(names.map((name) => ({ name, replicas: [[1, 2, 3]], config: { 'min.insync.replicas': '2' } })));
const safeAcks = 'spring.kafka.producer.acks: all\n';
const weakAcks = 'spring.kafka.producer.acks: 0\n';

function assess(files: Files, options: RiskOptions): { state: string; unread: string[] } {
  enterProject({ topics: printSafeTopics('carts'), ...files });
  const paths = { topics: 'topics', ...options };
  const assessment = assessRisks(
    readSetup(paths, () => {}),
    paths,
  );
  const unread = assessment.notChecked.flatMap(({ isUnreadValue, subject }) =>
    isUnreadValue ? subject : [],
  );
  return { state: answerRisks(assessment).state, unread };
}

const terraform = (type: string): string =>
  `resource "${type}" "a" {\n  text = <<END\nnum.io.threads=4\nEND\n}`;

test.each<[gap: string, option: keyof RiskOptions, Files]>([
  ["Amazon MSK's own defaults", 'brokerConfig', { 'kafka.tf': terraform('aws_msk_configuration') }],
  ["Amazon MSK's own defaults", 'brokerConfig', { 'msk.json': '{"ServerProperties": "num.io.threads=4"}' }],
  ['that your Terraform file does not list', 'brokerConfig', { 'kafka.tf': terraform('local_file') }],
  [
    'the settings in your server.properties',
    'brokerConfig',
    {
      dynamic:
        'Dynamic configs for broker 1 are:\n  num.io.threads=4 sensitive=false synonyms={DYNAMIC_BROKER_CONFIG:num.io.threads=4}',
    },
  ],
  [
    'the Spring profile live',
    'clientConfig',
    { 'application.yml': safeAcks, 'application-live.yml': weakAcks },
  ],
  [
    'the Spring profile live',
    'clientConfig',
    { 'application.yml': safeAcks, 'application-live.yml': 'a: [' },
  ],
  [
    'the Spring profile live',
    'clientConfig',
    { 'application.yml': `${safeAcks}---\nspring.config.activate.on-profile: live\n${weakAcks}` },
  ],
  [
    'the Spring settings for kubernetes',
    'clientConfig',
    {
      'application.yml': `${safeAcks}---\nspring.config.activate.on-cloud-platform: kubernetes\n${weakAcks}`,
    },
  ],
  [
    'spring.config.import',
    'clientConfig',
    { 'application.yml': `${safeAcks}spring.config.import: more.yml` },
  ],
  [
    'application-prod.properties',
    'clientConfig',
    {
      'application.properties': 'quarkus.http.port=80\nkafka.acks=all',
      'application-prod.properties': 'kafka.acks=0',
    },
  ],
  [
    'such as kafka.bootstrap.servers',
    'clientConfig',
    { own: 'kafka.bootstrap.servers=a:9092\nkafka.acks=0' },
  ],
])('init, recommend and the dry run list "%s" as not checked', async (gap, option, files) => {
  const path = Object.keys(files)[0]!;
  expect(assess(files, { [option]: path })).toEqual({
    state: 'listed',
    unread: [expect.stringContaining(gap)],
  });
  const flag = option === 'brokerConfig' ? '--broker-config' : '--client-config';
  for (const command of [
    ['init', '--topics', 'topics', flag, path],
    ['recommend', '--max-outage', '2m'],
    ['run', '--dry-run'],
  ]) {
    const text = (await execute(command)).stdout.replaceAll(/\s+/g, ' ');
    expect(text).toContain(gap);
    expect(text).not.toContain('No risk was found');
  }
});

test.each([
  ['only addresses', 'spring.kafka.bootstrap-servers: localhost:9092'],
  ['the same value', safeAcks],
  ['no setting of Kafka', 'server.port: 80'],
])('a profile with %s hides no risk', (_, text) => {
  const files = { 'application.yml': safeAcks, 'application-local.yml': text };
  expect(assess(files, { clientConfig: 'application.yml' })).toEqual({ state: 'none', unread: [] });
});

test('the other profiles do not matter once the user has chosen one', () => {
  const files = {
    'application.yml': safeAcks,
    'application-local.yml': weakAcks,
    'application-live.yml': safeAcks,
  };
  expect(assess(files, { clientConfig: 'application-live.yml' })).toEqual({ state: 'none', unread: [] });
  vi.stubEnv('SPRING_PROFILES_ACTIVE', 'local');
  expect(assess(files, { clientConfig: 'application.yml' })).toEqual({ state: 'open', unread: [] });
});

test.each([
  [undefined, 'listed', ['whether MirrorMaker copies carts-internal']],
  ['3.9.2', 'open', []],
  ['4.1.0', 'none', []],
])('a topic that looks internal, with MirrorMaker %s, is %s', (mirrorVersion, state, unread) => {
  const files = {
    topics: printSafeTopics('carts', 'carts-internal'),
    mirror: 'clusters=a,b\na->b.enabled=true\nsync.group.offsets.enabled=true\n',
  };
  expect(assess(files, { mirrorConfig: 'mirror', mirrorVersion })).toEqual({ state, unread });
});

test("the clients' address shows that the cluster is not Apache Kafka", async () => {
  enterProject({
    topics: printSafeTopics('carts'),
    clients: 'bootstrap.servers=shop.servicebus.windows.net:9093',
  });
  const { stdout } = await execute(['init', '--topics', 'topics', '--client-config', 'clients']);
  expect(stdout).toMatch(/The risks of Azure Event Hubs were not checked.*Not checked: the replication/s);
});

test.each([
  ['tickTime: 6000', '', true],
  ['tickTime: 6000', 'set: [zookeeper:tickTime=6000]', false],
  ['autopurge.purgeInterval: 2', '', false],
])("Strimzi's ZooKeeper setting %s with %j is a gap: %s", async (config, set, isGap) => {
  const kafka = '{ version: 3.8.0, replicas: 3, listeners: [{ name: a, port: 9092, tls: false }] }';
  enterProject({
    'kafka.yaml': `apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: { name: a }\nspec:\n  kafka: ${kafka}\n  zookeeper: { replicas: 3, config: { ${config} } }`,
    'kafka-chaos.yaml': `broker-config: kafka.yaml\n${set}`,
  });
  const { assessment } = await readProjectSetup();
  expect(assessment.notChecked.filter(({ isUnreadValue }) => isUnreadValue)).toEqual(
    isGap
      ? [expect.objectContaining({ reason: expect.stringContaining('add zookeeper:tickTime=6000') })]
      : [],
  );
});

test('a client file without acks is not reported as a missing file', () => {
  enterProject({ clients: 'linger.ms=5' });
  const { notChecked } = assessRisks({}, { clientConfig: 'clients' });
  expect(summarizeGaps(notChecked.filter(({ subject }) => subject.includes('acks')))).toEqual([
    'Not checked: the acks of your producers. To check this, set acks in your client settings.',
  ]);
});
