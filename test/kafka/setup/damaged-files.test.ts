/** A file that is damaged, incomplete or of another kind is refused with its cause. */
import { expect, test } from 'vitest';
import { readMirrorFlows } from '../../../src/features/mirror/run/config-file.ts';
import { readClientFile } from '../../../src/kafka/access/client-settings.ts';
import { readBrokerConfigFile, readSetup } from '../../../src/kafka/setup/read-setup.ts';
import { enterProject } from '../../session/project/in-project.ts';
import { printBrokers, printTopics } from '../../session/risks/files.ts';

const readers = {
  brokers: (path: string) => readBrokerConfigFile(path).settings,
  topics: (path: string) => readSetup({ topics: path }, () => {}).topics,
  clients: (path: string) => readClientFile(path).settings,
  mirror: (path: string) => readMirrorFlows(path, () => {}),
};
type Kind = keyof typeof readers;

function read(kind: Kind, text: string, path = 'file'): unknown {
  enterProject({ [path]: text });
  return readers[kind](path);
}

const replicas = [
  [1, 2, 3],
  [2, 3, 1],
];
const intact: Record<Kind, string> = {
  brokers: 'num.partitions=6',
  topics: printTopics(['carts', 'orders'].map((name) => ({ name, replicas }))).trimEnd(),
  clients: 'linger.ms=5',
  mirror: 'clusters=a,b\na->b.enabled=true',
};
const kinds = Object.keys(intact) as Kind[];

test.each(kinds)('a merge conflict in the file of %s', (kind) => {
  const text = [
    '# ours',
    '<'.repeat(7).concat(' HEAD'),
    intact[kind],
    '='.repeat(7),
    '>'.repeat(7).concat(' next'),
  ];
  expect(() => read(kind, text.join('\n'))).toThrow('line 2 marks a merge conflict');
});

test.each(
  (['brokers', 'clients', 'mirror'] as const).flatMap((kind) =>
    [
      'Tiger42',
      'my-tiger-pass',
      'my.tiger',
      'VGlnZXI0Mg==',
      'Tiger=42',
      'Tiger42 of mine',
      'tiger cub',
      'Ti!ger:42',
    ].map((secret) => [kind, secret] as const),
  ),
)('in the file of %s, the wrapped password %s is refused and not shown', (kind, secret) => {
  expect(() => read(kind, `ssl.key.password=\n${secret}\n${intact[kind]}`)).toThrow(
    /^(--broker-config )?file: line 2: this is not a setting in the form key=value; if it belongs to the line above, join the two lines, and otherwise remove it$/,
  );
});

test('comments of other formats, prompts and variables are no damage', () => {
  const text = '```\n$ cat server.properties\n; old\nnum.partitions 6\nJMX_PORT=9999\nport: 9092\n```';
  expect(read('brokers', text)).toEqual({ 'num.partitions': '6', JMX_PORT: '9999', port: '9092' });
  expect(read('clients', '[default]\nacks=all\ndebug=\nsasl.password=\ntopic=orders')).toMatchObject({
    acks: 'all',
  });
});

const lines = intact.topics.split('\n');

test.each<[Kind, string, string]>([
  ['topics', `${intact.topics}\nError while executing topic command : Timed out`, 'line 7: the command'],
  [
    'topics',
    `${intact.topics}\n[12:00] ERROR org.apache.kafka.common.errors.TimeoutException: no`,
    'line 7: the command',
  ],
  ['topics', `${intact.topics}\ncommand terminated with exit code 137`, 'line 7: the command'],
  ['topics', 'Error while executing topic command : Timed out', 'line 1: the command'],
  ['brokers', `${printBrokers('a')}\nError while executing config command with args`, 'line 5: the command'],
  ['topics', lines.slice(0, -1).join('\n'), 'it has 1 of the 2 partitions of orders'],
  ['topics', lines.slice(0, -2).join('\n'), 'it has 0 of the 2 partitions of orders'],
  ['topics', intact.topics.slice(0, -15), 'it has 1 of the 2 partitions of orders'],
  ['topics', lines.slice(1).join('\n'), "it has partitions of carts, but not the topic's own line"],
])('an incomplete output of %s: %#', (kind, text, message) => {
  expect(() => read(kind, text)).toThrow(message);
});

test.each([
  ['an error of Log4j', `main ERROR Reconfiguration failed: No configuration found\n${intact.topics}`, 2],
  ['only the lines of the topics', `${lines[0]}\n${lines[3]}`, 2],
  [
    'a topic that is being deleted',
    intact.topics.replace('Configs: ', 'Configs: a=b\tMarkedForDeletion: true'),
    1,
  ],
])('a list with %s is complete', (_, text, count) => {
  expect(read('topics', text)).toHaveLength(count);
});

const helmValues = 'replicaCount: 3\nimage:\n  tag: 4.1.0\nextraConfig: |\n  num.partitions=6\n';
const dotNet = '{\n  // production\n  "Kafka": { "BootstrapServers": "a:9092", "Acks": "All" }\n}';

test.each<[Kind, string, string, string?]>([
  [
    'brokers',
    'producer.acks=all\nconsumer.fetch.min.bytes=1',
    'of a client, because it has producer.acks; pass it as --client-config',
  ],
  ['brokers', 'message.max.bytes=1000\nlinger.ms=5', 'of a client, because it has linger.ms'],
  ['brokers', 'KAFKA_BOOTSTRAP_SERVERS=a:9092', 'of a client, because it has bootstrap.servers'],
  ['brokers', 'listeners=http://:8081\nkafkastore.topic=_schemas', 'of Schema Registry'],
  ['brokers', 'listeners=http://:8083\noffset.storage.topic=offsets', 'of Kafka Connect'],
  ['brokers', 'tickTime=2000\nserver.1=a:2888:3888', 'of ZooKeeper'],
  ['brokers', intact.mirror, 'of MirrorMaker'],
  ['brokers', 'shop.currency=EUR', 'the file contains no Kafka settings'],
  ['clients', 'node.id=1\nnum.partitions=6', 'of a broker, because it has node.id'],
  ['topics', helmValues, 'these are Helm values'],
  ['clients', helmValues, 'these are Helm values'],
  ['topics', 'kafka:\n  name: "{{ .Release.Name }}"', 'these are Helm values', 'values-prod.yaml'],
  ['topics', 'services:\n  kafka:\n    image: apache/kafka', 'this is a Compose file'],
  ['clients', dotNet, 'these are .NET settings'],
  ['clients', '[Kafka]\nBootstrapServers=a:9092', 'these are .NET settings'],
])('the reader of %s names the kind of %j', (kind, text, message, path) => {
  expect(() => read(kind, text, path)).toThrow(message);
});

test("a broker's file may have settings of a client, and may then log a client in", () => {
  const text = 'node.id=1\nsecurity.protocol=SSL\nacks=all';
  expect(read('clients', text)).toMatchObject({ acks: 'all' });
  expect(read('brokers', text.replace('\nacks=all', ''))).toMatchObject({ 'node.id': '1' });
});

const upToLastIsr = `Topic: bills\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2
\tTopic: bills\tPartition: 0\tLeader: 11\tReplicas: 11,12,13\tIsr:`;

test.each(['', ' 1', ' 11', ' 11,', ' 11,12', ' 11,12,1', '\n', ' 11,\n', ' 11,1\n'])(
  'a listing that is cut within its last ISR, after %j, is refused',
  (rest) => expect(() => read('topics', upToLastIsr + rest)).toThrow('its last line is cut off'),
);

test.each([' 11,12,13', ' 11\n', ' 11\tElr: '])('a listing whose last ISR ends with %j is whole', (rest) => {
  expect(read('topics', upToLastIsr + rest)).toHaveLength(1);
});
