/** librdkafka, which the clients of Confluent for Python, Go, .NET, JavaScript and C++ are built on. */
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { UsageError } from '../../base/errors.ts';
import { describeInstallCommand } from '../../base/program-name.ts';
import type { ClientLibrary, ClientRole, ClientSettings } from './library.ts';
import { explainOffsetReset } from './library-settings.ts';
import { findLibrdkafka, librdkafkaPackage, listLibrdkafkaSettings } from './librdkafka-package.ts';
import { programLibrary } from './program.ts';

const common = {
  'request.timeout.ms': ['socket.timeout.ms', 60_000],
  'socket.connection.setup.timeout.ms': ['socket.connection.setup.timeout.ms', 30_000],
  'retry.backoff.ms': ['retry.backoff.ms', 100],
  'retry.backoff.max.ms': ['retry.backoff.max.ms', 1_000],
  'metadata.max.age.ms': ['topic.metadata.refresh.interval.ms', 300_000],
} satisfies ClientLibrary['settings']['producer'];

const program = `./librdkafka-program${extname(import.meta.filename)}`;

const asProgram = programLibrary('librdkafka', fileURLToPath(new URL(program, import.meta.url)));

const settings: ClientLibrary['settings'] = {
  producer: {
    ...common,
    retries: ['message.send.max.retries', 2_147_483_647],
    'delivery.timeout.ms': ['message.timeout.ms', 300_000],
  },
  consumer: {
    ...common,
    'session.timeout.ms': ['session.timeout.ms', 45_000],
    'heartbeat.interval.ms': ['heartbeat.interval.ms', 3_000],
    'max.poll.interval.ms': ['max.poll.interval.ms', 300_000],
    'fetch.max.wait.ms': ['fetch.wait.max.ms', 500],
  },
};

/**
 * In librdkafka, these are how long a broker may wait for its replicas, and how long metadata stays in the
 * cache.
 */
const homonyms = ['request.timeout.ms', 'metadata.max.age.ms'];

const isJavaClass = (value: string): boolean => value.startsWith('org.apache.kafka.');

function explainOverride(name: string, settings: ClientSettings): string | undefined {
  const value = settings[name] ?? '';
  if (isJavaClass(value)) return 'the value is a Java class';
  const isOn = /^(true|t|1)$/i.test(value);
  if (['enable.auto.commit', 'enable.auto.offset.store'].includes(name) && !isOn)
    return 'the test consumer relies on automatic commits';
  if (name === 'delivery.report.only.error' && isOn) return 'kafka-chaos must see every acknowledgement';
  if (name === 'log_level' && value !== '6') return 'kafka-chaos reads timeouts from the log';
  return explainOffsetReset(name, settings);
}

/** librdkafka refuses unknown settings and Java's classes, and files for Java clients have both. */
export function withKnownSettings<T extends { settings: ClientSettings }>(options: T, role: ClientRole): T {
  const known = listLibrdkafkaSettings(role);
  const own = Object.entries(options.settings).filter(
    ([name, value]) => known.has(name) && !isJavaClass(value),
  );
  return { ...options, settings: Object.fromEntries(own) };
}

export const librdkafka: ClientLibrary = {
  name: asProgram.name,
  settings,
  homonyms,
  explainOverride,
  listSettings: listLibrdkafkaSettings,
  write: (options) => asProgram.write!(withKnownSettings(options, 'producer')),
  read: (options) => asProgram.read!(withKnownSettings(options, 'consumer')),
  timeoutInLog: /timed out: disconnect|Timed out \w+ in flight/,
  software: /rdkafka|^confluent-kafka/,
  summary:
    'librdkafka, the C library behind confluent-kafka-python, confluent-kafka-go and Confluent.Kafka for .NET',
  requireInstalled() {
    if (findLibrdkafka() !== undefined) return;
    throw new UsageError(
      `--client librdkafka needs a package: run "${describeInstallCommand(librdkafkaPackage)}"`,
    );
  },
};
