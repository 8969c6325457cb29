/** Translates `spring.kafka.*` into the settings that Spring Boot gives to Kafka's clients. */
import { UsageError } from '../../../base/errors.ts';
import type { Say } from '../../../base/say.ts';
import { shortenList } from '../../../base/text/words.ts';
import type { SettingValues, UnreadPart } from '../client-properties.ts';
import { formatJaas, type JaasOptions } from '../jaas.ts';
import { relaxName, type SpringDocument, type SpringProperty } from './config-files.ts';
import {
  type Convert,
  clientProperties,
  commonProperties,
  type KnownProperty,
  listBundleProperties,
  streamsProperties,
} from './kafka-names.ts';
import { resolvePlaceholders } from './placeholders.ts';
import type { InactiveDocument } from './profiles.ts';

export const isOfSecurity = (name: string) => /^(security|sasl|ssl)\./.test(name);

/**
 * @returns the settings for TLS and the login without a prefix; other settings of one client begin
 * with its name, such as `producer.`
 * @param say gets the properties that have no effect
 */
export function readKafkaSettings(properties: SpringDocument, say: Say): SettingValues {
  const common = {
    ...readJaas(properties),
    ...readClient(properties, 'spring.kafka'),
  };
  const clients = ['admin', 'consumer', 'producer', 'streams'].map((client) => ({
    client,
    own: readClient(properties, `spring.kafka.${client}`, clientProperties[client]),
  }));
  // Teams often configure TLS and the login only for the clients that they use. Two logins must not be mixed.
  const [security] = clients
    .map(({ own }) => Object.entries({ ...common, ...own }).filter(([name]) => isOfSecurity(name)))
    .sort((a, b) => countSecuring(b) - countSecuring(a));
  const ofClients = clients.flatMap(({ client, own }) =>
    Object.entries(own).flatMap(([name, value]) =>
      isOfSecurity(name) ? [] : [[`${client}.${name}`, value]],
    ),
  );
  reportUnread(properties, say);
  return Object.fromEntries([...Object.entries(common), ...security!, ...ofClients]);
}

const countSecuring = (settings: [string, unknown][]) =>
  settings.filter(([, value]) => value !== 'PLAINTEXT').length;

/** The properties below a prefix, with the rest of their names as they are written. */
function listBelow(properties: SpringDocument, prefix: string): [name: string, property: SpringProperty][] {
  const depth = prefix.split('.').length;
  return [...properties.values()]
    .filter(
      ({ parts }) => parts.length > depth && relaxName(parts.slice(0, depth).join('.')) === relaxName(prefix),
    )
    .map((property) => [property.parts.slice(depth).join('.'), property]);
}

function resolve(
  properties: SpringDocument,
  { parts, value }: SpringProperty,
  convert?: Convert,
): string | UsageError {
  const subject = parts.join('.');
  try {
    const resolved = resolvePlaceholders(value, subject, properties).trim();
    return resolved === '' || convert === undefined ? resolved : convert(resolved, subject);
  } catch (error) {
    if (error instanceof UsageError) return error;
    throw error;
  }
}

function readValue(properties: SpringDocument, name: string, convert?: Convert): string | UsageError {
  const property = properties.get(relaxName(name));
  return property === undefined ? '' : resolve(properties, property, convert);
}

/** The resolved values below a prefix, by the rest of their names. */
export const readMap = (properties: SpringDocument, prefix: string): SettingValues =>
  Object.fromEntries(
    listBelow(properties, prefix).map(([name, property]) => [name, resolve(properties, property)]),
  );

function readKnown(
  properties: SpringDocument,
  prefix: string,
  known: readonly KnownProperty[],
): SettingValues {
  return Object.fromEntries(
    known
      .map(([ofSpring, ofKafka = ofSpring.replaceAll('-', '.'), convert]) => [
        ofKafka,
        readValue(properties, `${prefix}.${ofSpring}`, convert),
      ])
      .filter(([, value]) => value !== ''),
  );
}

/**
 * Spring does not bind `spring.kafka.sasl.mechanism`, but many applications pass such properties to Kafka
 * with their own code.
 */
const readUnbound = (properties: SpringDocument, prefix: string): SettingValues =>
  Object.fromEntries(
    Object.entries(readMap(properties, prefix)).filter(([name]) =>
      /^(security\.protocol|sasl\.[a-z\d.]+|ssl\.(?!bundle)[a-z.]+)$/.test(name),
    ),
  );

/** As in Spring, the map `properties` overrides the other properties. */
const readClient = (
  properties: SpringDocument,
  prefix: string,
  known: readonly KnownProperty[] = [],
): SettingValues => ({
  ...readUnbound(properties, prefix),
  ...readKnown(properties, prefix, [...commonProperties, ...known]),
  ...readBundle(properties, prefix),
  ...readMap(properties, `${prefix}.properties`),
});

function readBundle(properties: SpringDocument, prefix: string): SettingValues {
  const bundle = readValue(properties, `${prefix}.ssl.bundle`);
  if (bundle === '') return {};
  if (bundle instanceof UsageError) return { 'ssl.truststore.location': bundle };
  const isInline = (name: string) =>
    String(readValue(properties, `spring.ssl.bundle.${name}`)).includes('-----BEGIN');
  const settings = readKnown(properties, 'spring.ssl.bundle', listBundleProperties(bundle, isInline));
  if (Object.keys(settings).length > 0) return settings;
  const problem = `${prefix}.ssl.bundle names the bundle ${bundle}, which is not defined under spring.ssl.bundle`;
  return { 'ssl.truststore.location': new UsageError(problem) };
}

/** `spring.kafka.jaas` is the login of the whole JVM. Kafka uses it if a client has no `sasl.jaas.config`. */
function readJaas(properties: SpringDocument): SettingValues {
  const read = (name: string) => readValue(properties, `spring.kafka.jaas.${name}`);
  const isEnabled = read('enabled');
  if (typeof isEnabled === 'string' && !/^true$/i.test(isEnabled)) return {};
  const module = read('login-module') || 'com.sun.security.auth.module.Krb5LoginModule';
  const options = readMap(properties, 'spring.kafka.jaas.options');
  const error = [isEnabled, module, ...Object.values(options)].find((value) => value instanceof UsageError);
  return { 'sasl.jaas.config': error ?? formatJaas(module as string, options as JaasOptions) };
}

/** The parts of `spring.kafka` that are read as a whole, or that do not configure a client. */
const sections =
  /^(admin|consumer|producer|streams|jaas|listener|template|retry|properties|security|sasl|ssl)\b/i;

function reportUnread(properties: SpringDocument, say: Say): void {
  const findUnknown = (prefix: string, own: readonly KnownProperty[] = []) => {
    const known = new Set([...commonProperties, ...own].map(([name]) => relaxName(name)));
    return listBelow(properties, prefix)
      .filter(([name, { value }]) => value !== '' && !known.has(relaxName(name).replace(/\.\d+$/, '')))
      .filter(([name]) => !(own.length === 0 ? sections : /^(properties|security|sasl|ssl)\b/i).test(name))
      .map(([, { parts }]) => parts.join('.'));
  };
  const unknown = [
    ...findUnknown('spring.kafka'),
    ...Object.entries({ ...clientProperties, streams: streamsProperties }).flatMap(([client, own]) =>
      findUnknown(`spring.kafka.${client}`, own),
    ),
  ];
  if (unknown.length > 0) {
    say(
      `ignoring ${shortenList(unknown.join(', '))}, which Spring Boot does not pass to Kafka; other settings of Kafka belong under "properties", such as spring.kafka.producer.properties.linger.ms`,
    );
  }
  const unsupported = listUnsupported(properties);
  if (unsupported.length > 0) say(`ignoring ${unsupported.join(' and ')}: ${unsupportedReason}`);
}

const unsupportedReason = 'kafka-chaos reads only spring.kafka';

/** The sections that can hold further settings of Kafka's clients. */
const listUnsupported = (properties: SpringDocument): string[] =>
  ['spring.config.import', 'spring.cloud.stream.kafka'].filter((name) =>
    [...properties.keys()].some((key) => `${key}.`.startsWith(`${name}.`)),
  );

/** @param properties those of the active profiles */
export function listUnreadParts(
  properties: SpringDocument,
  inactive: readonly InactiveDocument[],
): UnreadPart[] {
  const unsupported = listUnsupported(properties);
  const active = readKafkaSettings(properties, () => {});
  const ofProfiles = inactive.map(({ document, ...gap }): UnreadPart => {
    if (document === undefined || listUnsupported(document).length > 0) return gap;
    const values = readKafkaSettings(new Map([...properties, ...document]), () => {});
    return { ...gap, names: Object.keys(values).filter((name) => `${values[name]}` !== `${active[name]}`) };
  });
  return unsupported.length === 0
    ? ofProfiles
    : [{ subject: unsupported.join(', '), reason: unsupportedReason }, ...ofProfiles];
}
