import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { listKeys, readClientFile } from '../../../src/kafka/access/client-settings.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-settings-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function read(...lines: string[]) {
  const path = join(folder, 'client.properties');
  writeFileSync(path, lines.join('\n'));
  return readClientFile(path).settings;
}

test('reads how clients behave, and not where they connect', () => {
  expect(read('bootstrap.servers=a:9092', 'acks=1', 'request.timeout.ms=5000')).toEqual({
    acks: '1',
    'request.timeout.ms': '5000',
  });
});

test('reads the files of librdkafka', () => {
  const file = ['metadata.broker.list=a:9092', 'socket.timeout.ms=10000', 'request.required.acks=1'];
  expect(read(...file)).toEqual({ 'socket.timeout.ms': '10000', acks: '1' });
  expect(read('schema.registry.url=http://a', 'linger.ms=5')).toEqual({ 'linger.ms': '5' });
});

test('refuses a timeout that most libraries would ignore', () => {
  expect(() => read('request.timeout.ms=5s')).toThrow(
    /request\.timeout\.ms must be a number of milliseconds/,
  );
});

test('reads the files of Spring Boot and Kafka Connect', () => {
  const spring = [
    'spring.kafka.bootstrap-servers=localhost:9092',
    'spring.kafka.producer.batch-size=1',
    'spring.kafka.properties.request.timeout.ms=5000',
    'spring.kafka.consumer.properties.session.timeout.ms=6000',
  ];
  expect(read(...spring)).toEqual({
    'producer.batch.size': '1',
    'request.timeout.ms': '5000',
    'consumer.session.timeout.ms': '6000',
  });
  expect(read('bootstrap.servers=a:9092', 'producer.acks=1', 'producer.client.id=x')).toEqual({
    'producer.acks': '1',
  });
});

test('reads a file in which no name has a dot', () => {
  expect(read('retries=5', 'acks=0')).toEqual({ retries: '5', acks: '0' });
});

test.each([
  ['producer.acks=0', 'acks=all', { 'producer.acks': '0' }],
  ['producer.acks=0', 'request.required.acks=1', { 'producer.acks': '0' }],
  [
    'producer.enable.idempotence=false',
    'enable.idempotence=true',
    { 'producer.enable.idempotence': 'false' },
  ],
  ['producer.override.retries=1', 'producer.retries=2', { 'producer.retries': '1' }],
  ['main.consumer.max.poll.records=1', 'consumer.max.poll.records=2', { 'consumer.max.poll.records': '1' }],
])('%s wins over %s in any order', (specific, general, expected) => {
  expect([read(specific, general), read(general, specific)]).toEqual([expected, expected]);
});

test('a Connect worker has the producer defaults of Connect, and not those of the Java client', () => {
  const worker = 'offset.storage.topic=connect-offsets';
  expect(read(worker)).toMatchObject({ 'producer.acks': 'all', 'producer.enable.idempotence': 'false' });
  expect(read(worker, 'producer.acks=1')).toMatchObject({ 'producer.acks': '1' });
  expect(read(worker, 'exactly.once.source.support=enabled')).toMatchObject({
    'producer.enable.idempotence': 'true',
  });
});

test.each([
  ['offset.storage.topic=offsets', 'using producer.enable.idempotence=false'],
  ['connector.class=FileStreamSource', 'using producer.override.enable.idempotence=false'],
  ['connector.class=FileStreamSource\nproducer.override.enable.idempotence=true', undefined],
])('for %s, names the line that keeps idempotence off', (text, expected) => {
  read(text);
  const said: string[] = [];
  readClientFile(join(folder, 'client.properties'), (line) => said.push(line));
  expect(/using \S+=false/.exec(said.join())?.[0]).toBe(expected);
});

test('Quarkus gives the settings of Kafka Streams to the clients, unless it has a channel', () => {
  const streams = [
    'quarkus.kafka-streams.application-id=a',
    'kafka-streams.consumer.session.timeout.ms=9000',
  ];
  expect(read(...streams)).toEqual({ 'consumer.session.timeout.ms': '9000' });
  expect(read(...streams, 'mp.messaging.incoming.a.topic=a')).toEqual({});
  expect(readClientFile(join(folder, 'client.properties')).otherClients).toEqual(['kafka-streams.*']);
});

test.each([
  ['retries=1', 'acks'],
  ['offset.storage.topic=offsets', 'producer.acks'],
  ['connector.class=FileStreamSource', 'producer.override.acks'],
  ['spring.kafka.producer.retries=1', 'spring.kafka.producer.acks'],
  ['spring.kafka.producer.properties.acks=1', 'spring.kafka.producer.properties.acks'],
  ['mp.messaging.outgoing.a.acks=1', 'mp.messaging.outgoing.a.acks'],
  ['%prod.mp.messaging.outgoing.a.acks=1', '%prod.mp.messaging.outgoing.a.acks'],
  ['%prod.mp.messaging.outgoing.a.topic=a', 'mp.messaging.outgoing.a.acks'],
  ['quarkus.kafka-streams.topics=a', 'kafka-streams.producer.acks'],
])('beside %s, a new line takes effect as %s', (line, key) => {
  read(line);
  expect(listKeys(readClientFile(join(folder, 'client.properties')), 'producer', 'acks').join('.')).toBe(key);
});

test('Quarkus ignores a YAML key with dots', () => {
  const path = join(folder, 'application.yml');
  const channel = '{ session.timeout.ms: 9000, request: { timeout: { ms: 5000 } } }';
  writeFileSync(path, `mp:\n  messaging: { incoming: { orders: ${channel} } }`);
  const said: string[] = [];
  expect(readClientFile(path, (line) => said.push(line)).settings).toEqual({
    'consumer.request.timeout.ms': '5000',
  });
  expect(said.join()).toContain('Quarkus ignores session.timeout.ms');
});
