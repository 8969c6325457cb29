import { describe, expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { checkClientSettings } from '../../../src/kafka/clients/check-settings.ts';
import { findLibrary } from '../../../src/kafka/clients/index.ts';
import { kafkajs } from '../../../src/kafka/clients/kafkajs.ts';
import { kafkajsSettings } from '../../../src/kafka/clients/kafkajs-settings.ts';
import { pickNumbers, readTimeouts, toOwnNames } from '../../../src/kafka/clients/library-settings.ts';
import { librdkafka } from '../../../src/kafka/clients/librdkafka.ts';
import { parseLibrdkafkaSettings } from '../../../src/kafka/clients/librdkafka-package.ts';
import { platformatic } from '../../../src/kafka/clients/platformatic.ts';

const timeouts = {
  'request.timeout.ms': '5000',
  'socket.connection.setup.timeout.ms': '700',
  'metadata.max.age.ms': '60000',
  retries: '9',
  'retry.backoff.ms': '50',
};

describe('client settings', () => {
  test("are translated to options of kafkajs's client and producer", () => {
    expect(kafkajsSettings(toOwnNames(kafkajs, timeouts))).toEqual({
      client: { requestTimeout: 5_000, connectionTimeout: 700 },
      own: { metadataMaxAge: 60_000, retry: { retries: 9, initialRetryTime: 50 } },
    });
  });

  test("are translated to options of kafkajs's consumer", () => {
    const settings = { 'session.timeout.ms': '10000', 'heartbeat.interval.ms': '1000' };
    expect(kafkajsSettings(toOwnNames(kafkajs, settings))).toEqual({
      client: {},
      own: { sessionTimeout: 10_000, heartbeatInterval: 1_000 },
    });
  });

  test('keep the defaults if nothing is set', () => {
    expect(kafkajsSettings({})).toEqual({ client: {}, own: {} });
    expect(pickNumbers({}, platformatic.settings.producer)).toEqual({});
  });

  test('are translated to options of @platformatic/kafka', () => {
    expect(pickNumbers(toOwnNames(platformatic, timeouts), platformatic.settings.producer)).toEqual({
      requestTimeout: 5_000,
      connectTimeout: 700,
      metadataMaxAge: 60_000,
      retries: 9,
      retryDelay: 50,
    });
  });

  test('replace the defaults among the timeouts', () => {
    const { 'session.timeout.ms': session, ...others } = readTimeouts(kafkajs, 'consumer', timeouts);
    expect(session).toBe(30_000);
    expect(others).toMatchObject({ 'request.timeout.ms': 5_000, 'retry.backoff.ms': 50 });
    expect(others).not.toHaveProperty('retries');
  });
});

describe('names of settings', () => {
  test.each([
    ['of Java', { 'request.timeout.ms': '5000' }, { 'socket.timeout.ms': '5000' }],
    ['of the library', { 'socket.timeout.ms': '5000' }, { 'socket.timeout.ms': '5000' }],
    [
      'that mean another setting in Java',
      { 'request.timeout.ms': '5000', 'socket.timeout.ms': '20000' },
      { 'request.timeout.ms': '5000', 'socket.timeout.ms': '20000' },
    ],
    [
      'that mean another setting in Java, beside any name of the library',
      { 'metadata.max.age.ms': '5000', 'message.timeout.ms': '20000' },
      { 'metadata.max.age.ms': '5000', 'message.timeout.ms': '20000' },
    ],
  ])('are understood by librdkafka: those %s', (_, typed, own) => {
    expect(toOwnNames(librdkafka, typed)).toEqual(own);
  });

  test('can be mixed, and the last one counts', () => {
    const typed = { 'request.timeout.ms': '1', 'retry.backoff.ms': '2', requestTimeout: '3' };
    expect(toOwnNames(kafkajs, typed)).toEqual({ requestTimeout: '3', initialRetryTime: '2' });
  });

  test('of librdkafka change the timeouts of a run', () => {
    const file = { 'request.timeout.ms': '5000', 'message.timeout.ms': '20000' };
    expect(readTimeouts(librdkafka, 'producer', file)).toMatchObject({
      'request.timeout.ms': 60_000,
      'delivery.timeout.ms': 20_000,
    });
    expect(readTimeouts(librdkafka, 'consumer', file)).toMatchObject({ 'request.timeout.ms': 60_000 });
  });

  test("are read from librdkafka's documentation", () => {
    const documentation = `Property | C/P | Range
---------|-----|------
linger.ms       |  P  | 0 .. 900000
fetch.min.bytes |  C  | 1 .. 100000000
debug           |  *  | all
`;
    expect([...parseLibrdkafkaSettings(documentation, 'producer')]).toEqual(['linger.ms', 'debug']);
    expect([...parseLibrdkafkaSettings(documentation, 'consumer')]).toEqual(['fetch.min.bytes', 'debug']);
  });
});

describe('checkClientSettings', () => {
  const check = (settings: Parameters<typeof checkClientSettings>[0], clients: readonly string[]) =>
    checkClientSettings(
      settings,
      clients.map((client) => findLibrary({ client })!),
      kafkajs,
    );

  test.each([
    [
      'a setting that kafkajs does not have',
      { producer: { 'delivery.timeout.ms': '1' } },
      ['kafkajs'],
      /--set producer:delivery.timeout.ms: none of the selected clients supports this setting; kafkajs supports requestTimeout/,
    ],
    [
      'a setting that neither library has',
      { producer: { 'socket.timeout.ms': '1' } },
      ['kafkajs', 'platformatic'],
      /producer:socket.timeout.ms: none of the selected clients .*; kafkajs supports .*; platformatic supports /,
    ],
    [
      'text instead of a number',
      { producer: { retries: 'often' } },
      ['kafkajs'],
      /retries=often: expected a number/,
    ],
    ['a negative number', { producer: { retries: '-1' } }, ['platformatic'], /at least 0/],
    [
      'producer settings without an application',
      { producer: { retries: '1' } },
      [],
      /no client library in this run produces records/,
    ],
    [
      'producer settings if the applications only read',
      { producer: { retries: '1' } },
      ['java-share'],
      /no client library in this run produces records/,
    ],
  ] as const)('rejects %s', (_, settings, clients, sentence) => {
    expect(() => check(settings, clients)).toThrow(UsageError);
    expect(() => check(settings, clients)).toThrow(sentence);
  });

  test.each([
    [{ producer: { 'socket.timeout.ms': '10000' } }, ['librdkafka']],
    [{ consumer: { 'socket.timeout.ms': '10000' } }, ['librdkafka']],
    [{ producer: { requestTimeout: '10000' } }, ['kafkajs']],
    [{ producer: { 'retry.backoff.max.ms': '1' } }, ['kafkajs', 'platformatic']],
  ] as const)('accepts %o, which one of the clients has', (settings, clients) => {
    expect(() => check(settings, clients)).not.toThrow();
  });

  test("accepts the Java client's own settings for Java", () => {
    expect(() => check({ producer: { 'delivery.timeout.ms': '1' } }, ['java'])).not.toThrow();
  });
});
