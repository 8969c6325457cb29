import { expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { runProgram } from '../../../src/entry/commands/program.ts';
import { readCluster } from '../../../src/jobs/init/read-cluster.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import { terminalOf } from '../../entry/commands/quiet-terminal.ts';
import { createFolder, readFolder } from './folder.ts';

vi.mock('../../../src/jobs/init/read-cluster.ts', async (load) => ({
  ...(await load<object>()),
  readCluster: vi.fn(),
}));

async function init(line: string, before: Record<string, string> = {}) {
  const [home, folder] = [process.cwd(), createFolder(before)];
  const printed: string[] = [];
  using _ = vi.spyOn(process.stdout, 'write').mockImplementation((text) => printed.push(String(text)) > 0);
  vi.mocked(readCluster).mockClear();
  process.chdir(folder);
  const terminal = terminalOf((text) => printed.push(text));
  const status = await runProgram(['init', ...line.split(' ')], terminal).finally(() => process.chdir(home));
  return { status, printed: printed.join(' ').replaceAll(/\s+/g, ' '), files: readFolder(folder) };
}

const team = {
  'server.properties':
    'zookeeper.connect=a:2181,b:2181\ninter.broker.protocol.version=3.6-IV2\nbroker.rack=x\n',
  '#topics': 'Topic: orders PartitionCount: 3 ReplicationFactor: 3 Configs:\n',
  'client.properties': 'request.timeout.ms=5000\nsasl.username=alice\nsasl.password=Hunter-2-secret\n',
};
const project = { 'kafka-chaos.yaml': 'broker-config: server.properties\n', ...team };

test("the project file refers to the team's files", async () => {
  const line = '--broker-config ./server.properties --topics #topics --client-config client.properties';
  const { status, files, printed } = await init(line, team);
  expect(status, printed).toBe(0);
  const { 'kafka-chaos.yaml': text = '', ...others } = files;
  expect(others).toEqual(team);
  expect(parse(text)).toEqual({
    kafka: '3.6.2',
    mode: 'zk',
    brokers: 3,
    zookeepers: 2,
    zones: 3,
    'broker-config': 'server.properties',
    topics: '#topics',
    'client-config': 'client.properties',
  });
  expect(printed).toMatch(/3\.6\.2 is a guess.*ZooKeeper itself were not read.* run $/);
});

test.for([
  ['security.protocol=sasl_ssl\nsasl.mechanisms=SCRAM-SHA-256', '', 'SASL_SSL:SCRAM-SHA-256'],
  ['security.protocol=SSL\nsasl.mechanism=PLAIN', '', 'SSL'],
  ['security.protocol=$' + '{PROTOCOL}', '', undefined],
  ['security.protocol=SSL', 'listeners=PLAINTEXT://:9092', undefined],
])("the clients' security counts unless the brokers list theirs: %s", async ([client, broker, security]) => {
  const { files, printed } = await init(
    '--broker-config server.properties --client-config client.properties',
    {
      'server.properties': `${team['server.properties']}${broker}\n`,
      'client.properties': `acks=all\n${client}\n`,
    },
  );
  expect(parse(files['kafka-chaos.yaml']!).security, printed).toBe(security);
});

test('from a cluster, it copies the client settings without the login', async () => {
  vi.mocked(readCluster).mockResolvedValue({
    id: 'a',
    release: '4.1',
    topology: createTopology('kraft-combined', { brokers: 1, controllers: 0, zookeepers: 0 }),
    access: { bootstrapServers: [] },
    brokerSettings: [{ 'num.partitions': '6' }],
    topics: [],
    canSeeAllTopics: true,
  });
  const { files } = await init('kafka.invalid:9092 --client-config client.properties --ci gitlab', team);
  expect(parse(files['kafka-chaos.yaml']!)).toEqual({
    kafka: '4.1.2',
    mode: 'kraft-combined',
    brokers: 1,
    'broker-config': 'kafka-chaos/server.properties',
    'client-config': 'kafka-chaos/client.properties',
    client: 'librdkafka',
  });
  expect(files['kafka-chaos/client.properties']).toBe('request.timeout.ms=5000\n');
  expect(files['.gitlab/kafka-chaos.yml']).toContain('kafka-chaos run');
});

test.each([
  ['github', '.github/workflows/kafka-chaos.yml', '"npm pack"'],
  ['gitlab', '.gitlab/kafka-chaos.yml', 'git mv .gitlab-ci.yml'],
])('--ci %s adds only the workflow to an existing project', async (service, path, advice) => {
  const before = { ...project, '.gitlab-ci.yml': 'ours' };
  const { files, printed } = await init(`--ci ${service}`, before);
  const { '.gitlab-ci.new.yml': _, ...others } = files;
  expect(others).toEqual({ ...before, [path]: expect.stringContaining('--since nights') });
  expect(printed).toContain(advice);
});

test.each([
  [
    'service-command: python invoices.py\ninput: a\noutput: b',
    /does not build your service.*"python invoices.py".*Commit the job/,
  ],
  [
    'run: { service-command: ./serve, service-health: "http://localhost:8080" }',
    /does not build your service/,
  ],
  ['compose: compose.yaml\nservice: worker\ninput: a\noutput: b', /add what compose.yaml needs/],
  ['client: java,./sarama', /your client .*sarama needs/],
])('--ci says what the job lacks for %j', async (text, task) => {
  const before = { ...team, 'compose.yaml': 'services: {}', 'kafka-chaos.yaml': text };
  expect((await init('--ci github', before)).printed).toMatch(task);
});

const javaClient = { 'java.properties': 'acks=all\n' };

test.each<[string, string | undefined, boolean]>([
  ['--ci github --topics #topics --client-config client.properties', undefined, true],
  ['--ci gitlab --topics #topics --client-config client.properties', undefined, true],
  ['--ci github --topics #topics --client-config java.properties', undefined, false],
  ['--ci github', 'client-config: client.properties', true],
  ['--ci github', 'client-config: client.properties\nclient: java', false],
  ['--ci gitlab', 'client: all', true],
])('the job of "init %s" with %j always installs librdkafka: %s', async (line, text, isInstalled) => {
  const { files } = await init(line, { ...team, ...javaClient, ...(text && { 'kafka-chaos.yaml': text }) });
  const job = files['.github/workflows/kafka-chaos.yml'] ?? files['.gitlab/kafka-chaos.yml']!;
  const { jobs, 'kafka-chaos': ofGitlab } = parse(job);
  const script = ofGitlab?.script ?? jobs.chaos.steps.map(({ run }: { run?: string }) => run);
  expect(/^npm install .*kafka-javascript$/m.test(script.join('\n'))).toBe(isInstalled);
  // With this key, a local run would require the package.
  if (text === undefined) expect(parse(files['kafka-chaos.yaml']!).client).toBeUndefined();
});

test.each([
  ['client_subnets = [aws_subnet.a.id, aws_subnet.b.id, aws_subnet.c.id]', 3],
  ['client_subnets = [\n  aws_subnet.a[0].id, # first\n  aws_subnet.a[1].id,\n]', 2],
  ['broker_node_client_subnets = ["a", "b", "c"]', 3],
  ['client_subnets = var.subnets', undefined],
  ['client_subnets = [for key, each in aws_subnet.all : each.id]', undefined],
  ['client_subnets = ["a", "b"]\nclient_subnets = var.subnets', undefined],
])('MSK with %j has this number of zones: %s', async (subnets, zones) => {
  const { files, printed } = await init('--broker-config main.tf', {
    'main.tf': `resource "aws_msk_cluster" "a" {\n${subnets}\n  text = <<END\nnum.io.threads=4\nEND\n}`,
  });
  expect(parse(files['kafka-chaos.yaml']!).zones).toBe(zones);
  expect(printed.includes('does not list the availability zones')).toBe(zones === undefined);
});

test.each([
  ['process.roles=broker', '4.4.0', '4.4.0 is a guess: group.protocol=consumer needs'],
  ['process.roles=broker\ngroup.coordinator.rebalance.protocols=consumer', '3.9.2', '3.9.2 is a guess.'],
  ['zookeeper.connect=a:2181', '3.6.2', 'cannot run yet: group.protocol=consumer needs'],
])('with group.protocol=consumer and %j, the version is %s', async (settings, kafka, note) => {
  const { files, printed } = await init('--broker-config brokers --client-config clients', {
    brokers: `${settings}\ninter.broker.protocol.version=3.6\n`,
    clients: 'group.protocol=consumer\n',
  });
  expect(parse(files['kafka-chaos.yaml']!).kafka).toBe(kafka);
  expect(printed).toContain(note);
});

test("--ci names the files that the job's checkout would lack", async () => {
  const { printed } = await init('--ci github', {
    ...team,
    ...{ '.git/HEAD': 'ref: refs/heads/main', '.git/objects/.keep': '', '.git/refs/.keep': '' },
    '.gitignore': '*.tgz\nclient.properties',
    'kafka-chaos-0.0.1.tgz': '',
    'kafka-chaos.yaml': 'broker-config: server.properties\nclient-config: client.properties',
  });
  expect(printed).toMatch(/"npm pack".*Delete kafka-chaos-0.0.1.tgz.*git add --force/);
  expect(printed).toContain('will not find client.properties in its checkout');
});

test.each<[string, Record<string, string>, string]>([
  ['kafka.invalid:9092 --ci github', project, 'kafka-chaos.yaml already exists'],
  ['kafka.invalid:9092', { 'kafka-chaos/topics.txt': 'ours' }, 'topics.txt already exists'],
  ['kafka.invalid:9092 --ci github', { '.github/workflows/kafka-chaos.yml': 'ours' }, '.yml already exists'],
  ['kafka.invalid:9092 --topics #topics', team, 'but not both'],
  ['--ci github', {}, 'init needs your setup'],
  ['--ci github', { 'kafka-chaos.yaml': 'brokres: 3' }, 'brokres'],
  ['--kafka-user admin', {}, 'add --namespace'],
  ['--topics server.properties', team, '--topics server.properties: '],
  ['--topics #topics --ci github', { ...team, '.github': 'a file' }, 'cannot write .github/'],
])('"init %s" is refused without connecting or changing a file (%#)', async (line, before, message) => {
  const { status, printed, files } = await init(line, before);
  expect(printed).toContain(message);
  expect({ status, files }).toEqual({ status: 64, files: before });
  expect(readCluster).not.toHaveBeenCalled();
});

test('names of topics and racks put no formula, markup or control character into the files', async () => {
  const racks = ['@sum', '<i>a\u001b[1m', '+b'].map(
    (rack, i) =>
      `All configs for broker ${i + 1} are:\n  broker.rack=${rack} sensitive=false synonyms={STATIC_BROKER_CONFIG:broker.rack=${rack}}\n`,
  );
  const { files, printed } = await init('--broker-config brokers --topics topics', {
    brokers: racks.join(''),
    topics:
      'Topic: -B2\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n\tTopic: -B2\tPartition: 0\tLeader: 2\tReplicas: 2\tIsr: 2\n',
  });
  expect(printed).toContain('too-few-replicas');
  const { brokers: _, topics: __, ...written } = files;
  expect(written['kafka-chaos/partitions-at-risk.tsv']).toContain(
    "broker 2\t'-B2\t0\toffline\nrack \\x3ci\\x3ea",
  );
  expect(Object.values(written).join()).not.toMatch(/<i>|(?![\t\n])\p{Cc}/u);
  expect(written['kafka-chaos/reassignment.json']).toContain('"topic":"-B2"');
});

test.each([
  ['zookeeper.session.timeout.ms=18000', '', { kafka: '3.9.2', mode: 'zk' }],
  ['num.io.threads=8', 'message.format.version=3.0-IV1', { kafka: '3.9.2', mode: 'kraft' }],
  ['process.roles=broker\nzookeeper.session.timeout.ms=18000', '', { mode: 'kraft' }],
])('the guess follows the settings %j and %j', async (brokers, config, expected) => {
  const { files } = await init('--broker-config a.properties --topics topics.txt', {
    'a.properties': brokers,
    'topics.txt': `Topic: orders PartitionCount: 3 ReplicationFactor: 3 Configs: ${config}\n`,
  });
  expect(parse(files['kafka-chaos.yaml']!)).toMatchObject(expected);
});

test('the topics of Amazon MSK itself get no advice', async () => {
  const lines = ['orders', '__amazon_msk_canary'].map(
    (name) => `Topic: ${name} PartitionCount: 1 ReplicationFactor: 2 Configs: min.insync.replicas=1
Topic: ${name} Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\n`,
  );
  const { printed } = await init('--topics topics.txt', { 'topics.txt': lines.join('') });
  expect(printed).toContain('min.insync.replicas=2 for orders');
  expect(printed).not.toContain('canary');
});
