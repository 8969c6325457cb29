/**
 * Sets the settings of brokers or clients in a file. The reader of the file decides which line is in effect,
 * so the rules of precedence of Spring, Quarkus and Kafka Connect are not repeated here.
 */
import { shortenPath } from '../../base/shorten-path.ts';
import { isYaml } from '../../base/text/parse-yaml.ts';
import { joinWithAnd } from '../../base/text/words.ts';
import { getChangeKey, type SettingChange } from '../../judge/diagnosis/changes.ts';
import { parseSpringFile } from '../../kafka/access/spring/config-files.ts';
import { listProperties } from './edit-properties.ts';
import { listYamlValues } from './edit-yaml.ts';
import { type EditPart, type FileEdit, PatchRefusal, replaceValue, type Values } from './file-edit.ts';
import { listDifferences } from './prove-edit.ts';

export interface SettingsFile<Change> extends Pick<FileEdit, 'path' | 'read'> {
  /** The name under which `read` returns the setting. */
  findName(change: Change): string;
  /** Whether a key of the file can be meant for the setting. */
  isKeyOf(key: string, change: Change): boolean;
  /** Adds a setting that the text does not have. */
  add(text: string, change: Change, document: number): string;
}

/** Whether a key can be a spelling of the setting, such as `heartbeat-interval` or `KAFKA_NUM_IO_THREADS`. */
export function canSpell(key: string, setting: string): boolean {
  const simplify = (name: string): string =>
    name
      .toLowerCase()
      .replaceAll(/[^a-z]/g, '')
      .replace(/ms$/, '');
  return simplify(key).endsWith(simplify(setting));
}

export function createPart<Change extends SettingChange>(
  subject: EditPart['subject'],
  changes: readonly Change[],
  file: SettingsFile<Change>,
): EditPart {
  // If producers and consumers share a line, it gets the longer timeout.
  const lines = [...Map.groupBy(changes, file.findName).values()].map((same) =>
    same.toSorted((a, b) => Number(b.value) - Number(a.value)),
  );
  const chosen = lines.map(([longest]) => longest!);
  const compromises = chosen
    .filter(({ value }, i) => value !== lines[i]!.at(-1)!.value)
    .map(({ name, value }) => `${name}=${value}`);
  return {
    subject,
    covers: changes.map(getChangeKey),
    wanted: Object.fromEntries(chosen.map((change) => [file.findName(change), change.value])),
    ...(compromises.length > 0 && {
      caution: `${shortenPath(file.path)} has one line for each setting, so the patch uses the longer of the listed values: ${joinWithAnd(compromises)}.`,
    }),
    edit: (text) => setAll(text, chosen, file),
  };
}

function setAll<Change extends SettingChange>(
  original: string,
  changes: readonly Change[],
  { path, read, findName, isKeyOf, add }: SettingsFile<Change>,
): string {
  const listValues = isYaml(original, path) ? listYamlValues : listProperties;
  const isSet = (text: string, change: Change): boolean => read(text)[findName(change)] === change.value;
  const pending = changes.filter((change) => !isSet(original, change));
  const missing: Change[] = [];
  let text = original;
  // New settings join the changed settings, so that a profile gets all of them or none.
  let home = listValues(text).find(({ name }) => name !== '')?.document ?? 0;
  for (const change of pending) {
    const replaced = listValues(text)
      .filter(({ name }) => isKeyOf(name, change))
      .map(({ from, to, document }) => ({
        document,
        text: text.slice(0, from) + replaceValue(text.slice(from, to), change.value) + text.slice(to),
      }))
      .find((each) => isSet(each.text, change));
    if (replaced === undefined) missing.push(change);
    else [text, home] = [replaced.text, Math.max(home, replaced.document)];
  }
  for (const change of missing) {
    text = add(text, change, home);
    if (!isSet(text, change)) throw new PatchRefusal('no-effect', change.name);
  }
  // Through a YAML anchor, one line can also set properties that have nothing to do with Kafka.
  if (listDifferences(readAllKeys(original, path), readAllKeys(text, path)).length > pending.length)
    throw new PatchRefusal('layout');
  return text;
}

const readAllKeys = (text: string, path: string): Values =>
  Object.fromEntries(
    parseSpringFile(text, path).flatMap((document, i) =>
      Array.from(document, ([name, { value }]) => [`${i} ${name}`, value]),
    ),
  );
