/** A file gives the same result however an editor, Windows or a terminal has saved it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { readTextFile } from '../../../src/base/text/read-text-file.ts';
import { readClusterFile } from '../../../src/drivers/attached/cluster-file.ts';
import { readLongestPause } from '../../../src/judge/analysis/tradeoff/gc-log.ts';
import { readPropertiesFile } from '../../../src/kafka/access/properties-file.ts';
import { readBrokerConfigFile } from '../../../src/kafka/setup/read-setup.ts';
import { readTopics } from '../../../src/kafka/setup/topics-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'saved-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

const edits: Record<string, (text: string) => string> = {
  'a comment': (text) => `# Größe: geändert\n${text}`,
  'empty lines': (text) => `\n${text.replaceAll('\n', '\n\n')}`,
  'spaces at the line ends': (text) => text.replaceAll('\n', '  \n'),
  'twice the indentation': (text) => text.replaceAll(/^ +/gm, '$&$&'),
  'an indented file': (text) => text.replaceAll(/^(?!#?---)(?=.)/gm, '  '),
  'no last line end': (text) => text.trimEnd(),
};
const encodings: Record<string, (text: string) => Buffer> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a mark': (text) => Buffer.from(`\ufeff${text}`),
  'UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'UTF-16 big-endian': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
};

const readClient = (path: string) => {
  const { names, get } = readPropertiesFile(path);
  return Object.fromEntries(names.map((name) => [name, get(name)]));
};

const strimzi = `apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: shop
spec:
  kafka:
    listeners:
      - {name: apps, port: 9093, tls: true}
    config:
      min.insync.replicas: 2
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: orders
spec:
  partitions: 6
  replicas: 3
`;

test.each<[string, string, (path: string) => unknown, object]>([
  [
    'kafka.yaml',
    strimzi,
    readBrokerConfigFile,
    { security: 'SSL', settings: { 'min.insync.replicas': '2' } },
  ],
  ['topics.yaml', strimzi, (path) => readTopics(readTextFile(path)), [{ name: 'orders', partitions: 6 }]],
  [
    'application.yml',
    'spring:\n  kafka:\n    producer:\n      acks: 1\n      batch-size: 1KB\n---\nspring.profiles: dev\nspring.kafka.producer.acks: 0\n',
    readClient,
    { 'producer.acks': '1', 'producer.batch.size': '1024' },
  ],
  [
    'application.properties',
    'spring.kafka.consumer.fetch-max-wait=1s\n#---\nspring.profiles=dev\nspring.kafka.consumer.fetch-max-wait=2s\n',
    readClient,
    { 'consumer.fetch.max.wait.ms': '1000' },
  ],
  [
    'librdkafka.conf',
    'sasl.password=ma\\de#up\\\nsasl.username=a\n',
    readClient,
    { 'sasl.password': 'ma\\de#up\\' },
  ],
  [
    'cluster.yaml',
    'x-node: &node\n  roles: broker\nid: a\nkafka: 4.0\nmode: kraft\nnodes:\n  - {<<: *node, name: a, id: 1, address: "a:9092"}\n',
    readClusterFile,
    { kafka: '4.0', nodes: [{ roles: ['broker'] }] },
  ],
  [
    'gc.log',
    '[gc] GC(1) Pause Young 9M->1M(9M) 1.5ms\n{"log":"[gc] GC(2) Pause Full 9M-\\u003e1M(9M) 4200.0ms\\n"}\n',
    (path) => readLongestPause([path]),
    { ms: 4_200, pauses: 2 },
  ],
])('%s', async (name, text, read, expected) => {
  const path = join(folder, name);
  const save = (content: string | Buffer) => {
    writeFileSync(path, content);
    return read(path);
  };
  const clean = save(text);
  expect(clean).toMatchObject(expected);
  await fc.assert(
    fc.property(
      fc.subarray(Object.keys(edits)),
      fc.constantFrom('\n', '\r\n', '\r'),
      fc.constantFrom(...Object.keys(encodings)),
      (chosen, lineEnd, encoding) => {
        const edited = chosen.reduce((result, edit) => edits[edit]!(result), text);
        expect(save(encodings[encoding]!(edited.replaceAll('\n', lineEnd)))).toEqual(clean);
      },
    ),
    { numRuns: 25 },
  );
  rmSync(path);
});
