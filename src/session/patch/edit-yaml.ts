/**
 * Changes values in YAML or JSON. Printing the parsed document again would also change the indentation and
 * the quotes of other lines.
 */
import { isMap, isScalar, isSeq, parseAllDocuments, stringify, type YAMLMap } from 'yaml';
import { findLineEnd, replaceValue, type WrittenValue } from './file-edit.ts';

export interface YamlValue {
  /** From the outermost map to the value. */
  keys: readonly string[];
  value: string;
}

interface Splice {
  from: number;
  to: number;
  text: string;
}

export function listYamlValues(text: string): WrittenValue[] {
  const list = (node: unknown, name: string, document: number): WrittenValue[] => {
    if (isMap(node)) return node.items.flatMap(({ key, value }) => list(value, `${name}.${key}`, document));
    if (isSeq(node)) return node.items.flatMap((item) => list(item, name, document));
    return isScalar(node) ? [{ name, document, from: node.range![0], to: node.range![1] }] : [];
  };
  return parseAllDocuments(text).flatMap(({ contents }, document) => list(contents, '', document));
}

/** @param choose gets each document, or each item of a list, and returns the values to set in it */
export function editYaml(text: string, choose: (map: YAMLMap, document: number) => YamlValue[]): string {
  const splices = parseAllDocuments(text)
    .flatMap(({ contents }, document) =>
      listMaps(contents).flatMap((map) => choose(map, document).map((each) => setValue(text, map, each))),
    )
    .sort((a, b) => a.from - b.from);
  const parts = splices.map((splice, i) => text.slice(splices[i - 1]?.to ?? 0, splice.from) + splice.text);
  return parts.join('') + text.slice(splices.at(-1)?.to ?? 0);
}

function listMaps(node: unknown): YAMLMap[] {
  if (isSeq(node)) return node.items.flatMap(listMaps);
  // kubectl prints several resources as the "items" of one.
  return isMap(node) ? [node, ...listMaps(node.get('items'))] : [];
}

function setValue(text: string, map: YAMLMap, { keys, value }: YamlValue): Splice {
  // Spring accepts several levels in one key, such as `spring.kafka:`.
  for (let depth = keys.length; depth > 0; depth--) {
    const node: unknown = map.get(keys.slice(0, depth).join('.'), true);
    if (depth < keys.length && isMap(node)) return setValue(text, node, { keys: keys.slice(depth), value });
    if (depth === keys.length && isScalar(node)) {
      const [from, to] = node.range!;
      return { from, to, text: replaceValue(text.slice(from, to), value) };
    }
  }
  return append(text, map, { keys, value });
}

function append(text: string, { range, flow, items }: YAMLMap, { keys, value }: YamlValue): Splice {
  const nested = keys.reduceRight<unknown>((inner, key) => ({ [key]: inner }), value);
  const [start, end] = range!;
  if (flow) {
    const pair = JSON.stringify(nested).slice(1, -1);
    return { from: start + 1, to: start + 1, text: items.length === 0 ? pair : `${pair},` };
  }
  const margin = ' '.repeat(start - text.lastIndexOf('\n', start) - 1);
  const lines = stringify(nested, { schema: 'failsafe' }).trimEnd().split('\n');
  const lastCharacter = text.slice(0, end).trimEnd().length;
  const at = lastCharacter + text.slice(lastCharacter).search(/$/m);
  return { from: at, to: at, text: lines.map((line) => findLineEnd(text) + margin + line).join('') };
}
