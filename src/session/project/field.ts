/** The keys of the project file with their lines, and the shapes that their values can have. */
import { nameInErrors, UsageError } from '../../base/errors.ts';
import { isMap, lineError, parseYaml } from '../../base/text/parse-yaml.ts';
import { suggestNames } from '../../base/text/suggest.ts';

export interface Field {
  /** An item of a list has the key of the list. */
  key: string;
  line: number;
  data: unknown;
  /** The entries of a map, or the items of a list. */
  listChildren(): Field[];
}

/** @throws UsageError with the line if the text is not one YAML document */
export function parseFields(text: string): Field {
  const [document, second] = parseYaml(text);
  if (second !== undefined)
    throw lineError(second.findLine([]), 'a second YAML document begins here; remove the "---" before it');
  const lines = text.split('\n').map((line) => line.replace(/(^|\s)#.*/, ''));
  const toField = (key: string, data: unknown, path: readonly PropertyKey[]): Field => {
    const valueLine = document?.findLine(path) ?? 1;
    // A nested map or list begins below its key.
    const hasKey = (line: string): boolean => line.split(/["'\s{,:]+/).includes(key);
    const keyLine = path.at(-1) === key ? lines.slice(0, valueLine).findLastIndex(hasKey) + 1 : 0;
    const listChildren = (): Field[] =>
      Array.isArray(data)
        ? data.map((item, i) => toField(key, item, [...path, i]))
        : Object.entries(data as object).map(([name, value]) => toField(name, value, [...path, name]));
    return { key, line: keyLine || valueLine, data, listChildren };
  };
  return toField('the file', document?.data ?? {}, []);
}

export const refuse = ({ key, line }: Field, problem: string): UsageError =>
  lineError(line, `${key} ${problem}`);

export function refuseUnknown(field: Field, known: readonly string[], otherwise: string): UsageError {
  // A line such as `KEY=value` can have a secret after its first word.
  const [word = ''] = field.key.split(/(?<=.)[=:]/);
  const advice =
    field.data === ''
      ? 'write "key: value", and put a value that contains a comma in quotes'
      : suggestNames(word.toLowerCase(), known) || otherwise;
  return lineError(field.line, `unknown key "${word}"; ${advice}`);
}

export function readMap(field: Field): Field[] {
  if (isMap(field.data)) return field.listChildren();
  if (field.data === '') throw refuse(field, 'is empty; indent the keys that belong to it, or remove it');
  throw refuse(field, 'must contain keys with values, each written as "key: value"');
}

/** A single value counts as a list with one item. */
export const readItems = (field: Field): Field[] =>
  Array.isArray(field.data) ? field.listChildren() : [field];

/** Text for people, in which every character is allowed. */
export function readProse(field: Field): string {
  const { data } = field;
  if (Array.isArray(data))
    throw refuse(field, 'takes one value, not a list; if the brackets belong to it, put it in single quotes');
  if (typeof data !== 'string')
    throw refuse(field, 'takes text, not keys; put a value that contains braces or ": " in single quotes');
  if (data.trim() === '') throw refuse(field, 'has no value; add one, or remove the key');
  return data.trim();
}

/** Adds the line to the errors of `read`. */
export function readValue<Value>(field: Field, read: (text: string, key: string) => Value): Value {
  const text = readProse(field);
  if (/(^|[\s{[:,=])[‘’‚“”„«»]/.test(text))
    throw refuse(field, `has typographic quotes; replace them with ' or "`);
  if (/[\u00a0\u200b\u202f]/.test(text))
    throw refuse(field, 'has a no-break or zero-width space; type the value again');
  return nameInErrors(`line ${field.line}`, () => read(text, field.key));
}

export function readSwitch(text: string, key: string): boolean {
  if (/^(true|yes|on)$/i.test(text)) return true;
  if (/^(false|no|off)$/i.test(text)) return false;
  throw new UsageError(`${key} must be true or false`);
}

/** A list, or names that are separated by commas. */
export const readNames = (field: Field, read: (name: string) => string = String): string[] =>
  readItems(field).flatMap((item) =>
    readValue(item, (text) => {
      const names = text.split(/\s*,\s*/);
      if (names.includes('')) throw new UsageError(`${field.key} has an empty item; remove the extra comma`);
      return names.map((name) => read(name));
    }),
  );
