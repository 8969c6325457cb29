/** Patches are applied with Git, and the files are then read again. */
import { expect, test } from 'vitest';
import type { SettingChange } from '../../../src/judge/diagnosis/changes.ts';
import { listSettingLines } from '../../../src/reports/objectives/setting-lines.ts';
import { editTopics } from '../../../src/session/patch/edit-topics.ts';
import { applyPatch, splitMarked } from './apply-patch.ts';

const changes: SettingChange[] = [
  { target: 'broker', name: 'replica.lag.time.max.ms', value: '7000', cost: 'It costs.', isRisky: true },
  { target: 'producer', library: 'java', name: 'request.timeout.ms', value: '9000' },
  { target: 'consumer', library: 'java', name: 'request.timeout.ms', value: '9000' },
  { target: 'consumer', library: 'librdkafka', name: 'socket.timeout.ms', value: '8000' },
];

const patch = (option: string, name: string, text: string, overrides = {}, wanted = changes) =>
  applyPatch(option, { [name]: text }, wanted, overrides);

const strimzi = (kind: string) =>
  `apiVersion: kafka.strimzi.io/v1beta2\nkind: ${kind}\nmetadata: { name: a }\nspec:\n`;
const topic = (replicas: string, configs: string) =>
  `Topic: a\tPartitionCount: 1\tReplicationFactor: ${replicas}\tConfigs: ${configs}\n`;
const partition = (replicas: string) =>
  `\tTopic: a\tPartition: 0\tLeader: 2\tReplicas: ${replicas}\tIsr: ${replicas}\n`;
const sound = (topic('3', 'min.insync.replicas=2') + partition('2,1,3')).replaceAll(': a', ': b');

const cases = [
  [
    'brokerConfig',
    'my server.properties',
    '# Größe\nreplica.lag.time.max.ms = «30000|7000»\nnum.io.threads=8\n',
  ],
  [
    'brokerConfig',
    'server.properties',
    '#replica.lag.time.max.ms=1\nnum.io.threads=8«|\nreplica.lag.time.max.ms=7000»',
  ],
  ['brokerConfig', 'kafka.env', 'KAFKA_CFG_NUM_IO_THREADS=8\n«|KAFKA_CFG_REPLICA_LAG_TIME_MAX_MS=7000\n»'],
  [
    'brokerConfig',
    'kafka.yaml',
    `${strimzi('Kafka')}  kafka:\n    config:\n        num.io.threads: 8 # many\n«|        replica.lag.time.max.ms: 7000\n»\n    # Three zones\n    listeners: [{ name: a, port: 9092, type: internal, tls: false }]\n    replicas: 3\n`,
  ],
  ['clientConfig', 'client.properties', 'acks=«1|all»\n«|request.timeout.ms=9000\n»'],
  ['clientConfig', 'client.properties', 'consumer.socket.timeout.ms=«60000|8000»\n'],
  [
    'clientConfig',
    'application.properties',
    'spring.kafka.producer.acks=all\n«|spring.kafka.producer.properties.request.timeout.ms=9000\nspring.kafka.consumer.properties.request.timeout.ms=9000\n»',
  ],
  [
    'clientConfig',
    'application.yml',
    'spring:\n  kafka:\n    producer:\n      acks: «1|all»\n«|      properties:\n        request.timeout.ms: 9000\n    consumer:\n      properties:\n        request.timeout.ms: 9000\n»server:\n  port: 80\n',
  ],
  [
    'topics',
    'topics.txt',
    topic('«1|3»', '«|min.insync.replicas=2,»retention.ms=5') + partition('2«|,1,3»') + sound,
  ],
  ['topics', 'topics.txt', topic('3', 'min.insync.replicas=«3|2»') + partition('2,1,3')],
  [
    'topics',
    'topics.yaml',
    '- name: a\n  partitions: 1\n  replicationFactor: «1|3»\n«|  config:\n    min.insync.replicas: 2\n»- { name: b, partitions: 1, replicationFactor: 3 }\n',
  ],
  [
    'topics',
    'topics.json',
    '[{«|"config":{"min.insync.replicas":"2"},»"name":"a","partitions":1,"replicationFactor":«1|3»}]',
  ],
  [
    'topics',
    'topics.yaml',
    `${strimzi('KafkaTopic')}  partitions: 1\n  replicas: 3\n  config:\n    min.insync.replicas: "«3|2»"\n`,
  ],
  ['brokerConfig', 'env.sh', 'export KAFKA_NUM_IO_THREADS=8\n«|export KAFKA_REPLICA_LAG_TIME_MAX_MS=7000\n»'],
  ['clientConfig', 'client.properties', 'request.required.acks=«1|all»\nsocket.timeout.ms=«1|8000»\n'],
  [
    'clientConfig',
    'connect.properties',
    'offset.storage.topic=a\n«|producer.request.timeout.ms=9000\nconsumer.request.timeout.ms=9000\n»',
  ],
  [
    'clientConfig',
    'application.properties',
    `spring.kafka.producer.properties[request.timeout.ms]=«1|9000»\nspring.kafka.consumer.properties.request.timeout.ms=\${WAIT:«1|9000»}\n`,
  ],
  ['brokerConfig', 'kafka.env', 'KAFKA_REPLICA_LAG_TIME_MAX_MS="«20000|7000»"  # see the runbook\n'],
  [
    'brokerConfig',
    'start.sh',
    'export KAFKA_NUM_IO_THREADS=8\n«|export KAFKA_REPLICA_LAG_TIME_MAX_MS=7000\n»export KAFKA_OPTS="-Da\n -Db"\nexec start\n',
  ],
  [
    'clientConfig',
    'connector.properties',
    'producer.override.acks=«1|all»\n«|producer.override.request.timeout.ms=9000\nconsumer.override.request.timeout.ms=9000\n»',
  ],
] as const;

test.each(cases)('changes only the listed values: %s %s (%#)', (option, name, marked) => {
  for (const saved of [marked, `\ufeff${marked.replaceAll('\n', '\r\n')}`]) {
    const [before, after] = splitMarked(saved);
    expect(patch(option, name, before)).toMatchObject({
      after,
      risks: [],
      patched: [{ isCopy: name === 'topics.txt' }],
    });
  }
});

test('a patch never has a password of the file', () => {
  const login = 'sasl.jaas.config=Module required \\\n  password="correct-horse";\n';
  const [apart, beside] = ['all', '1'].map(
    (acks) =>
      patch(
        'clientConfig',
        'client.properties',
        `linger.ms=5\nacks=${acks}\n${login}ssl.key.password=correct-horse`,
      ).diff,
  );
  expect(apart).toContain('+request.timeout.ms');
  expect(apart! + beside).not.toContain('horse');
  expect(patch('clientConfig', 'client.properties', 'acks=1\nssl.key.password=correct-horse\n').diff).toBe(
    '',
  );
});

test('a KafkaTopic does not get a minimum for replicas that it may never get', () => {
  expect(
    patch('topics', 'topics.yaml', `${strimzi('KafkaTopic')}  partitions: 1\n  replicas: 1\n`),
  ).toMatchObject({ diff: '', unpatched: [{ obstacle: { kind: 'reassignment' } }] });
});

test.each([
  ['server.properties', 'process.roles=broker\n', "the controllers' own file"],
  ['kafka.yaml', cases[3][2].replace(/«.*»/s, ''), 'Strimzi ignores broker.session.timeout.ms'],
])('says that production may not take the session from %s', (name, text, caution) => {
  const session: SettingChange = { target: 'controller', name: 'broker.session.timeout.ms', value: '5000' };
  expect(patch('brokerConfig', name, text, {}, [session]).patched[0]!.caution).toContain(caution);
});

test('a file stays out of the patch if the change would have no effect', () => {
  const overrides = { broker: { 'replica.lag.time.max.ms': '30000' } };
  expect(patch('brokerConfig', 'server.properties', 'num.io.threads=8\n', overrides).patched).toEqual([]);
});

test('the list names each setting once, with its file, and a risk before it', () => {
  const { patched } = patch('clientConfig', 'client.properties', 'acks=all\n');
  expect(listSettingLines(changes, [[], changes.slice(3)], patched)).toEqual([
    'Before you change replica.lag.time.max.ms: It costs.',
    'For brokers, set: [broker:replica.lag.time.max.ms=7000]',
    'In client.properties, for java producers and consumers, set request.timeout.ms=9000',
    'It also needs the settings in 2.',
  ]);
});

test('the brokers keep their timeouts if the patch cannot raise min.insync.replicas', () => {
  const safeguard: SettingChange = { target: 'topic', topics: 'a', name: 'min.insync.replicas', value: '2' };
  const { diff, unpatched } = patch('brokerConfig', 'server.properties', 'num.io.threads=8\n', {}, [
    ...changes,
    safeguard,
  ]);
  expect(diff).toBe('');
  expect(unpatched).toMatchObject([{ obstacle: { kind: 'safeguard', name: 'min.insync.replicas' } }]);
});

test.each([
  [['a'], ['safeguard']],
  [['a', '__consumer_offsets'], []],
])('the patch has the safeguard only if it reaches all of %j', (topics, covers) => {
  const files = { topics: [{ name: 'a', partitions: 1, replicationFactor: 3, config: {} }] };
  expect(editTopics('topics.yaml', files, [], { key: 'safeguard', topics }).parts[0]!.covers).toEqual(covers);
});
