import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { UsageError } from '../../base/errors.ts';
import { librdkafka as described, librdkafkaHomonyms } from '../../model/cluster/libraries/librdkafka.ts';
import type { ClientLibrary, ClientRole, ClientSettings } from './library.ts';
import { explainOffsetReset } from './library-settings.ts';
import { findLibrdkafkaProblem } from './librdkafka-installation.ts';
import { listLibrdkafkaSettings } from './librdkafka-package.ts';
import { programLibrary } from './program.ts';

const program = `./librdkafka-program${extname(import.meta.filename)}`;

const asProgram = programLibrary('librdkafka', fileURLToPath(new URL(program, import.meta.url)));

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
  settings: described.settings,
  homonyms: librdkafkaHomonyms,
  explainOverride,
  listSettings: listLibrdkafkaSettings,
  write: (options) => asProgram.write!(withKnownSettings(options, 'producer')),
  read: (options) => asProgram.read!(withKnownSettings(options, 'consumer')),
  timeoutInLog: /timed out: disconnect|Timed out \w+ in flight/,
  software: described.software!,
  summary:
    'librdkafka, the C library behind confluent-kafka-python, confluent-kafka-go and Confluent.Kafka for .NET',
  requireInstalled() {
    const problem = findLibrdkafkaProblem();
    if (problem !== undefined) throw new UsageError(`--client librdkafka ${problem}`);
  },
};
