/** An objective that the team's timeouts cannot guarantee is named before any run. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { getNightOutcome } from '../../../src/judge/analysis/gate/gate.ts';
import { assessmentSchema } from '../../../src/judge/formats/risks.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import type { Results } from '../../../src/judge/formats/suite-json.ts';
import { answerNight } from '../../../src/reports/objectives/answer.ts';
import { addOutageRisks, findOutageRisks } from '../../../src/session/risks/outage-risks.ts';
import { execute } from '../../entry/commands/execute.ts';
import { createFolder } from '../../jobs/init/folder.ts';
import { judge, toNight } from '../../judge/diagnosis/diagnose-runs.ts';

const zookeeper = 'zookeeper.connect=zk.invalid:2181\ndefault.replication.factor=3\nmin.insync.replicas=2\n';
const slowZooKeeper = `${zookeeper}zookeeper.session.timeout.ms=30000\n`;
const kraft = 'process.roles=broker\ndefault.replication.factor=3\nmin.insync.replicas=2\n';

function enterFolder(files: Record<string, string>): void {
  const home = process.cwd();
  process.chdir(createFolder(files));
  onTestFinished(() => process.chdir(home));
}

async function read(line: string): Promise<string> {
  const { status, stdout, stderr } = await execute(line.split(' '));
  expect(status, stderr).toBe(0);
  return stdout.replaceAll(/\s+/g, ' ');
}

function dryRun(broker: string, project: string, client = 'acks=all'): Promise<string> {
  enterFolder({
    'server.properties': broker,
    'client.properties': client,
    'kafka-chaos.yaml': `broker-config: server.properties\n${project}`,
  });
  return read('run broker-crashes --dry-run');
}

const notice = /Your timeouts allow|cannot be met/;

test('the dry run names the setting, its source, the estimate of recommend and both remedies', async () => {
  const text = await dryRun(slowZooKeeper, 'max-outage: 25s\nlongest-pause: 2s');
  expect(text).toContain(
    'zookeeper.session.timeout.ms=30000 (in server.properties): If a broker crashes, the outage lasts between 20.0 s and 35.0 s, and your limit is 25.0 s.',
  );
  expect(text).toMatch(/Your timeouts allow .* raise max-outage to 80s, .* recommend/);
  expect(text).not.toMatch(/No risk|cannot be met/);
  expect(text).toContain('request.timeout.ms=30000 (the default of the Java client)');
  expect(await read('recommend')).toMatch(/a broker crashes 35\.0 s/);
});

test.each([
  [slowZooKeeper, 'max-outage: 19s', /cannot be met/],
  // ZooKeeper grants at most 20 ticks.
  [
    `${zookeeper}zookeeper.session.timeout.ms=90000`,
    'max-outage: 30s\nclient: java:producer',
    /Your timeouts allow .* between 26.7 s and 44.5 s/,
  ],
  [kraft, 'max-outage: 13s', /allow .* broker.session.timeout.ms=9000 \(Kafka's default\)/],
  [kraft, 'max-outage: 15s\nzones: 3', /If a zone is lost/],
  [
    kraft,
    'max-outage: 15s\nset: [controller:broker.session.timeout.ms=20000]',
    /cannot be met .*=20000 \(from "set"\)/,
  ],
  [kraft, 'max-outage: 15s\nclient: java', /request.timeout.ms=30000 \(the default of the Java client\)/],
  [
    kraft,
    'max-outage: 5s\nadvice-for: clients\nservice-command: sleep 9\ninput: a',
    /You cannot change these timeouts, so raise/,
  ],
  [
    slowZooKeeper,
    'max-outage: 10s\naccept: { all: { max-outage: 30s, why: known } }',
    /your limit is 30.0 s.* under "accept" to 80s/,
  ],
  [
    slowZooKeeper,
    'max-outage: 25s\naccept: { all: { max-outage: 90s, of: [clients], why: known } }',
    /your limit is 25.0 s/,
  ],
])('the dry run of %j with %j says %s', async (broker, project, expected) => {
  expect(await dryRun(broker, project)).toMatch(expected);
});

test('a consumer of the team is estimated and killed, and a producer is not', async () => {
  const consumer = 'max-outage: 48s\nclient: java:consumer';
  expect(await dryRun(kraft, consumer)).toContain('If a consumer crashes, the outage can last up to');
  expect(await read('run --dry-run')).toMatch(/runs of .*client-crashes/);
  const accepted = 'accept: { client-crashes: { max-outage: 60s, of: [clients], why: a batch job } }';
  expect(await dryRun(kraft, `${consumer}\n${accepted}`)).not.toContain('If a consumer crashes');
  expect(await dryRun(kraft, 'max-outage: 48s\nclient: java:producer')).not.toContain('consumer crashes');
  expect(await read('run --dry-run')).not.toMatch(/runs of .*client-crashes/);
});

test('one broker has no slow follower', async () => {
  expect(await dryRun('process.roles=broker', 'brokers: 1\nmax-outage: 30s')).not.toContain(
    'follower is slow',
  );
});

test("a long replica.lag.time.max.ms is named if a slow follower breaks the team's limit", async () => {
  const broker = `${kraft}replica.lag.time.max.ms=120000`;
  expect(await dryRun(broker, 'max-outage: 60s')).toContain(
    'replica.lag.time.max.ms=120000 (in server.properties): If a follower is slow, the outage can last up to 182 s, and your limit is 60.0 s.',
  );
});

test("a consumer's session is named if it prolongs the outage after a crash", async () => {
  const project = 'max-outage: 15s\nclient-config: client.properties';
  expect(await dryRun(kraft, project, 'session.timeout.ms=10000')).toMatch(
    / session.timeout.ms=10000 \(in client.properties\): If a broker crashes, the outage can last up to/,
  );
});

const service = 'max-outage: 20s\nservice-command: sleep 9\ninput: a\noutput: b';

test.each([
  [
    kraft,
    'session.timeout.ms=60000',
    ' session.timeout.ms=60000 (in client.properties): If a consumer crashes',
  ],
  [
    `${kraft}group.consumer.session.timeout.ms=60000`,
    'group.protocol=consumer',
    'group.consumer.session.timeout.ms=60000 (in server.properties): If a consumer crashes',
  ],
])('a written session needs no library of the service: %j, %j', async (broker, client, expected) => {
  expect(await dryRun(broker, `${service}\nclient-config: client.properties`, client)).toContain(expected);
});

test('the dry run says that it cannot estimate a service whose library is unknown', async () => {
  const gap = 'Not checked: whether all timeouts of your service fit max-outage';
  expect(await dryRun(kraft, service)).toContain(gap);
  expect(await dryRun(kraft, `${service}\nservice-client: java`)).not.toContain(gap);
});

test('several timeouts have one remedy, which removes the whole notice', async () => {
  const project = `${service}\nservice-client: java\nclient-config: client.properties`;
  const client = 'processing.guarantee=exactly_once_v2';
  const text = await dryRun(kraft, project, client);
  const limits = [...text.matchAll(/raise max-outage to (\d+s)/g)];
  expect(limits).toHaveLength(1);
  // The session of the crashed consumer outlasts its transaction.
  expect(text).not.toContain('transaction.timeout.ms=');
  const file = 'kafka-chaos.yaml';
  writeFileSync(file, readFileSync(file, 'utf8').replace('20s', limits[0]![1]!));
  expect(await read('run broker-crashes --dry-run')).not.toMatch(notice);
});

test('recommend does not lengthen a session that ZooKeeper limits', async () => {
  enterFolder({ 'server.properties': `${zookeeper}zookeeper.session.timeout.ms=60000` });
  await read('init --broker-config server.properties');
  expect(await read('recommend --max-outage 300s')).not.toContain('maxSessionTimeout');
});

test.each([
  'max-outage: 80s',
  'max-outage: 25s\naccept: { all: { max-outage: 80s, why: known } }',
  'max-planned-outage: 5s',
])('%j gets no notice', async (project) => {
  expect(await dryRun(slowZooKeeper, project)).not.toMatch(notice);
});

test('the notice needs no files, and a rolling restart gets none', async () => {
  enterFolder({ 'kafka-chaos.yaml': 'max-outage: 5s\nmax-planned-outage: 5s' });
  expect(await read('run broker-crashes --dry-run')).toContain('cannot be met');
  expect(await read('run brokers-restart --dry-run')).not.toMatch(notice);
});

test('init sets no limit, so the first night gets no notice', async () => {
  enterFolder({ 'server.properties': slowZooKeeper });
  expect(await read('init --broker-config server.properties')).not.toMatch(notice);
  expect(Object.keys(parse(readFileSync('kafka-chaos.yaml', 'utf8'))).join()).not.toMatch(/outage|accept/);
  expect(await read('run --dry-run')).toContain('no outage is longer than your timeouts explain');
});

test("the defaults of a test cluster get no notice in a service's project", async () => {
  enterFolder({ 'kafka-chaos.yaml': service });
  expect(await read('run follower-falls-behind --dry-run')).not.toMatch(notice);
  expect(await dryRun(kraft, service)).toContain("replica.lag.time.max.ms=30000 (Kafka's default)");
});

function createNight(outageMs: number): Results {
  const settings = { 'zookeeper.session.timeout.ms': '30000' };
  const objectives = { maxOutageMs: 25_000, clients: [], traits: { pauseMs: 2_000, hasSafeMinIsr: true } };
  const risks = findOutageRisks(
    { brokerConfig: { path: 'server.properties', settings } },
    ['zk'],
    objectives,
  );
  const ofFiles = { risks: [], isJudged: true, basis: 'Computed from your files.', notChecked: [] };
  const changes: Partial<Run> = {
    experiment: 'broker-crashes',
    mode: 'zk',
    setup: { settings: { broker: settings }, topics: [] },
    predicted: { atMostMs: 34_400, because: '', setting: 'zookeeper.session.timeout.ms=30000' },
  };
  return {
    ...toNight(judge(outageMs, changes, objectives), judge(0, changes, objectives)),
    assessment: assessmentSchema.parse(addOutageRisks(ofFiles, risks)),
  };
}

test('a night that is green by luck says so in its headline, and passes', () => {
  const night = createNight(24_000);
  const { headline, notes } = answerNight(night)!;
  expect(headline).toContain('but with zookeeper.session.timeout.ms=30000, an outage can last 35.0 s');
  expect(notes[0]).toContain('(in server.properties)');
  expect(notes.join()).not.toContain('No risk');
  expect(getNightOutcome(night, undefined)).toBe('passed');
});

test('a night that has the timeout as its cause does not repeat it, or deny it', () => {
  const { causes, notes } = answerNight(createNight(27_200))!;
  expect(causes[0]!.title).toContain('zookeeper.session.timeout.ms');
  expect(notes.join()).not.toMatch(/No risk|zookeeper\.session/);
});

test("a service does not get the timeouts of another library's file", async () => {
  const project = `${service}\nservice-client: java\nclient: kafkajs:consumer=client.properties`;
  expect(await dryRun(kraft, project, 'session.timeout.ms=10000')).toContain(
    'session.timeout.ms=45000 (the default of the Java client): If a consumer crashes',
  );
});

test('a night does not kill static members', async () => {
  await dryRun(kraft, 'client: java:consumer=client.properties', 'group.instance.id=billing-0');
  const { stderr } = await execute(['run', '--dry-run']);
  expect(stderr).toContain('skipped client-crashes, because your consumers are static members');
});

const writeStrimzi = (config: string): string => `apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: { name: depot, annotations: { strimzi.io/kraft: enabled } }
spec:
  kafka:
    version: 3.9.0
    listeners: [{ name: plain, port: 9092, tls: false }]
    config: { default.replication.factor: 3, min.insync.replicas: 2, ${config} }`;

test('on Strimzi, only the timeouts that its operator ignores cannot be changed', async () => {
  const strimzi = writeStrimzi('replica.lag.time.max.ms: 25000');
  const ofLag = await dryRun(strimzi, 'max-outage: 25s');
  expect(ofLag).toContain('replica.lag.time.max.ms=25000');
  expect(ofLag).not.toContain('You cannot change');
  expect(await read('recommend --longest-pause 2s')).toMatch(/replica\.lag\.time\.max\.ms: \d+/);
});

test('on Strimzi with Kafka 3, the broker session cannot be changed', async () => {
  await dryRun(writeStrimzi('replica.lag.time.max.ms: 4000'), 'max-outage: 10s');
  const { stdout } = await execute(['recommend', '--longest-pause', '2s']);
  expect(stdout).toMatch(/a broker crashes +13\.5 s +13\.5 s \(too long\)/);
});

test('a Strimzi resource in KRaft mode gets no run with ZooKeeper, also without its node pools', async () => {
  expect(await dryRun(writeStrimzi('num.partitions: 2'), '')).not.toMatch(/ZooKeeper|\bzk\b/);
});
