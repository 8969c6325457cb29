import { parse } from 'dot-properties';
import { isMap, isYaml, parseYaml } from '../../../base/text/parse-yaml.ts';

export interface SpringProperty {
  /** The parts of the name as they are written: `a.b[c.d]` has the parts a, b and c.d. */
  parts: string[];
  value: string;
  /** The innermost key, as it is written. */
  key?: string;
}

/** The properties of a document, by their relaxed names. */
export type SpringDocument = Map<string, SpringProperty>;

const splitName = (name: string): string[] =>
  Array.from(name.matchAll(/\[([^\]]*)\]|[^.[]+/g), ([part, inBrackets]) => inBrackets ?? part);

/**
 * Spring's relaxed binding: `max-poll-records`, `maxPollRecords` and `max_poll_records` are the same name.
 */
export const relaxName = (name: string): string =>
  splitName(name).join('.').toLowerCase().replaceAll(/[-_]/g, '');

/** In a properties file. Directly after a comment with the same prefix, Spring reads it as a comment too. */
export const documentSeparator = /^(?:(?<!^[ \t]*#.*\r?\n)#|(?<!^[ \t]*!.*\r?\n)!)---[ \t]*$/gm;

/** @throws UsageError if the text is not valid YAML */
export function parseSpringFile(text: string, path: string): SpringDocument[] {
  const documents = isYaml(text, path)
    ? parseYaml(text, { isYaml11: true }).map(({ data }) => data)
    : text.split(documentSeparator).map((part) => parse(part));
  return documents.map(
    (data) => new Map(flatten(data, []).map((property) => [relaxName(property.parts.join('.')), property])),
  );
}

function flatten(data: unknown, parts: string[], key = ''): SpringProperty[] {
  if (!isMap(data) && !Array.isArray(data)) return [{ parts, value: String(data), key }];
  return Object.entries(data).flatMap(([name, value]) =>
    flatten(value, [...parts, ...splitName(name)], name),
  );
}
