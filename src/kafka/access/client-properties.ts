import { UsageError } from '../../base/errors.ts';
import type { Gap } from '../../base/gap.ts';
import { parseProperties } from './property-lines.ts';

/**
 * A value that cannot be resolved is an error only for a command that needs it: `clients` needs no password.
 */
export type SettingValues = Record<string, string | UsageError>;

/** What stands before Kafka's name in a line for each client, and in a line for Kafka Streams itself. */
export type Prefixes = Readonly<Record<'producer' | 'consumer', string> & { streams?: string }>;

export interface ClientValues {
  values: SettingValues;
  /** Missing if a new line needs at most `producer.` or `consumer.`. */
  prefixes?: Prefixes;
  /** Names in the file that configure further producers and consumers. */
  otherClients?: readonly string[];
  /** What the application may also read, and `values` lacks. */
  unread?: readonly UnreadPart[];
}

export interface UnreadPart extends Gap {
  /** The settings that it would change. Missing if they are unknown. */
  names?: readonly string[];
}

/** `${file:/etc/kafka/secret:password}`, or a variable that nothing has replaced. */
const reference = /\$\{([\w-]+:[^}]*|[A-Z_][A-Z\d_]*)\}/;

const onlyOfLibrdkafka =
  /^[ \t]*(producer\.|consumer\.)?(sasl\.(username|password|mechanisms|oauthbearer\.(method|config|client\.(id|secret)))|ssl\.(ca|certificate|key)\.(location|pem)|metadata\.broker\.list|enable\.ssl\.certificate\.verification)[\s=:]/m;
const onlyOfJava = /^[ \t]*[\w.]*(sasl\.jaas\.config|ssl\.truststore\.)/m;

const tuningOfLibrdkafka =
  /^[ \t]*(producer\.|consumer\.)?((queue\.buffering|queued|topic\.metadata)\.[\w.]+|socket\.(timeout\.ms|keepalive\.enable|nagle\.disable|max\.fails)|message\.(timeout\.ms|send\.max\.retries)|fetch\.(wait\.max|error\.backoff)\.ms|request\.required\.acks|batch\.num\.messages|compression\.codec|enable\.(auto\.offset\.store|partition\.eof)|(coordinator\.query|statistics)\.interval\.ms)[\s=:]/m;

const javaClass = /^[ \t]*[\w.]+[ \t=:]+org\.apache\.kafka\./m;

/** The library that a file was written for. */
export type FileLibrary = { name: 'java' } | { name: 'librdkafka'; sign: string };

/** @returns undefined if the names do not tell */
export function recognizeLibrary(text: string): FileLibrary | undefined {
  // Files for Java often keep names of the old Scala clients, some of which librdkafka has too.
  if (onlyOfJava.test(text) || javaClass.test(text)) return { name: 'java' };
  const sign = (tuningOfLibrdkafka.exec(text) ?? onlyOfLibrdkafka.exec(text))?.[2];
  return sign === undefined ? undefined : { name: 'librdkafka', sign };
}

/**
 * The lines with passwords and paths. A certificate needs Java's escapes for its line ends, and has no
 * backslash of its own.
 */
const securityLine = /^[ \t]*(producer\.|consumer\.)?(sasl|ssl)\.(?!\w+\.pem\b).*/gm;

/** The settings of a connector have this prefix, and win over those of its worker. */
const overridePrefix = /^(producer|consumer)\.override\./;

/** A connector ignores client settings without "override". */
export const findConnectorPrefixes = (text: string): Pick<ClientValues, 'prefixes'> =>
  /^[ \t]*(connector\.class|(producer|consumer)\.override\.)/m.test(text)
    ? { prefixes: { producer: 'producer.override.', consumer: 'consumer.override.' } }
    : {};

export function parseClientProperties(text: string): SettingValues {
  // The programs that read files for librdkafka know no escapes.
  const isOfLibrdkafka = onlyOfLibrdkafka.test(text) && !onlyOfJava.test(text);
  const escaped = isOfLibrdkafka
    ? text.replaceAll(securityLine, (line) => line.replaceAll('\\', '\\\\'))
    : text;
  const entries = parseProperties(escaped).map(({ key, value }) => [key, value] as const);
  const overrides = entries.filter(([name]) => overridePrefix.test(name));
  return Object.fromEntries(
    [...entries, ...overrides].map(([written, value]) => {
      const name = written.replace(overridePrefix, '$1.');
      return [name, reference.test(value) ? refuseReference(name) : value];
    }),
  );
}

const refuseReference = (name: string) =>
  new UsageError(
    `${name} uses a placeholder such as \${file:…}, which kafka-chaos cannot resolve; replace it with the actual value`,
  );
