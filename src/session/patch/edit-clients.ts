/** Changes the file of a client. */
import { UsageError } from '../../base/errors.ts';
import { shortenPath } from '../../base/shorten-path.ts';
import { isYaml } from '../../base/text/parse-yaml.ts';
import { getChangeKey, type SettingChange } from '../../judge/diagnosis/changes.ts';
import type { SettingValues } from '../../kafka/access/client-properties.ts';
import { listKeys } from '../../kafka/access/client-settings.ts';
import { type PropertiesFile, readPropertiesFile } from '../../kafka/access/properties-file.ts';
import { readQuarkusFile } from '../../kafka/access/quarkus.ts';
import { readKafkaSettings } from '../../kafka/access/spring/kafka-settings.ts';
import { mergeEachProfile } from '../../kafka/access/spring/profiles.ts';
import { addProperty } from './edit-properties.ts';
import { canSpell, createPart, type SettingsFile } from './edit-settings.ts';
import { editYaml } from './edit-yaml.ts';
import { type EditPart, type FileEdit, PatchRefusal, toUnixLines, type Values } from './file-edit.ts';

type ClientChange = SettingChange & { target: 'producer' | 'consumer' };

export const safeAcks: ClientChange = { target: 'producer', name: 'acks', value: 'all' };

/** @param libraries those of the team. The file is for the first, unless its names tell otherwise. */
export function editClients(
  path: string,
  libraries: readonly string[],
  changes: readonly SettingChange[],
): FileEdit {
  const file = readPropertiesFile(path);
  const ofFile = file.library?.name ?? libraries[0];
  const own = changes.filter(
    (change): change is ClientChange =>
      (change.target === 'producer' || change.target === 'consumer') && (change.library ?? ofFile) === ofFile,
  );
  // The editor and the proof read the same texts many times.
  const known = new Map<string, Values>();
  const settings: SettingsFile<ClientChange> = {
    path,
    read(text) {
      return known.getOrInsertComputed(text, () => readValues(path, text));
    },
    findName: (change) => findName(change, file),
    isKeyOf: (key, change) => isKeyOf(key, change, file),
    add(text, change, document) {
      if (hasVariable(path, text, change, file)) throw new PatchRefusal('variable', change.name);
      const keys = listKeys(file, change.target, change.name);
      if (isYaml(text, path))
        return editYaml(text, (_, index) => (index === document ? [{ keys, value: change.value }] : []));
      return addProperty(text, document, keys.join('.'), change.value);
    },
  };
  return {
    path,
    isCopy: false,
    caution:
      file.format === 'plain'
        ? undefined
        : `Check that no profile or environment variable of production overrides the new values in ${shortenPath(path)}.`,
    read: settings.read,
    readProfiles: (text) => readProfiles(path, toUnixLines(text), file),
    parts: Array.from(Map.groupBy(own, findSubject), ([subject, same]) => {
      const lines = same.flatMap((change) => spell(change, file));
      // Another library that reads this file can need the same line.
      const shared = changes.filter(
        ({ library = '', target, name, value }) =>
          libraries.includes(library) &&
          lines.some((line) => line.target === target && line.name === name && line.value === value),
      );
      return {
        ...createPart(subject, lines, settings),
        covers: [
          ...[...same, ...shared].map(getChangeKey),
          ...(same.includes(safeAcks) ? ['weak-acks'] : []),
        ],
      };
    }),
  };
}

const findSubject = ({ name }: ClientChange): EditPart['subject'] =>
  name === 'acks' || name === 'isolation.level' ? name : 'timeouts';

const kafkaKeys = {
  plain: /^/,
  spring: /^\.?spring\.kafka\./i,
  quarkus: /^\.?(%[\w,-]+\.)?(kafka(-streams)?|mp\.messaging)\./,
};
const keysOfOtherClient = { producer: /\b(consumer|incoming)\./, consumer: /\b(producer|outgoing)\./ };

/** An application has similar keys for other purposes, such as `server.servlet.session.timeout`. */
const isKeyOf = (key: string, { target, name }: ClientChange, { format }: PropertiesFile): boolean =>
  canSpell(key, name) && kafkaKeys[format].test(key) && !keysOfOtherClient[target].test(key);

/** A new line could override the line with the variable, which would then have no effect. */
function hasVariable(path: string, text: string, change: ClientChange, file: PropertiesFile): boolean {
  return mergeEachProfile(path, toUnixLines(text))
    .flatMap(([, properties]) => [...properties])
    .some(([name, { value }]) => isKeyOf(name, change, file) && value.includes('${'));
}

/** librdkafka has two names for these settings, and uses the one that is set last. */
const synonyms = [
  ['acks', 'request.required.acks'],
  ['delivery.timeout.ms', 'message.timeout.ms'],
  ['retries', 'message.send.max.retries'],
];

function spell(change: ClientChange, { library, names }: PropertiesFile): ClientChange[] {
  const pair = library?.name === 'java' ? [] : (synonyms.find((each) => each.includes(change.name)) ?? []);
  const written = pair.filter((each) => names.includes(each) || names.includes(`producer.${each}`));
  return written.length === 0 ? [change] : written.map((name) => ({ ...change, name }));
}

/** The name that the reader gives to the line of `listKeys`. */
function findName({ target, name }: ClientChange, file: PropertiesFile): string {
  const keys = listKeys(file, target, name);
  if (file.format === 'spring') return `${keys[2]}.${keys.at(-1)}`;
  return keys
    .join('.')
    .replace(/^(%[\w-]+\.)?kafka(-streams)?\./, '')
    .replace(/^(%[\w-]+\.)?mp\.messaging\.\w+\.("[^"]*"|[^.]+)|^\w+\.override/, target);
}

/** The values of a client file that the proof compares. */

export function readValues(path: string, text: string): Values {
  // The program decides which sections of an INI file its clients get.
  if (!isYaml(text, path) && hasSeveralSections(text)) throw new PatchRefusal('sections');
  const { names, get } = readPropertiesFile(path, undefined, {
    text: toUnixLines(text),
    isUnmarkedUtf8: false,
  });
  const read = (name: string): string => {
    try {
      return get(name)!;
    } catch (error) {
      // The variable of a password need not be set.
      if (error instanceof UsageError) return unresolved;
      throw error;
    }
  };
  return Object.fromEntries(names.map((name) => [name, read(name)]));
}

const unresolved = 'unresolved';

const hasSeveralSections = (text: string): boolean =>
  (text.match(/^[ \t]*[^\s#;!].*/gm) ?? []).slice(1).some((line) => /^\s*\[.+\]/.test(line));

export function readProfiles(path: string, text: string, { format }: PropertiesFile): [string, Values][] {
  const ignore = (): void => {};
  const toValues = (values: SettingValues): Values =>
    Object.fromEntries(
      Object.entries(values).map(([name, value]) => [name, typeof value === 'string' ? value : unresolved]),
    );
  if (format === 'plain') return [];
  if (format === 'spring')
    return mergeEachProfile(path, text).map(([name, all]) => [
      name,
      toValues(readKafkaSettings(all, ignore)),
    ]);
  const named = text.match(/(?<=^[ \t"']*%)[\w,-]+/gm) ?? [];
  const profiles = new Set(['prod', 'dev', 'test', ...named.flatMap((names) => names.split(','))]);
  return Array.from(profiles, (name) => [name, toValues(readQuarkusFile(text, path, ignore, name).values)]);
}
