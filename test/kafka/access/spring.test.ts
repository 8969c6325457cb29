// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Spring's placeholders look like those of JavaScript.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { readClientConfig } from '../../../src/kafka/access/client-config.ts';
import { readClientFile } from '../../../src/kafka/access/client-settings.ts';
import { readPropertiesFile } from '../../../src/kafka/access/properties-file.ts';
import { folder, read, readError, write } from './scene.ts';

const readClientSettings = (path: string, say?: (line: string) => void) => readClientFile(path, say).settings;

const say = vi.fn();
beforeEach(() => {
  say.mockClear();
  vi.stubEnv('SPRING_PROFILES_ACTIVE', undefined);
});
afterEach(() => vi.unstubAllEnvs());

const readSettings = (text: string, name = 'service.yml') => readClientSettings(write(name, text), say);
const readAccess = (text: string) => readClientConfig(write('service.yml', text), say);

test.each([
  [
    'service.yml',
    `server:
  port: 8080
spring:
  kafka:
    bootstrap-servers: [a:9092, b:9092]
    consumer:
      maxPollRecords: 100
      fetch_max_wait: 2s
      heartbeat-interval: PT1.5S
      isolation-level: READ-COMMITTED
      enable-auto-commit: off
      properties:
        session:
          timeout.ms: 20000
        spring.json.trusted.packages: "*"
    producer.batch-size: 32KB
    properties:
      "[request.timeout.ms]": 5000`,
  ],
  [
    'service.properties',
    `server.port=8080
spring.kafka.bootstrap-servers[0]=a:9092
spring.kafka.consumer.max-poll-records=100
spring.kafka.consumer.fetchMaxWait=2000
spring.kafka.consumer.heartbeat-interval=1500ms
spring.kafka.consumer.isolation-level=read_committed
spring.kafka.consumer.enable-auto-commit=off
spring.kafka.consumer.properties.session.timeout.ms=20000
spring.kafka.producer.batch-size=32kb
spring.kafka.properties[request.timeout.ms]=5000`,
  ],
])("reads %s with Kafka's names and units", (name, text) => {
  expect(readSettings(text, name)).toEqual({
    'request.timeout.ms': '5000',
    'producer.batch.size': '32768',
    'consumer.max.poll.records': '100',
    'consumer.fetch.max.wait.ms': '2000',
    'consumer.heartbeat.interval.ms': '1500',
    'consumer.isolation.level': 'read_committed',
    'consumer.enable.auto.commit': 'false',
    'consumer.session.timeout.ms': '20000',
  });
  expect(say).not.toHaveBeenCalled();
});

test('names the properties that Spring ignores, and lets the map override the others', () => {
  const text = 'spring.kafka.producer:\n  properties.acks: all\n  acks: 1\n  linger-ms: 5';
  expect(readSettings(text)).toEqual({ 'producer.acks': 'all' });
  expect(say).toHaveBeenCalledWith(expect.stringContaining('ignoring spring.kafka.producer.linger-ms'));
});

test.each([
  ['spring.kafka.consumer.properties.max-poll-records=1', 'consumer.max-poll-records'],
  ['kafka.consumer.security.protocol=SSL', 'kafka.consumer.security.protocol'],
])('warns that %s has no effect', (text, name) => {
  readSettings(text, 'service.properties');
  expect(say).toHaveBeenCalledWith(expect.stringContaining(`do not know names such as ${name};`));
});

test.each([
  ['services:\n  kafka:\n    security.protocol: SSL', /this is a Compose file/],
  ['security.protocol: SSL\nacks: all', /no Kafka client settings under spring.kafka/],
  ['spring.kafka.consumer.fetch-max-wait: soon', /fetch-max-wait must be a duration/],
  ['spring.kafka.producer.acks: {{ .Values.acks }}', /service.yml: line 1: this is a template/],
  ['spring.kafka.producer.acks: ${TEST_ACKS}', /set the environment variable TEST_ACKS,/],
  ['spring.kafka.producer.acks: ${a}\na: ${b}\nb: ${a}', /has a placeholder without a value/],
])('refuses %j', (text, message) => {
  expect(() => readSettings(text)).toThrow(message);
});

test.each([
  ['${TEST_UNSET:3}', '3'],
  ['${TEST_RETRIES:3}', '7'],
  ['${test.retries}', '7'],
  ['${TEST_UNSET:${app.max-retries:1}}0', '50'],
  ['${app.${TEST_UNSET:max}-retries:1}', '5'],
  ['${app.${TEST_RETRIES}:1}', '1'],
  ['${TEST_UNSET:}', undefined],
  ['\\${TEST_RETRIES}', '${TEST_RETRIES}'],
])('resolves %s, and needs no other placeholder', (value, resolved) => {
  vi.stubEnv('TEST_RETRIES', '7');
  const text = `app.maxRetries: 5\nspring.kafka:\n  bootstrap-servers: \${TEST_UNSET}\n  producer.compression-type: ${value}`;
  expect(readSettings(text)['producer.compression.type']).toBe(resolved);
});

describe('the settings of Kafka Streams', () => {
  const text = `spring.kafka:
  streams:
    application-id: totals
    bootstrap-servers: a:9092
    properties:
      request.timeout.ms: 7000
      producer.linger.ms: 20
      main.consumer.session.timeout.ms: 60000
      consumer.sasl.jaas.config: s3cret
  properties.request.timeout.ms: 5000`;

  test('are those of the producer and the consumer', () => {
    expect(readSettings(text)).toEqual({
      'request.timeout.ms': '7000',
      'producer.linger.ms': '20',
      'consumer.session.timeout.ms': '60000',
    });
    expect(say).not.toHaveBeenCalled();
  });

  test('are named as ignored if the application also configures plain clients', () => {
    expect(readSettings(`${text}\n  producer.acks: 1`)).toEqual({
      'request.timeout.ms': '5000',
      'producer.acks': '1',
    });
    expect(say).toHaveBeenCalledWith(expect.stringContaining('ignoring streams.request.timeout.ms, '));
  });

  test.each([
    ['admin.properties.retries', 'admin.retries'],
    ['streams.properties.restore.consumer.max.poll.records', 'streams.restore.consumer.max.poll.records'],
    ['streams.linger-ms', 'spring.kafka.streams.linger-ms'],
  ])('do not include %s', (property, name) => {
    expect(readSettings(`${text}\n  ${property}: 1`)).toEqual(readSettings(text));
    expect(say).toHaveBeenCalledWith(expect.stringContaining(`ignoring ${name},`));
  });
});

describe('profiles', () => {
  const retries = 'spring.kafka.producer.retries';

  test.each([
    ['prod', undefined, '2'],
    ['prod', 'dev', '1'],
    ['dev, eu', undefined, '2'],
    ['"!prod"', undefined, '1'],
    ['prod & !(us | dev)', undefined, '2'],
    ['prod & us', undefined, '1'],
  ])('a document for %s, with SPRING_PROFILES_ACTIVE=%s', (condition, active, expected) => {
    vi.stubEnv('SPRING_PROFILES_ACTIVE', active);
    const yaml = `spring.profiles.active: prod\nspring.profiles.group.prod: eu\n${retries}: 1\n---\nspring.config.activate.on-profile: ${condition}\n${retries}: 2`;
    const properties = yaml.replaceAll(': ', '=').replaceAll('"', '').replace('---', '#---');
    expect(readSettings(yaml)).toEqual({ 'producer.retries': expected });
    expect(readSettings(properties, 'service.properties')).toEqual({ 'producer.retries': expected });
    expect(say).toHaveBeenCalledWith(
      expect.stringContaining(`using the Spring profile ${active ?? 'prod, eu'};`),
    );
  });

  test('can have files of their own', () => {
    mkdirSync(join(folder, 'resources'));
    const base = write(
      'resources/application.yml',
      `spring.profiles.active: dev\n${retries}: 1\nspring.kafka.producer.acks: 1`,
    );
    write('resources/application-dev.properties', `${retries}=2`);
    const prod = write('resources/application-prod.yml', `${retries}: 3`);
    expect(readClientSettings(base, say)).toEqual({ 'producer.acks': '1', 'producer.retries': '2' });
    expect(say).toHaveBeenCalledWith(expect.stringContaining('also reading application-dev.properties'));
    write('resources/application.properties', 'spring.kafka.producer.acks=all');
    expect(readClientSettings(prod)).toEqual({ 'producer.acks': 'all', 'producer.retries': '3' });
  });
});

describe('the login', () => {
  const jaas = (name: string) => `a.PlainLoginModule required username="${name}" password="s3cretä";`;

  test('is read as UTF-8, and from one client only', async () => {
    const { login } = await readAccess(`spring.kafka:
  security.protocol: PLAINTEXT
  properties.sasl.mechanism: SCRAM-SHA-512
  producer:
    security:
      protocol: SASL_PLAINTEXT
    properties:
      sasl.mechanism: PLAIN
      sasl.jaas.config: >
        ${jaas('writer')}`);
    expect(login).toEqual({ mechanism: 'PLAIN', username: 'writer', password: 's3cretä' });
  });

  test("can have Kafka's own names in a properties file", async () => {
    const text =
      'spring.kafka.producer.acks=1\nsecurity.protocol=SASL_PLAINTEXT\nspring.kafka.sasl.mechanism=PLAIN\nsasl.username=a\nsasl.password=b';
    expect((await read(text)).login).toEqual({ mechanism: 'PLAIN', username: 'a', password: 'b' });
  });

  test('can be that of spring.kafka.jaas', async () => {
    vi.stubEnv('TEST_PASSWORD', 's3"c\\ret');
    const text = `spring.kafka:
  properties: {security.protocol: SASL_PLAINTEXT, sasl.mechanism: PLAIN}
  jaas:
    enabled: true
    loginModule: a.PlainLoginModule
    options:
      username: alice
      password: \${TEST_PASSWORD}`;
    expect((await readAccess(text)).login).toEqual({
      mechanism: 'PLAIN',
      username: 'alice',
      password: 's3"c\\ret',
    });
    expect(await readError(text.replace('true', 'false'))).toBe('sasl.jaas.config is missing');
    expect(await readError(text.replace('${TEST_PASSWORD}', 'ENC(s3cret)'))).toMatch(/password is encrypted/);
  });
});

describe('TLS', () => {
  const ofJava =
    'security.protocol=SSL\nssl.truststore.location=trust.jks\nssl.keystore.location=client.jks\nssl.keystore.password=store-s3cret\nssl.key.password=key-s3cret';

  test.each(['classpath:', 'classpath:/', `file:${folder}/`, `file://${folder}/`, 'file:/etc/secrets/', ''])(
    'finds the stores at %s',
    async (place) => {
      const access = await readAccess(`spring.kafka:
  security.protocol: SSL
  ssl:
    trust-store-location: ${place}trust.jks
    keystore-location: ${place}client.jks
    keyStorePassword: store-s3cret
    key-password: key-s3cret`);
      expect(access).toEqual(await read(ofJava));
    },
  );

  test('can be an SSL bundle', async () => {
    const text = `spring:
  kafka: {security.protocol: SSL, ssl.bundle: shop}
  ssl.bundle.jks.shop:
    key.password: key-s3cret
    keystore: {location: "classpath:client.jks", password: store-s3cret}
    truststore.location: classpath:trust.jks`;
    expect(await readAccess(text)).toEqual(await read(ofJava));
    expect(await readError(text.replace('jks.shop', 'jks.web'))).toMatch(/bundle shop, which is not defined/);
  });

  test('keeps an empty value, which turns off host name verification', () => {
    const file = write('service.yml', 'spring.kafka.properties:\n  ssl.endpoint.identification.algorithm:\n');
    expect(readPropertiesFile(file).get('ssl.endpoint.identification.algorithm')).toBe('');
  });
});
