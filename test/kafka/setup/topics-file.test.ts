import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { UsageError } from '../../../src/base/errors.ts';
import type { TopicSpec } from '../../../src/kafka/requests/topics.ts';
import { readTopics } from '../../../src/kafka/setup/topics-file.ts';

const partitionLine = (name: string, partition: number) =>
  `\tTopic: ${name}\tPartition: ${partition}\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\tElr: \tLastKnownElr: `;

/** The output of kafka-topics.sh in Kafka 3.9 and 4. */
function description({ name, partitions, replicationFactor, config }: TopicSpec): string {
  const configs = Object.entries(config).map(([key, value]) => `${key}=${value}`);
  const head = `Topic: ${name}\tTopicId: Pp0uU1pRTLuJN1rV9KrV7g\tPartitionCount: ${partitions}`;
  return [
    `${head}\tReplicationFactor: ${replicationFactor}\tConfigs: ${configs.join(',')}`,
    ...Array.from({ length: partitions }, (_, partition) => partitionLine(name, partition)),
  ].join('\n');
}

const topic = (name: string, config: Record<string, string> = {}): TopicSpec => ({
  name,
  partitions: 3,
  replicationFactor: 2,
  config,
});

const configs = fc
  .record(
    {
      'cleanup.policy': fc.constantFrom('compact', 'compact,delete', 'delete'),
      'follower.replication.throttled.replicas': fc.constantFrom('*', '0:1,1:2,0:3', ''),
      'retention.ms': fc.maxSafeInteger().map(String),
      preallocate: fc.constantFrom('true', 'false'),
      'flush.messages': fc.constant('9223372036854775807'),
      'compression.gzip.level': fc.constantFrom('-1', '9'),
    },
    { requiredKeys: [] },
  )
  .map((config) => ({ ...config }) as Record<string, string>);
const topics: fc.Arbitrary<TopicSpec[]> = fc.uniqueArray(
  fc.record({
    name: fc.stringMatching(/^[a-zA-Z0-9_-][a-zA-Z0-9._-]{0,20}$/),
    partitions: fc.integer({ min: 1, max: 5 }),
    replicationFactor: fc.integer({ min: 1, max: 9 }),
    config: configs,
  }),
  { selector: ({ name }) => name, minLength: 1, maxLength: 5 },
);

describe('the output of kafka-topics.sh', () => {
  test('is read with any line ends', async () => {
    await fc.assert(
      fc.property(topics, fc.constantFrom('\n', '\r\n', '\n\n'), (all, lineEnd) => {
        expect(readTopics(all.map(description).join('\n').replaceAll('\n', lineEnd))).toEqual(all);
      }),
    );
  });

  test('can have commas in values', () => {
    const text =
      'Topic: a\tTopicId: x\tPartitionCount: 3\tReplicationFactor: 2\tConfigs: cleanup.policy=compact,delete,leader.replication.throttled.replicas=0:1,1:2,retention.ms=1000';
    expect(readTopics(text)[0]!.config).toEqual({
      'cleanup.policy': 'compact,delete',
      'leader.replication.throttled.replicas': '0:1,1:2',
      'retention.ms': '1000',
    });
  });

  test('can be from an old Kafka, or have spaces instead of tabs', () => {
    const old =
      'Topic:a\tPartitionCount:3\tReplicationFactor:2\tConfigs:retention.ms=1\n\tTopic: a\tPartition: 0\tLeader: 1';
    const copied =
      'Topic: b   TopicId: x   PartitionCount: 3   ReplicationFactor: 2   Configs:\nTopic: b   Partition: 0   Leader: 1';
    expect(readTopics(`${old}\n${copied}`)).toEqual([topic('a', { 'retention.ms': '1' }), topic('b')]);
  });

  test('can have digits in the names of settings', () => {
    const text = description(topic('a', { 'compression.type': 'lz4', 'compression.lz4.level': '9' }));
    expect(readTopics(text)[0]!.config).toEqual({ 'compression.type': 'lz4', 'compression.lz4.level': '9' });
  });

  test('can be indented, with log lines and the prompt around it', () => {
    const text = [
      '$ kafka-topics.sh --bootstrap-server a:9092 --describe',
      'OpenJDK 64-Bit Server VM warning: Options may be ignored',
      "[2026-01-01 00:00:00,000] WARN The configuration 'x=1' is not used (a.b.C)",
      description(topic('a')),
    ];
    expect(readTopics(text.map((line) => `  ${line}`).join('\n'))).toEqual([topic('a')]);
  });

  test('is refused if the terminal broke a line', () => {
    const [head, ...rest] = description(
      topic('a', { 'retention.ms': '1', 'cleanup.policy': 'compact' }),
    ).split('policy');
    expect(() => readTopics(`${head}\npolicy${rest.join('policy')}`)).toThrow(
      /^line 2: this line does not look like/,
    );
  });

  test('is read without internal topics and topics marked for deletion', () => {
    const internal = ['__consumer_offsets', '__transaction_state', '__share_group_state'].map((name) =>
      description(topic(name)),
    );
    const deleted = description(topic('d', { a: 'b' })).replace('a=b', 'a=b\tMarkedForDeletion: true');
    expect(readTopics([...internal, deleted, description(topic('mine'))].join('\n'))).toEqual([
      topic('mine'),
    ]);
  });

  test.each([
    [
      'Topic: a\tPartitionCount: many',
      'line 2: this line does not look like output of kafka-topics.sh --describe',
    ],
    [
      'PartitionCount: 1\tReplicationFactor: 1',
      'line 2: this line does not look like output of kafka-topics.sh --describe',
    ],
    [
      'Topic: b\tPartitionCount: 0\tReplicationFactor: 2\tConfigs: ',
      'line 2: partitions must be a whole number from 1 to 100000',
    ],
    [
      'Topic: b\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: nonsense',
      'line 2: "nonsense" is not a setting in the form key=value, such as retention.ms=1000',
    ],
    [
      'Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: ',
      'line 2: topic a is already defined on line 1',
    ],
  ])('is rejected with %j', (line, why) => {
    const first = 'Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: ';
    expect(() => readTopics(`${first}\n${line}\n`)).toThrow(new UsageError(why));
  });
});

describe('a list of topics', () => {
  test('can be YAML or JSON', async () => {
    await fc.assert(
      fc.property(topics, (all) => {
        expect(readTopics(stringify(all))).toEqual(all);
        expect(readTopics(JSON.stringify(all, null, 2))).toEqual(all);
      }),
    );
  });

  test('keeps all digits of values without quotes, and needs no configuration', () => {
    const text = [
      '- { name: a, partitions: 3, replicationFactor: 2 }',
      '- name: b',
      '  partitions: 3',
      '  replicationFactor: 2',
      '  config:',
      '- name: c',
      '  partitions: 3',
      '  replicationFactor: 2',
      '  config: { flush.ms: 9223372036854775807, preallocate: true, min.cleanable.dirty.ratio: 0.50 }',
    ].join('\n');
    expect(readTopics(text)).toEqual([
      topic('a'),
      topic('b'),
      topic('c', {
        'flush.ms': '9223372036854775807',
        preallocate: 'true',
        'min.cleanable.dirty.ratio': '0.50',
      }),
    ]);
  });

  test('is read without internal topics', () => {
    expect(readTopics(stringify([topic('__consumer_offsets'), topic('a')]))).toEqual([topic('a')]);
  });

  const formats =
    "the output of kafka-topics.sh --describe, Strimzi's KafkaTopic resources, or a list of {name, partitions, replicationFactor, config}";
  test.each([
    ['', `the file contains no topics: it must be ${formats}`],
    ['hello', `line 1: expected ${formats}`],
    ['{"topics": []}', `line 1: expected ${formats}`],
    ['[]', `the file contains no topics: it must be ${formats}`],
    ['- 3', 'line 1: expected a topic in the form {name, partitions, replicationFactor, config}'],
    ['- name: a\n  partitions: 1', 'line 1: replicationFactor is missing'],
    [
      '- name: a\n  partitions: 1\n  replicationFactor: two',
      'line 3: replicationFactor must be a whole number from 1 to 99',
    ],
    ['- name: a\n  partitions: 1.5', 'line 2: partitions must be a whole number from 1 to 100000'],
    [
      '- name: ..\n  partitions: 1\n  replicationFactor: 1',
      'line 1: name must be a topic name: up to 249 characters from a-z, A-Z, 0-9, ".", "_" and "-"',
    ],
    [
      '- name: a\n  partitions: 1\n  replicationFactor: 1\n  config:\n    retention.ms: [1]',
      'line 5: config.retention.ms must be a single value',
    ],
    [
      '- name: a\n  partitions: 1\n  replicationFactor: 1\n  config: 3',
      'line 4: config must be a map of keys and values',
    ],
    [
      '- name: a\n  partitions: 1\n  replicationFactor: 1\n  replicas: 2',
      'line 1: unknown topic field: replicas',
    ],
    [
      '- { name: a, partitions: 1, replicationFactor: 1 }\n- { name: a, partitions: 2, replicationFactor: 1 }',
      'line 2: topic a is already defined on line 1',
    ],
    [
      '- name: a\n- [',
      'line 2: this is not valid YAML: Flow sequence in block collection must be sufficiently indented and end with a ]',
    ],
    [
      '- *nobody',
      'line 1: this is not valid YAML: put a value that begins with a special character, such as * or !, in quotes',
    ],
  ])('is rejected with %j', (text, why) => {
    expect(() => readTopics(text)).toThrow(new UsageError(why));
  });
});

test('a copy from a chat has a fence around it', () => {
  const line = 'Topic: orders\tPartitionCount: 3\tReplicationFactor: 3\tConfigs: ';
  expect(readTopics(`\`\`\`text\n${line}\n\`\`\`\n`)).toMatchObject([{ name: 'orders', partitions: 3 }]);
});

test('the time to read a line, or many empty ones, is in step with their length', () => {
  const line = 'Topic: orders\tPartitionCount: 3\tReplicationFactor: 3\tConfigs: ';
  const spaces = ' '.repeat(300_000);
  expect(readTopics(`${'\n'.repeat(300_000)}${line}a=${spaces}b`)).toHaveLength(1);
  expect(() => readTopics(`${line}\nTopic:${spaces}x${spaces}y`)).toThrow(/^line 2/);
}, 5_000);
