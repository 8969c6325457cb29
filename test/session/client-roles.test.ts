/** A team whose Java client produces and whose librdkafka client consumes, each with its own file. */
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { maskCommand } from '../../src/base/secrets/mask-text.ts';
import { adviseRun } from '../../src/judge/diagnosis/advise-run.ts';
import { patchName } from '../../src/judge/formats/patch.ts';
import { parseExperiment } from '../../src/runner/experiment/experiment.ts';
import { mergeClientSettings, nameLibraries } from '../../src/runner/experiment/workload.ts';
import { readWorkloadFlags } from '../../src/session/options/workload.ts';
import { writePatch } from '../../src/session/patch/write-patch.ts';
import { readTeamTraits } from '../../src/session/team-traits.ts';
import { execute } from '../entry/commands/execute.ts';
import { judge } from '../judge/diagnosis/diagnose-runs.ts';
import { enterProject } from './project/in-project.ts';

vi.mock(import('../../src/kafka/clients/librdkafka-package.ts'), async (importOriginal) => ({
  ...(await importOriginal()),
  // Any module that loads will do.
  findLibrdkafka: () => 'node:os',
  listLibrdkafkaSettings: () => new Set<string>(),
}));

const client = 'java:producer=producer.properties,librdkafka:consumer:2.3.0=consumer.conf';

beforeEach(() =>
  enterProject({
    'server.properties': 'process.roles=broker\ndefault.replication.factor=3\nmin.insync.replicas=2\n',
    'topics.txt': `Topic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2
\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,4\tIsr: 1,2,4\n`,
    'producer.properties': 'acks=all\nenable.idempotence=true\nrequest.timeout.ms=31000\n',
    'weak.properties': 'acks=1\n',
    'consumer.conf': 'sasl.mechanisms=SCRAM-SHA-512\nsocket.timeout.ms=61000\n',
  }),
);

async function read(line: string): Promise<{ status: number; text: string }> {
  const { status, stdout, stderr } = await execute(line.split(' '));
  return { status, text: `${stderr} ${stdout}`.replaceAll(/\s+/g, ' ') };
}

async function equip(flags: { client: string; clientConfig?: string }) {
  const expectations = [{ name: 'nothing lost', measure: 'safety.lost', equals: 0 }];
  const workload = { isLight: true, consumer: false };
  const experiment = parseExperiment({ name: 'x', shows: 'x', method: [], workload, expectations }, 'x');
  return (await readWorkloadFlags(flags)).addWorkload(experiment).workload;
}

test('only the producer of Java and the consumer of librdkafka run, each with its own file', async () => {
  const workload = await equip({ client });
  expect(nameLibraries(workload)).toEqual({ writers: ['java'], readers: ['librdkafka'] });
  expect(workload.applications[0]).toMatchObject({ acks: 'all', idempotent: true });
  expect(['java', 'librdkafka'].map((name) => mergeClientSettings(workload, {}, name))).toEqual([
    { producer: { 'request.timeout.ms': '31000' }, consumer: {} },
    { producer: {}, consumer: { 'socket.timeout.ms': '61000' } },
  ]);
});

test('two producers keep their own files, and a client without one has the shared file', async () => {
  const flags = { client: 'java:producer=producer.properties,platformatic:producer=weak.properties,kafkajs' };
  const alone = await equip(flags);
  expect(alone.applications.map(({ acks }) => acks)).toEqual(['all', '1', 'all']);
  expect(mergeClientSettings(alone, {}, 'kafkajs').producer).toEqual({});
  const shared = await equip({ ...flags, clientConfig: 'weak.properties' });
  expect(shared.applications.map(({ acks }) => acks)).toEqual(['all', '1', '1']);
  expect((await read(`run broker-crashes --dry-run --client ${flags.client}`)).text).toContain('use acks=1');
});

test.each([
  ['client: java:2.4.1', '1'],
  ['client: [java:producer:2.4.1, kafkajs:consumer=producer.properties]', '1'],
  ['client: java:3.9.1', 'all'],
  ['client: java:2.4.1\nset: [producer:acks=all]', 'all'],
])('without a file, the producer of %j has acks=%s', async (project, acks) => {
  writeFileSync('kafka-chaos.yaml', `topics: topics.txt\n${project}`);
  const { text } = await read('run broker-crashes --dry-run');
  expect(text).toContain(` ms with acks=${acks}`);
  for (const each of [text, (await read('recommend --max-outage 20s')).text])
    expect(each.includes('weak-acks')).toBe(acks === '1');
});

test('one library can have a file for each role', async () => {
  writeFileSync('reader.properties', 'request.timeout.ms=9000');
  const workload = await equip({
    client: 'java:consumer=reader.properties,java:producer=producer.properties',
  });
  expect(nameLibraries(workload)).toEqual({ writers: ['java'], readers: ['java'] });
  expect(mergeClientSettings(workload, {}, 'java')).toEqual({
    producer: { 'request.timeout.ms': '31000' },
    consumer: { 'request.timeout.ms': '9000' },
  });
});

test('init writes the clients and the racks, and the project then knows the file of each timeout', async () => {
  const files = '--broker-config server.properties --topics topics.txt';
  const { text } = await read(`init ${files} --racks 1=a,2=b,3=c,4=a,5=b --client ${client}`);
  expect(text).toMatch(/if rack a is lost, writes fail for every partition of orders/i);
  expect(text).not.toContain('no safe plan');
  expect(parse(readFileSync('kafka-chaos.yaml', 'utf8'))).toMatchObject({
    zones: 3,
    racks: { 1: 'a', 4: 'a' },
    client: [
      { library: 'java', role: 'producer', config: 'producer.properties' },
      { library: 'librdkafka', role: 'consumer', version: '2.3.0', config: 'consumer.conf' },
    ],
  });
  const { text: plan } = await read('run broker-crashes --dry-run --max-outage 30s');
  expect(plan).toMatch(
    /with java, which sends [^,]* acks=all run a test client with librdkafka, which reads/,
  );
  expect(plan).toContain('request.timeout.ms=31000 (in producer.properties)');
  expect(plan).toContain('socket.timeout.ms=61000 (in consumer.conf)');
  expect(plan).toMatch(/if rack a is lost/i);
});

test('the files of a client are relative to the project file', async () => {
  enterProject({
    'ours/a.properties': 'linger.ms=7',
    'ours/kafka-chaos.yaml':
      'client: [java:producer=a.properties, { library: kafkajs, config: a.properties }]',
  });
  const { text } = await read('run broker-crashes --dry-run --config ours/kafka-chaos.yaml');
  expect(text).toContain('configure java with producer.linger.ms=7');
});

test.each(['transactional.id=billing', 'application.id=totals\nprocessing.guarantee=exactly_once'])(
  'a Java producer 2.8 with %j uses acks=all',
  async (line) => {
    enterProject({ 'old.properties': line, 'kafka-chaos.yaml': 'client: java:2.8.2=old.properties' });
    const { text } = await read('run broker-crashes --dry-run');
    expect(text).toContain('with acks=all');
    expect(text).not.toContain('acks=1');
  },
);

test('only the roles of the team get advice, from recommend and after a run', async () => {
  const { text } = await read(`recommend --verbose --max-outage 30s --topics topics.txt --client ${client}`);
  expect(text).toMatch(/Producers \(java\) # Was 31000.* Consumers \(librdkafka\) .*Was 61000/);
  expect(text).not.toMatch(/Producers \(librdkafka|Consumers \(java|group\.min\.session/);
  expect(text).toContain(`--client ${client}`);

  const objectives = {
    maxOutageMs: 30_000,
    clients: ['java', 'librdkafka'],
    traits: readTeamTraits({ client }, {}),
  };
  const changes = adviseRun(judge(0, { mode: 'kraft' }, objectives))!.advice.flatMap((each) => each.changes);
  const owners = changes.flatMap(({ library, role }) => (library ? `${library} ${role}` : []));
  expect(new Set(owners)).toEqual(new Set(['java producer', 'librdkafka consumer']));
});

test('the patch gives each file the changes of its client', () => {
  const changes = [
    { target: 'producer', library: 'java', name: 'request.timeout.ms', value: '5000' },
    { target: 'consumer', library: 'librdkafka', name: 'socket.timeout.ms', value: '6000' },
  ] as const;
  const paths = { client, clientConfig: 'weak.properties' };
  const { patched } = writePatch('.', changes, { paths, overrides: {}, files: {}, clients: [], risks: [] });
  expect(patched.map(({ path }) => path)).toEqual(['producer.properties', 'consumer.conf']);
  expect(readFileSync(patchName, 'utf8').match(/^\+\w.*/gm)).toEqual([
    '+request.timeout.ms=5000',
    '+socket.timeout.ms=6000',
  ]);
});

test.each([
  [
    '4.1',
    'librdkafka:consumer:2.3.0=consumer.conf',
    1,
    /locks out your consumer with librdkafka 2.3.0.* 2.6.1/,
  ],
  ['4.1', 'librdkafka:2.6.0 --security SASL_SSL:SCRAM-SHA-256', 1, /locks out your client with librdkafka/],
  ['4.1', 'java:2.0.1', 1, /locks out .* KIP-896|KIP-896\). Upgrade the Java client to 2.1/],
  ['4.1', 'librdkafka:2.6.1=consumer.conf,java:consumer:2.1', 0, /^(?!.*(locks out|older than))/],
  ['4.1', 'librdkafka:1.5.0', 0, /hether your client with librdkafka 1.5.0 works/],
  ['3.9', 'librdkafka:2.3.0=consumer.conf', 0, /^(?!.*locks out)/],
])('an upgrade to %s with --client %s exits with %i', async (to, clients, expected, message) => {
  const { status, text } = await read(
    `upgrade --from 3.8 --to ${to} --mode kraft --dry-run --client ${clients}`,
  );
  expect(text).toMatch(message);
  expect(status, text).toBe(expected);
});

test.each([
  ['client: java:writer', /line 1: the client java:writer is not valid/],
  ['client: [{ library: java, role: both }]', /line 1: the client java:both is not valid/],
  ['client: [{ library: java, file: a }]', /line 1: unknown key "file"/],
  ['client: [{ role: producer }]', /line 1: client needs a library/],
  ['client: java-share:producer', /java-share cannot be a producer/],
  ['client: java=weak.properties,java:producer=producer.properties', /java is listed twice as a producer/],
  ['client: java=missing.properties', /missing\.properties/],
  ['racks: [a, b, c]', /line 1: racks a,b,c is not valid/],
  ['racks: 1=a,1=b', /list each broker id once/],
])('%s is refused', async (project, message) => {
  writeFileSync('kafka-chaos.yaml', project);
  expect(await read('run broker-crashes --dry-run')).toMatchObject({
    status: 64,
    text: expect.stringMatching(message),
  });
});

test('a repeated command keeps the file behind a version, and hides an unknown setting', () => {
  expect(maskCommand([client, 'consumer:my.setting=abc'])).toBe(`${client} 'consumer:my.setting=***'`);
});

test.each([
  ['2.8.1', 'linger.ms=5', '1'],
  ['2.8.1', 'acks=all', 'all'],
  ['2.8.1', 'enable.idempotence=true', 'all'],
  ['3.9.0', 'linger.ms=5', 'all'],
])('a Java producer %s with %s is tested with acks=%s', async (version, text, acks) => {
  writeFileSync('own.properties', text);
  const { applications } = await equip({ client: `java:producer:${version}=own.properties` });
  expect(applications[0]).toMatchObject({ acks });
});

test('one command tests the advice for all clients', async () => {
  const { text } = await read(`recommend --max-outage 30s --topics topics.txt --client ${client}`);
  expect(text.match(/ run broker-crashes [^=]*/g)).toEqual([expect.stringContaining('client-crashes')]);
});
