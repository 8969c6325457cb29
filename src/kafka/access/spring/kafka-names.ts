/** The properties that Spring Boot's KafkaProperties translates, with Kafka's names and units. */
import { UsageError } from '../../../base/errors.ts';

/** @param subject the name of the property, for messages */
export type Convert = (value: string, subject: string) => string;

/** Spring's name, and Kafka's name. Without the second, the dashes become dots. */
export type KnownProperty = readonly [ofSpring: string, ofKafka?: string, convert?: Convert];

/** @param units the factor of each unit; that of a number without a unit is 1 */
function convertUnit(value: string, units: Record<string, number>, problem: string): string {
  const [, number, unit = ''] = /^([+-]?\d+) ?([a-z]*)$/.exec(value.toLowerCase()) ?? [];
  const factor = unit === '' ? 1 : units[unit];
  if (number === undefined || factor === undefined) throw new UsageError(problem);
  return String(Math.trunc(Number(number) * factor));
}

const toMs: Convert = (value, subject) => {
  const units = { ns: 1e-6, us: 1e-3, ms: 1, s: 1e3, m: 60e3, h: 3_600e3, d: 86_400e3 };
  const iso = /^P(?=.*\d)(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i.exec(value);
  if (iso === null) return convertUnit(value, units, `${subject} must be a duration, such as 500ms or 3s`);
  const parts = [units.d, units.h, units.m, units.s].map(
    (factor, index) => factor * Number(iso[index + 1] ?? 0),
  );
  return String(Math.round(parts.reduce((sum, part) => sum + part)));
};

const toBytes: Convert = (value, subject) =>
  convertUnit(
    value,
    { b: 1, kb: 2 ** 10, mb: 2 ** 20, gb: 2 ** 30 },
    `${subject} must be a size, such as 16KB`,
  );

const toBoolean: Convert = (value) =>
  value.replace(/^(true|on|yes|1)$/i, 'true').replace(/^(false|off|no|0)$/i, 'false');

const toIsolationLevel: Convert = (value) => value.toLowerCase().replace(/^read[-_]?/, 'read_');

/** The class path has the folder of application.yml, and `findFile` looks there for a relative path. */
const toPath: Convert = (value) => value.replace(/^classpath:\/*|^file:(\/\/(?=\/))?/, '');

/** Those of `spring.kafka`, which each client can override. */
export const commonProperties: readonly KnownProperty[] = [
  ['bootstrap-servers'],
  ['client-id'],
  ['security.protocol'],
  ['ssl.protocol'],
  ['ssl.key-password'],
  ['ssl.key-store-certificate-chain', 'ssl.keystore.certificate.chain'],
  ['ssl.key-store-key', 'ssl.keystore.key'],
  ['ssl.key-store-location', 'ssl.keystore.location', toPath],
  ['ssl.key-store-password', 'ssl.keystore.password'],
  ['ssl.key-store-type', 'ssl.keystore.type'],
  ['ssl.trust-store-certificates', 'ssl.truststore.certificates'],
  ['ssl.trust-store-location', 'ssl.truststore.location', toPath],
  ['ssl.trust-store-password', 'ssl.truststore.password'],
  ['ssl.trust-store-type', 'ssl.truststore.type'],
];

export const clientProperties: Readonly<Record<string, readonly KnownProperty[]>> = {
  producer: [
    ['acks'],
    ['batch-size', 'batch.size', toBytes],
    ['buffer-memory', 'buffer.memory', toBytes],
    ['compression-type'],
    ['key-serializer'],
    ['retries'],
    ['transaction-id-prefix', 'transactional.id'],
    ['value-serializer'],
  ],
  consumer: [
    ['auto-commit-interval', 'auto.commit.interval.ms', toMs],
    ['auto-offset-reset'],
    ['enable-auto-commit', 'enable.auto.commit', toBoolean],
    ['fetch-max-wait', 'fetch.max.wait.ms', toMs],
    ['fetch-min-size', 'fetch.min.bytes', toBytes],
    ['group-id'],
    ['heartbeat-interval', 'heartbeat.interval.ms', toMs],
    ['isolation-level', 'isolation.level', toIsolationLevel],
    ['key-deserializer'],
    ['max-poll-interval', 'max.poll.interval.ms', toMs],
    ['max-poll-records'],
    ['value-deserializer'],
  ],
  streams: [['application-id'], ['replication-factor']],
};

/** These configure Kafka Streams itself, and none of its clients. */
export const streamsProperties: readonly KnownProperty[] = [
  ['application-id'],
  ['auto-startup'],
  ['cache-max-size-buffering'],
  ['cleanup.on-shutdown'],
  ['cleanup.on-startup'],
  ['replication-factor'],
  ['state-dir'],
  ['state-store-cache-max-size'],
];

/**
 * The properties of an SSL bundle, below `spring.ssl.bundle`. A PEM property is a location, or the content
 * itself.
 * @param isInline whether a property has the content
 */
export function listBundleProperties(bundle: string, isInline: (name: string) => boolean): KnownProperty[] {
  const pem = (name: string, ofKafka: string): KnownProperty => [
    `pem.${bundle}.${name}`,
    `ssl.${ofKafka}.${isInline(`pem.${bundle}.${name}`) ? 'pem' : 'location'}`,
    toPath,
  ];
  return [
    [`jks.${bundle}.key.password`, 'ssl.key.password'],
    [`jks.${bundle}.keystore.location`, 'ssl.keystore.location', toPath],
    [`jks.${bundle}.keystore.password`, 'ssl.keystore.password'],
    [`jks.${bundle}.truststore.location`, 'ssl.truststore.location', toPath],
    [`jks.${bundle}.truststore.password`, 'ssl.truststore.password'],
    pem('truststore.certificate', 'ca'),
    pem('keystore.certificate', 'certificate'),
    pem('keystore.private-key', 'key'),
    [`pem.${bundle}.keystore.private-key-password`, 'ssl.key.password'],
  ];
}
