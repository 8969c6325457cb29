/** Changes the file of `--client-config`. */

import { shortenPath } from '../../base/shorten-path.ts';
import { isYaml } from '../../base/text/parse-yaml.ts';
import type { ClientFile, ClientTraits } from '../../kafka/access/client-settings.ts';
import { findClientTraits, readClientFile } from '../../kafka/access/client-settings.ts';
import { getChangeKey } from '../../reports/objectives/setting-lines.ts';
import type { SettingChange } from '../../reports/timeouts/remedy.ts';
import { editProperties } from './edit-properties.ts';
import type { YamlValues } from './edit-yaml.ts';
import { editYaml } from './edit-yaml.ts';
import { collectValues, type FileEdit } from './file-edit.ts';

type ClientChange = SettingChange & { target: 'producer' | 'consumer' };

export const safeAcks: ClientChange = { target: 'producer', name: 'acks', value: 'all' };

/** @param libraries those of the team. The file is for the first, unless its names tell otherwise. */
export function editClients(
  path: string,
  libraries: readonly string[],
  changes: readonly SettingChange[],
): FileEdit {
  const file = readClientFile(path);
  const ofFile = file.library?.name ?? libraries[0];
  const own = changes.filter(
    (change): change is ClientChange =>
      (change.target === 'producer' || change.target === 'consumer') && (change.library ?? ofFile) === ofFile,
  );
  const traits = findClientTraits(file, file.format === 'spring');
  const places = own.map((change) => ({ keys: locate(change, file, traits), value: change.value }));
  return {
    path,
    isCopy: false,
    covers: own.map((change) => (change === safeAcks ? 'weak-acks' : getChangeKey(change))),
    caution:
      file.format === 'plain'
        ? undefined
        : `Check that no profile or environment variable of production overrides the new values in ${shortenPath(path)}.`,
    editors: [(text) => (isYaml(text, path) ? editTree(text, places) : editLines(text, places))],
    isCorrect(text) {
      const { settings } = readClientFile(path, undefined, { text, isUnmarkedUtf8: false });
      const read = (target: string, name: string): string | undefined =>
        settings[`${target}.${name}`] ?? settings[name];
      const isSet = ({ target, name }: ClientChange): boolean =>
        own.some(
          (each) =>
            each.name === name && each.value === (read(target, name) ?? read(target, spell(name, file))),
        );
      const isKept = ([name, value]: [string, string]): boolean =>
        settings[name] === value ||
        own.some((each) => name.endsWith(each.name) || name.endsWith(spell(each.name, file)));
      return own.every(isSet) && Object.entries(file.settings).every(isKept);
    },
  };
}

/** librdkafka has two names for these settings, and uses the one that is set last. */
const synonyms = [
  ['acks', 'request.required.acks'],
  ['delivery.timeout.ms', 'message.timeout.ms'],
  ['retries', 'message.send.max.retries'],
];

function spell(name: string, { library, names }: ClientFile): string {
  const candidates = library?.name === 'java' ? [] : synonyms.find((pair) => pair.includes(name));
  return candidates?.find((each) => names.includes(each) || names.includes(`producer.${each}`)) ?? name;
}

/** The keys that lead to a setting. Only Spring has more than one. */
function locate(
  { target, name }: ClientChange,
  file: ClientFile,
  { isStreams, prefixes }: ClientTraits,
): string[] {
  if (file.format !== 'spring') return [prefixes[target] + spell(name, file)];
  if (name === 'acks' && !isStreams) return ['spring', 'kafka', target, name];
  return ['spring', 'kafka', isStreams ? 'streams' : target, 'properties', prefixes[target] + name];
}

type Places = readonly { keys: string[]; value: string }[];

const editLines = (text: string, places: Places): string =>
  editProperties(text, collectValues(places.map(({ keys, value }) => [keys.join('.'), value])));

function editTree(text: string, places: Places): string {
  // Further documents are for other profiles.
  const remaining = [nest(places)];
  return editYaml(text, () => remaining.pop());
}

function nest(places: Places, depth = 0): YamlValues {
  const byKey = Map.groupBy(places, ({ keys }) => keys[depth]!);
  return Object.fromEntries(
    Array.from(byKey, ([key, same]) => [
      key,
      same[0]!.keys.length > depth + 1 ? nest(same, depth + 1) : same[0]!.value,
    ]),
  );
}
