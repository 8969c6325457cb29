// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the placeholders of shells look like those of JavaScript.
import { describe, expect, test } from 'vitest';
import { parseBrokerFile } from '../../../src/kafka/setup/broker-file.ts';
import { findSecurity } from '../../../src/kafka/setup/broker-security.ts';

const read = (...lines: string[]) => parseBrokerFile(lines.join('\r\n'));

describe('the output of kafka-configs.sh', () => {
  const entry = (setting: string, source = 'STATIC_BROKER', sensitive = false) =>
    `  ${setting} sensitive=${sensitive} synonyms={${source}_CONFIG:${setting}}`;
  const broker = (id: number, ...entries: string[]) =>
    [`All configs for broker ${id} are:`, entry(`node.id=${id}`), ...entries].join('\n');

  test('has the values that somebody set, without defaults and passwords', () => {
    const file = read(
      '$ kafka-configs.sh --describe --all --entity-type=brokers',
      broker(1, entry('listeners=SSL://:9093'), entry('num.partitions=1', 'DEFAULT')),
      '  num.io.threads=4 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:num.io.threads=4, STATIC_BROKER_CONFIG:num.io.threads=9}',
      '  log.retention.ms=null sensitive=false synonyms={}',
      entry('ssl.key.password=null', 'STATIC_BROKER', true),
      'All configs for topic orders are:',
      entry('min.insync.replicas=3'),
    );
    expect(file).toEqual({
      hidden: ['ssl.key.password'],
      dynamic: { 'num.io.threads': 'cluster' },
      settings: { 'node.id': '1', listeners: 'SSL://:9093', 'num.io.threads': '4' },
    });
  });

  test('uses the most common configuration of several brokers', () => {
    const common = entry('num.io.threads=16');
    expect(read(broker(1, entry('num.partitions=2')), broker(2, common), broker(3, common))).toEqual({
      differing: ['num.partitions', 'num.io.threads'],
      racks: { 1: null, 2: null, 3: null },
      settings: { 'node.id': '2', 'num.io.threads': '16' },
      notes: [
        'the brokers differ in num.partitions, num.io.threads; all test brokers use the settings of broker 2',
      ],
    });
  });

  test("has dynamic defaults, which a broker's own dynamic value overrides", () => {
    const defaults = [
      'Default configs for brokers in the cluster are:',
      entry('num.io.threads=4', 'DYNAMIC_DEFAULT_BROKER'),
      entry('min.insync.replicas=2', 'DYNAMIC_DEFAULT_BROKER'),
    ];
    expect(read(...defaults).settings).toEqual({
      'num.io.threads': '4',
      'min.insync.replicas': '2',
    });
    expect(
      read('Dynamic configs for broker 1 are:', entry('num.io.threads=6', 'DYNAMIC_BROKER'), ...defaults),
    ).toEqual({
      dynamic: { 'num.io.threads': 'broker', 'min.insync.replicas': 'cluster' },
      settings: { 'num.io.threads': '6', 'min.insync.replicas': '2' },
      unread: expect.objectContaining({ reason: expect.stringContaining('only the dynamic settings') }),
    });
  });

  test('says what it does not show, also without a heading', () => {
    expect(read(entry('process.roles=broker'), entry('acme.mode=null', 'STATIC_BROKER', true)).notes).toEqual(
      [
        'ignoring settings whose values Kafka hides: acme.mode',
        expect.stringContaining('the settings of your controllers'),
      ],
    );
  });

  test.each([
    [broker(1, entry('num.io.threads=4').replace('syn', 'syn\n')), /^line 3: this line is not one complete/],
    [broker(1) + entry('num.io.threads=4'), /^line 2: this line is not one complete/],
    ['All configs for topic orders are:', /contains no broker/],
    [
      broker(1, ...Array.from({ length: 40 }, (_, i) => entry(`log.setting${i}=1`, 'DEFAULT'))),
      /incomplete: broker 1 lacks default.replication.factor/,
    ],
  ])('is refused: %#', (text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});

describe('server.properties', () => {
  test.each(['{{ n }}', '${N}', '${var.n}', '$N', '$(nproc)', '<%= @n %>', '@n@'])(
    'is a template with %s',
    (value) => {
      expect(() => read('# {{ managed }}', `num.io.threads=${value}`)).toThrow(
        'line 2: this is a template with placeholders in num.io.threads, so render it first',
      );
    },
  );

  test.each(['6 # six', '6#six', '6 // six', '6 ; six'])(
    'names a template and the comment in %j at once',
    (value) => {
      expect(() => read('{% if large %}', `num.partitions=${value}`, '{% endif %}')).toThrow(
        /^line 1: this is a template.*; line 2: Kafka reads the comment behind num.partitions /,
      );
    },
  );

  test.each([
    ['broker.id', '{{ id }}'],
    ['listeners', 'SSL://${HOST}:9093'],
    ['ssl.key.password', '$ecret #1'],
    ['num.io.threads', '${env:THREADS}'],
    ['metric.reporters', 'com.example.Metrics$Reporter'],
  ])('may have %s=%s', (key, value) => {
    expect(read(`${key}=${value} `)).toEqual({ settings: { [key]: value } });
  });

  test('says if a placeholder hides the protocol', () => {
    expect(read('listeners={{ listeners }}').notes).toEqual([expect.stringContaining('use --security')]);
  });
});

describe('environment variables', () => {
  test("get Kafka's names", () => {
    const { settings, notes } = read(
      'PATH=/bin',
      '# KAFKA_NUM_PARTITIONS=9',
      'export KAFKA_NUM_IO_THREADS=16 # for SSDs',
      'KAFKA_ADVERTISED_LISTENERS="SASL_SSL://a:9093"',
      "KAFKA_LISTENER_NAME_SASL__SSL_SASL_ENABLED_MECHANISMS='PLAIN'",
      'KAFKA_LOG_RETENTION_MS=',
      'KAFKA_HEAP_OPTS=-Xmx4g',
    );
    expect(settings).toEqual({
      'num.io.threads': '16',
      'advertised.listeners': 'SASL_SSL://a:9093',
      'listener.name.sasl_ssl.sasl.enabled.mechanisms': 'PLAIN',
    });
    expect(findSecurity(settings)).toBe('SASL_SSL:PLAIN');
    expect(notes).toEqual(['ignoring variables that are not broker settings: KAFKA_HEAP_OPTS']);
  });

  test.each(['KAFKA_CFG_NUM_PARTITIONS=4', 'num.partitions=4'])('are not settings beside %s', (line) => {
    const { settings } = read('KAFKA_CLIENT_USERS=alice', line);
    expect([settings['num.partitions'], settings['client.users']]).toEqual(['4', undefined]);
  });

  test('are refused together with a property, which the image would not read', () => {
    expect(() => read('KAFKA_BROKER_ID=1', 'KAFKA_NUM_PARTITIONS=4', 'listener.name.a_b.x-y = 3')).toThrow(
      /line 3: .* name it KAFKA_LISTENER_NAME_A__B_X___Y$/,
    );
  });

  test('must not refer to other variables', () => {
    expect(() => read('A=1', 'KAFKA_NUM_PARTITIONS=$A')).toThrow(/^line 2: this is a template/);
  });
});

describe('a configuration of Amazon MSK', () => {
  const properties = 'num.partitions = 4\r\nnum.io.threads=16\n';
  const readRevision = (text: string) =>
    read(JSON.stringify({ Revision: 1, ServerProperties: text }, null, 4));

  test.each([btoa(properties), properties])('is read from %j', (text) => {
    expect(readRevision(text)).toEqual({
      managed: { provider: 'Amazon MSK' },
      settings: { 'num.partitions': '4', 'num.io.threads': '16' },
      unread: expect.objectContaining({ subject: expect.stringContaining("MSK's own defaults") }),
    });
  });

  test('is refused if it is cut off', () => {
    expect(() => readRevision(btoa(properties).slice(0, 30))).toThrow(/^ServerProperties: .* Base64; pass/);
  });
});
