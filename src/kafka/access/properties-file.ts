import { existsSync } from 'node:fs';
import { basename, dirname, join, win32 } from 'node:path';
import { nameInErrors, UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { rememberNamedSecrets } from '../../base/secrets/known-secrets.ts';
import { explainOtherFormatInErrors, isTerraform } from '../../base/text/other-formats.ts';
import { isYaml } from '../../base/text/parse-yaml.ts';
import { type EncodedText, readEncodedText } from '../../base/text/read-text-file.ts';
import {
  type ClientValues,
  type FileLibrary,
  findConnectorPrefixes,
  parseClientProperties,
  recognizeLibrary,
  type SettingValues,
  type UnreadPart,
} from './client-properties.ts';
import type { SourceFile } from './locate-setting.ts';
import { refuseStrayLines } from './property-lines.ts';
import { isOfQuarkus, readQuarkusFile } from './quarkus.ts';
import { describeOwner, findSettingsOwner } from './settings-owner.ts';
import { parseSpringFile } from './spring/config-files.ts';
import { isOfSecurity, listUnreadParts, readKafkaSettings } from './spring/kafka-settings.ts';
import { mergeProfiles } from './spring/profiles.ts';

type Format = 'plain' | 'spring' | 'quarkus';

export interface PropertiesFile extends Omit<ClientValues, 'values'> {
  format: Format;
  library: FileLibrary | undefined;
  names: readonly string[];
  /** The file itself, and then those of its Spring profiles. */
  sources: readonly Required<SourceFile>[];
  /** @throws UsageError if the value is a reference that kafka-chaos cannot resolve */
  get(name: string): string | undefined;
  /** The same as Java reads it: a properties file is ISO 8859-1, also if it was saved as UTF-8. */
  getAsJava(name: string): string | undefined;
  /**
   * The path of the file that a setting names.
   * @param location its value, if it is an option inside of another setting
   * @throws UsageError if there is no such file
   */
  findFile(name: string, location?: string): string;
}

/**
 * Names that only an application's own code or another framework translates: `kafka.security.protocol`,
 * `max-poll-records`.
 */
const misnamedSetting =
  /^(?!(producer|consumer|admin|streams)\.)[\w.%-]+\.(security\.protocol|bootstrap\.servers)$|^((producer|consumer)\.)?(?!bootstrap-servers)[a-z]+(-[a-z]+)+$/;

const springProperty = /^[ \t]*spring\.(kafka|cloud|profiles|application)\./im;

function findFormat(text: string, path: string): Format {
  if (springProperty.test(text)) return 'spring';
  if (isTerraform(text)) return 'plain';
  if (isOfQuarkus(text)) return 'quarkus';
  return isYaml(text, path) ? 'spring' : 'plain';
}

/**
 * Reads the properties of a Java client or of librdkafka, or the application.yml or application.properties of
 * Spring Boot or Quarkus. The names are those of Kafka. Those that only producers or only consumers get begin
 * with `producer.` or `consumer.`. Those of Spring's other clients begin with `admin.` or `streams.`.
 * @param say gets what the user may not expect, such as the Spring profile that is used
 * @throws UsageError if the file cannot be read, or has no settings
 */
export function readPropertiesFile(
  path: string,
  say: Say = () => {},
  file: EncodedText = readEncodedText(path, { allowLatin1: true }),
): PropertiesFile {
  const format = findFormat(file.text, path);
  const read = (decode: Decode, say: Say): ClientValues => {
    const text = decode(file, path);
    if (format === 'plain') return { values: parseClientProperties(text), ...findConnectorPrefixes(text) };
    const own =
      format === 'spring' ? readSpringFiles(path, file, decode, say) : readQuarkusFile(text, path, say);
    // One properties file can serve both the application and Kafka's command-line tools.
    const ofTools = isYaml(file.text, path) ? [] : Object.entries(parseClientProperties(text));
    return {
      ...own,
      values: { ...Object.fromEntries(ofTools.filter(([name]) => isOfSecurity(name))), ...own.values },
    };
  };
  const texts = new Map<string, string>();
  const keepText: Decode = ({ text }, each) => {
    texts.set(each, text);
    return text;
  };
  const remark: Say = (line) => say(`${path}: ${line}`);
  const { values, ...layout } = nameInErrors(path, () =>
    explainOtherFormatInErrors({ text: file.text, path }, clientFormats, () => {
      const found = read(keepText, remark);
      refuseOtherContent(Object.keys(found.values), format, file.text);
      return found;
    }),
  );
  const valuesOfJava = nameInErrors(path, () => read(decodeAsJava, () => {}).values);
  rememberNamedSecrets(values);
  rememberNamedSecrets(valuesOfJava);
  // Quarkus has defaults for everything, and attributes of its own with dashes.
  const misnamed = format === 'quarkus' ? [] : listMisnamed(Object.keys(values), remark);
  const find = (name: string, among: SettingValues) => {
    // A client that only writes or only reads has its login under its own prefix.
    const value = among[name] ?? among[`consumer.${name}`] ?? among[`producer.${name}`];
    if (value instanceof UsageError) throw value;
    return value;
  };
  const get = (name: string) => find(name, values);
  return {
    ...layout,
    unread: [...(layout.unread ?? []), ...misnamed],
    format,
    library: format === 'plain' ? recognizeLibrary(file.text) : { name: 'java' },
    names: Object.keys(values),
    sources: Array.from(texts, ([path, text]) => ({ path, text })),
    get,
    getAsJava: (name) => find(name, valuesOfJava),
    findFile(name, location = get(name) ?? '') {
      if (location.startsWith('base64:'))
        throw new UsageError(
          `${name}: kafka-chaos cannot read a base64: location; save the content as a file`,
        );
      const folder = dirname(path);
      // Paths are often those of a container, and the files are next to this one.
      const places = [location, join(folder, location), join(folder, win32.basename(location))];
      const file = places.find((place) => existsSync(place));
      if (file !== undefined) return file;
      // In a garbled file, the next settings are part of the path, and one could be a password. A long value
      // can be a key.
      const isOnePath = /^[^\s=;,]{1,200}$/.test(location);
      throw new UsageError(`${name}: there is no such file${isOnePath ? `: ${location}` : ''}`);
    },
  };
}

const clientFormats = 'a client.properties file, or the application.yml of a Spring Boot application';

/** @throws UsageError if the file is damaged, or does not configure a client */
function refuseOtherContent(names: readonly string[], format: Format, text: string): void {
  if (format === 'spring' && names.length === 0 && text.includes('connector.class'))
    throw new UsageError('this is a connector of Kafka Connect; pass its settings as a properties file');
  if (format === 'spring' && names.length === 0)
    throw new UsageError(`the file has no Kafka client settings under spring.kafka; pass ${clientFormats}`);
  if (format !== 'plain') return;
  const found = findSettingsOwner(names);
  // Kafka's tools can log in with the file of a broker that also has the settings of a client.
  const isOfServer = found?.sign !== undefined && !['a client', 'Kafka Connect'].includes(found.owner);
  if (isOfServer && !names.some((name) => findSettingsOwner([name])?.owner === 'a client'))
    throw new UsageError(`${describeOwner(found)}; pass ${clientFormats}`);
  if (!names.some((key) => /^([a-z]+(\.[a-z\d]+)+|acks|retries)$/.test(key)))
    throw new UsageError('the file contains no Kafka client settings, such as security.protocol=SSL');
  // Applications keep settings of their own in the same file.
  refuseStrayLines(text, /^[A-Za-z][\w.-]*$/);
}

/** @returns the settings that are written in a way that only the application understands */
function listMisnamed(names: readonly string[], say: Say): UnreadPart[] {
  const misnamed = names.find((name) => misnamedSetting.test(name));
  if (misnamed === undefined) return [];
  say(
    `Kafka's clients do not know names such as ${misnamed}; use Kafka's own names, with dots and without a prefix`,
  );
  return [
    { subject: `client settings such as ${misnamed}`, reason: "Kafka's clients do not know these names" },
  ];
}

type Decode = (file: EncodedText, path: string) => string;

const decodeAsJava: Decode = ({ text, isUnmarkedUtf8 }, path) =>
  isUnmarkedUtf8 && !isYaml(text, path) ? Buffer.from(text).toString('latin1') : text;

/** @param file the content of `path`, which may be a pipe that can be read only once */
function readSpringFiles(path: string, file: EncodedText, decode: Decode, say: Say): ClientValues {
  const readFile = (each: string) => {
    if (each === path) return parseSpringFile(decode(file, path), path);
    const name = basename(each);
    const other = readEncodedText(each, { name, allowLatin1: true, allowEmpty: true });
    return nameInErrors(name, () => parseSpringFile(decode(other, each), each));
  };
  const { properties, inactive } = mergeProfiles(path, readFile, say);
  return { values: readKafkaSettings(properties, say), unread: listUnreadParts(properties, inactive) };
}
