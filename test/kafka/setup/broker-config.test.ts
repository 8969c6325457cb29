import { describe, expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { findNewDefaults, fitBrokerConfig } from '../../../src/kafka/setup/broker-config.ts';
import { parseBrokerFile } from '../../../src/kafka/setup/broker-file.ts';
import { type DocumentedSettings, parseDocumentedSettings } from '../../../src/model/cluster/settings.ts';

const readBrokerConfig = (text: string, known?: DocumentedSettings, brokers?: number) =>
  fitBrokerConfig(parseBrokerFile(text).settings, known, { sizes: brokers === undefined ? {} : { brokers } });

/** Renders settings as Kafka's documentation does. */
const html = (settings: Record<string, string>) =>
  `<ul class="config-list">\n${Object.entries(settings)
    .map(
      ([key, value]) => `<li>
<h4><a id="${key}"></a><a id="brokerconfigs_${key}" href="#brokerconfigs_${key}">${key}</a></h4>
<p>A description with <code>markup</code>.</p>
<table><tbody>
<tr><th>Type:</th><td>int</td></tr>
<tr><th>Default:</th><td>${value}</td></tr>
</tbody></table>
</li>`,
    )
    .join('\n')}\n</ul>`;

describe("Kafka's documentation of settings", () => {
  test('lists all keys with their defaults', () => {
    const settings = parseDocumentedSettings(
      html({
        'log.retention.ms': 'null',
        'num.io.threads': '8',
        'a.b': '&lt;none&gt; &amp; &quot;x&quot;',
        c: '',
      }),
    );
    expect([...settings].map(([key, setting]) => [key, setting.default])).toEqual([
      ['log.retention.ms', null],
      ['num.io.threads', '8'],
      ['a.b', '<none> & "x"'],
      ['c', ''],
    ]);
  });

  test('has types and valid values', () => {
    const entry = html({ a: '8' }).replace(
      '</tbody>',
      '<tr><th>Valid Values:</th><td>[1,...]</td></tr></tbody>',
    );
    expect(parseDocumentedSettings(entry).get('a')).toEqual({
      default: '8',
      type: 'int',
      validValues: '[1,...]',
    });
  });

  test('can have no settings', () => {
    expect(parseDocumentedSettings('<html>no settings here</html>').size).toBe(0);
  });
});

const before = parseDocumentedSettings(
  html({
    'num.io.threads': '8',
    'num.recovery.threads.per.data.dir': '1',
    'log.segment.bytes': '1073741824',
    'message.max.bytes': '1048588',
    'inter.broker.protocol.version': '3.9-IV0',
    listeners: 'PLAINTEXT://:9092',
    'ssl.keystore.location': 'null',
    'log.dirs': 'null',
    'metric.reporters': '',
  }),
);
const after = parseDocumentedSettings(
  html({
    'num.io.threads': '8',
    'num.recovery.threads.per.data.dir': '2',
    'log.segment.bytes': '1073741824',
    'message.max.bytes': '1048588',
    listeners: 'PLAINTEXT://:9093',
    'share.new': '1',
  }),
);

describe("the user's broker configuration", () => {
  const { kept, replaced, leftOut } = readBrokerConfig(
    `# ours
num.io.threads=16
log.segment.bytes : 536870912
message.max.bytes = 2\\
  097152
listeners=SASL_SSL://10.0.0.1:9092
log.dirs=/data/1,/data/2
ssl.keystore.location=/etc/secret
confluent.metrics.enable=true
metric.reporters=com.example.Reporter
num.recovery.threads.per.data.dir=\${file:/etc/kafka/threads}
`,
    before,
  );

  test('is used without addresses, folders, security, plug-ins, references and unknown settings', () => {
    expect(kept).toEqual({
      'num.io.threads': '16',
      'log.segment.bytes': '536870912',
      'message.max.bytes': '2097152',
    });
    expect(replaced).toEqual(['listeners', 'log.dirs']);
    expect(leftOut).toEqual([
      'ssl.keystore.location',
      'confluent.metrics.enable',
      'metric.reporters',
      'num.recovery.threads.per.data.dir',
    ]);
  });

  test('may rely on defaults that change', () => {
    expect(findNewDefaults(kept, before, after)).toEqual([
      { key: 'num.recovery.threads.per.data.dir', before: '1', after: '2' },
    ]);
  });

  test('is not affected by new defaults of its own settings', () => {
    const used = { 'num.recovery.threads.per.data.dir': '1' };
    expect(findNewDefaults(used, before, after)).toEqual([]);
  });
});

describe('a broker configuration file', () => {
  const keys = ['num.io.threads', 'log.cleaner.dedupe.buffer.size', 'max.connections.per.ip.overrides'];
  const others = ['offsets.topic.replication.factor', 'replica.selector.class', 'kafka.csv.metrics.dir'];
  const known = parseDocumentedSettings(
    html(Object.fromEntries([...keys, ...others].map((key) => [key, '']))),
  );

  test.each([
    'log.cleaner.dedupe.buffer.size=1073741824',
    'max.connections.per.ip.overrides=host.invalid:50',
    'offsets.topic.replication.factor=5',
    'replica.selector.class=com.example.Selector',
    'kafka.csv.metrics.dir=/var/metrics',
  ])('is used without what the test cluster cannot have: %s', (line) => {
    const { kept, leftOut } = readBrokerConfig(`num.io.threads=16\n${line}`, known);
    expect(kept).toEqual({ 'num.io.threads': '16' });
    expect(leftOut).toEqual([line.split('=')[0]]);
  });

  test('keeps values that fit', () => {
    const text = [
      'log.cleaner.dedupe.buffer.size=134217728',
      'offsets.topic.replication.factor=3',
      'replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector',
    ];
    expect(readBrokerConfig(text.join('\n'), known).leftOut).toEqual([]);
    expect(readBrokerConfig('offsets.topic.replication.factor=5', known, 5).leftOut).toEqual([]);
  });

  test('can continue a key after a Windows line end', () => {
    expect(readBrokerConfig('num.io.\\\r\n  threads=16\r\n', known).kept).toEqual({ 'num.io.threads': '16' });
  });

  test.each(['IO_THREADS=16', '# only a comment'])('is refused without settings: %s', (text) => {
    const why = 'the file contains no Kafka settings, such as num.io.threads=16';
    expect(() => readBrokerConfig(text, known)).toThrow(new UsageError(why));
    expect(() => readBrokerConfig(text)).toThrow(new UsageError(why));
  });
});

test.each(['"3"', 'three'])('%s replicas are not left out, so that they can be refused', (value) => {
  const text = `min.insync.replicas=${value}\ndefault.replication.factor=${value}`;
  expect(readBrokerConfig(text).kept).toEqual({
    'min.insync.replicas': value,
    'default.replication.factor': value,
  });
});

test('a smaller test cluster keeps the number of brokers that can be away', () => {
  const read = (text: string) => readBrokerConfig(text, undefined, 3);
  expect(read('default.replication.factor=5\nmin.insync.replicas=3')).toEqual({
    kept: { 'default.replication.factor': '3', 'min.insync.replicas': '1' },
    replaced: ['default.replication.factor', 'min.insync.replicas'],
    leftOut: [],
  });
  expect(read('default.replication.factor=3\nmin.insync.replicas=3').kept).toEqual({
    'default.replication.factor': '3',
    'min.insync.replicas': '3',
  });
});

test.each([
  ['3', '2', '1'],
  ['3', '3', '2'],
  ['2', '2', '2'],
])('a transaction log with %s replicas that needs %s needs %s of two brokers', (replicas, minIsr, fitted) => {
  const key = 'transaction.state.log.min.isr';
  const written = { 'transaction.state.log.replication.factor': replicas, [key]: minIsr };
  expect(fitBrokerConfig(written, undefined, { sizes: { brokers: 2 } }).kept[key]).toBe(fitted);
});
