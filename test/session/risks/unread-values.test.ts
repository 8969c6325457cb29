/** A value that cannot be interpreted is refused with its file and line, or listed as not checked. */
import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { listAdvisedSettings } from '../../../src/judge/timeouts/advise.ts';
import { readClientFile } from '../../../src/kafka/access/client-settings.ts';
import { readSetup } from '../../../src/kafka/setup/read-setup.ts';
import { fileLibraries } from '../../../src/model/cluster/libraries/index.ts';
import { answerRisks } from '../../../src/reports/risks.ts';
import { assessRisks, type RiskOptions } from '../../../src/session/risks/assess.ts';
import { execute } from '../../entry/commands/execute.ts';
import { enterProject } from '../project/in-project.ts';
import { printBrokers, printPools, printTopics } from './files.ts';
import '../../with-extensions.ts';

beforeEach(() => enterProject({}));

const safe = {
  brokerConfig: 'process.roles=broker\ndefault.replication.factor=3\nmin.insync.replicas=2\n',
  topics: '- { name: orders, partitions: 1, replicationFactor: 3 }\n',
  clientConfig: 'group.id=billing\n',
  mirrorConfig: 'clusters=a,b\na->b.enabled=true\nsync.group.offsets.enabled=true\n',
};
type Option = keyof typeof safe;

/** Each file has the name of its option. */
function assess(texts: Partial<Record<Option, string>>, set: string[] = []) {
  const paths: RiskOptions = {};
  for (const [option, text] of Object.entries({ ...safe, ...texts })) {
    writeFileSync(option, text);
    paths[option as Option] = option;
  }
  const files = readSetup(paths, () => {});
  const assessment = assessRisks(files, paths, { path: 'kafka-chaos.yaml', set, accept: {} });
  return {
    state: answerRisks(assessment).state,
    risks: assessment.risks.map(({ name }) => name),
    unread: assessment.notChecked.flatMap(({ isUnreadValue, subject }) => (isUnreadValue ? subject : [])),
  };
}

const reference = `\${file:/etc/kafka/values:key}`;

const dangerous: [Option, key: string, value: string, risk: string][] = [
  ['clientConfig', 'acks', '1', 'weak-acks'],
  ['clientConfig', 'producer.override.acks', '0', 'weak-acks'],
  ['clientConfig', 'request.required.acks', '1', 'weak-acks'],
  ['clientConfig', 'group.id', 'connect-search', 'offsets-not-mirrored'],
  ['brokerConfig', 'min.insync.replicas', '1', 'low-min-isr'],
  ['brokerConfig', 'unclean.leader.election.enable', 'true', 'unclean-election'],
  ['brokerConfig', 'offsets.topic.replication.factor', '1', 'too-few-replicas'],
  ['brokerConfig', 'transaction.state.log.min.isr', '3', 'too-few-replicas'],
  ['brokerConfig', 'log.dirs', '/tmp/logs', 'ephemeral-storage'],
  ['brokerConfig', 'controller.quorum.voters', '1@a:9093', 'weak-quorum'],
  ['brokerConfig', 'message.max.bytes', '9000000', 'mirror-record-size'],
  ['topics', 'min.insync.replicas', '3', 'too-few-replicas'],
  ['topics', 'unclean.leader.election.enable', 'true', 'unclean-election'],
  ['topics', 'max.message.bytes', '9000000', 'mirror-record-size'],
  ['mirrorConfig', 'replication.factor', '1', 'mirror-replicas'],
  ['mirrorConfig', 'a->b.topics', 'audit', 'topics-not-mirrored'],
  ['mirrorConfig', 'groups.exclude', 'billing', 'offsets-not-mirrored'],
  ['mirrorConfig', 'emit.checkpoints.enabled', 'false', 'offsets-not-mirrored'],
  ['mirrorConfig', 'b.producer.max.request.size', '1000', 'mirror-record-size'],
];
const spellings = [
  '"V"',
  "'V'",
  '“V”',
  'V # agreed, for now',
  'V ; why',
  'V // why',
  'V;',
  'V  ',
  reference,
  '{{ v }}',
  '$NAME',
];

test.each(dangerous)('no spelling hides the risk of %s with %s=%s', async (option, key, value, risk) => {
  const start =
    option === 'topics' ? 'Topic: orders PartitionCount: 1 ReplicationFactor: 3 Configs: ' : safe[option];
  expect(assess({}).state).toBe('none');
  expect(assess({ [option]: `${start}${key}=${value}` }).risks).toContain(risk);
  const texts = fc.tuple(fc.constantFrom(...spellings), fc.nat(3), fc.constantFrom('\n', '\r\n'));
  await fc.assert(
    fc.property(texts, ([spelling, blankLines, lineEnd]) => {
      const lines = `${'\n'.repeat(blankLines)}${start}${key}=${spelling.replace('V', value)}`.split('\n');
      try {
        const { state, risks, unread } = assess({ [option]: lines.join(lineEnd) });
        expect(state).not.toBe('none');
        if (unread.length === 0) expect(risks).toContain(risk);
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        expect(error.message).toContain(`${option}: line ${lines.length}:`);
      }
    }),
    { numRuns: 40 },
  );
});

test.each(fileLibraries)('each setting that the advice for %s reads is checked', (library) => {
  const situation = { library, owners: [], settings: {}, pauseMs: 0, transactions: 'streams' } as const;
  const settings = (['zk', 'kraft-combined'] as const)
    .flatMap((mode) => listAdvisedSettings({ ...situation, mode }))
    .filter(({ role }) => role !== 'zookeeper');
  expect(settings.length).toBeGreaterThan(20);
  for (const { name, library } of settings) {
    const option = library ? 'clientConfig' : 'brokerConfig';
    expect(() => assess({ [option]: `${name}=5s\n${safe[option]}` }), name).toThrow(`${option}: line 1:`);
  }
});

test.each<[string, Option, string, string]>([
  ['sections that disagree', 'clientConfig', '[a]\nacks=0\n[b]\nacks=all', 'line 4: acks'],
  ['Spring', 'clientConfig', 'spring:\n  kafka:\n    producer:\n      acks: leader', 'line 4: producer.acks'],
  ['variables', 'brokerConfig', 'KAFKA_NODE_ID=1\nKAFKA_MIN_INSYNC_REPLICAS=one', 'line 2: min.insync'],
  ['Strimzi', 'brokerConfig', printPools().replace('replicas: 2', 'replicas: two'), 'line 8: min.insync'],
  ['a second flow', 'mirrorConfig', `${safe.mirrorConfig}b->a.enabled=yes`, 'line 4: b->a.enabled'],
  [
    'Terraform',
    'brokerConfig',
    'module "kafka" {\n  ids = [\n    var.subnet\n  ]\n}',
    'this is a Terraform file',
  ],
  ["a client's file", 'brokerConfig', 'bootstrap.servers=a:9092', 'this is the configuration of a client'],
])('refuses with the place: %s', (_, option, text, message) => {
  expect(() => assess({ [option]: text })).toThrow(`${option}: ${message}`);
});

test('names the file of the Spring profile that has the value', () => {
  writeFileSync('application.properties', 'spring.profiles.active=live\nspring.kafka.producer.acks=all');
  writeFileSync('application-live.properties', '\n\nspring.kafka.producer.acks=1 # fast');
  expect(() => readClientFile('application.properties').settings).toThrow(
    'application-live.properties: line 3:',
  );
});

test.each<[Option, string, string[]]>([
  ['clientConfig', '[default]\nacks=all\n; faster\n[producer]\nacks=1', ['weak-acks']],
  ['clientConfig', 'acks=All\nlinger.ms=0.5\nenable.idempotence=True', []],
  ['clientConfig', 'enable.idempotence=1\nenable.auto.commit=0', []],
  ['brokerConfig', `${safe.brokerConfig}log.dirs=/data/\${ID}`, []],
  ['brokerConfig', `${safe.brokerConfig}controller.quorum.voters=1@{{ host }}:9093`, ['weak-quorum']],
])('still interprets %s with %j', (option, text, risks) => {
  expect(assess({ [option]: text })).toMatchObject({ risks, unread: [] });
});

test.each(['min.insync.replicas', 'controller.quorum.voters'])(
  'a placeholder in %s is no risk either',
  (key) => {
    expect(assess({ brokerConfig: `${safe.brokerConfig}${key}=${reference}` })).toEqual({
      state: 'listed',
      risks: [],
      unread: [`${key} (brokerConfig, line 4)`],
    });
  },
);

test('neither brokers that differ nor a wrong value under "set" pass for safe', () => {
  const key = 'unclean.leader.election.enable';
  const brokerConfig = printBrokers('abc', { [key]: 'false' }).replace('enable=false', 'enable=true');
  expect(assess({ brokerConfig }).state).toBe('listed');
  expect(assess({}, [`broker:${key}=yes`]).state).toBe('listed');
});

test('recommend needs the value of a timeout that is a placeholder', async () => {
  writeFileSync('brokers', `replica.lag.time.max.ms=${reference}`);
  const command = ['recommend', '--max-outage', '2m', '--broker-config', 'brokers'];
  expect((await execute(command)).stderr).toContain('brokers: line 1:');
  expect((await execute([...command, '--set', 'broker:replica.lag.time.max.ms=30000'])).status).toBe(0);
});

test('a file with only internal topics is assessed', () => {
  const topics = printTopics([{ name: '__consumer_offsets', replicas: [[2]] }]);
  expect(assess({ topics }).risks).toEqual(['too-few-replicas']);
});

describe("MirrorMaker's default exclusion of groups", () => {
  test.each([
    ['group.id=connect-search', '', true],
    ['group.id=connect-search', 'groups=connect-search', true],
    ['group.id=connect-search', 'groups.exclude=__.*', false],
    ['group.id=connector', '', false],
    ['group.id=connect-cluster\noffset.storage.topic=offsets', '', false],
  ])('%j with %j', (clientConfig, filter, isExcluded) => {
    const { risks } = assess({ clientConfig, mirrorConfig: safe.mirrorConfig + filter });
    expect(risks).toEqual(isExcluded ? ['offsets-not-mirrored'] : []);
  });
});
