/**
 * Changes values in YAML or JSON. Printing the parsed document again would also change the indentation and
 * the quotes of other lines.
 */
import { isMap, isScalar, isSeq, parseAllDocuments, stringify, type YAMLMap } from 'yaml';
import { findLineEnd, replaceValue } from './edit-properties.ts';

export interface YamlValues {
  [key: string]: string | YamlValues;
}

interface Splice {
  from: number;
  to: number;
  text: string;
}

/** @param choose gets each document, or each item of a list, and returns the values to merge into it */
export function editYaml(text: string, choose: (map: YAMLMap) => YamlValues | undefined): string {
  const splices = parseAllDocuments(text)
    .flatMap(({ contents }) => listMaps(contents))
    .flatMap((map) => merge(text, map, choose(map) ?? {}))
    .sort((a, b) => a.from - b.from);
  const parts = splices.map((splice, i) => text.slice(splices[i - 1]?.to ?? 0, splice.from) + splice.text);
  return parts.join('') + text.slice(splices.at(-1)?.to ?? 0);
}

function listMaps(node: unknown): YAMLMap[] {
  if (isSeq(node)) return node.items.flatMap(listMaps);
  // kubectl prints several resources as the "items" of one.
  return isMap(node) ? [node, ...listMaps(node.get('items'))] : [];
}

function merge(text: string, map: YAMLMap, values: YamlValues): Splice[] {
  // Spring also accepts a key in brackets.
  const findNode = (key: string): unknown => map.get(key, true) ?? map.get(`[${key}]`, true);
  const { present = [], missing } = Object.groupBy(Object.entries(values), ([key]) =>
    findNode(key) ? 'present' : 'missing',
  );
  const changed = present.flatMap(([key, value]): Splice[] => {
    const node = findNode(key);
    if (typeof value !== 'string') return isMap(node) ? merge(text, node, value) : [];
    if (!isScalar(node) || String(node.value) === value) return [];
    const [from, to] = node.range!;
    const replaced = replaceValue(String(node.value), value);
    return [{ from, to, text: node.type === 'PLAIN' ? replaced : JSON.stringify(replaced) }];
  });
  return missing === undefined ? changed : [...changed, append(text, map, Object.fromEntries(missing))];
}

function append(text: string, { range, flow, items }: YAMLMap, values: YamlValues): Splice {
  const [start, end] = range!;
  if (flow) {
    const pairs = JSON.stringify(values).slice(1, -1);
    return { from: start + 1, to: start + 1, text: items.length === 0 ? pairs : `${pairs},` };
  }
  const margin = ' '.repeat(start - text.lastIndexOf('\n', start) - 1);
  const lines = stringify(values, { schema: 'failsafe' }).trimEnd().split('\n');
  const at = text.slice(0, end).trimEnd().length;
  return { from: at, to: at, text: lines.map((line) => findLineEnd(text) + margin + line).join('') };
}
