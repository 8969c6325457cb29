/** The values of a client file that the proof compares. */
import { UsageError } from '../../base/errors.ts';
import { isYaml } from '../../base/text/parse-yaml.ts';
import type { SettingValues } from '../../kafka/access/client-properties.ts';
import { type PropertiesFile, readPropertiesFile } from '../../kafka/access/properties-file.ts';
import { readQuarkusFile } from '../../kafka/access/quarkus.ts';
import { readKafkaSettings } from '../../kafka/access/spring/kafka-settings.ts';
import { mergeEachProfile } from '../../kafka/access/spring/profiles.ts';
import { PatchRefusal, toUnixLines, type Values } from './file-edit.ts';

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
